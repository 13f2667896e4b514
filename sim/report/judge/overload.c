/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/overload.h"

#include <math.h>
#include <string.h>

#include "core/each.h"
#include "core/metric_text.h"
#include "report/stored/query.h"
#include "world/features/note_topics.h"

/* The metrics of node sets repeat a part of the totals, so they have no fact here. */
static bool total_has_fact(const char *metric, MetricTextKind fact)
{
    return !strchr(metric, '[') && metric_text(measure_find(metric), fact);
}

/* A run with a higher value is overloaded. */
static double limit_of(const char *metric, bool load_has_passed)
{
    if (total_has_fact(metric, METRIC_COUNTS_OVERLOAD))
        return 0;
    return !load_has_passed && total_has_fact(metric, METRIC_PEAK_LOAD_OF) ? PEAK_LOAD_EXCESSIVE : INFINITY;
}

bool overload_is_shown_by(const char *metric)
{
    return isfinite(limit_of(metric, false));
}

bool overload_of_result(const RunResult *result)
{
    bool load_has_passed = result && result_has_remark(result, REMARK_LOAD_PASSED);
    for (guint i = 0; result && i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        if (row->value > limit_of(row->name, load_has_passed))
            return true;
    }
    return false;
}

double overload_peak_load(const RunResult *result)
{
    double peak = 0;
    for (guint i = 0; result && i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        if (total_has_fact(row->name, METRIC_PEAK_LOAD_OF))
            peak = fmax(peak, row->value);
    }
    return peak;
}

bool overload_is_usual(guint overloaded, guint runs)
{
    return 2 * overloaded > runs;
}

typedef struct {
    guint checked, overloaded;
} RunCounts;

/* Removes the runs of a row that have REMARK_LOAD_PASSED from a set of replications. */
static void remove_passed(const Samples *samples, RowId id, GHashTable *runs)
{
    static const char sql[] =
        "SELECT replication FROM run JOIN remark ON remark.run = run.id WHERE topic = ?4 AND " QUERY_ROW;
    g_autoptr(sqlite3_stmt) row = query_of_row(samples, id, sql, REMARK_LOAD_PASSED);
    while (sql_next(row))
        g_hash_table_remove(runs, GUINT_TO_POINTER(sqlite3_column_int64(row, 0)));
}

/* Returns the metrics (guint) that can show overload.  They are found once, because each row asks several times. */
static const GArray *telling_metrics(const Samples *samples)
{
    GArray *metrics = g_dataset_get_data(samples, "metrics of overload");
    if (metrics)
        return metrics;

    metrics = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint m = 0; m < samples->metrics->len; m++)
        if (overload_is_shown_by(samples_metric(samples, m)))
            g_array_append_val(metrics, m);
    g_dataset_set_data_full(samples, "metrics of overload", metrics, (GDestroyNotify)g_array_unref);
    return metrics;
}

static RunCounts count_runs(const Samples *samples, RowId row)
{
    /* Sets of replications.  A run whose load was not checked is in neither. */
    g_autoptr(GHashTable) checked = g_hash_table_new(NULL, NULL);
    g_autoptr(GHashTable) overloaded = g_hash_table_new(NULL, NULL);
    g_autoptr(GHashTable) with_nodes = g_hash_table_new(NULL, NULL);

    const GArray *metrics = telling_metrics(samples);
    FOR_ITEMS (const guint, m, metrics) {
        double limit = limit_of(samples_metric(samples, *m), false);
        guint runs;
        const Sample *list = samples_of(samples, row, *m, &runs);
        for (guint i = 0; i < runs; i++) {
            g_hash_table_add(checked, GUINT_TO_POINTER(list[i].replication));
            if (list[i].value > limit)
                g_hash_table_add(overloaded, GUINT_TO_POINTER(list[i].replication));
            if (list[i].value > 0 && limit == 0)
                g_hash_table_add(with_nodes, GUINT_TO_POINTER(list[i].replication));
        }
    }

    if (g_hash_table_size(overloaded) > g_hash_table_size(with_nodes)) /* some have only a high utilization */
        remove_passed(samples, row, overloaded);
    return (RunCounts){ g_hash_table_size(checked), g_hash_table_size(overloaded) };
}

guint overload_run_count(const Samples *samples, RowId row)
{
    return count_runs(samples, row).overloaded;
}

bool overload_of_row(const Samples *samples, RowId row)
{
    RunCounts runs = count_runs(samples, row);
    return overload_is_usual(runs.overloaded, runs.checked);
}
