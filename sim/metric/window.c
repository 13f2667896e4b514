/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures the worst stretch of a stream that has the length `worst-window`.
 *
 * Any average from a failure to the end of the stream improves with calm time.  A window of a fixed length does not, and
 * needs no record of what failed when.  Each metric has its own worst window. */
#include "metric/window.h"

#include <math.h>

#include "core/facts.h"
#include "core/metric_text.h"
#include "metric/built_in.h"

#define RATIOS "delivery_ratio_worst arrival_ratio_worst"
#define AN_EVENT "a failure after the first publication, such as at = 5 s in [failure NAME]"
#define CAVEAT "Latency covers successful deliveries only."

static const MetricName names[] = {
    { "delivery_ratio_worst", "%", "delivery ratio, worst window", BETTER_HIGHER, 0,
      "lowest delivery ratio of any window, which lasts 10 s unless `worst-window` is set; it is the mean of the shares "
      "that the publications reach, so one weighs no less while nodes are down" },
    { "arrival_ratio_worst", "%", "delivery ratio (also late), worst window", BETTER_HIGHER, 0,
      "delivery_ratio_worst as without the deadline" },
    { "latency_worst_p99_ms", "ms", "latency p99, worst window", BETTER_LOWER, 0,
      "latency_p99_ms of the window in which it is highest" },
    { "latency_worst_mean_ms", "ms", "mean latency, worst window", BETTER_LOWER, 0,
      "latency_mean_ms of the window in which it is highest" },
    { "worst_window_s", "s", "length of the worst window", BETTER_NEITHER, 0,
      "the value of `worst-window`, if the run has an event; tables then lead with the worst window, and goals must "
      "also hold there" },
    { "receivers_gone", "1", "no receiver is left", BETTER_LOWER, 0,
      "1 if a failure has left no receiver for good, so that delivery_ratio_worst has no value; if all runs have it, no goal on deliveries is met" },
    METRIC_END
};

METRIC_TEXTS(names, { "latency_worst_mean_ms worst_window_s", METRIC_NEEDS, AN_EVENT },
             { "receivers_gone", METRIC_NEEDS, "a failure that leaves no receiver" },
             { "latency_worst_mean_ms worst_window_s receivers_gone", METRIC_OF_WHOLE_RUN, "" },
             { "delivery_ratio_worst latency_worst_p99_ms", METRIC_OF_WHOLE_RUN, "" })

METRIC_TEXTS(names, { "delivery_ratio_worst", METRIC_WITH_LATE, "arrival_ratio_worst" },
             { "arrival_ratio_worst", METRIC_WITH_LATE, "" },
             { "arrival_ratio_worst", METRIC_NEEDS, "a deadline in [scenario]" },
             { "arrival_ratio_worst", METRIC_OF_WHOLE_RUN, "" })

METRIC_TEXTS(names, { "delivery_ratio_worst", METRIC_HEADING, "delivery ratio in the worst window" },
             { "latency_worst_p99_ms", METRIC_HEADING, "latency in the worst window, 99th percentile" })

METRIC_TEXTS(names, { "delivery_ratio_worst", METRIC_MISSES, "deliveries missed in the worst window" },
             { "delivery_ratio_worst", METRIC_FILE_NAME, "nodes-reached" })

METRIC_TEXTS(names, { "latency_worst_p99_ms", METRIC_TAIL, TAIL_P99 },
             { "latency_worst_p99_ms", METRIC_PERCENTILE, "99" },
             { "latency_worst_p99_ms", METRIC_HISTOGRAM, "latency_worst" },
             { "latency_worst_p99_ms", METRIC_COUNTED_BY, "delivery_ratio" },
             { "latency_worst_p99_ms", METRIC_ELSE_HISTOGRAMS, "latency" })

/* A design that loses what another delivers late must not seem faster, so the misses of any window give a mark. */
METRIC_CASES(names, { "latency_worst_p99_ms", "delivery_ratio_worst", 0.99, CAVEAT },
             { "latency_worst_mean_ms", "delivery_ratio_worst", 0.9, CAVEAT })

METRIC_FACTS(names, { RATIOS, METRIC_OF_TRIALS }, { RATIOS, METRIC_OF_RECEIVERS },
             { "arrival_ratio_worst", METRIC_NEEDS_DEADLINE })

/* If no receiver is left, only the windows before the failure have some, so the crash of all would look best. */
static void report_window(Report *out, const char *name, const WorstWindows *worst, const WindowReach *window)
{
    if (worst->lacks_receivers)
        report_value(out, name, NAN);
    else
        report_weighted(out, name, window->reached, (double)window->delivered, (double)window->expected);
}

static void deliveries(const Deliveries *part, Report *out)
{
    const WorstWindows *worst = part->worst;
    if (!worst || !worst->lossiest.expected)
        return;

    report_window(out, "delivery_ratio_worst", worst, &worst->in_time);
    if (report_counts_late(out))
        report_window(out, "arrival_ratio_worst", worst, &worst->lossiest);

    if (worst->slowest.count)
        report_value(out, "latency_worst_p99_ms", histogram_quantile(&worst->slowest, 0.99) / 1e6);
    if (worst->slowest.count && worst->is_for_goals)
        report_value(out, "latency_worst_mean_ms", worst->highest_mean / 1e6);
    if (worst->lacks_receivers)
        report_value(out, "receivers_gone", 1);
}

static void report(const Observation *seen, Report *out)
{
    if (seen->event_window > 0)
        report_value(out, "worst_window_s", (double)seen->event_window / SIM_S);
}

const Metric metric_window = {
    .variant = { .name = "window",
                 .summary = "deliveries in the worst 10 s",
                 .source = "T. Hauer et al., NSDI 2020 (windowed availability)" },
    .names = names,
    .report = report,
    .deliveries = deliveries,
};
