/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database.h"

#include <errno.h>

#include "core/error.h"
#include "experiment/schema.h"
#include "experiment/upgrade.h"

bool database_fail(sqlite3 *db, const char *path, GError **error)
{
    const char *reason = sqlite3_errmsg(db);
    switch (sqlite3_errcode(db) & 0xff) {
    case SQLITE_BUSY: case SQLITE_LOCKED:
        return error_set(error, SIM_ERROR_RESULT, "%s: in use by another program; wait until it ends, or choose "
                         "another directory with -o", path);
    case SQLITE_NOTADB: case SQLITE_CORRUPT:
        return error_set(error, SIM_ERROR_RESULT, "%s: %s; move it away, or choose another directory with -o", path,
                         reason);
    case SQLITE_FULL: case SQLITE_IOERR:
        return error_set(error, SIM_ERROR_MACHINE,
                         "%s: %s; finished runs are stored; free some space and repeat the command to continue", path,
                         reason);
    case SQLITE_READONLY: case SQLITE_CANTOPEN: case SQLITE_PERM: case SQLITE_AUTH:
        return error_set(error, SIM_ERROR_FILE, "%s: %s; choose another directory with -o", path, reason);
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
    g_autoptr(sqlite3_stmt) row = NULL;
    if (sqlite3_prepare_v2(db, sql, -1, &row, NULL) != SQLITE_OK || sqlite3_step(row) != SQLITE_ROW)
        return database_fail(db, path, error);
    *out = sqlite3_column_int64(row, 0);
    return true;
}

char *database_meta(sqlite3 *db, const char *key)
{
    g_autoptr(sqlite3_stmt) row = NULL;
    if (sqlite3_prepare_v2(db, "SELECT value FROM meta WHERE key = ?", -1, &row, NULL) != SQLITE_OK) return NULL;
    sqlite3_bind_text(row, 1, key, -1, SQLITE_STATIC);
    return sqlite3_step(row) == SQLITE_ROW ? g_strdup((const char *)sqlite3_column_text(row, 0)) : NULL;
}

char *database_path(const char *path)
{
    if (g_file_test(path, G_FILE_TEST_IS_DIR)) return g_build_filename(path, "results.db", NULL);
    return g_strdup(path);
}

bool database_make_directory(const char *directory, GError **error)
{
    if (g_mkdir_with_parents(directory, 0777) == 0) return true;
    return error_set(error, errno == ENOSPC || errno == EDQUOT ? SIM_ERROR_MACHINE : SIM_ERROR_FILE,
                     "%s: cannot create the directory: %s; choose another with -o", directory, g_strerror(errno));
}

/* Checks that no table was replaced by a view or a virtual table, because reading these could take forever. */
static bool has_plain_tables(sqlite3 *db, const char *path, GError **error)
{
    int64_t others;
    g_autofree char *names = g_strjoinv("', '", (char **)schema_tables);
    g_autofree char *sql = g_strdup_printf(
        "SELECT count(*) FROM sqlite_master WHERE lower(name) IN ('%s') "
        "AND (lower(type) = 'view' OR (lower(type) = 'table' AND sql NOT LIKE 'CREATE TABLE %%'))", names);
    if (!database_number(db, path, sql, &others, error)) return false;
    if (!others) return true;
    return error_set(error, SIM_ERROR_RESULT, "%s: a table was replaced by a view; use results that 'banyan run' wrote",
                     path);
}

bool database_is_known(sqlite3 *db, const char *path, GError **error)
{
    int64_t schema;
    if (!database_number(db, path, "PRAGMA user_version", &schema, error)) return false;
    if (schema >= SCHEMA_OLDEST && schema <= BANYAN_SCHEMA) return has_plain_tables(db, path, error);
    g_autofree char *version = has_plain_tables(db, path, NULL) ? database_meta(db, "version") : NULL;
    return error_set(error, SIM_ERROR_RESULT, "%s: written by another version of banyan (%s, schema %d; this is %s, "
                     "schema %d); use that version, or repeat the experiment with -o DIR", path,
                     version ? version : "unknown", (int)schema, BANYAN_VERSION, BANYAN_SCHEMA);
}

static bool is_readable(sqlite3 *db, const char *path, GError **error)
{
    int64_t application;
    if (!database_number(db, path, "PRAGMA application_id", &application, error)) return false;
    if (application == DATABASE_APPLICATION) return database_is_known(db, path, error) && upgrade_view(db, path, error);
    return error_set(error, SIM_ERROR_RESULT, "%s: not a results database of banyan", path);
}

char *database_uri(const char *path)
{
    g_autofree char *log = g_strconcat(path, "-wal", NULL), *absolute = g_canonicalize_filename(path, NULL);
    g_autofree char *escaped = g_uri_escape_string(absolute, "/", FALSE);
    return g_strconcat("file:", escaped, g_file_test(log, G_FILE_TEST_EXISTS) ? NULL : "?immutable=1", NULL);
}

sqlite3 *database_read(const char *path, GError **error)
{
    g_autofree char *file = database_path(path);
    int64_t tables;
    if (!g_file_test(file, G_FILE_TEST_EXISTS))
        return error_set(error, SIM_ERROR_FILE, "%s: file not found", file), NULL;
    sqlite3 *db = NULL;
    int code = sqlite3_open_v2(file, &db, SQLITE_OPEN_READWRITE, NULL);
    if (code == SQLITE_OK && !database_number(db, file, "SELECT count(*) FROM sqlite_master", &tables, NULL))
        code = sqlite3_errcode(db) & 0xff;
    if (code == SQLITE_CANTOPEN || code == SQLITE_READONLY) {
        g_autofree char *uri = database_uri(file);
        sqlite3_close(db);
        sqlite3_open_v2(uri, &db, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, NULL);
    }
    if (is_readable(db, file, error)) return db;
    sqlite3_close(db);
    return NULL;
}
