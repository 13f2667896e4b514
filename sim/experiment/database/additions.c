/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/additions.h"

#include <string.h>

#include "core/exhausted.h"
#include "core/intern.h"
#include "experiment/database/schema.h"
#include "experiment/database/upgrade.h"

/* A row of sqlite_master. */
typedef struct {
    const char *type, *name, *table, *sql;
} SchemaRow;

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

/* The views and indexes of earlier releases that now have another text. */
static const char *const earlier_definitions[] = {
    ("CREATE VIEW outcome AS SELECT run.id AS run, variant, point, replication, metric.name AS metric, value,"
     "  numerator, denominator FROM run JOIN metric ON metric.run = run.id WHERE status = 'done'"),
    ("CREATE VIEW outcome AS SELECT run.id AS run, variant, point, replication, metric.name AS metric, value,"
     "  numerator, denominator FROM run CROSS JOIN metric ON metric.run = run.id WHERE status = 'done'"),
    ("CREATE VIEW summary AS SELECT variant, point, metric, avg(value) AS mean, count(value) AS n,"
     "  min(value) AS min, max(value) AS max, sum(numerator) / sum(denominator) AS pooled"
     "  FROM outcome GROUP BY variant, point, metric ORDER BY min(run), metric"),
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

static void add_object(GPtrArray *additions, const SchemaRow *object)
{
    Addition addition = { .kind = ADDED_OBJECT,
                          .name = g_intern_string(object->name),
                          .table = g_intern_string(object->table),
                          .description = intern_taken(g_strconcat(object->type, " ", object->name, NULL)) };
    g_ptr_array_add(additions, g_memdup2(&addition, sizeof addition));
}

static void add_columns(GPtrArray *additions, sqlite3 *db, sqlite3 *reference, const SchemaRow *table)
{
    enum { NAME, IS_GENERATED };

    /* table_info would omit generated columns. */
    g_autoptr(sqlite3_stmt) column = sql_prepare(db, "SELECT name, hidden FROM pragma_table_xinfo(?, 'main')");
    g_autoptr(sqlite3_stmt) known = sql_prepare(reference, "SELECT lower(name) FROM pragma_table_info(?)");
    sqlite3_bind_text(column, 1, table->name, -1, SQLITE_STATIC);
    sqlite3_bind_text(known, 1, table->name, -1, SQLITE_STATIC);

    g_autoptr(GHashTable) own_names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    while (sql_next(known))
        g_hash_table_add(own_names, g_strdup(query_text(known, 0)));

    while (sql_next(column)) {
        const char *name = g_intern_string(query_text(column, NAME));
        g_autofree char *lower = g_ascii_strdown(name, -1);
        if (g_hash_table_contains(own_names, lower))
            continue;

        Addition addition = { .kind = sqlite3_column_int(column, IS_GENERATED) ? ADDED_GENERATED_COLUMN : ADDED_COLUMN,
                              .name = name,
                              .table = g_intern_string(table->table),
                              .description = intern_taken(g_strdup_printf("column %s.%s", table->name, name)) };
        g_ptr_array_add(additions, g_memdup2(&addition, sizeof addition));
    }
}

/* Returns an empty database with the present schema.  Only a lack of memory can prevent that. */
static sqlite3 *reference_open(void)
{
    sqlite3 *reference = NULL;
    bool is_ready = sqlite3_open(IN_MEMORY, &reference) == SQLITE_OK && schema_create(reference, "", NULL) &&
                    database_exec(reference, "", schema_trial_sql, NULL);
    if (!is_ready)
        memory_exhausted(0);
    return reference;
}

GPtrArray *additions_find(sqlite3 *db)
{
    GPtrArray *additions = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(sqlite3) reference = reference_open();
    g_autoptr(sqlite3_stmt) row =
        sql_prepare(db, "SELECT lower(type), name, lower(tbl_name), sql FROM main.sqlite_master "
                        "WHERE name NOT GLOB 'sqlite_*'");
    while (sql_next(row)) {
        SchemaRow object = { query_text(row, 0), query_text(row, 1), query_text(row, 2), query_text(row, 3) };
        if (!is_in_schema(db, reference, &object))
            add_object(additions, &object);
        else if (strcmp(object.type, "table") == 0)
            add_columns(additions, db, reference, &object);
    }

    return additions;
}

bool additions_exist(sqlite3 *db)
{
    g_autoptr(GPtrArray) additions = additions_find(db);
    return additions->len > 0;
}
