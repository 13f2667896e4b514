/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures the deliveries from the first failure in mid-stream to the end.
 *
 * A ratio of the whole stream mostly tells when the failure began.  One of the failure's own period covers other
 * publications in each row, and cannot tell a protocol that heals from one that does not. */
#include <math.h>

#include "core/facts.h"
#include "core/metric_text.h"
#include "metric/metric.h"

#define RATIOS "delivery_ratio_since delivery_ratio_since_own"

static const MetricName names[] = {
    { "delivery_ratio_since", "%", "delivery ratio from first failure", BETTER_HIGHER, 0,
      "delivery_ratio of the publications from window_start_s to the end, also in rows without a failure; "
      "delivery_ratio if the study has no failure in mid-stream" },
    { "latency_since_p99_ms", "ms", "latency p99 from first failure", BETTER_LOWER, 0,
      "latency_p99_ms of the deliveries that delivery_ratio_since counts" },
    { "delivery_ratio_since_own", "%", "delivery ratio from own first failure", BETTER_HIGHER, 0,
      "delivery_ratio of the publications from this run's first failure in mid-stream to the end, or of all if it has "
      "none; a lower limit on delivery_ratio must also hold for it" },
    { "window_start_s", "s", "first failure of the study", BETTER_NEITHER, 0,
      "earliest time at which a failure in mid-stream can begin, in any variant, case or sweep point" },
    METRIC_END
};

METRIC_TEXTS(names, { "delivery_ratio_since_own window_start_s", METRIC_NEEDS,
                      "a failure after the first publication, such as at = 5 s in [failure NAME]" })

METRIC_TEXTS(names, { "delivery_ratio_since", METRIC_HEADING, "delivery ratio from the first failure on" },
             { "delivery_ratio_since_own", METRIC_HEADING, "delivery ratio from the row's first failure on" },
             { "latency_since_p99_ms", METRIC_HEADING, "latency from first failure, 99th percentile" })

METRIC_TEXTS(names, { RATIOS, METRIC_UNDEFINED_IF, "all receivers were down" },
             { "latency_since_p99_ms", METRIC_UNDEFINED_IF, "nothing was delivered from the first failure on" })

METRIC_TEXTS(names, { RATIOS, METRIC_MISSES, "deliveries missed from the first failure on" },
             { "delivery_ratio_since", METRIC_FILE_NAME, "nodes-reached" },
             { "window_start_s", METRIC_OF_WHOLE_RUN, "" })

METRIC_TEXTS(names, { "latency_since_p99_ms", METRIC_TAIL, TAIL_P99 },
             { "latency_since_p99_ms", METRIC_PERCENTILE, "99" },
             { "latency_since_p99_ms", METRIC_HISTOGRAM, "latency_since" })

METRIC_CASES(names,
             { "latency_since_p99_ms", "delivery_ratio_since", 0.99, "Latency covers successful deliveries only." })

METRIC_FACTS(names, { RATIOS, METRIC_OF_TRIALS }, { RATIOS, METRIC_OF_RECEIVERS })

/* If a failure leaves no receiver, the ratio is stored without a value. */
static void report_window(Report *out, const char *name, WindowCounts counts)
{
    if (counts.expected)
        report_ratio(out, name, (double)counts.delivered, (double)counts.expected);
    else
        report_value(out, name, NAN);
}

static void report_latency(Report *out, const Histogram *latency)
{
    report_value(out, "latency_since_p99_ms", latency->count ? histogram_quantile(latency, 0.99) / 1e6 : NAN);
}

static void deliveries(const Deliveries *part, Report *out)
{
    if (part->since.applies) {
        report_window(out, "delivery_ratio_since", part->since);
        report_latency(out, &part->since_latency);
    }

    if (part->since_own.has_begun)
        report_window(out, "delivery_ratio_since_own", part->since_own);
    else if (part->since_own.applies)
        report_ratio(out, "delivery_ratio_since_own", (double)part->delivered, (double)part->expected);
}

static void report(const Observation *seen, Report *out)
{
    if (seen->window_start == SIM_NEVER) {
        report_ratio(out, "delivery_ratio_since", (double)seen->all.delivered, (double)seen->all.expected);
        if (seen->all.latency.count)
            report_latency(out, &seen->all.latency);
    } else if (seen->all.since.applies) {
        report_value(out, "window_start_s", (double)seen->window_start / SIM_S);
    }
}

const Metric metric_window = {
    .variant = { .name = "window", .summary = "deliveries from the first failure to the end" },
    .names = names,
    .report = report,
    .deliveries = deliveries,
};
