/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/database.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "core/error.h"
#include "core/file_write.h"
#include "experiment/workers/ranks.h"
#include "experiment/workers/resume.h"
#include "experiment/database/paths.h"
#include "experiment/database/upgrade.h"

bool database_in_use(const char *path, GError **error)
{
    bool once_per_rank = ranks_launched() && ranks_count() == 1;
    return error_set(error, SIM_ERROR_RESULT,
                     "%s: in use by another program; wait until it ends, or %s%s", path, resume_elsewhere(),
                     once_per_rank ? ".  Only 'banyan run' uses MPI; start other commands without the launcher" : "");
}

DatabaseFault database_fault(sqlite3 *db)
{
    return (DatabaseFault){ sqlite3_errcode(db) & 0xff, sqlite3_system_errno(db), sqlite3_errmsg(db) };
}

bool database_fail(sqlite3 *db, const char *path, GError **error)
{
    sql_forget();
    return database_report(database_fault(db), path, error);
}

bool database_report(DatabaseFault fault, const char *path, GError **error)
{
    g_autofree char *reason = error_text(fault.reason);           /* it can quote a damaged file */
    int cause = fault.cause;
    switch (fault.code) {
    case SQLITE_BUSY: case SQLITE_LOCKED:
        return database_in_use(path, error);
    case SQLITE_NOTADB: case SQLITE_CORRUPT:
        return error_set(error, SIM_ERROR_RESULT, "%s: %s; move it away, or %s", path, reason, resume_elsewhere());
    case SQLITE_IOERR:
        if (cause && cause != ENOSPC && cause != EDQUOT && cause != EFBIG)
            return error_set(error, SIM_ERROR_MACHINE, "%s: %s (%s); check the disk or the network file system, or %s",
                             path, reason, g_strerror(cause), resume_elsewhere());
        G_GNUC_FALLTHROUGH;
    case SQLITE_FULL:
        return error_set(error, SIM_ERROR_MACHINE, "%s: %s; finished runs are stored; free some space and %s", path,
                         reason, resume_advice());
    case SQLITE_READONLY: case SQLITE_CANTOPEN: case SQLITE_PERM: case SQLITE_AUTH:
        return error_set(error, file_error_code(cause), "%s: %s; %s", path, reason, resume_elsewhere());
    case SQLITE_NOMEM: return error_set(error, SIM_ERROR_MACHINE, "%s: %s", path, reason);
    default: return error_set(error, SIM_ERROR_RESULT, "%s: %s", path, reason);
    }
}

bool database_exec(sqlite3 *db, const char *path, const char *sql, GError **error)
{
    return sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK || database_fail(db, path, error);
}

bool database_number(sqlite3 *db, const char *path, const char *sql, int64_t *out, GError **error)
{
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    if (!sql_next(row))
        return database_fail(db, path, error);
    *out = sqlite3_column_int64(row, 0);
    return true;
}

char *database_meta(sqlite3 *db, const char *key)
{
    g_autoptr(sqlite3_stmt) row = sql_prepare_optional(db, "SELECT value FROM meta WHERE key = ?");
    sqlite3_bind_text(row, 1, key, -1, SQLITE_STATIC);
    const char *value = sql_next(row) ? (const char *)sqlite3_column_text(row, 0) : NULL;
    return value && paths_are_in(key) ? paths_absolute(value, sqlite3_db_filename(db, "main")) : g_strdup(value);
}

char *database_version(sqlite3 *db)
{
    g_autofree char *stored = database_meta(db, "version");
    return stored ? error_text(stored) : NULL;
}

char *database_path(const char *path)
{
    if (g_file_test(path, G_FILE_TEST_IS_DIR)) return g_build_filename(path, "results.db", NULL);
    return g_strdup(path);
}

bool database_make_directory(const char *directory, GError **error)
{
    if (g_mkdir_with_parents(directory, 0777) == 0) return true;
    return error_set(error, file_error_code(errno),
                     "%s: cannot create the directory: %s; choose another with -o", directory, g_strerror(errno));
}

bool database_copy(sqlite3 *from, sqlite3 *to, const char *to_path, GError **error)
{
    sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");
    bool done = backup && sqlite3_backup_step(backup, -1) == SQLITE_DONE;
    sqlite3_backup_finish(backup);
    return done || database_fail(to, to_path, error);
}

char *database_uri(const char *path, const char *parameters)
{
    g_autofree char *escaped = g_uri_escape_string(path, "/", FALSE);
    return g_strconcat(*path == '/' ? "file://" : "file:./", escaped, "?", parameters, NULL);
}

int database_open(const char *path, const char *parameters, sqlite3 **db)
{
    /* Always use a URI, because SQLite would read a path that begins with "file:" as one. */
    g_autofree char *uri = database_uri(path, parameters);
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_URI | SQLITE_OPEN_NOMUTEX;
    int code = sqlite3_open_v2(uri, db, flags, NULL);
    sqlite3_busy_timeout(*db, DATABASE_WAIT_MS);
    return code;
}

/* The file is read through SQLite, because closing a second descriptor of it would release the locks of the process. */
static sqlite3_file *file_of(sqlite3 *db)
{
    sqlite3_file *file = NULL;
    sqlite3_file_control(db, "main", SQLITE_FCNTL_FILE_POINTER, &file);
    return file && file->pMethods ? file : NULL;
}

bool database_has_locks(sqlite3 *db)
{
    sqlite3_file *file = file_of(db);
    int reserved;
    return !file || file->pMethods->xCheckReservedLock(file, &reserved) == SQLITE_OK;
}

bool database_uses_log(sqlite3 *db)
{
    enum { READ_VERSION = 19 };         /* offset of this byte in the header; it is 2 in WAL mode */
    sqlite3_file *file = file_of(db);
    guint8 version = 0;
    return file && file->pMethods->xRead(file, &version, 1, READ_VERSION) == SQLITE_OK && version == 2;
}

char *database_target(const char *file)
{
    char *target = g_file_test(file, G_FILE_TEST_IS_SYMLINK) ? realpath(file, NULL) : NULL;
    return target ? target : g_strdup(file);
}

char *database_companion(const char *file, const char *ending)
{
    g_autofree char *target = database_target(file);
    return g_strconcat(target, ending, NULL);
}

bool database_remove_logs(const char *name, GError **error)
{
    static const char *const endings[] = { "-wal", "-shm", "-journal" };
    for (size_t i = 0; i < G_N_ELEMENTS(endings); i++) {
        g_autofree char *path = g_strconcat(name, endings[i], NULL);
        if (g_unlink(path) != 0 && errno != ENOENT)
            return error_set(error, SIM_ERROR_MACHINE, "cannot remove %s: %s", path, g_strerror(errno));
    }
    return true;
}

static bool exists_next_to(const char *file, const char *ending)
{
    g_autofree char *path = database_companion(file, ending);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

static int probe(sqlite3 *db) { return sqlite3_exec(db, "SELECT count(*) FROM sqlite_master", NULL, NULL, NULL); }

/* Opens a file next to other readers and a writer, in a way that neither changes it nor leaves files behind. */
static int open_shared(const char *file, bool has_log, sqlite3 **db)
{
    g_autofree char *target = database_target(file);
    g_autofree char *directory = g_path_get_dirname(target);
    bool writable = g_access(file, W_OK) == 0 && g_access(directory, W_OK) == 0;
    /* A connection that may write would copy the log of a killed run into the file.  One that may not write could not
     * remove the log that it creates. */
    int code = database_open(file, has_log ? "mode=ro" : "mode=rw", db);
    if (code != SQLITE_OK) return code;
    if (!database_has_locks(*db)) return SQLITE_IOERR;
    if (!writable && database_uses_log(*db) && !exists_next_to(file, "-shm")) return SQLITE_READONLY;
    return probe(*db);
}

/* Opens a file without locks and without shared memory.  The index of the log is then in the memory of this process. */
static int open_alone(const char *file, bool has_log, sqlite3 **db)
{
    int code = database_open(file, has_log ? "mode=ro&vfs=unix-none" : "mode=ro&immutable=1", db);
    if (code != SQLITE_OK) return code;
    sqlite3_db_config(*db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    sqlite3_exec(*db, "PRAGMA main.locking_mode = EXCLUSIVE", NULL, NULL, NULL);
    return probe(*db);
}

static bool is_readable(sqlite3 *db, const char *path, GError **error)
{
    int64_t application;
    if (!database_number(db, path, "PRAGMA application_id", &application, error)) return false;
    if (application != DATABASE_APPLICATION)
        return error_set(error, SIM_ERROR_RESULT, "%s: not a results database of banyan", path);
    return upgrade_check(db, path, error) && upgrade_view(db, path, error);
}

static bool is_regular_or_absent(const char *file, GError **error)
{
    GStatBuf about;
    if (g_stat(file, &about) == 0)
        return S_ISREG(about.st_mode) ||
               error_set(error, SIM_ERROR_FILE, "%s: not a regular file; remove it, or use another directory", file);
    return !g_file_test(file, G_FILE_TEST_IS_SYMLINK) ||
           error_set(error, SIM_ERROR_FILE, "%s: a symbolic link to a missing file; remove it", file);
}

bool database_is_file(const char *file, GError **error)
{
    g_autofree char *journal = database_companion(file, "-journal");
    g_autofree char *log = database_companion(file, "-wal");
    return is_regular_or_absent(file, error) && is_regular_or_absent(journal, error) && is_regular_or_absent(log, error);
}

sqlite3 *database_read(const char *path, GError **error)
{
    g_autofree char *file = database_path(path);
    if (!database_is_file(file, error)) return NULL;
    if (!g_file_test(file, G_FILE_TEST_EXISTS))
        return error_set(error, SIM_ERROR_FILE, "%s: file not found", file), NULL;
    sqlite3 *db = NULL;
    int code = open_shared(file, exists_next_to(file, "-wal"), &db);
    if (code == SQLITE_CANTOPEN || code == SQLITE_READONLY || code == SQLITE_IOERR) {
        sqlite3_close(db);
        code = open_alone(file, exists_next_to(file, "-wal"), &db);
    }
    if (code == SQLITE_OK ? is_readable(db, file, error) : database_fail(db, file, error)) return db;
    sqlite3_close(db);
    return NULL;
}
