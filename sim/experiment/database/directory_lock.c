/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/directory_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOCK_FILE ".results.lock"

/* True if `file` is still the directory's lock file.  The previous holder can remove it between open() and flock(). */
static bool is_current(int directory, int file)
{
    struct stat opened;
    struct stat named;
    return fstat(file, &opened) == 0 && fstatat(directory, LOCK_FILE, &named, AT_SYMLINK_NOFOLLOW) == 0 &&
           opened.st_ino == named.st_ino;
}

bool directory_lock(DirectoryLock *lock, const char *directory)
{
    *lock = (DirectoryLock){ .directory = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC), .file = -1 };
    if (lock->directory < 0)
        return true;

    int file = openat(lock->directory, LOCK_FILE, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0666);
    if (file < 0 && errno == EACCES) /* it can be another user's; only NFS needs write access for the lock */
        file = openat(lock->directory, LOCK_FILE, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return true;

    bool locked = flock(file, LOCK_EX | LOCK_NB) == 0;
    bool unsupported = !locked && errno != EWOULDBLOCK && errno != ESTALE;
    if (locked && is_current(lock->directory, file)) {
        lock->file = file;
        return true;
    }

    close(file);
    return unsupported;
}

void directory_unlock(DirectoryLock *lock)
{
    if (lock->file >= 0) {
        (void)unlinkat(lock->directory, LOCK_FILE, 0);
        close(lock->file);
    }
    if (lock->directory >= 0)
        close(lock->directory);
    *lock = (DirectoryLock){ .directory = -1, .file = -1 };
}
