/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_setting.h"

#include <math.h>

#include "core/each.h"
#include "experiment/database/blocks.h"
#include "report/stored/settings.h"
#include "scenario/metrics.h"

int plot_metric(Samples *samples, const char *name)
{
    if (samples_has_value(samples, name))
        return samples_find(samples->metrics, name);
    return query_fail(samples, SIM_ERROR_RESULT, "no run has a value of the metric '%s'", name), -1;
}

char **plot_names(Samples *samples, const char *table)
{
    g_autofree char *sql = blocks_names_query(samples->db, table);
    g_autoptr(sqlite3_stmt) rows = query_new(samples, sql, "");
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    while (query_next(samples, rows)) {
        g_autofree char *name = query_copy(rows, 0);
        g_strv_builder_add(names, name ? name : "");
    }
    return g_strv_builder_end(names);
}

/* Finds the run of each variant at each point with one query, because a report asks for all of them. */
static void read_recorded(Samples *samples, const char *table)
{
    g_autofree char *sql = g_strdup_printf("SELECT id, variant, point FROM run "
                                           "ORDER BY id NOT IN (SELECT run FROM %s), replication", table);
    g_autoptr(sqlite3_stmt) rows = query_new(samples, sql, "");
    g_hash_table_insert(samples->recorded, g_strdup(table), NULL);
    while (query_next(samples, rows)) {
        g_autofree char *key = g_strjoin("\n", table, query_text(rows, 1), query_text(rows, 2), NULL);
        gint64 id = sqlite3_column_int64(rows, 0);
        if (!g_hash_table_contains(samples->recorded, key))
            g_hash_table_insert(samples->recorded, g_steal_pointer(&key), g_memdup2(&id, sizeof id));
    }
}

gint64 plot_recorded_run(Samples *samples, guint variant, guint point, const char *table)
{
    if (!samples->recorded) samples->recorded = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    if (!g_hash_table_contains(samples->recorded, table)) read_recorded(samples, table);
    g_autofree char *key = g_strjoin("\n", table, samples_variant(samples, variant), samples_point(samples, point),
                                     NULL);
    const gint64 *id = g_hash_table_lookup(samples->recorded, key);
    return id ? *id : -1;
}

sqlite3_stmt *plot_cell_query(Samples *samples, RowId row, const char *sql, const char *name)
{
    return query_new(samples, sql, "sss", samples_variant(samples, row.variant), samples_point(samples, row.point), name);
}

char **plot_answer(Samples *samples)
{
    const char *answer = settings_of_experiment(samples, "answer");
    g_auto(GStrv) names = parse_list(answer ? answer : "");
    g_autoptr(GStrvBuilder) known = g_strv_builder_new();
    for (guint i = 0; names[i]; i++)
        if (samples_has_value(samples, names[i]))
            g_strv_builder_add(known, names[i]);
    return g_strv_builder_end(known);
}

/* ---- choosing a sweep point ---- */

/* Returns the most important metric: the first of the answer, or else the one with the lowest `rank` above 0. */
static guint main_metric(Samples *samples)
{
    g_auto(GStrv) answer = plot_answer(samples);
    if (*answer) return (guint)samples_find(samples->metrics, *answer);
    guint best = 0;
    int least = 0;
    for (guint i = 0; i < samples->metrics->len; i++) {
        const MetricName *metric = metric_find(samples_metric(samples, i));
        if (metric && metric->rank > 0 && (!least || metric->rank < least)) best = i, least = metric->rank;
    }
    return best;
}

void plot_keep_recorded(Samples *samples, GArray *points, const char *table)
{
    if (!table) return;
    g_autoptr(GHashTable) recorded = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autofree char *sql = g_strdup_printf("SELECT DISTINCT point FROM run WHERE id IN (SELECT run FROM %s)", table);
    g_autoptr(sqlite3_stmt) rows = query_new(samples, sql, "");
    while (query_next(samples, rows)) g_hash_table_add(recorded, g_strdup(query_text(rows, 0)));
    guint kept = 0;
    FOR_ITEMS (const guint, point, points)
        if (g_hash_table_contains(recorded, samples_point(samples, *point)))
            g_array_index(points, guint, kept++) = *point;
    if (kept) g_array_set_size(points, kept);
}

guint plot_telling_point(Samples *samples, const GArray *points, const GArray *variants)
{
    guint metric = main_metric(samples), best = g_array_index(points, guint, points->len - 1);
    double widest = 1e-9;
    for (guint i = 0; i < points->len && samples->metrics->len; i++) {
        guint point = g_array_index(points, guint, i);
        double least = NAN, most = NAN;
        for (guint v = 0; v < variants->len; v++) {
            double mean = samples_mean(samples, (RowId){ g_array_index(variants, guint, v), point }, metric).value;
            least = fmin(least, mean), most = fmax(most, mean);
        }
        if (most - least > widest + 1e-9) widest = most - least, best = point;
    }
    return best;
}

guint plot_worst_point(Samples *samples, const GArray *points, guint variant)
{
    guint metric = main_metric(samples), worst = g_array_index(points, guint, points->len - 1);
    if (!samples->metrics->len) return worst;
    double sign = measure_better(samples_metric(samples, metric)) == BETTER_HIGHER ? -1 : 1, most = -INFINITY;
    for (guint i = 0; i < points->len; i++) {
        double harm = sign * samples_mean(samples, (RowId){ variant, g_array_index(points, guint, i) }, metric).value;
        if (harm >= most) most = harm, worst = g_array_index(points, guint, i);
    }
    return worst;
}

guint plot_main_point(Samples *samples)
{
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(guint));
    g_array_append_vals(points, samples->order, samples->points->len);
    if (samples->variants->len == 1)
        return plot_worst_point(samples, points, 0);

    g_autoptr(GArray) variants = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint v = 0; v < samples->variants->len; v++)
        g_array_append_val(variants, v);
    return plot_telling_point(samples, points, variants);
}
