/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "scenario/metrics.h"

enum { MOST = 12 };                 /* maximum number of metrics to report */

bool choice_any_value(const Samples *samples, guint metric)
{
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        Estimate mean = samples_mean(samples, i / samples->points->len, i % samples->points->len, metric);
        if (mean.count && (mean.least != 0 || mean.most != 0)) return true;
    }
    return false;
}

bool choice_of_models(const Samples *samples)
{
    if (samples_find(samples->metrics, "delivery_ratio") >= 0) return false;
    for (guint m = 0; m < samples->metrics->len; m++)
        if (metric_of_model(samples_metric(samples, m))) return true;
    return false;
}

/* Reads a metric name from `key` in `section`, and appends its index to `named`.  If the section also has "of =
 * reader", prefers the metric with the suffix "[reader]". */
static void add_named(const Samples *samples, const char *section, const char *key, GArray *named)
{
    g_autofree char *metric = g_key_file_get_value(samples->scenario, section, key, NULL);
    g_autofree char *of = g_key_file_get_value(samples->scenario, section, "of", NULL);
    if (!metric) return;
    g_autofree char *object = of ? g_strdup_printf("%s[%s]", metric, of) : g_strdup(metric);
    int found = samples_find(samples->metrics, object);
    if (found < 0) found = samples_find(samples->metrics, metric);
    if (found >= 0) g_array_append_val(named, found);
}

/* Lists the metrics that the [plot] sections name, followed by those that the [expect] sections name. */
static GArray *named_metrics(const Samples *samples)
{
    GArray *named = g_array_new(FALSE, FALSE, sizeof(guint));
    g_auto(GStrv) sections = g_key_file_get_groups(samples->scenario, NULL);
    for (char **section = sections; *section; section++)
        if (g_str_has_prefix(*section, "plot ")) add_named(samples, *section, "y", named);
    for (char **section = sections; *section; section++)
        if (g_str_has_prefix(*section, "expect ")) add_named(samples, *section, "metric", named);
    return named;
}

static bool is_constant(const Samples *samples, guint metric)
{
    double least, most;
    return samples->variants->len * samples->points->len > 1 && samples_extremes(samples, metric, &least, &most) &&
           most - least <= 1e-9 * fabs(most);
}

bool choice_varies(const Samples *samples, guint metric)
{
    double least, most;
    if (!samples_extremes(samples, metric, &least, &most)) return false;
    bool share = measure_is_share(samples_metric(samples, metric));
    return most - least >= (share ? 0.01 : 0.02 * fmax(fabs(most), fabs(least))) && most > least;
}

static bool equal_values(const Samples *samples, guint a, guint b)
{
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        guint v = i / samples->points->len, p = i % samples->points->len;
        Estimate x = samples_mean(samples, v, p, a), y = samples_mean(samples, v, p, b);
        if (x.count != y.count || (x.count && x.value != y.value)) return false;
    }
    return true;
}

/* True if two metrics give the same information: they have the same label, or they have equal values and their names
 * differ only in the brackets, as in "consumer_taken" and "consumer_taken[reader]". */
static bool is_repetition(const Samples *samples, guint a, guint b)
{
    const char *x = samples_metric(samples, a), *y = samples_metric(samples, b);
    g_autofree char *label_x = measure_label(x), *label_y = measure_label(y);
    g_autofree char *base_x = measure_base(x), *base_y = measure_base(y);
    return strcmp(label_x, label_y) == 0 || (strcmp(base_x, base_y) == 0 && equal_values(samples, a, b));
}

static void add_metric(const Samples *samples, guint metric, GArray *chosen)
{
    if (samples_measures_machine(samples_metric(samples, metric)) || (chosen->len && is_constant(samples, metric)))
        return;
    for (guint i = 0; i < chosen->len; i++)
        if (is_repetition(samples, metric, g_array_index(chosen, guint, i))) return;
    g_array_append_val(chosen, metric);
}

static void add_rank(const Samples *samples, int rank, GArray *chosen)
{
    for (guint m = 0; m < samples->metrics->len; m++) {
        const MetricName *declared = metric_find(samples_metric(samples, m));
        bool total = declared && declared->rank == rank && !strchr(samples_metric(samples, m), '[');
        if (total && (!chosen->len || choice_any_value(samples, m))) add_metric(samples, m, chosen);
    }
}

GArray *choice_key_metrics(const Samples *samples)
{
    enum { RANKS = 9 };
    GArray *chosen = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GArray) named = named_metrics(samples);
    static const char *const phases[] = { PHASE_BEFORE, PHASE_DURING, PHASE_AFTER };
    for (guint i = 0; i < G_N_ELEMENTS(phases); i++) {
        int found = samples_find(samples->metrics, phases[i]);
        if (found >= 0) g_array_append_val(chosen, found);
    }
    if (!chosen->len) add_rank(samples, 1, chosen);
    guint first = chosen->len + 1, next = 0;
    while (next < named->len && chosen->len < first)
        add_metric(samples, g_array_index(named, guint, next++), chosen);
    for (int rank = 2; rank <= 3; rank++) add_rank(samples, rank, chosen);
    for (; next < named->len; next++) add_metric(samples, g_array_index(named, guint, next), chosen);
    for (int rank = 4; rank <= RANKS; rank++) add_rank(samples, rank, chosen);
    /* If nothing was chosen so far, choose the first metric that is not always 0. */
    for (guint m = 0; m < samples->metrics->len && !chosen->len; m++)
        if (choice_any_value(samples, m)) add_metric(samples, m, chosen);
    if (chosen->len > MOST) g_array_set_size(chosen, MOST);
    return chosen;
}

bool choice_differs(const Samples *samples, guint metric)
{
    guint variants = samples->variants->len, points = samples->points->len;
    for (guint i = 0; i < variants * points; i++)
        for (guint k = 0; k < i; k++) {
            if (variants > 1 && i % points != k % points) continue;
            guint one[2] = { i / points, i % points }, other[2] = { k / points, k % points };
            Estimate difference = samples_paired(samples, metric, one, other).difference;
            /* One replication has no confidence interval, so any difference counts. */
            if (difference.count == 1 ? difference.value != 0 : difference.low > 0 || difference.high < 0) return true;
        }
    return false;
}

/* Returns the greatest difference between the variants at a sweep point.  If there is only one variant, returns the
 * difference between this sweep point and the first one. */
static double contrast(const Samples *samples, guint point, guint metric)
{
    if (samples->variants->len > 1) return samples_spread(samples, point, metric);
    double first = samples_mean(samples, 0, samples->order[0], metric).value;
    return fabs(samples_mean(samples, 0, point, metric).value - first);
}

guint choice_point(const Samples *samples, guint metric)
{
    guint count = samples->points->len;
    double largest = 0;
    for (guint p = 0; p < count; p++) largest = fmax(largest, contrast(samples, p, metric));
    for (guint i = 0; largest > 0 && i < count; i++)
        if (contrast(samples, samples->order[i], metric) > largest / 2) return samples->order[i];
    return samples->order[samples->variants->len > 1 ? count - 1 : 0];
}
