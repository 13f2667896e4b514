/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/sql.h"

#include <math.h>

#include "experiment/database/database.h"

typedef struct {
    DatabaseFault fault; /* owns its reason; the code SQLITE_OK means that there is no failure */
    char *file;
} Pending;

static Pending pending;
G_LOCK_DEFINE_STATIC(pending);

static void remember(sqlite3 *db)
{
    const char *file = db ? sqlite3_db_filename(db, "main") : NULL;

    G_LOCK(pending);
    if (pending.fault.code == SQLITE_OK) {
        pending.fault = database_fault(db);
        pending.fault.reason = g_strdup(pending.fault.reason);
        pending.file = g_strdup(file && *file ? file : "results");
    }
    G_UNLOCK(pending);
}

static sqlite3_stmt *prepare(sqlite3 *db, const char *sql, int tolerated)
{
    sqlite3_stmt *statement = NULL;
    int code = sqlite3_prepare_v2(db, sql, -1, &statement, NULL);
    if (code != SQLITE_OK && code != tolerated)
        remember(db);
    return statement;
}

sqlite3_stmt *sql_prepare(sqlite3 *db, const char *sql)
{
    return prepare(db, sql, SQLITE_OK);
}

sqlite3_stmt *sql_prepare_optional(sqlite3 *db, const char *sql)
{
    return prepare(db, sql, SQLITE_ERROR);
}

static int step(sqlite3_stmt *statement)
{
    if (!statement)
        return SQLITE_MISUSE;

    int code = sqlite3_step(statement);
    if (code != SQLITE_ROW && code != SQLITE_DONE)
        remember(sqlite3_db_handle(statement));
    return code;
}

bool sql_next(sqlite3_stmt *row)
{
    return step(row) == SQLITE_ROW;
}

const char *query_text(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    return text ? text : "";
}

double query_number(sqlite3_stmt *row, int column)
{
    /* One access to the column takes half as long as two.  The value needs no lock, because one thread reads it. */
    sqlite3_value *value = sqlite3_column_value(row, column);
    int type = sqlite3_value_type(value);
    return type == SQLITE_FLOAT || type == SQLITE_INTEGER ? sqlite3_value_double(value) : NAN;
}

bool sql_execute(sqlite3_stmt *statement)
{
    int code = step(statement);
    sqlite3_reset(statement);
    return code == SQLITE_DONE;
}

bool sql_failed(void)
{
    G_LOCK(pending);
    bool failed = pending.fault.code != SQLITE_OK;
    G_UNLOCK(pending);
    return failed;
}

bool sql_check(const char *path, GError **error)
{
    G_LOCK(pending);
    Pending taken = pending;
    pending = (Pending){ 0 };
    G_UNLOCK(pending);

    /* A failure in a file can still be pending when a database in memory is checked. */
    if (!path || g_str_equal(path, IN_MEMORY))
        path = taken.file;

    bool is_fine = taken.fault.code == SQLITE_OK || database_report(taken.fault, path, error);
    g_free((char *)taken.fault.reason);
    g_free(taken.file);
    return is_fine;
}

void sql_forget(void)
{
    (void)sql_check(NULL, NULL);
}
