/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/percentiles.h"

#include <math.h>

#include "core/compare.h"
#include "core/each.h"
#include "core/metric_text.h"
#include "report/stored/estimator.h"
#include "report/stored/times.h"
#include "scenario/own/time_metrics.h"

static bool runs_agree(const GArray *runs)
{
    for (guint i = 1; i < runs->len; i++)
        if (g_array_index(runs, Sample, i).value != g_array_index(runs, Sample, 0).value)
            return false;
    return true;
}

bool percentile_is_pooled(const Samples *samples, RowId row, const char *metric)
{
    return metric_text(measure_find(metric), METRIC_HISTOGRAM) && samples_sums(samples, row, metric).count &&
           times_are_stored(samples, metric) && pooled_times_count(times_of_row(samples, row, metric)->pool) > 0;
}

bool percentile_is_mean(const Samples *samples, RowId row, const char *metric)
{
    if (!metric_text(measure_find(metric), METRIC_HISTOGRAM) || percentile_is_pooled(samples, row, metric))
        return false;

    g_autoptr(GArray) runs = samples_runs(samples, row, metric);
    return !runs_agree(runs);
}

/* The level among the arrivals of these runs.  It exceeds 1 if too many cases are missing. */
static double level_in(const Samples *samples, RowId row, const char *metric, const GArray *runs)
{
    const MetricName *declared = measure_find(metric);
    if (!metric_text(declared, METRIC_RANKS_MISSES))
        return percentile_level(declared);

    const GArray *cases = times_of_row(samples, row, metric)->cases;
    double arrived = 0, all = 0;
    FOR_ITEMS (const Sample, run, cases) {
        if (!g_array_binary_search((GArray *)runs, run, compare_u32, NULL))
            continue;

        arrived += run->numerator;
        all += run->denominator;
    }
    return percentile_level(declared) * all / arrived;
}

GArray *percentile_runs(const Samples *samples, RowId row, guint metric)
{
    const double rounding = 1e-12;
    const char *name = samples_metric(samples, metric);
    if (!metric_text(measure_find(name), METRIC_RANKS_MISSES) || !percentile_is_pooled(samples, row, name))
        return samples_runs(samples, row, name);

    const RowTimes *times = times_of_row(samples, row, name);
    double level = level_in(samples, row, name, times->cases);
    GArray *runs = g_array_new(FALSE, FALSE, sizeof(Sample));
    for (guint i = 0; level <= 1 + rounding && i < times->cases->len; i++) {
        uint32_t replication = g_array_index(times->cases, Sample, i).replication;
        Sample run = { replication, samples_named_at(samples, row, name, replication), NAN, NAN };
        if (isnan(run.value))
            run.value = pooled_times_quantile(times->pool, level);
        g_array_append_val(runs, run);
    }
    return runs;
}

Estimate percentile_of_runs(const Samples *samples, RowId row, const char *metric, const GArray *runs, Estimate mean)
{
    if (runs_agree(runs) || !percentile_is_pooled(samples, row, metric))
        return mean;

    g_autoptr(PooledTimes) pool = times_pool(times_of_row(samples, row, metric), runs);
    pooled_times_estimate(pool, fmin(level_in(samples, row, metric, runs), 1), samples->confidence, &mean);
    return mean;
}

/* ---- differences ---- */

/* Returns the pooled percentile, and gives each run its contribution to it as its value. */
static double linearize(const Samples *samples, RowId row, const char *metric, GArray *runs)
{
    if (runs_agree(runs))
        return g_array_index(runs, Sample, 0).value;

    /* The interval is costly, and the cell has that of all runs. */
    g_autoptr(PooledTimes) pool = times_pool(times_of_row(samples, row, metric), runs);
    Estimate estimate = samples_named(samples, row, metric);
    if (estimate.count != runs->len || isnan(estimate.low)) {
        estimate = runs_estimate(metric, runs, false, NULL, samples->confidence);
        pooled_times_estimate(pool, fmin(level_in(samples, row, metric, runs), 1), samples->confidence, &estimate);
    }

    g_autofree double *contributions = pooled_times_contributions(pool, &estimate, samples->confidence);
    for (guint i = 0; i < runs->len; i++)
        g_array_index(runs, Sample, i).value = contributions[i];
    return estimate.value;
}

static GArray *shares_of_arrivals(const RowTimes *times, const GArray *runs, double limit)
{
    GArray *shares = g_array_copy((GArray *)runs);
    FOR_ITEMS (Sample, run, shares) {
        const RunTimes *own = times_of_run(times, run->replication);
        run->numerator = run_times_up_to_bucket(own, limit);
        run->denominator = run_times_count(own);
        run->value = run->numerator / run->denominator;
    }
    return shares;
}

/* A long tail on the far side makes the symmetric interval too wide to show a clear difference.  So the test compares
 * the shares at the smaller percentile, as `compare` does for its times.  The interval yields where they disagree. */
static void apply_test(Paired *paired, const Paired *shares, double confidence)
{
    Estimate *difference = &paired->difference;
    const Estimate *lead = &shares->difference;
    bool has_same_order = difference->value * lead->value < 0;
    paired->p = has_same_order ? shares->p : 1;

    double *near_end = difference->value > 0 ? &difference->low : &difference->high;
    bool excludes_zero = *near_end * difference->value > 0;
    if (excludes_zero != (paired->p < 1 - confidence))
        *near_end = has_same_order ? difference->value * (lead->value > 0 ? lead->low : lead->high) / lead->value : 0;
}

Paired percentile_subtract(const Samples *samples, RowPair rows, const char *metric, GArray *runs, GArray *base)
{
    const double confidence = samples->confidence;
    Paired of_runs = row_pair_subtract(samples, rows, metric, runs, base, false);
    if (runs_agree(runs) && runs_agree(base))
        return of_runs;

    g_autoptr(GArray) own = g_array_copy(runs);
    g_autoptr(GArray) other = g_array_copy(base);
    double own_time = linearize(samples, rows.other, metric, own);
    double other_time = linearize(samples, rows.base, metric, other);
    Paired paired = row_pair_subtract(samples, rows, metric, own, other, false);
    paired.difference.value = own_time - other_time;

    /* Where latencies are constant, an interval can have no width although the runs differ. */
    if (estimate_is_constant(&paired.difference)) {
        paired.difference.least = of_runs.difference.least;
        paired.difference.most = of_runs.difference.most;
    }

    double earlier = fmin(own_time, other_time);
    g_autoptr(GArray) own_shares = shares_of_arrivals(times_of_row(samples, rows.other, metric), runs, earlier);
    g_autoptr(GArray) other_shares = shares_of_arrivals(times_of_row(samples, rows.base, metric), base, earlier);
    Paired shares = row_pair_subtract(samples, rows, metric, own_shares, other_shares, true);
    apply_test(&paired, &shares, confidence);
    return paired;
}
