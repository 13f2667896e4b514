/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Pooled costs are compared by the delta method: each run gets its linearized contribution to the ratio, and these
 * values are compared in pairs like those of any other metric.
 *
 * Source: W. G. Cochran, "Sampling Techniques", 3rd ed., 1977, chapter 6 (comparison of two ratios). */
#include "report/stored/difference.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "report/stored/validity.h"

Difference difference_of_means(const Samples *samples, guint variant, guint against, guint point, guint metric)
{
    return (Difference){ .other = samples_mean_of_pairs(samples, variant, against, point, metric),
                         .base = samples_mean_of_pairs(samples, against, variant, point, metric),
                         .paired = samples_difference(samples, variant, against, point, metric) };
}

/* Returns the runs (Sample) by replication.  A run without a delivery has no value, but its messages count. */
static GArray *runs_with_cost(const Samples *samples, guint variant, guint point, guint metric)
{
    GArray *runs = g_array_new(FALSE, FALSE, sizeof(Sample));
    guint count;
    const Sample *list = samples_of(samples, variant, point, metric, &count);
    g_array_append_vals(runs, list, count);

    list = samples_fruitless(samples, variant, point, metric, &count);
    g_array_append_vals(runs, list, count);
    g_array_sort(runs, compare_u32);
    return runs;
}

static void keep_paired(GArray *runs, const GArray *partners)
{
    for (guint i = runs->len; i-- > 0;) {
        const Sample *run = &g_array_index(runs, Sample, i);
        if (!partners->len || !bsearch(run, partners->data, partners->len, sizeof *run, compare_u32))
            g_array_remove_index(runs, i);
    }
}

/* Returns the pooled cost.  Sets a value for each run, such that their mean and its variance are those of that cost. */
static Estimate linearize(const GArray *runs, double *values)
{
    g_autofree double *numerators = g_new(double, runs->len + 1), *denominators = g_new(double, runs->len + 1);
    double mean_denominator = 0;
    for (guint i = 0; i < runs->len; i++) {
        numerators[i] = g_array_index(runs, Sample, i).numerator;
        denominators[i] = g_array_index(runs, Sample, i).denominator;
        mean_denominator += denominators[i] / runs->len;
    }

    Estimate pooled = statistics_ratio(numerators, denominators, runs->len, SAMPLES_CONFIDENCE);
    for (guint i = 0; i < runs->len; i++)
        values[i] = pooled.value + (numerators[i] - pooled.value * denominators[i]) / mean_denominator;
    return pooled;
}

/* Equal runs need no pooling, whose rounding errors would give them an interval. */
static bool are_equal(const GArray *runs)
{
    for (guint i = 0; i < runs->len; i++)
        if (g_array_index(runs, Sample, i).value != g_array_index(runs, Sample, 0).value)
            return false;
    return true;
}

Difference difference_reported(const Samples *samples, guint variant, guint against, guint point, guint metric)
{
    Difference of_means = difference_of_means(samples, variant, against, point, metric);
    if (!measure_is_pooled(samples_metric(samples, metric)))
        return of_means;

    g_autoptr(GArray) others = runs_with_cost(samples, variant, point, metric);
    g_autoptr(GArray) bases = runs_with_cost(samples, against, point, metric);
    keep_paired(others, bases);
    keep_paired(bases, others);
    if (others->len != bases->len || (are_equal(others) && are_equal(bases)))
        return of_means;

    g_autofree double *x = g_new(double, others->len + 1), *y = g_new(double, bases->len + 1);
    Difference pooled = { .other = linearize(others, x), .base = linearize(bases, y) };
    if (!isfinite(pooled.other.value) || !isfinite(pooled.base.value))
        return of_means;

    pooled.paired = statistics_paired(x, y, others->len, SAMPLES_CONFIDENCE);
    return pooled;
}
