/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/update/stored_ratios.h"

#include "experiment/numbering.h"
#include "experiment/rows.h"
#include "experiment/update/reusable.h"
#include "scenario/own/own.h"
#include "world/observe/measure/ratios.h"

/* Returns the sections [metric] (const Section *).  Free the array. */
static GPtrArray *ratio_sections(const Ini *file)
{
    GPtrArray *sections = g_ptr_array_new();
    FOR_SECTIONS (section, file->sections)
        if (section->name && g_str_equal(section->kind, "metric"))
            g_ptr_array_add(sections, (gpointer)section);
    return sections;
}

static bool are_equal(const Section *one, const Section *other)
{
    return g_str_equal(one->name, other->name) && !g_strcmp0(written_value(one, "of"), written_value(other, "of")) &&
           !g_strcmp0(written_value(one, "per"), written_value(other, "per"));
}

/* A section can use those above it, so all after the first change count as changed. */
static guint unchanged_count(const GPtrArray *then, const GPtrArray *now)
{
    guint count = 0;
    while (count < MIN(then->len, now->len) && are_equal(then->pdata[count], now->pdata[count]))
        count++;
    return count;
}

const char *stored_ratios_missing_series(const char *stored, const Plan *plan)
{
    const char *drawn = plan->scenarios[0]->record.series_metrics;
    if (!drawn)
        return NULL;

    g_autoptr(Layers) layers = layers_parse(stored, NULL);
    g_autoptr(GPtrArray) then = ratio_sections(layers->file);
    g_autoptr(GPtrArray) now = ratio_sections(plan->layers->file);
    g_auto(GStrv) names = parse_list(drawn);
    for (guint i = unchanged_count(then, now); i < now->len; i++)
        if (g_strv_contains((const char *const *)names, ((const Section *)now->pdata[i])->name))
            return ((const Section *)now->pdata[i])->name;
    return NULL;
}

/* Deletes the rows of a metric and its parts. */
static void rows_delete(sqlite3 *db, const char *table, uint64_t run, const char *name)
{
    g_autofree char *sql = g_strdup_printf("DELETE FROM %s WHERE run = ? AND instr(name || '[', ? || '[') = 1", table);
    g_autoptr(sqlite3_stmt) delete = sql_prepare(db, sql);
    sqlite3_bind_int64(delete, 1, (int64_t)run);
    sqlite3_bind_text(delete, 2, name, -1, SQLITE_STATIC);
    (void)sql_execute(delete);
}

static void rows_compute(sqlite3 *db, sqlite3_stmt *insert, uint64_t run, const GPtrArray *ratios, guint first)
{
    g_autoptr(RunResult) result = rows_read_metrics(db, run);
    guint stored = result->metrics->len;
    for (guint i = first; i < ratios->len; i++)
        ratio_divide_metrics(result, ratios->pdata[i], 0);

    for (guint i = stored; i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        sqlite3_bind_int64(insert, 1, (int64_t)run);
        sqlite3_bind_text(insert, 2, row->name, -1, SQLITE_TRANSIENT);
        sqlite3_bind_double(insert, 3, row->value);
        sqlite3_bind_double(insert, 4, row->numerator);
        sqlite3_bind_double(insert, 5, row->denominator);
        (void)sql_execute(insert);
    }
}

void stored_ratios_renew(sqlite3 *db, const GArray *runs, const char *stored, const Plan *plan)
{
    g_autoptr(Layers) layers = layers_parse(stored, NULL);
    g_autoptr(GPtrArray) then = ratio_sections(layers->file);
    g_autoptr(GPtrArray) now = ratio_sections(plan->layers->file);
    g_autoptr(sqlite3_stmt) insert =
        sql_prepare(db, "INSERT INTO metric(run, name, value, numerator, denominator) VALUES(?, ?, ?, ?, ?)");
    guint unchanged = unchanged_count(then, now);

    for (guint r = 0; r < runs->len; r++) {
        uint64_t run = g_array_index(runs, ReusedRun, r).planned;
        const Scenario *scenario = plan->scenarios[(run - 1) % numbering_groups(plan)];
        guint first = MAX(unchanged, ratios_bound_to_runs(scenario));
        for (guint i = first; i < then->len; i++) {
            rows_delete(db, "metric", run, ((const Section *)then->pdata[i])->name);
            rows_delete(db, "series", run, ((const Section *)then->pdata[i])->name);
        }
        if (first < now->len)
            rows_compute(db, insert, run, scenario->ratios, first);
    }
}
