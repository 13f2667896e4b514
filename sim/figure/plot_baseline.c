/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The baseline: the figures that `plot` always writes, listed or not, and the names of their files.  Documents
 * include these files, so their selection must not change. */
#include <string.h>

#include "core/metric_text.h"
#include "report/answer/answer.h"
#include "figure/plot_parts.h"
#include "scenario/metrics.h"

enum { MOST_METRICS = 3, MOST_RANK = 100, MOST_SEQUENCES = 12, MOST_ROWS = 12 };
enum { MOST_CURVES = 5 };

/* True if a figure of the metric is useful: its mean differs between variants or sweep points, and at least 90 % of the
 * means exist. */
static bool varies(Samples *samples, const char *metric)
{
    g_autoptr(sqlite3_stmt) rows =
        query_new(samples,
                  "SELECT max(mean) > min(mean), count(mean) FROM (SELECT avg(value) AS mean FROM metric "
                  "JOIN run ON run.id = metric.run WHERE name = ? GROUP BY variant, point)",
                  "s", metric);
    guint all = samples->variants->len * samples->points->len;
    return query_next(samples, rows) && sqlite3_column_int(rows, 0) && 10 * sqlite3_column_int(rows, 1) >= 9 * (int)all;
}

/* True if `chosen` already has a similar metric; for example, latency_p99_ms is similar to latency_p50_ms. */
static bool is_redundant(const GPtrArray *chosen, const char *name)
{
    /* Two metrics count as similar if their names begin with the same word.  This rule does not work for the metrics of
     * a communication model, because all of them begin with the name of the model. */
    if (metric_of_model(name))
        return false;

    size_t length = strcspn(name, "_");
    for (guint i = 0; i < chosen->len; i++)
        if (strncmp(chosen->pdata[i], name, length + 1) == 0)
            return true;
    return false;
}

/* Chooses the metrics for the default figures, the most important first. */
static GPtrArray *main_metrics(char **names, Samples *samples)
{
    GPtrArray *chosen = g_ptr_array_new();
    g_auto(GStrv) answer = plot_answer(samples);
    for (guint i = 0; answer[i]; i++)
        g_ptr_array_add(chosen, (gpointer)g_intern_string(answer[i]));

    guint most = MAX(chosen->len, MOST_METRICS);
    for (int rank = 1; rank < MOST_RANK && chosen->len < MOST_METRICS; rank++)
        for (guint i = 0; names[i]; i++) {
            const MetricName *metric = metric_find(names[i]);
            /* Skip the metrics of a single section, such as consumer_taken[NAME]. */
            bool shown = metric && metric->rank == rank && !strchr(names[i], '[') && !plot_has(answer, names[i]);
            shown &= strcmp(names[i], "messages_per_delivery") != 0 || !plot_has(names, "all_messages_per_delivery");
            if (shown && !is_redundant(chosen, names[i]) && varies(samples, names[i]))
                g_ptr_array_add(chosen, names[i]);
        }

    if (choice_of_models(samples) && plot_has(names, "packets") && !plot_has(answer, "packets") &&
        varies(samples, "packets"))
        g_ptr_array_add(chosen, "packets");
    if (chosen->len > most)
        g_ptr_array_set_size(chosen, (gint)most);
    return chosen;
}

char *plot_file_name(const char *metric, const char *suffix)
{
    g_autofree char *base = measure_base(metric);
    g_autofree char *label = measure_label(base);
    const char *own = metric_text(measure_find(base), METRIC_FILE_NAME);

    g_autofree char *words = g_strconcat(own ? own : label, metric + strcspn(metric, "["), suffix, NULL);
    g_strcanon(words, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_", ' ');
    g_autoptr(GString) name = g_string_new(g_strstrip(words));
    while (g_string_replace(name, "  ", " ", 0))
        continue;
    return g_strdelimit(g_string_free(g_steal_pointer(&name), FALSE), " ", '-');
}

static void add(GPtrArray *requests, const char *metric, const char *suffix, PlotMaker *make, const char *x)
{
    g_autofree char *name = plot_file_name(metric, suffix);
    plot_choice_add(requests, name, make, metric, x);
}

static void add_metrics(GPtrArray *requests, Samples *samples, const GPtrArray *chosen)
{
    int x = plot_default_x(samples, &(PlotAsk){ 0 });
    const SweepKey *first = x < 0 ? NULL : sweep_key(samples, (guint)x);
    const SweepKey *second = first && samples->keys->len == 2 ? sweep_key(samples, (guint)(1 - x)) : NULL;

    /* One variant at many values of two keys would be too many curves. */
    bool crowded = second && samples->variants->len == 1 && second->count > MOST_CURVES &&
                   samples->points->len == first->count * second->count;
    g_autofree char *both = crowded ? g_strdup_printf("%s, %s", first->key, second->key) : NULL;

    for (guint i = 0; i < chosen->len; i++) {
        if (both)
            add(requests, chosen->pdata[i], "", plot_heat, both);
        else if (first)
            add(requests, chosen->pdata[i], "", plot_sweep, first->key);
        else if (samples->variants->len > 1)
            add(requests, chosen->pdata[i], "", plot_variants, "variant");
        else if (plot_has_sets(samples, chosen->pdata[i]))
            add(requests, chosen->pdata[i], "", plot_sections, "variant");
    }

    bool pair = samples->variants->len == 2 && samples->points->len > 1 && samples->points->len <= MOST_ROWS;
    if (pair && chosen->len > 1)
        add(requests, chosen->pdata[1], "-difference", plot_differences, "difference");
}

/* True if some run recorded a publication and its overlay. */
static bool has_overlay(Samples *samples)
{
    g_autoptr(sqlite3_stmt) rows =
        query_new(samples, "SELECT 1 FROM node WHERE run IN (SELECT run FROM publication) LIMIT 1", "");
    return query_next(samples, rows);
}

/* Adds the figure `time` if a failure changes the delivery ratio in mid-stream. */
static void add_time(GPtrArray *requests, Samples *samples)
{
    g_autoptr(sqlite3_stmt) rows =
        query_new(samples,
                  "SELECT 1 FROM run r WHERE EXISTS (SELECT 1 FROM event WHERE run = r.id AND time_s > 0) AND EXISTS ("
                  "SELECT 1 FROM (SELECT min(time_s) AS first, max(time_s) AS last, max(value) - min(value) AS span "
                  "FROM series WHERE run = r.id AND name = ?) CROSS JOIN event "
                  "WHERE span > 0.02 AND run = r.id AND kind <> 'absent' AND time_s > first AND time_s < last) LIMIT 1",
                  "s", "delivery_ratio");
    if (query_next(samples, rows))
        plot_choice_add(requests, "time", plot_time, "delivery_ratio", "time");
}

/* Adds a sequence chart for each variant that has a run with recorded packets. */
static void add_sequences(GPtrArray *requests, Samples *samples)
{
    for (guint i = 0, drawn = 0; i < samples->variants->len && drawn < MOST_SEQUENCES; i++) {
        gint64 run = plot_recorded_run(samples, i, samples->points->len - 1, "packet");
        g_autoptr(sqlite3_stmt) row =
            query_new(samples, "SELECT 1 FROM packet WHERE run = ? AND sender <> receiver LIMIT 1", "i", run);
        if (!query_next(samples, row))
            continue;

        const char *variant = samples_variant(samples, i);
        g_autofree char *name =
            samples->variants->len == 1 ? g_strdup("sequence") : g_strconcat("sequence-", variant, NULL);
        PlotAsk *ask = plot_choice_add(requests, name, plot_sequence, "", "sequence");
        ask->of = g_intern_string(variant);
        ask->optional = true;
        drawn++;
    }
}

/* Adds a figure that compares the queues or the consumers of a run with each other. */
static void add_sections(GPtrArray *requests, char **names)
{
    static const char *const candidates[] = { "consumer_latency_mean_ms", "queue_wait_mean_ms", "consumer_taken",
                                              "producer_sent" };
    for (size_t m = 0; m < G_N_ELEMENTS(candidates); m++) {
        g_autofree char *start = g_strconcat(candidates[m], "[", NULL);
        guint sections = 0;
        for (guint i = 0; names[i]; i++)
            sections += g_str_has_prefix(names[i], start);
        if (sections < 2)
            continue;
        add(requests, candidates[m], "", plot_sections, "variant");
        return;
    }
}

void plot_choice_baseline(GPtrArray *requests, Samples *samples)
{
    g_auto(GStrv) names = plot_names(samples, "metric"), histograms = plot_names(samples, "histogram");
    g_autoptr(GPtrArray) chosen = main_metrics(names, samples);

    add_sequences(requests, samples);
    add_metrics(requests, samples, chosen);
    if (choice_of_models(samples)) {
        if (!requests->len)
            add_sections(requests, names);
        return;
    }

    add_time(requests, samples);
    if (plot_has(histograms, "latency"))
        plot_choice_add(requests, "spread", plot_distribution, "", "latency");

    g_autoptr(sqlite3_stmt) timed = query_new(samples, "SELECT 1 FROM node_result WHERE latency_mean_ms >= 0", "");
    if (query_next(samples, timed))
        plot_choice_add(requests, "nodes", plot_distribution, "", "latency_mean_ms")->alternative = true;
    if (has_overlay(samples))
        plot_choice_add(requests, "overlay", plot_overlay, "state", "overlay");
}
