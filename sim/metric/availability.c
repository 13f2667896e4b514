/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures the share of the nodes that are up, and the connected components of the overlay at the start. */
#include "metric/metric.h"
#include "core/metric_text.h"

static const MetricName names[] = {
    { "available_mean", "%", "nodes up", BETTER_HIGHER, 0, "share of the nodes that are up, averaged over time" },
    { "overlay_components", "components", "connected components", BETTER_LOWER, 0,
      "connected components of the overlay when the run starts" },
    { "overlay_largest_share", "%", "nodes in the largest component", BETTER_HIGHER, 0,
      "share of the nodes in the largest connected component when the run starts" },
    METRIC_END
};

METRIC_TEXTS(names, { "available_mean", METRIC_MISSES, "nodes down" })

static void report(const Observation *seen, Report *out)
{
    double time = (double)(seen->end - seen->start);
    report_ratio(out, "available_mean", (double)seen->counters.up_time / 1e9, time * seen->nodes / 1e9);
    report_value(out, "overlay_components", seen->components);
    report_ratio(out, "overlay_largest_share", seen->largest, seen->nodes);
}

const Metric metric_availability = {
    .variant = { .name = "availability", .summary = "share of the nodes that are up; connected components",
                 .source = "time average" },
    .names = names, .report = report,
};
