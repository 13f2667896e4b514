/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures the effect of failures: the time until new publications reach 99 % of their members again, and the share of
 * the nodes in the largest connected part of the overlay. */
#include "core/facts.h"
#include "metric/metric.h"

static const MetricName names[] = {
    { "recovery_ms", "ms", "time to recover", BETTER_LOWER, 3,
      "mean time from the start of a failure until all later publications reach 99 % of their members; counts only "
      "the failures after which they do (recovered_share), and none that keeps striking to the end, like churn" },
    { "recovered_share", "%", "failures recovered from", BETTER_HIGHER, 0,
      "share of the [failure] sections after which new publications again reached 99 % of their members" },
    { "outage_ms", "ms", "length of the outage", BETTER_LOWER, 0,
      "mean time from the first publication that reaches less than 99 % of its members until the recovery; without "
      "a recovery, until the end of the run" },
    { "connected_mean", "%", "nodes in the largest connected part", BETTER_HIGHER, 0,
      "nodes in the largest connected part of the overlay, divided by the nodes that are up; mean over time" },
    { "connected_least", "%", "fewest nodes in the largest connected part", BETTER_HIGHER, 0,
      "nodes in the largest connected part of the overlay, divided by the nodes that are up; minimum over time" },
    METRIC_END
};

METRIC_CASES(names,
    { "recovery_ms", "recovered_share", 1, "Time to recover counts only the failures with a recovery." })

static void report(const Observation *seen, Report *out)
{
    if (seen->recovered) report_value(out, "recovery_ms", seen->recovery_time / (double)seen->recovered / 1e6);
    report_ratio(out, "recovered_share", (double)seen->recovered, (double)seen->failures);
    if (seen->failures) report_value(out, "outage_ms", seen->outage_time / (double)seen->failures / 1e6);
    if (!seen->connected_samples) return;
    report_value(out, "connected_mean", seen->connected_sum / (double)seen->connected_samples);
    report_value(out, "connected_least", seen->connected_least);
}

const Metric metric_recovery = {
    .variant = { .name = "recovery", .summary = "recovery after failures, connected part of the overlay",
                 .source = "time to recovery as in J. Leitao et al., SRDS 2007 (healing time)" },
    .names = names, .report = report,
};
