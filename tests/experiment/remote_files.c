/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A preloaded library that imitates network file systems.
 *
 *   NO_SHARED=1    shared, writable mappings of files fail
 *   NO_LOCKS=37    flock() and record locks fail with this errno
 *   NFS=1          the file system is NFS, on which flock() of a directory does not reach other machines
 */
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the names in the C library are reserved */

static int setting(const char *name)
{
    const char *text = getenv(name);
    return text ? (int)strtol(text, NULL, 10) : 0;
}

void *mmap64(void *at, size_t size, int rights, int flags, int file, off64_t offset)
{
    if (file >= 0 && flags & MAP_SHARED && rights & PROT_WRITE && setting("NO_SHARED"))
        return errno = ENODEV, MAP_FAILED;
    return mmap(at, size, rights, flags, file, offset);
}

int fstatfs(int file, struct statfs *about)
{
    enum { NFS_MAGIC = 0x6969 };
    int status = (int)syscall(SYS_fstatfs, file, about);
    if (setting("NFS"))
        about->f_type = NFS_MAGIC;
    return status;
}

int flock(int file, int how)
{
    struct stat about;
    if (setting("NFS") && fstat(file, &about) == 0 && S_ISDIR(about.st_mode))
        return 0;
    return setting("NO_LOCKS") ? errno = setting("NO_LOCKS"), -1 : (int)syscall(SYS_flock, file, how);
}

int fcntl64(int file, int command, ...)
{
    va_list rest;
    va_start(rest, command);
    long argument = va_arg(rest, long);
    va_end(rest);
    if (setting("NO_LOCKS") && (command == F_SETLK || command == F_SETLKW || command == F_GETLK))
        return errno = setting("NO_LOCKS"), -1;
    return (int)syscall(SYS_fcntl, file, command, argument);
}

/* SQLite uses this name if it was built for a glibc before 2.28. */
int fcntl(int file, int command, ...) __attribute__((alias("fcntl64")));

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
