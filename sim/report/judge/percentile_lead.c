/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/percentile_lead.h"

#include <math.h>

#include "core/metric_text.h"
#include "report/judge/comparison.h"
#include "report/stored/latencies.h"

typedef struct {
    const Samples *samples;
    const char *metric;
    double level;      /* 0.99 for a 99th percentile */
    const char *times; /* the ratio whose histogram has the times of all cases of a run */
    guint ratio;       /* the index of that ratio for the cases of the metric, which may be those of a section */
} Percentile;

/* Returns, for each run, the reciprocal of the percentile of all expected cases.  That is 0 for an infinite time, so
 * the usual test applies.  A section has no histogram of its own.  So that of the run gives an upper bound for the
 * winner, and the stored percentile a lower bound for the rival. */
static GArray *speeds_of(const Percentile *percentile, RowId row, bool is_winner)
{
    const Samples *samples = percentile->samples;
    bool is_of_run = g_str_equal(samples_metric(samples, percentile->ratio), percentile->times);
    guint metric = (guint)samples_find(samples->metrics, percentile->metric);

    GArray *runs = samples_runs(samples, row.variant, row.point, percentile->ratio);
    for (guint i = 0; i < runs->len; i++) {
        Sample *run = &g_array_index(runs, Sample, i);
        double time = is_winner || is_of_run
                          ? latencies_percentile(samples, percentile->times, row, run, percentile->level)
                          : SIM_MS * samples_at(samples, row.variant, row.point, metric, run->replication);
        *run = (Sample){ run->replication, SIM_S / fmax(time, 1), NAN, NAN };
    }
    return runs;
}

static bool keeps_lead(const Percentile *percentile, RowPair rows)
{
    const Samples *samples = percentile->samples;
    if (!latencies_are_stored(samples, percentile->times))
        return false;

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
    const char *level = metric_text(measure_find(metric), METRIC_PERCENTILE);
    const char *times = metric_text(measure_find(metric), METRIC_TIMES_OF);
    int ratio = level && measure_is_built_in(times) ? samples_find_for_part(samples, times, metric) : -1;
    if (ratio < 0)
        return false;

    RowPair rows = { .other = winner, .base = rival };
    Paired cases = row_pair_difference(samples, DIFFERENCE_OF_MEANS, rows, (guint)ratio).paired;
    Finding finding = finding_of_difference(samples, rows, times, cases);
    if (cases.difference.value > 0 || !finding_is_significant(&finding))
        return false;

    return !keeps_lead(&(Percentile){ samples, metric, g_ascii_strtod(level, NULL) / 100, times, (guint)ratio }, rows);
}
