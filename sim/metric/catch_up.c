/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What restarted members receive of the publications that they missed while down, and how soon. */
#include <math.h>

#include "core/metric_text.h"
#include "metric/metric.h"

#define ALL "caught_up_ratio catch_up_p99_ms catch_up_mean_ms"

static const MetricName names[] = {
    { "caught_up_ratio", "%", "caught up", BETTER_HIGHER, 0,
      "share of the publications missed while down that restarted members receive, even after the deadline; under "
      "recurring failures, only restarts up to the last publication count" },
    { "catch_up_p99_ms", "ms", "catch-up p99", BETTER_LOWER, 0,
      "time from the restart until 99 % of the publications missed while down have arrived; \"never\" if "
      "caught_up_ratio is below 99 %" },
    { "catch_up_mean_ms", "ms", "mean catch-up time", BETTER_LOWER, 0,
      "mean time from the restart to the arrival of a publication missed while down; it leaves out those that never "
      "arrive" },
    METRIC_END
};

METRIC_TEXTS(names,
             { ALL, METRIC_NEEDS,
               "a member that misses a publication while down and restarts, as with recover-after in "
               "[failure NAME]" },
             { ALL, METRIC_OF_ALL_RUNS, "none missed" }, { "caught_up_ratio", METRIC_MISSES, "never caught up" },
             { "caught_up_ratio", METRIC_WITH_LATE, "" })

METRIC_TEXTS(names, { "catch_up_p99_ms", METRIC_HEADING, "catch-up, 99th percentile" },
             { "catch_up_p99_ms", METRIC_TAIL, TAIL_P99 }, { "catch_up_p99_ms", METRIC_PERCENTILE, "99" },
             { "catch_up_p99_ms", METRIC_HISTOGRAM, "catch_up" }, { "catch_up_p99_ms", METRIC_RANKS_MISSES, "" },
             { "catch_up_p99_ms", METRIC_UNDEFINED_IF, "under 99 % of the publications missed while down arrive" })

METRIC_CASES(names, { "catch_up_p99_ms catch_up_mean_ms", "caught_up_ratio", 0.99,
                      "The catch-up time covers only the publications that arrive." })

METRIC_FACTS(names, { "caught_up_ratio", METRIC_OF_TRIALS })

static void deliveries(const Deliveries *part, Report *out)
{
    const Histogram *filled = &part->catch_up;
    uint64_t gaps = filled->count + part->open_gaps;
    if (!gaps)
        return;

    /* The open gaps have the last ranks. */
    uint64_t rank = gaps - gaps / 100;
    report_ratio(out, "caught_up_ratio", (double)filled->count, (double)gaps);
    report_value(out, "catch_up_p99_ms", rank <= filled->count ? histogram_rank(filled, rank) / 1e6 : NAN);
    report_ratio(out, "catch_up_mean_ms", (double)filled->sum / 1e6, (double)filled->count);
}

const Metric metric_catch_up = {
    .variant = { .name = "catch-up", .summary = "what restarted members receive of the publications that they missed" },
    .names = names,
    .deliveries = deliveries,
};
