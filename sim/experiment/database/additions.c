/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/additions.h"

#include <string.h>

#include "core/exhausted.h"
#include "experiment/database/column_definition.h"
#include "experiment/database/schema.h"
#include "experiment/database/upgrade.h"

/* A row of sqlite_master. */
typedef struct {
    const char *type, *name, *table, *sql;
} SchemaRow;

static void addition_free(gpointer data)
{
    Addition *addition = data;
    g_free(addition->name);
    g_free(addition->table);
    g_free(addition->type);
    g_free(addition->definition);
    g_free(addition->description);
    g_free(addition);
}

/* True if the query, which takes two texts, returns a row. */
static bool has_row(sqlite3 *db, const char *sql, const char *first, const char *second)
{
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    sqlite3_bind_text(row, 1, first, -1, SQLITE_STATIC);
    sqlite3_bind_text(row, 2, second, -1, SQLITE_STATIC);
    return sql_next(row);
}

static bool has_object(sqlite3 *db, const char *type, const char *name)
{
    return has_row(db, "SELECT 1 FROM sqlite_master WHERE type = ? AND name = ? COLLATE NOCASE", type, name);
}

/* ---- finding ---- */

/* The views and indexes of earlier releases that now have another text. */
static const char *const earlier_definitions[] = {
    ("CREATE VIEW outcome AS SELECT run.id AS run, variant, point, replication, metric.name AS metric, value,"
     "  numerator, denominator FROM run JOIN metric ON metric.run = run.id WHERE status = 'done'"),
    ("CREATE VIEW outcome AS SELECT run.id AS run, variant, point, replication, metric.name AS metric, value,"
     "  numerator, denominator FROM run CROSS JOIN metric ON metric.run = run.id WHERE status = 'done'"),
    ("CREATE VIEW latency AS SELECT variant, point, replication, workload, publication, node, hops,"
     "  (delivered_s - published_s) * 1000 AS latency_ms FROM delivery JOIN run ON run.id = delivery.run"),
    ("CREATE VIEW failed AS SELECT id AS run, variant, point, replication, printf('%u', seed) AS seed, message"
     "  FROM run LEFT JOIN problem ON problem.run = run.id WHERE status = 'failed'"),
    "CREATE UNIQUE INDEX metric_run ON metric(run, name)",
    "CREATE INDEX histogram_run ON histogram(run)",
    "CREATE INDEX series_run ON series(run)",
    "CREATE INDEX event_run ON event(run)",
    "CREATE INDEX publication_run ON publication(run, workload, publication)",
    NULL,
};

static bool is_in_schema(sqlite3 *db, sqlite3 *reference, const SchemaRow *object)
{
    if (upgrade_is_later_table(db, object->table))
        return false;

    /* In early schemas, the tables that are now packed were plain ones. */
    if (strcmp(object->type, "table") == 0)
        return has_object(reference, "table", object->name) || schema_packed_table(object->table);

    /* upgrade_check() knows the texts of the views that unpack them. */
    if (strcmp(object->type, "view") == 0 && !g_strv_contains(schema_views, object->table))
        return has_object(reference, "view", object->name);

    return g_strv_contains(earlier_definitions, object->sql) ||
           has_row(reference, "SELECT 1 FROM sqlite_master WHERE name = ? AND sql = ?", object->name, object->sql);
}

static void add_object(GPtrArray *additions, sqlite3 *reference, const SchemaRow *object)
{
    /* A unique index could reject later runs. */
    bool is_unique = g_str_has_prefix(object->sql, "CREATE UNIQUE");
    Addition addition = { .kind = ADDED_OBJECT,
                          .is_redefinition = has_object(reference, object->type, object->name),
                          .name = g_strdup(object->name),
                          .table = g_strdup(object->table),
                          .type = g_strdup(object->type),
                          .definition = is_unique ? NULL : g_strdup(object->sql),
                          .description = g_strconcat(object->type, " ", object->name, NULL) };
    g_ptr_array_add(additions, g_memdup2(&addition, sizeof addition));
}

static void add_columns(GPtrArray *additions, sqlite3 *db, sqlite3 *reference, const SchemaRow *table)
{
    enum { POSITION, NAME, TYPE, IS_GENERATED, NEEDS_VALUE };

    /* table_info would omit generated columns. */
    g_autoptr(sqlite3_stmt) column =
        sql_prepare(db, "SELECT cid, name, type, hidden, \"notnull\" AND dflt_value IS NULL "
                        "FROM pragma_table_xinfo(?, 'main')");
    g_autoptr(sqlite3_stmt) known = sql_prepare(reference, "SELECT lower(name) FROM pragma_table_info(?)");
    sqlite3_bind_text(column, 1, table->name, -1, SQLITE_STATIC);
    sqlite3_bind_text(known, 1, table->name, -1, SQLITE_STATIC);

    g_autoptr(GHashTable) own_names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    while (sql_next(known))
        g_hash_table_add(own_names, g_strdup(query_text(known, 0)));

    while (sql_next(column)) {
        g_autofree char *lower = g_ascii_strdown(query_text(column, NAME), -1);
        if (g_hash_table_contains(own_names, lower))
            continue;

        Addition addition = { .kind = sqlite3_column_int(column, IS_GENERATED) ? ADDED_GENERATED_COLUMN : ADDED_COLUMN,
                              .name = g_strdup(query_text(column, NAME)),
                              .table = g_strdup(table->table),
                              .type = g_strdup(query_text(column, TYPE)),
                              .description = g_strdup_printf("column %s.%s", table->name, query_text(column, NAME)) };
        if (!sqlite3_column_int(column, NEEDS_VALUE))
            addition.definition = column_definition(table->sql, sqlite3_column_int(column, POSITION));
        g_ptr_array_add(additions, g_memdup2(&addition, sizeof addition));
    }
}

/* Returns an empty database with the present schema.  Only a lack of memory can prevent that. */
static sqlite3 *reference_open(void)
{
    sqlite3 *reference = NULL;
    bool is_ready = sqlite3_open(":memory:", &reference) == SQLITE_OK && schema_create(reference, "", NULL) &&
                    database_exec(reference, "", schema_trial_sql, NULL);
    if (!is_ready)
        memory_exhausted(0);
    return reference;
}

GPtrArray *additions_find(sqlite3 *db)
{
    GPtrArray *additions = g_ptr_array_new_with_free_func(addition_free);
    sqlite3 *reference = reference_open();
    g_autoptr(sqlite3_stmt) row =
        sql_prepare(db, "SELECT lower(type), name, lower(tbl_name), sql FROM main.sqlite_master "
                        "WHERE name NOT GLOB 'sqlite_*'");
    while (sql_next(row)) {
        SchemaRow object = { query_text(row, 0), query_text(row, 1), query_text(row, 2), query_text(row, 3) };
        if (!is_in_schema(db, reference, &object))
            add_object(additions, reference, &object);
        else if (strcmp(object.type, "table") == 0)
            add_columns(additions, db, reference, &object);
    }

    sqlite3_close(reference);
    return additions;
}

bool additions_exist(sqlite3 *db)
{
    g_autoptr(GPtrArray) additions = additions_find(db);
    return additions->len > 0;
}

bool addition_is_column_of(const Addition *addition, const char *table)
{
    return addition->kind != ADDED_OBJECT && strcmp(addition->table, table) == 0;
}

/* ---- restoring ---- */

/* Runs only the first statement of a text, which can be from another person's file.  False if SQLite rejects it; other
 * failures, such as a full disk, are left to sql_check(). */
static bool try_statement(sqlite3 *db, const char *sql)
{
    if (sql_failed())
        return false;

    g_autoptr(sqlite3_stmt) statement = sql_prepare(db, sql);
    if (statement && sql_execute(statement))
        return true;

    if (database_fault(db).code == SQLITE_ERROR)
        sql_forget();
    return false;
}

static bool try_column(sqlite3 *db, const char *table, const char *definition)
{
    g_autofree char *sql = definition ? g_strdup_printf("ALTER TABLE %s ADD COLUMN %s", table, definition) : NULL;
    return sql && try_statement(db, sql);
}

bool additions_restore_columns(sqlite3 *db, const char *path, const GPtrArray *additions, const char *table,
                               GString *names, GPtrArray *lost, GError **error)
{
    for (guint i = 0; i < additions->len; i++) {
        const Addition *column = additions->pdata[i];
        if (!addition_is_column_of(column, table))
            continue;

        g_autofree char *name = sql_identifier(column->name);
        g_autofree char *type = *column->type ? sql_identifier(column->type) : g_strdup("");
        g_autofree char *plain = g_strconcat(name, " ", type, NULL);
        bool has_values = column->kind == ADDED_COLUMN;

        if (!try_column(db, table, column->definition)) {
            has_values = has_values && try_column(db, table, plain);
            g_ptr_array_add(lost, g_strconcat(has_values ? "the constraints of " : "", column->description, NULL));
        }
        if (has_values)
            g_string_append_printf(names, "%s, ", name);
    }
    return sql_check(path, error);
}

/* Tables and views stay by themselves. */
static bool restore_object(sqlite3 *db, const Addition *object)
{
    if (object->is_redefinition)
        return false;
    if (strcmp(object->type, "index") != 0 && strcmp(object->type, "trigger") != 0)
        return true;
    return has_object(db, object->type, object->name) || (object->definition && try_statement(db, object->definition));
}

bool additions_restore_objects(sqlite3 *db, const char *path, const GPtrArray *additions, GPtrArray *lost,
                               GError **error)
{
    for (guint i = 0; i < additions->len; i++) {
        const Addition *object = additions->pdata[i];
        if (object->kind == ADDED_OBJECT && !restore_object(db, object))
            g_ptr_array_add(lost, g_strdup(object->description));
    }
    return sql_check(path, error);
}
