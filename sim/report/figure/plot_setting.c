/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot_setting.h"

#include <string.h>

#include "scenario/metrics.h"

int plot_metric(Samples *samples, const char *name)
{
    int metric = samples_find(samples->metrics, name);
    double least, most;
    if (metric >= 0 && samples_extremes(samples, (guint)metric, &least, &most)) return metric;
    return query_fail(samples, SIM_ERROR_RESULT, "no run has a value of the metric '%s'", name), -1;
}

char **plot_names(Samples *samples, const char *table)
{
    g_autofree char *sql = g_strdup_printf("SELECT DISTINCT name FROM %s ORDER BY name", table);
    g_autoptr(sqlite3_stmt) rows = query_new(samples, sql, "");
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    while (query_next(samples, rows)) {
        g_autofree char *name = query_copy(rows, 0);
        g_strv_builder_add(names, name ? name : "");
    }
    return g_strv_builder_end(names);
}

gint64 plot_recorded_run(Samples *samples, guint variant, guint point, const char *table)
{
    g_autofree char *sql = g_strdup_printf("SELECT id FROM run WHERE variant = ? AND point = ? "
                                           "ORDER BY id NOT IN (SELECT run FROM %s), replication LIMIT 1", table);
    g_autoptr(sqlite3_stmt) rows = query_new(samples, sql, "ss", samples_variant(samples, variant),
                                             samples_point(samples, point));
    return query_next(samples, rows) ? sqlite3_column_int64(rows, 0) : -1;
}

sqlite3_stmt *plot_slice_query(Samples *samples, const PlotSlice *slice, const char *sql, const char *name)
{
    return query_new(samples, sql, "sss", samples_variant(samples, slice->variant),
                     samples_point(samples, slice->point), name);
}

/* ---- choosing a sweep point ---- */

/* True if one of the point's values is `text`, written as in the scenario or as in figures. */
static bool has_value(const Samples *samples, guint point, const char *text)
{
    g_auto(GStrv) wanted = g_strsplit_set(text, " ", -1);
    g_autofree char *packed = g_strjoinv("", wanted);
    for (guint key = 0; key < samples->keys->len; key++) {
        const SweepValue *value = sweep_value(samples, point, key);
        g_auto(GStrv) parts = g_strsplit_set(value->mark, " ", -1);
        g_autofree char *shown = g_strjoinv("", parts);
        if (strcmp(shown, packed) == 0 || strcmp(value->raw, text) == 0) return true;
    }
    return false;
}

static int find_named(Samples *samples, const char *at)
{
    g_auto(GStrv) values = parse_list(at);
    for (guint p = 0; p < samples->points->len; p++) {
        bool fits = true;
        for (guint i = 0; values[i]; i++) fits = fits && has_value(samples, p, values[i]);
        if (fits) return (int)p;
    }
    g_autofree char *last = sweep_label(samples, samples->points->len - 1, G_MAXUINT, G_MAXUINT);
    query_fail(samples, SIM_ERROR_UNKNOWN, "at: the sweep has no point '%s'%s%s", at,
               *last ? "; the last one is " : "", last);
    return -1;
}

/* Returns the most important metric: the one with the lowest `rank` above 0.  If there is none, returns the first
 * metric in alphabetical order. */
static int main_metric(Samples *samples)
{
    g_auto(GStrv) names = plot_names(samples, "metric");
    const char *best = names[0] ? names[0] : "";
    int least = 0;
    for (guint i = 0; names[i]; i++) {
        const MetricName *metric = metric_find(names[i]);
        if (metric && metric->rank > 0 && (!least || metric->rank < least)) best = names[i], least = metric->rank;
    }
    return samples_find(samples->metrics, best);
}

/* Returns one value per sweep point: true if a run at this point has rows in `table`.  If no run has such rows, or if
 * `table` is NULL, all values are true. */
static bool *recorded_points(Samples *samples, const char *table)
{
    bool *recorded = g_new0(bool, samples->points->len), any = false;
    g_autofree char *sql = g_strdup_printf("SELECT DISTINCT point FROM run WHERE id IN (SELECT run FROM %s)", table);
    g_autoptr(sqlite3_stmt) rows = table ? query_new(samples, sql, "") : NULL;
    while (table && query_next(samples, rows)) {
        int point = samples_find(samples->points, query_text(rows, 0));
        if (point >= 0) recorded[point] = any = true;
    }
    for (guint i = 0; i < samples->points->len && !any; i++) recorded[i] = true;
    return recorded;
}

int plot_setting_find(Samples *samples, const char *at, const char *table)
{
    if (at && *at) return find_named(samples, at);
    int metric = main_metric(samples);
    g_autofree bool *recorded = recorded_points(samples, table);
    guint best = samples->points->len - 1;
    while (best && !recorded[best]) best--;
    double widest = 1e-9;
    for (guint p = 0; metric >= 0 && p < samples->points->len; p++) {
        double spread = recorded[p] ? samples_spread(samples, p, (guint)metric) : 0;
        if (spread > widest + 1e-9) widest = spread, best = p;
    }
    return (int)best;
}

/* ---- choosing the runs that a figure compares ---- */

static void clear_slice(gpointer slice)
{
    g_free(((PlotSlice *)slice)->name);
}

/* Chooses at most `most` points, spread evenly over the sweep, and adds them to `slices`.  Use this function if there
 * is only one variant.  Returns a text that lists the swept keys, such as "by neighbors, nodes crashed". */
static char *add_points(GArray *slices, Samples *samples, const char *table, guint most)
{
    g_autofree bool *recorded = recorded_points(samples, table);
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint p = 0; p < samples->points->len; p++)
        if (recorded[p]) g_array_append_val(points, p);
    guint count = MIN(points->len, most);
    for (guint i = 0; i < count; i++) {
        guint p = g_array_index(points, guint, count > 1 ? i * (points->len - 1) / (count - 1) : 0);
        GString *name = g_string_new("");
        for (guint key = 0; key < samples->keys->len; key++)
            g_string_append_printf(name, "%s%s", key ? ", " : "", sweep_value(samples, p, key)->mark);
        PlotSlice slice = { .variant = 0, .point = p, .name = g_string_free(name, FALSE) };
        g_array_append_val(slices, slice);
    }
    GString *keys = g_string_new("by ");
    for (guint key = 0; key < samples->keys->len; key++)
        g_string_append_printf(keys, "%s%s", key ? ", " : "", sweep_key(samples, key)->heading);
    return g_string_free(keys, FALSE);
}

GArray *plot_slices(Samples *samples, const char *at, const char *table, guint most, char **where)
{
    guint variants = samples->variants->len;
    int point = plot_setting_find(samples, at, table);
    if (point < 0) return NULL;
    GArray *slices = g_array_new(FALSE, FALSE, sizeof(PlotSlice));
    g_array_set_clear_func(slices, clear_slice);
    if (variants == 1 && samples->points->len > 1 && !(at && *at)) {
        *where = add_points(slices, samples, table, most);
        return slices;
    }
    bool named = variants > 1 || strcmp(samples_variant(samples, 0), "default") != 0;
    for (guint v = 0; v < MIN(variants, most); v++) {
        PlotSlice slice = { v, (guint)point, g_strdup(named ? samples_variant(samples, v) : "") };
        g_array_append_val(slices, slice);
    }
    *where = sweep_label(samples, (guint)point, G_MAXUINT, G_MAXUINT);
    return slices;
}
