/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/own_object.h"

#include <string.h>

#include "core/error.h"

/* Returns a column of sqlite_master; NULL if no object has this name.  Free it. */
static char *object_fact(sqlite3 *db, const char *name, const char *column)
{
    g_autofree char *sql =
        g_strdup_printf("SELECT %s FROM sqlite_master WHERE lower(name) = ? AND type != 'trigger'", column);
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    sqlite3_bind_text(row, 1, name, -1, SQLITE_STATIC);
    return sql_next(row) ? g_strdup((const char *)sqlite3_column_text(row, 0)) : NULL;
}

static char *unused_name(sqlite3 *db, const char *name)
{
    GString *candidate = g_string_new(name);
    for (char *type; (type = object_fact(db, candidate->str, "type")); g_free(type))
        g_string_prepend(candidate, "own_");
    return g_string_free(candidate, FALSE);
}

/* Runs only the first statement of `definition`, which SQLite has already parsed as that of a view or an index. */
static bool create_as(sqlite3 *db, const char *path, const char *definition, const char *name, const char *new_name,
                      GError **error)
{
    const char *at = definition ? strcasestr(definition, name) : NULL;
    if (!at)
        return error_set(error, SIM_ERROR_RESULT, "%s: cannot rename %s; rename it, or use -o DIR", path, name);

    g_autofree char *sql = g_strdup_printf("%.*s%s%s", (int)(at - definition), definition, new_name, at + strlen(name));
    g_autoptr(sqlite3_stmt) create = sql_prepare(db, sql);
    return sql_execute(create) || database_fail(db, path, error);
}

/* SQLite renames only tables.  So an empty table stands in for the view while the references to it are changed. */
static char *drop_view_sql(const char *name, const char *new_name)
{
    return g_strdup_printf("CREATE TEMP TABLE stand_in AS SELECT * FROM main.%s LIMIT 0; DROP VIEW main.%s;"
                           "CREATE TABLE main.%s AS SELECT * FROM temp.stand_in; DROP TABLE temp.stand_in;"
                           "ALTER TABLE main.%s RENAME TO %s; DROP TABLE main.%s",
                           name, name, name, name, new_name, new_name);
}

bool own_object_rename(sqlite3 *db, const char *path, const char *name, GError **error)
{
    g_autofree char *type = object_fact(db, name, "lower(type)");
    if (!type)
        return true;

    g_autofree char *definition = object_fact(db, name, "sql");
    g_autofree char *new_name = unused_name(db, name);
    bool is_table = strcmp(type, "table") == 0;

    g_autofree char *sql = NULL;
    if (is_table)
        sql = g_strdup_printf("ALTER TABLE %s RENAME TO %s", name, new_name);
    else if (strcmp(type, "view") == 0)
        sql = drop_view_sql(name, new_name);
    else
        sql = g_strdup_printf("DROP INDEX %s", name);

    if (!database_exec(db, path, sql, error) || (!is_table && !create_as(db, path, definition, name, new_name, error)))
        return false;
    g_printerr("note: %s: your %s %s is now called %s, because Banyan uses its name\n", path, type, name, new_name);
    return true;
}

bool own_table_keep(sqlite3 *db, const char *path, const char *stored, const char *table, GError **error)
{
    g_autofree char *name = unused_name(db, table);
    g_autofree char *sql = g_strdup_printf("ALTER TABLE %s RENAME TO %s", stored, name);
    if (!database_exec(db, path, sql, error))
        return false;

    g_printerr("note: %s: your columns of the table %s are now in the table %s\n", path, table, name);
    return true;
}
