/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/schema.h"

#include <string.h>

#include "experiment/database/blocks.h"
#include "scenario/rare_counts.h"

#define NAME_OF(table, array, Row, COLUMNS, unique) #table,
const char *const schema_run_tables[] = { RESULT_TABLES(NAME_OF) "problem", "origin", NULL };

const char *const schema_tables[] = { "meta", "run", RESULT_TABLES(NAME_OF) "problem", "origin", "percentile", NULL };

const char *const schema_detail_tables[] = {
    "node", "link", "publication", "delivery", "arrival", "side", "packet", "step", "neighbor", "site", "member",
    "outsider", "subscription", NULL
};

const char *const schema_sequence_tables[] = { "packet", "step", NULL };

/* `changed_metric` is for the queries of users.  `changed_result` has the whole result or problem (wire.h), and the
 * budget if the trial was too large for it. */
const char schema_trial_sql[] =
    "CREATE TABLE IF NOT EXISTS changed_run(id INTEGER PRIMARY KEY, version TEXT, variant TEXT, point TEXT, key TEXT,"
    "  changed_to TEXT, replication INTEGER, problem TEXT,"
    "  UNIQUE(version, variant, point, key, changed_to, replication));"
    "CREATE TABLE IF NOT EXISTS changed_metric(run INTEGER, name TEXT, value REAL, PRIMARY KEY(run, name))"
    "  WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS changed_result(run INTEGER PRIMARY KEY, budget_events INTEGER, budget_bytes INTEGER,"
    "  result BLOB);";

static const char fixed[] =
    "CREATE TABLE meta(key TEXT PRIMARY KEY, value TEXT) WITHOUT ROWID;"
    "CREATE TABLE run(id INTEGER PRIMARY KEY, variant TEXT NOT NULL, point TEXT NOT NULL,"
    "  replication INTEGER NOT NULL, seed INTEGER NOT NULL, status TEXT NOT NULL, events INTEGER, wall_s REAL);"
    "CREATE TABLE problem(run INTEGER PRIMARY KEY, message TEXT NOT NULL);"
    "CREATE TABLE origin(run INTEGER PRIMARY KEY, version TEXT NOT NULL);"
    "CREATE TABLE percentile(variant TEXT, point TEXT, metric TEXT, n INTEGER, value REAL, UNIQUE(variant, point, metric));"

    /* Example of a query: SELECT variant, mean FROM summary WHERE metric = 'latency_mean_ms' */
    "CREATE VIEW summary AS SELECT variant, point, metric, ifnull(value, mean) AS mean, n, min, max,"
    "  ifnull(value, pooled) AS pooled FROM (SELECT variant, point, metric, avg(value) AS mean, count(value) AS n,"
    "    min(value) AS min, max(value) AS max, sum(numerator) / sum(denominator) AS pooled, min(run) AS first_run"
    "    FROM outcome GROUP BY variant, point, metric)"
    "  LEFT JOIN (SELECT variant, point, metric, n, value FROM percentile) USING (variant, point, metric, n)"
    "  ORDER BY first_run, metric;"

    /* Example of a query:
     * SELECT avg(difference) FROM paired WHERE metric = 'delivery_ratio' AND variant = 'mesh' AND against = 'tree' */
    "CREATE VIEW paired AS SELECT a.metric AS metric, a.variant AS variant, b.variant AS against, a.point AS point,"
    "  a.replication AS replication, a.value - b.value AS difference FROM outcome a JOIN outcome b"
    "  ON b.metric = a.metric AND b.point = a.point AND b.replication = a.replication AND b.variant <> a.variant;"

    /* Example of a query: SELECT node, max(latency_ms) FROM latency WHERE variant = 'tree' GROUP BY node */
    "CREATE VIEW latency AS SELECT run.variant, run.point, run.replication, delivery.workload, delivery.publication,"
    "  delivery.node, delivery.hops, (delivery.delivered_s - delivery.published_s) * 1000 AS latency_ms"
    "  FROM delivery JOIN run ON run.id = delivery.run;"

    /* Example of a query: SELECT * FROM failed */
    "CREATE VIEW failed AS SELECT run.id AS run, run.variant, run.point, run.replication,"
    "  printf('%u', run.seed) AS seed, problem.message"
    "  FROM run LEFT JOIN problem ON problem.run = run.id WHERE run.status = 'failed';";

const char *const schema_views[] = { "outcome", "summary", "paired", "latency", "failed", NULL };

bool schema_numbers_rows(const ResultTable *table) { return strcmp(table->name, "packet") == 0; }

const char *schema_type(ColumnType type)
{
    if (type == COLUMN_TEXT) return "TEXT";
    return type == COLUMN_REAL || type == COLUMN_TIME ? "REAL" : "INTEGER";
}

/* Adds the commands that create a table and its index, which is used to find and replace the rows of a run. */
static void add_table(GString *sql, const ResultTable *table)
{
    g_string_append_printf(sql, "CREATE TABLE %s(run INTEGER NOT NULL", table->name);
    for (const Column *column = table->columns; column->name; column++)
        g_string_append_printf(sql, ", %s%s %s", column->name, column->type == COLUMN_TIME ? "_s" : "",
                               schema_type(column->type));
    if (schema_numbers_rows(table)) g_string_append(sql, ", number INTEGER");
    bool unique = *table->unique;
    g_string_append_printf(sql, "); CREATE %sINDEX %s_run ON %s(run%s%s);", unique ? "UNIQUE " : "", table->name,
                           table->name, unique ? ", " : "", table->unique);
}

/* Example of a query: SELECT * FROM outcome WHERE metric = 'delivery_ratio' AND variant = 'mesh'
 * CROSS JOIN gives the rows in the order of the runs, so that sums do not depend on which worker was first.  The second
 * part has the counts that are 0, and therefore not stored. */
static void add_outcome(GString *sql)
{
    g_autofree char *companion = rare_count_companion_sql();
    g_string_append_printf(sql,
        "CREATE VIEW outcome AS SELECT run.id AS run, run.variant, run.point, run.replication, metric.name AS metric,"
        "  metric.value, metric.numerator, metric.denominator"
        "  FROM run CROSS JOIN metric ON metric.run = run.id WHERE status = 'done' "
        "UNION ALL SELECT run.id, variant, point, replication, rare.name, CAST(0 AS REAL), CAST(NULL AS REAL),"
        "  CAST(NULL AS REAL) FROM (SELECT DISTINCT name, %s AS companion FROM layout"
        "    WHERE companion NOT NULL AND id IN (SELECT layout FROM metric_block)) AS rare"
        "  CROSS JOIN run WHERE status = 'done'"
        "  AND EXISTS (SELECT 1 FROM metric WHERE metric.run = run.id AND metric.name = rare.companion)"
        "  AND NOT EXISTS (SELECT 1 FROM metric WHERE metric.run = run.id AND metric.name = rare.name);", companion);
}

bool schema_create(sqlite3 *db, const char *path, GError **error)
{
    GString *sql = g_string_new("");
    g_string_printf(sql, "PRAGMA application_id = %d; PRAGMA user_version = %d;", DATABASE_APPLICATION, BANYAN_SCHEMA);
    for (const ResultTable *table = result_tables; table->name; table++)
        if (!pack_is_packed(table)) add_table(sql, table);
    blocks_schema(sql);
    add_outcome(sql);
    g_autofree char *text = g_string_free(g_string_append(sql, fixed), FALSE);
    return database_exec(db, path, text, error);
}

const ResultTable *schema_result_table(const char *name)
{
    for (const ResultTable *table = result_tables; table->name; table++)
        if (strcmp(table->name, name) == 0) return table;
    return NULL;
}

const ResultTable *schema_packed_table(const char *name)
{
    const ResultTable *table = schema_result_table(name);
    return table && pack_is_packed(table) ? table : NULL;
}

char **schema_columns(const char *name)
{
    static const char *const others[][2] = {
        { "meta", "key, value" }, { "run", SCHEMA_RUN_COLUMNS },
        { "problem", "run, message" }, { "origin", "run, version" },
        { "percentile", "variant, point, metric, n, value" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        if (strcmp(others[i][0], name) == 0) return g_strsplit(others[i][1], ", ", -1);
    const ResultTable *table = schema_result_table(name);
    g_autoptr(GString) names = g_string_new("run");
    for (const Column *column = table->columns; column->name; column++)
        g_string_append_printf(names, " %s%s", column->name, column->type == COLUMN_TIME ? "_s" : "");
    if (schema_numbers_rows(table)) g_string_append(names, " number");
    return g_strsplit(names->str, " ", -1);
}

const char *schema_rowid(sqlite3 *db, const char *database, const char *table)
{
    static const char *const names[] = { "rowid", "oid" };
    g_autoptr(sqlite3_stmt) column = sql_prepare(db, "SELECT 1 FROM pragma_table_xinfo(?, ?) WHERE lower(name) = ?");
    sqlite3_bind_text(column, 1, table, -1, SQLITE_STATIC);
    sqlite3_bind_text(column, 2, database, -1, SQLITE_STATIC);

    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        sqlite3_reset(column);
        sqlite3_bind_text(column, 3, names[i], -1, SQLITE_STATIC);
        if (!sql_next(column))
            return names[i];
    }
    return "_rowid_";
}
