/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/file_write.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/excerpt.h"
#include "core/path.h"
#include "core/strv.h"

typedef struct {
    FilePrinter *printer;
    const void *data;
} Content;

typedef struct {
    const char *start;
    size_t length;
} Bytes;

static GHashTable *remembered; /* maps the absolute path of a moved or removed file to its struct stat */

SimError file_error_code(int cause)
{
    bool is_disk = cause == ENOSPC || cause == EDQUOT || cause == EFBIG || cause == EIO || cause == ENOMEM;
    return is_disk ? SIM_ERROR_DISK : SIM_ERROR_FILE;
}

char *file_derived_path(const char *directory, const char *prefix, const char *stem, const char *suffix)
{
    size_t added = strlen(prefix) + strlen(suffix);
    size_t room = NAME_MAX - MIN(added, NAME_MAX);

    g_autofree char *name = g_strdup_printf("%s%.*s%s", prefix, EXCERPT(stem, room), suffix);
    return g_build_filename(directory, name, NULL);
}

char *file_unfinished_path(const char *path)
{
    g_autofree char *directory = g_path_get_dirname(path);
    g_autofree char *name = g_path_get_basename(path);
    return file_derived_path(directory, ".", name, ".part");
}

/* ---- permissions ---- */

static bool is_regular(const char *path, struct stat *about)
{
    return lstat(path, about) == 0 && S_ISREG(about->st_mode);
}

void file_remember_permissions(const char *path)
{
    struct stat about;
    if (!is_regular(path, &about))
        return;

    if (!remembered)
        remembered = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_hash_table_insert(remembered, path_absolute(path, NULL), g_memdup2(&about, sizeof about));
}

/* Describes the file that has, or had, this path.  False if there is none. */
static bool find_earlier(const char *path, struct stat *about)
{
    if (is_regular(path, about))
        return true;

    g_autofree char *absolute = path_absolute(path, NULL);
    const struct stat *earlier = remembered ? g_hash_table_lookup(remembered, absolute) : NULL;
    if (earlier)
        *about = *earlier;
    return earlier != NULL;
}

/* Some file systems have neither groups nor modes, so failures are ignored.  Closes the file. */
static void apply_permissions(int file, const struct stat *old)
{
    enum { GROUP_SHIFT = 3 };
    if (file < 0)
        return;

    mode_t mode = old->st_mode & ACCESSPERMS;
    if (fchown(file, old->st_uid, old->st_gid) != 0 && fchown(file, (uid_t)-1, old->st_gid) != 0)
        mode = (mode & ~(mode_t)S_IRWXG) | (mode & S_IRWXO) << GROUP_SHIFT;
    (void)fchmod(file, mode);
    close(file);
}

static int open_regular(const char *path)
{
    return open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
}

void file_copy_permissions(const char *original, const char *copy)
{
    struct stat old;
    if (find_earlier(original, &old))
        apply_permissions(open_regular(copy), &old);
}

void file_restore_permissions(const char *path)
{
    struct stat old;
    if (find_earlier(path, &old) && (old.st_mode & S_IWUSR))
        apply_permissions(open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR), &old);
}

/* ---- regular files ---- */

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

static bool fail(const char *path, SimError code, const char *reason, GError **error)
{
    g_autofree char *shown = error_text(path);
    return error_set(error, code, "%s: cannot write the file: %s", shown, reason);
}

static bool succeeds(const char *path, int cause, GError **error)
{
    return !cause || fail(path, file_error_code(cause), g_strerror(cause), error);
}

void file_sync_directory(const char *directory)
{
    int file = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (file < 0)
        return;
    (void)fsync(file);
    close(file);
}

/* Returns 0 or an errno. */
static int replace_regular(const char *path, Bytes bytes)
{
    struct stat old;
    bool replaces = find_earlier(path, &old);
    int mode = replaces ? S_IRUSR | S_IWUSR : DEFFILEMODE; /* only for the owner, until it has the old group */

    g_autoptr(GError) error = NULL;
    GFileSetContentsFlags flags = G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE;
    if (!g_file_set_contents_full(path, bytes.start, (gssize)bytes.length, flags, mode, &error)) {
        /* GLib's message names its temporary file, and its code does not tell a quota from other failures. */
        int cause = errno;
        return cause && (int)g_file_error_from_errno(cause) == error->code ? cause : EIO;
    }

    if (replaces)
        apply_permissions(open_regular(path), &old);
    return 0;
}

bool file_write(const char *path, const char *bytes, gssize length, GError **error)
{
    /* Ctrl-C takes effect when the file is complete. */
    sigset_t stopping;
    sigset_t before;
    sigemptyset(&stopping);
    sigaddset(&stopping, SIGINT);
    sigaddset(&stopping, SIGTERM);
    sigaddset(&stopping, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &stopping, &before);

    Bytes all = { bytes, length < 0 ? strlen(bytes) : (size_t)length };
    int cause = replace_regular(path, all);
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

        string_reset(&step, path_absolute(target, directory));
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
    if (file_is_stream(path))
        return write_stream(path, (Content){ printer, data }, true, error);

    g_autofree char *bytes = NULL;
    size_t length = 0;
    FILE *memory = open_memstream(&bytes, &length);
    if (!memory)
        return succeeds(path, errno, error);

    printer(memory, data);
    bool is_complete = !ferror(memory);
    if (fclose(memory) != 0 || !is_complete)
        return succeeds(path, ENOMEM, error);
    return file_write(path, bytes, (gssize)length, error);
}
