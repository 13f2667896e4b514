/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/file_write.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/path.h"
#include "core/permissions.h"

typedef struct {
    FilePrinter *printer;
    const void *data;
} Content;

typedef struct {
    const char *start;
    size_t length;
} Bytes;

static GHashTable *remembered; /* maps the absolute path of a moved or removed file to its Permissions */

SimError file_error_code(int cause)
{
    bool is_disk = cause == ENOSPC || cause == EDQUOT || cause == EFBIG || cause == EIO || cause == ENOMEM;
    return is_disk ? SIM_ERROR_DISK : SIM_ERROR_FILE;
}

char *file_derived_path(const char *directory, const char *prefix, const char *stem, const char *suffix)
{
    size_t added = strlen(prefix) + strlen(suffix);
    size_t length = MIN(strlen(stem), NAME_MAX - MIN(added, NAME_MAX));
    while (length && (stem[length] & 0xc0) == 0x80) /* within a character of UTF-8 */
        length--;

    g_autofree char *name = g_strdup_printf("%s%.*s%s", prefix, (int)length, stem, suffix);
    return g_build_filename(directory, name, NULL);
}

char *file_unfinished_path(const char *path)
{
    g_autofree char *directory = g_path_get_dirname(path);
    g_autofree char *name = g_path_get_basename(path);
    return file_derived_path(directory, ".", name, ".part");
}

/* ---- permissions ---- */

void file_remember_permissions(const char *path)
{
    Permissions *permissions = permissions_read(path);
    if (!permissions)
        return;

    if (!remembered)
        remembered = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_hash_table_insert(remembered, path_absolute(path, NULL), permissions);
}

/* Returns the permissions of the file that has, or had, this path; or NULL.  Free them. */
static Permissions *find_permissions(const char *path)
{
    Permissions *present = permissions_read(path);
    if (present || !remembered)
        return present;

    g_autofree char *absolute = path_absolute(path, NULL);
    const Permissions *earlier = g_hash_table_lookup(remembered, absolute);
    return earlier ? permissions_copy(earlier) : NULL;
}

void file_restore_permissions(const char *path)
{
    g_autofree Permissions *old = find_permissions(path);
    if (!old || !(old->mode & S_IWUSR))
        return;

    int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (file < 0)
        return;
    permissions_apply(old, file);
    close(file);
}

/* ---- regular files ---- */

/* Waits for the lock of an open file.  False if the file has lost this name meanwhile.  Some file systems have no
 * locks; there, two commands must not write the same file at once. */
static bool lock_named(int file, const char *path)
{
    struct stat opened;
    struct stat named;
    (void)flock(file, LOCK_EX);
    return fstat(file, &opened) == 0 && lstat(path, &named) == 0 && opened.st_ino == named.st_ino;
}

/* Removes the unfinished file of a killed process, or waits until a living one has finished it. */
static bool remove_leftover(const char *path)
{
    int file = open(path, O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    bool is_gone = file < 0 ? errno == ENOENT : !lock_named(file, path);
    bool removed = is_gone || unlink(path) == 0 || errno == ENOENT;

    int cause = errno;
    if (file >= 0)
        close(file);
    errno = cause;
    return removed;
}

/* Returns a new, locked file; or -1. */
static int create_locked(const char *path, mode_t mode)
{
    enum { ATTEMPTS = 100 };
    for (int i = 0; i < ATTEMPTS; i++) {
        int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
        if (file >= 0 && lock_named(file, path))
            return file;
        if (file >= 0)
            close(file);
        else if (errno != EEXIST || !remove_leftover(path))
            return -1;
    }
    errno = EBUSY;
    return -1;
}

static void print_bytes(FILE *file, const void *data)
{
    const Bytes *bytes = data;
    if (bytes->length)
        (void)fwrite(bytes->start, 1, bytes->length, file);
}

/* Leaves the descriptor open.  Returns 0 or an errno. */
static int write_all(int descriptor, Content content)
{
    int copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0);
    FILE *file = copy < 0 ? NULL : fdopen(copy, "w");
    if (!file) {
        int cause = errno;
        if (copy >= 0)
            close(copy);
        return cause;
    }

    errno = EIO; /* in case a failed write sets none */
    content.printer(file, content.data);
    int cause = ferror(file) ? errno : 0;
    if (fclose(file) != 0 && !cause)
        cause = errno;
    if (!cause && fsync(descriptor) != 0 && errno != EINVAL)
        cause = errno;
    return cause;
}

/* Returns 0 or an errno. */
static int replace(const char *path, Content content)
{
    g_autofree char *unfinished = file_unfinished_path(path);

    g_autofree Permissions *old = find_permissions(path);
    int file = create_locked(unfinished, old ? S_IRUSR | S_IWUSR : DEFFILEMODE);
    if (file < 0)
        return errno;
    if (old)
        permissions_apply(old, file);

    int cause = write_all(file, content);
    if (!cause && rename(unfinished, path) != 0)
        cause = errno;
    if (cause)
        (void)unlink(unfinished);
    close(file);
    return cause;
}

static bool succeeds(const char *path, int cause, GError **error)
{
    if (!cause)
        return true;
    g_autofree char *shown = error_text(path);
    return error_set(error, file_error_code(cause), "%s: cannot write the file: %s", shown, g_strerror(cause));
}

bool file_write(const char *path, const char *bytes, gssize length, GError **error)
{
    Bytes content = { bytes, length < 0 ? strlen(bytes) : (size_t)length };

    /* Ctrl-C takes effect when the file is complete. */
    sigset_t stopping;
    sigset_t before;
    sigemptyset(&stopping);
    sigaddset(&stopping, SIGINT);
    sigaddset(&stopping, SIGTERM);
    sigaddset(&stopping, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &stopping, &before);
    int cause = replace(path, (Content){ print_bytes, &content });
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return succeeds(path, cause, error);
}

/* ---- pipes and devices ---- */

/* Returns N if the path, or a link on its way, is the entry N in the directory of open descriptors; else -1. */
static int named_descriptor(const char *path)
{
    enum { MAX_LINKS = 40 }; /* as in Linux */
    g_autofree char *step = g_strdup(path);

    for (int i = 0; i < MAX_LINKS; i++) {
        g_autofree char *target = g_file_read_link(step, NULL);
        if (!target)
            break;

        g_autofree char *directory = g_path_get_dirname(step);
        g_autofree char *name = g_path_get_basename(step);
        if (path_is_same_file(directory, "/proc/self/fd"))
            return (int)strtol(name, NULL, 10);

        g_free(step);
        step = path_absolute(target, directory);
    }
    return -1;
}

int file_inherited_descriptor(const char *path)
{
    struct stat target;
    struct stat stream;
    if (!g_file_test(path, G_FILE_TEST_IS_SYMLINK) || stat(path, &target) != 0)
        return -1;

    /* Those that the program has opened itself, such as that of results.db, have this flag. */
    int named = named_descriptor(path);
    if (named >= 0 && !(fcntl(named, F_GETFD) & FD_CLOEXEC))
        return named;

    for (int file = STDOUT_FILENO; file <= STDERR_FILENO; file++)
        if (fstat(file, &stream) == 0 && stream.st_dev == target.st_dev && stream.st_ino == target.st_ino)
            return file;
    return -1;
}

bool file_is_stream(const char *path)
{
    struct stat about;
    return stat(path, &about) == 0 && !S_ISDIR(about.st_mode) &&
           (!S_ISREG(about.st_mode) || file_inherited_descriptor(path) >= 0);
}

static bool write_stream(const char *path, Content content, bool waits, GError **error)
{
    int inherited = file_inherited_descriptor(path);
    if (inherited >= 0)
        return succeeds(path, fflush(stdout) == 0 ? write_all(inherited, content) : errno, error);

    int file = open(path, O_WRONLY | O_NOCTTY | O_CLOEXEC | (waits ? 0 : O_NONBLOCK));
    if (file < 0 && errno == ENXIO) {
        g_autofree char *shown = error_text(path);
        return error_set(error, SIM_ERROR_FILE, "%s: this pipe or device has no reader; start one, or remove it",
                         shown);
    }

    int cause = file >= 0 && fcntl(file, F_SETFL, 0) == 0 ? write_all(file, content) : errno;
    if (file >= 0)
        close(file);
    return succeeds(path, cause, error);
}

bool file_write_stream(const char *path, const char *bytes, gsize length, bool waits, GError **error)
{
    return write_stream(path, (Content){ print_bytes, &(Bytes){ bytes, length } }, waits, error);
}

bool file_print(const char *path, FilePrinter *printer, const void *data, GError **error)
{
    Content content = { printer, data };
    if (file_is_stream(path))
        return write_stream(path, content, true, error);

    /* This can take minutes, so Ctrl-C does not wait. */
    return succeeds(path, replace(path, content), error);
}
