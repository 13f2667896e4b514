/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/writer.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "core/error.h"
#include "core/file_write.h"
#include "core/path.h"
#include "experiment/workers/resume.h"

enum {
    QUERY_MS = 3000,  /* time to wait for the query of a reader before the first write */
    CLOSING_MS = 200, /* the same after the last write */
};

/* On these file systems a reader can be on another machine, and then does not see the shared memory of the log. */
static bool is_on_network(const char *file)
{
    static const uint32_t types[] = {
        0x6969 /* NFS */,
        0xff534d42 /* CIFS */,
        0xfe534d42 /* SMB2 */,
        0x0bd00bd0 /* Lustre */,
        0x47504653 /* GPFS */,
        0x00c36400 /* Ceph */,
        0x19830326 /* BeeGFS */,
        0x5346414f /* AFS */,
        0x6b414653 /* kAFS */,
        0x01021997 /* 9P */,
        0x65735546 /* FUSE, such as sshfs */,
    };

    g_autofree char *parent = g_path_get_dirname(file);
    int directory = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0)
        return false;

    struct statfs about;
    bool is_known = fstatfs(directory, &about) == 0;
    close(directory);
    for (size_t i = 0; is_known && i < G_N_ELEMENTS(types); i++)
        if ((uint32_t)about.f_type == types[i])
            return true;
    return false;
}

/* A reader of a read-only results.db can leave read-only files next to it.  Gives them the mode of results.db. */
static void repair_permissions(const char *path)
{
    static const char *const endings[] = { "-wal", "-shm" };
    GStatBuf own, other;
    for (size_t i = 0; i < G_N_ELEMENTS(endings) && g_stat(path, &own) == 0; i++) {
        g_autofree char *name = database_companion(path, endings[i]);
        if (g_lstat(name, &other) == 0 && S_ISREG(other.st_mode) && !(other.st_mode & S_IWUSR))
            (void)g_chmod(name, own.st_mode & 0666);
    }
}

static bool lacks_shared_memory(const Writer *writer)
{
    int code = sqlite3_extended_errcode(writer->db);
    return !writer->alone &&
           (code == SQLITE_IOERR_SHMOPEN || code == SQLITE_IOERR_SHMMAP || code == SQLITE_IOERR_SHMLOCK);
}

static bool connect_to_file(Writer *writer, GError **error)
{
    const char *path = writer->path;
    sqlite3_close(writer->db);
    if (database_open(path, "mode=rwc", &writer->db) != SQLITE_OK)
        return database_fail(writer->db, path, error);
    if (sqlite3_db_readonly(writer->db, "main") == 1)
        return error_set(error, SIM_ERROR_FILE, "%s: is read-only; %s", path, resume_elsewhere());
    if (!database_has_locks(writer->db))
        return error_set(error, SIM_ERROR_MACHINE,
                         "%s: the file system does not support file locks, like some network "
                         "file systems; choose a local directory with -o, and copy it afterwards",
                         path);

    /* Results can come from other people, and a trigger could run forever. */
    sqlite3_db_config(writer->db, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, NULL);
    if (writer->alone)
        sqlite3_exec(writer->db, "PRAGMA locking_mode = EXCLUSIVE", NULL, NULL, NULL);

    if (database_exec(writer->db, path, "SELECT count(*) FROM sqlite_master", NULL))
        return true;
    if (!lacks_shared_memory(writer))
        return database_fail(writer->db, path, error);

    writer->alone = true;
    return connect_to_file(writer, error);
}

bool writer_open(Writer *writer, const char *directory, GError **error)
{
    *writer = (Writer){ .path = g_build_filename(directory, "results.db", NULL) };
    if (!directory_lock(&writer->lock, directory))
        return database_in_use(writer->path, error);

    if (!database_is_file(writer->path, error))
        return false;

    g_autofree char *target = database_target(writer->path);
    writer->alone = is_on_network(writer->path) || is_on_network(target);
    repair_permissions(writer->path);
    return connect_to_file(writer, error);
}

static bool enter_wal_mode(const Writer *writer)
{
    sqlite3_busy_timeout(writer->db, QUERY_MS);
    return database_exec(writer->db, writer->path,
                         "PRAGMA synchronous = NORMAL; PRAGMA journal_mode = WAL;"
                         "PRAGMA wal_autocheckpoint = 1; BEGIN IMMEDIATE; COMMIT",
                         NULL);
}

/* After enter_wal_mode() has failed: true if the cause is certainly a reader.  A writer that is about to start looks
 * like one, so this needs the directory lock and a local file system. */
static bool only_a_reader_blocks(const Writer *writer)
{
    if (writer->alone || writer->lock.file < 0)
        return false;
    if (sqlite3_errcode(writer->db) != SQLITE_BUSY || database_uses_log(writer->db))
        return false;
    return database_exec(writer->db, writer->path, "BEGIN IMMEDIATE; ROLLBACK", NULL);
}

bool writer_copy(const Writer *writer, const char *copy, GError **error)
{
    /* Nobody else may open the copy before it has its permissions.  SQLite reports a failure. */
    int file = open(copy, O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);

    sqlite3 *db = NULL;
    bool opened = database_open(copy, "mode=rwc", &db) == SQLITE_OK;
    bool done = opened ? database_copy(writer->db, db, copy, error) : database_fail(db, copy, error);
    sqlite3_close(db);

    g_autofree char *original = database_target(writer->path);
    file_copy_permissions(original, copy);
    if (file >= 0)
        close(file);
    return done;
}

/* Replaces `file`, which is results.db or its target, by a copy.  A program that has it open keeps the old file. */
static bool replace_by_copy(Writer *writer, const char *file, GError **error)
{
    g_autofree char *copy = file_unfinished_path(file);
    g_unlink(copy);

    bool done = database_remove_logs(copy, error) && writer_copy(writer, copy, error);
    if (done)
        g_clear_pointer(&writer->db, sqlite3_close);
    if (done && g_rename(copy, file) != 0)
        done = error_set(error, file_error_code(errno), "%s: cannot write: %s", file, g_strerror(errno));
    if (!done) {
        g_unlink(copy);
        return false;
    }
    return database_remove_logs(file, error) && connect_to_file(writer, error);
}

/* Replaces `file` by a copy if it is a symbolic link, or has a second name. */
static bool unshare_file(Writer *writer, const char *file, GError **error)
{
    GStatBuf about;
    if (g_lstat(file, &about) != 0 || (!S_ISLNK(about.st_mode) && about.st_nlink < 2))
        return true;
    if (!replace_by_copy(writer, file, error))
        return false;

    g_printerr("note: %s was a link, and is now a file of its own; the linked results are unchanged\n", file);
    return true;
}

bool writer_unshare(Writer *writer, GError **error)
{
    return unshare_file(writer, writer->path, error);
}

static bool leave_to_reader(Writer *writer, const char *target, GError **error)
{
    if (!replace_by_copy(writer, target, error))
        return false;

    g_printerr("note: another program is in the middle of a query on %s, and keeps the old file; open the results "
               "again there before its next query\n",
               writer->path);
    return true;
}

/* Keeps other experiments out of the directory of `target`, if that is not locked yet. */
static bool lock_target(Writer *writer, const char *target, GError **error)
{
    g_autofree char *own = g_path_get_dirname(writer->path);
    g_autofree char *directory = g_path_get_dirname(target);
    if (writer->target_lock || path_is_same_file(own, directory))
        return true;

    writer->target_lock = g_new(DirectoryLock, 1);
    return directory_lock(writer->target_lock, directory) || database_in_use(writer->path, error);
}

bool writer_start(Writer *writer, GError **error)
{
    g_autofree char *target = database_target(writer->path);
    if (!lock_target(writer, target, error) || (!writer->started && !unshare_file(writer, target, error)))
        return false;

    for (bool copied = false; !enter_wal_mode(writer);) {
        if (lacks_shared_memory(writer)) {
            writer->alone = true;
            if (!connect_to_file(writer, error))
                return false;
        } else if (!copied && only_a_reader_blocks(writer)) {
            copied = true;
            if (!leave_to_reader(writer, target, error))
                return false;
        } else {
            return database_fail(writer->db, writer->path, error);
        }
    }

    writer->started = true;
    return true;
}

/* Copies the log into results.db.  SQLite stops at the state that the oldest open query sees. */
static void empty_log(const Writer *writer)
{
    static bool noted;
    int pages = 0;
    int copied = 0;
    sqlite3_wal_checkpoint_v2(writer->db, "main", SQLITE_CHECKPOINT_TRUNCATE, &pages, &copied);
    if (copied == pages || noted)
        return;

    noted = true;
    g_autofree char *log = database_companion(writer->path, "-wal");
    g_printerr("note: another program is in the middle of a query, so the last runs are still in %s; to copy the "
               "results, copy their whole directory\n",
               log);
}

/* Leaves WAL mode.  This fails while another program has the file open. */
static bool leave_wal_mode(const Writer *writer)
{
    sqlite3 *db = writer->db;
    enum { ATTEMPTS = 10 };
    sqlite3_exec(db, "ROLLBACK", NULL, NULL, NULL);
    sqlite3_busy_timeout(db, CLOSING_MS);

    for (int i = 0; i < ATTEMPTS; i++) {
        int code = sqlite3_exec(db, "PRAGMA journal_mode = DELETE", NULL, NULL, NULL);
        if (code != SQLITE_BUSY)
            return code == SQLITE_OK;
        g_usleep(1000ul * CLOSING_MS / ATTEMPTS); /* SQLite does not wait for this lock */
    }

    empty_log(writer);
    return false;
}

void writer_close(Writer *writer)
{
    g_autofree char *shared = writer->path ? database_companion(writer->path, "-shm") : NULL;
    if (writer->started && leave_wal_mode(writer) && writer->alone)
        g_unlink(shared); /* from a failed attempt */
    sqlite3_close(writer->db);

    if (writer->target_lock)
        directory_unlock(writer->target_lock);
    g_free(writer->target_lock);
    directory_unlock(&writer->lock);
    g_free(writer->path);
}
