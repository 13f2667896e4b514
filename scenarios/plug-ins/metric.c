/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A metric: the time between the fastest and the slowest delivery. */
#include "metric/metric.h"

BANYAN_PLUGIN

static const MetricName names[] = {
    { "latency_span_ms", "ms", "latency span", BETTER_LOWER, 0, "largest latency minus smallest latency" }, METRIC_END
};

static void deliveries(const Deliveries *part, Report *report)
{
    const Histogram *latency = &part->latency;
    if (latency->count)
        report_value(report, "latency_span_ms", (double)(latency->most - latency->least) / SIM_MS);
}

static const Metric span = {
    .variant = { .name = "span", .summary = "how much the latencies differ" },
    .names = names,
    .deliveries = deliveries,
};

const Metric *const banyan_metrics[] = { &span, NULL };
