/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/upgrade.h"

#include <string.h>

#include "experiment/schema.h"

/* How to compute a column that earlier schemas lack.  `stored` is the old row, and TABLE stands for its table. */
static const struct { const char *table, *column, *value; } steps[] = {
    /* Only schema 4 lacks this column. */
    { "packet", "number", "stored.rowid + 1 - (SELECT min(rowid) FROM TABLE WHERE run = stored.run)" },
};

/* Returns the SQL for a column that is not stored. */
static char *computed(const char *table, const char *column, const char *place)
{
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++) {
        if (strcmp(steps[i].table, table) != 0 || strcmp(steps[i].column, column) != 0) continue;
        GString *value = g_string_new(steps[i].value);
        g_string_replace(value, "TABLE", place, 0);
        return g_string_free(value, FALSE);
    }
    return g_strdup("NULL");
}

static bool has_column(sqlite3_stmt *all, const char *column)
{
    for (int i = 0; i < sqlite3_column_count(all); i++)
        if (strcmp(sqlite3_column_name(all, i), column) == 0) return true;
    return false;
}

/* Returns a query for the present columns of `table`, whose rows are stored in `place`.  With `ordered`, the query also
 * has the column `rowid`.  Sets *lacks if a column or the whole table is not stored. */
static char *query_of(sqlite3 *db, const char *table, const char *place, bool ordered, bool *lacks)
{
    g_autofree char *probe = g_strconcat("SELECT * FROM ", place, NULL);
    g_autoptr(sqlite3_stmt) all = NULL;
    sqlite3_prepare_v2(db, probe, -1, &all, NULL);
    g_auto(GStrv) columns = schema_columns(table);
    GString *sql = g_string_new("SELECT ");
    *lacks = false;
    for (char **column = columns; *column; column++) {
        bool stored = has_column(all, *column);
        g_autofree char *value = stored ? g_strdup(*column) : all ? computed(table, *column, place) : g_strdup("NULL");
        g_string_append_printf(sql, "%s%s AS %s", column == columns ? "" : ", ", value, *column);
        *lacks |= !stored;
    }
    if (ordered) g_string_append(sql, ", stored.rowid AS rowid");
    g_string_append_printf(sql, " FROM %s AS stored", all ? place : "(SELECT 0 AS rowid WHERE 0)");
    return g_string_free(sql, FALSE);
}

char *upgrade_query(sqlite3 *db, const char *source, const char *table)
{
    bool lacks;
    g_autofree char *place = g_strconcat(source, ".", table, NULL);
    return query_of(db, table, place, false, &lacks);
}

bool upgrade_view(sqlite3 *db, const char *path, GError **error)
{
    g_autoptr(GString) sql = g_string_new("PRAGMA temp_store = MEMORY;");
    for (const char *const *table = schema_run_tables; *table; table++) {
        bool lacks;
        g_autofree char *place = g_strconcat("main.", *table, NULL), *rows = query_of(db, *table, place, true, &lacks);
        if (lacks) g_string_append_printf(sql, "CREATE TEMP VIEW %s AS %s;", *table, rows);
    }
    return database_exec(db, path, sql->str, error);
}

/* Renames the stored tables to old_NAME.  Views that users have added keep their text, and so read the new tables. */
static bool set_aside(sqlite3 *db, const char *path, GError **error)
{
    g_autoptr(GString) sql = g_string_new("PRAGMA legacy_alter_table = ON;");
    for (const char *const *view = schema_views; *view; view++)
        g_string_append_printf(sql, "DROP VIEW IF EXISTS %s;", *view);
    for (const char *const *table = schema_tables; *table; table++)
        if (sqlite3_table_column_metadata(db, "main", *table, NULL, NULL, NULL, NULL, NULL, NULL) == SQLITE_OK)
            g_string_append_printf(sql, "ALTER TABLE %s RENAME TO old_%s; DROP INDEX IF EXISTS %s_run;", *table, *table,
                                   *table);
    g_string_append(sql, "CREATE INDEX old_packet_run ON old_packet(run)");
    return database_exec(db, path, sql->str, error);
}

bool upgrade_file(sqlite3 *db, const char *path, GError **error)
{
    int64_t schema;
    if (!database_number(db, path, "PRAGMA user_version", &schema, error)) return false;
    if (schema == BANYAN_SCHEMA) return true;
    if (!set_aside(db, path, error) || !schema_create(db, path, error)) return false;
    for (const char *const *table = schema_tables; *table; table++) {
        bool lacks;
        g_autofree char *place = g_strconcat("old_", *table, NULL), *rows = query_of(db, *table, place, false, &lacks);
        g_autofree char *sql = g_strdup_printf("INSERT INTO %s %s; DROP TABLE IF EXISTS %s", *table, rows, place);
        if (!database_exec(db, path, sql, error)) return false;
    }
    return true;
}
