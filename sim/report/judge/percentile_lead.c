/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/percentile_lead.h"

#include <math.h>
#include <string.h>

#include "core/metric_text.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/comparison.h"
#include "report/stored/absence.h"
#include "report/stored/latencies.h"
#include "report/stored/lower_bound.h"

typedef struct {
    const Samples *samples;
    const char *metric;
    double level;      /* 0.99 for a 99th percentile */
    const char *times; /* the ratio whose histogram has the times of all cases of a run */
    guint ratio;       /* the index of that ratio for the cases of the metric, which may be those of a section */
} Percentile;

static double level_of(const char *metric)
{
    const char *percent = metric_text(measure_find(metric), METRIC_PERCENTILE);
    return percent ? g_ascii_strtod(percent, NULL) / 100 : NAN;
}

/* The histogram of the run bounds the percentile of a section's expected cases.  So does each of its own latencies
 * that covers enough of these cases. */
static double upper_bound(const Percentile *percentile, RowId row, const Sample *cases)
{
    static const char *const latencies[] = { "latency_p90_ms", "latency_p99_ms", "latency_max_ms", NULL };
    double bound = latencies_percentile(percentile->samples, percentile->times, row, cases, percentile->level);
    const char *section = strchr(percentile->metric, '[');
    if (!section || !g_str_equal(percentile->times, "delivery_ratio"))
        return bound;

    RunOfRow run = { percentile->samples, row, cases->replication };
    for (const char *const *latency = latencies; *latency; latency++) {
        g_autofree char *own = g_strconcat(*latency, section, NULL);
        double covered = fmin(level_of(*latency), 1) * cases->value; /* the maximum has no level */
        if (covered >= percentile->level)
            bound = fmin(bound, SIM_MS * metric_in_stored_run(&run, own));
    }
    return bound;
}

/* Returns, for each run, the reciprocal of the percentile of all expected cases.  That is 0 for an infinite time, so
 * the usual test applies.  A section has no histogram of its own.  So its winner gets an upper bound, and its rival the
 * stored percentile, which is a lower bound. */
static GArray *speeds_of(const Percentile *percentile, RowId row, bool is_winner)
{
    const Samples *samples = percentile->samples;
    bool is_of_run = g_str_equal(samples_metric(samples, percentile->ratio), percentile->times);
    guint metric = (guint)samples_find(samples->metrics, percentile->metric);

    GArray *runs = samples_runs(samples, row.variant, row.point, percentile->ratio);
    for (guint i = 0; i < runs->len; i++) {
        Sample *run = &g_array_index(runs, Sample, i);
        double time = is_winner || is_of_run
                          ? upper_bound(percentile, row, run)
                          : SIM_MS * samples_at(samples, row.variant, row.point, metric, run->replication);
        *run = (Sample){ run->replication, SIM_S / fmax(time, 1), NAN, NAN };
    }
    return runs;
}

/* True if the missing cases move the percentile of some run into a later bucket. */
static bool misses_raise_value(const Percentile *percentile, RowId row)
{
    g_autoptr(GArray) runs = samples_runs(percentile->samples, row.variant, row.point, percentile->ratio);
    for (guint i = 0; i < runs->len; i++) {
        const Sample *cases = &g_array_index(runs, Sample, i);
        RunOfRow run = { percentile->samples, row, cases->replication };
        if (!(upper_bound(percentile, row, cases) <= round(SIM_MS * metric_in_stored_run(&run, percentile->metric))))
            return true;
    }
    return false;
}

static bool keeps_lead(const Percentile *percentile, RowPair rows)
{
    const Samples *samples = percentile->samples;
    if (!latencies_are_stored(samples, percentile->times))
        return false;
    if (!misses_raise_value(percentile, rows.other))
        return true;

    g_autoptr(GArray) own = speeds_of(percentile, rows.other, true);
    g_autoptr(GArray) rival = speeds_of(percentile, rows.base, false);
    Paired paired = row_pair_subtract(samples, rows, percentile->metric, own, rival, false);
    Finding finding = finding_of_difference(samples, rows, percentile->metric, paired);

    /* The buckets of a histogram can make the differences equal, however few the runs are. */
    return paired.difference.value > 0 &&
           (estimate_is_constant(&paired.difference) || finding_is_significant(&finding));
}

bool lead_comes_from_misses(const Samples *samples, const char *metric, RowId winner, RowId rival)
{
    const char *times = metric_text(measure_find(metric), METRIC_TIMES_OF);
    int ratio = times && measure_is_built_in(times) ? samples_find_for_part(samples, times, metric) : -1;
    if (ratio < 0)
        return false;

    RowPair rows = { .other = winner, .base = rival };
    Paired cases = row_pair_difference(samples, DIFFERENCE_OF_MEANS, rows, (guint)ratio).paired;
    Finding finding = finding_of_difference(samples, rows, times, cases);
    if (cases.difference.value > 0 || !finding_is_significant(&finding))
        return false;

    return !keeps_lead(&(Percentile){ samples, metric, level_of(metric), times, (guint)ratio }, rows);
}

bool lead_comes_from_few_cases(const Samples *samples, const char *metric, RowId winner, RowId rival)
{
    const char *times = metric_text(measure_find(metric), METRIC_TIMES_OF);
    bool has_fewer = 2 * row_members(samples, winner) <= row_members(samples, rival);
    if (!has_fewer || !times || !is_delivery_ratio(times) || strchr(metric, '[') ||
        !latencies_match_ratio(samples, times))
        return false;

    RowPair rows = { .other = winner, .base = rival };
    Paired paired = latencies_race(samples, times, rows, level_of(metric));
    Finding finding = finding_of_difference(samples, rows, times, paired);
    return !(paired.difference.value > 0 && finding_is_significant(&finding));
}
