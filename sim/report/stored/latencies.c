/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/latencies.h"

#include <math.h>

#include "core/declared.h"
#include "report/stored/curve.h"
#include "report/stored/headline.h"
#include "report/stored/vintage.h"
#include "report/stored/work.h"

/* Returns a percentile whose cases the ratio counts; NULL if there is none. */
static const char *percentile_of(const char *ratio)
{
    if (g_str_equal(ratio, WORK_COMPLETED))
        return "completion_p50_ms";
    return g_str_equal(ratio, "delivery_ratio") || g_str_equal(ratio, HEADLINE_WORST) ? "latency_p50_ms" : NULL;
}

static double time_to(const RowTimes *times, double share)
{
    if (times->totals)
        return curve_time_to(times, share);

    double expected = sample_sums((const Sample *)(void *)times->cases->data, times->cases->len).denominator;
    double level = share * (expected / pooled_times_count(times->pool));
    return expected > 0 && level <= 1 + 1e-12 ? pooled_times_quantile(times->pool, level) : INFINITY;
}

static const RowTimes *times_of_ratio(const Samples *samples, const char *ratio, RowId row)
{
    if (g_str_equal(ratio, HEADLINE_WORST))
        return curve_of_row(samples, row, ratio, false);
    return times_of_row(samples, row, percentile_of(ratio));
}

bool latencies_are_stored(const Samples *samples, const char *ratio)
{
    if (g_str_equal(ratio, HEADLINE_WORST) && results_lack(samples, SINCE_CURVE))
        return false;
    return percentile_of(ratio) && samples_find(samples->metrics, ratio) >= 0 && measure_is_built_in(ratio) &&
           times_are_stored(samples, percentile_of(ratio));
}

bool latencies_match_ratio(const Samples *samples, const char *ratio)
{
    if (!latencies_are_stored(samples, ratio))
        return false;

    FOR_ROWS (row, samples)
        if (times_of_ratio(samples, ratio, row)->has_other_cases)
            return false;
    return true;
}

const char *latencies_ratio(const Samples *samples)
{
    return latencies_are_stored(samples, headline_metric(samples)) ? headline_metric(samples) : NULL;
}

/* ---- shares and times ---- */

GArray *latencies_within(const Samples *samples, const char *ratio, RowId row, SimTime limit)
{
    const RowTimes *times = times_of_ratio(samples, ratio, row);
    return limit == SIM_NEVER ? g_array_copy(times->cases) : times_within(times, (double)limit / SIM_MS);
}

double latencies_time_to(const Samples *samples, const char *ratio, RowId row, double share)
{
    return time_to(times_of_ratio(samples, ratio, row), share);
}

SimTime latencies_quantile(const Samples *samples, const char *ratio, RowId row, double share)
{
    const RowTimes *times = times_of_ratio(samples, ratio, row);
    if (times->totals && !(curve_end(times) > 0))
        return SIM_NEVER;

    double time =
        times->totals ? curve_time_to(times, share * curve_end(times)) : pooled_times_quantile(times->pool, share);
    return isnan(time) ? SIM_NEVER : llround(time * SIM_MS);
}

/* ---- differences ---- */

/* The shares for a test against `rival`.  Whole buckets favor no row.  Only two rows that each have a single time are
 * told apart within a bucket. */
static GArray *tested_shares(const RowTimes *times, const RowTimes *rival, double limit)
{
    if (pooled_times_are_equal(times->pool) && pooled_times_are_equal(rival->pool))
        return times_within(times, limit);
    return isfinite(limit) ? times_up_to_bucket(times, limit) : g_array_copy(times->cases);
}

Paired latencies_difference(const Samples *samples, const char *ratio, RowPair rows, SimTime limit)
{
    const RowTimes *own = times_of_ratio(samples, ratio, rows.other);
    const RowTimes *base = times_of_ratio(samples, ratio, rows.base);
    g_autoptr(GArray) runs = tested_shares(own, base, (double)limit / SIM_MS);
    g_autoptr(GArray) partners = tested_shares(base, own, (double)limit / SIM_MS);
    return row_pair_subtract(samples, rows, ratio, runs, partners, false);
}

static Paired times_race(const Samples *samples, const char *ratio, RowPair rows, const RowTimes *own,
                         const RowTimes *base, double share)
{
    double earlier = fmin(time_to(own, share), time_to(base, share));
    g_autoptr(GArray) runs = tested_shares(own, base, earlier);
    g_autoptr(GArray) partners = tested_shares(base, own, earlier);
    return row_pair_subtract(samples, rows, ratio, runs, partners, false);
}

/* The histogram of the slowest window does not say how many deliveries that window expects. */
static const RowTimes *times_to_race(const Samples *samples, RowId row, const char *percentile)
{
    bool is_of_window = measure_find(percentile) == measure_find(HEADLINE_LATENCY);
    return is_of_window ? curve_of_row(samples, row, percentile, false) : times_of_row(samples, row, percentile);
}

bool percentile_can_race(const Samples *samples, const char *percentile, RowPair rows)
{
    return times_are_stored(samples, percentile) && times_to_race(samples, rows.other, percentile) &&
           times_to_race(samples, rows.base, percentile);
}

Paired percentile_race(const Samples *samples, const char *percentile, RowPair rows, double share)
{
    return times_race(samples, metric_cases(measure_find(percentile))->share, rows,
                      times_to_race(samples, rows.other, percentile), times_to_race(samples, rows.base, percentile),
                      share);
}

Paired latencies_race(const Samples *samples, const char *ratio, RowPair rows, double share)
{
    return times_race(samples, ratio, rows, times_of_ratio(samples, ratio, rows.other),
                      times_of_ratio(samples, ratio, rows.base), share);
}

bool catch_ups_have_old_times(const Samples *samples)
{
    return samples_has_value(samples, "catch_up_mean_ms") && results_lack(samples, SINCE_CATCH_UP);
}
