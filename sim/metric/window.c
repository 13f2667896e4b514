/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures the worst stretch of a stream that has the length `worst-window`.
 *
 * Any average from a failure to the end of the stream improves with calm time.  A window of a fixed length does not, and
 * needs no record of what failed when.  The window with the most misses is often not the slowest, so there are two. */
#include "metric/window.h"

#include "core/facts.h"
#include "core/metric_text.h"
#include "metric/built_in.h"

#define RATIOS "delivery_ratio_worst arrival_ratio_worst delivery_ratio_slowest"
#define TAILS "latency_worst_p99_ms latency_lossiest_p99_ms"
#define FOR_GOALS "latency_slowest_mean_ms latency_lossiest_p99_ms latency_lossiest_mean_ms"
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
    { "delivery_ratio_slowest", "%", "delivery ratio, slowest window", BETTER_HIGHER, 0,
      "delivery_ratio of the window of latency_worst_p99_ms, with the late copies" },
    { "latency_slowest_mean_ms", "ms", "mean latency, slowest window", BETTER_LOWER, 0,
      "latency_mean_ms of the window of latency_worst_p99_ms" },
    { "latency_lossiest_p99_ms", "ms", "latency p99, window with most misses", BETTER_LOWER, 0,
      "latency_p99_ms of the window of delivery_ratio_worst" },
    { "latency_lossiest_mean_ms", "ms", "mean latency, window with most misses", BETTER_LOWER, 0,
      "latency_mean_ms of the window of delivery_ratio_worst" },
    { "worst_window_s", "s", "length of the worst window", BETTER_NEITHER, 0,
      "the value of `worst-window`, if the run has an event; tables then lead with the worst window, and goals must "
      "also hold there" },
    { "receivers_gone", "1", "no receiver is left", BETTER_LOWER, 0,
      "1 if a failure has left no receiver for good; if all runs have it, no goal on deliveries is met" },
    METRIC_END
};

METRIC_TEXTS(names, { FOR_GOALS " worst_window_s", METRIC_NEEDS, AN_EVENT },
             { "receivers_gone", METRIC_NEEDS, "a failure that leaves no receiver" },
             { FOR_GOALS " worst_window_s receivers_gone", METRIC_OF_WHOLE_RUN, "" },
             { "delivery_ratio_worst latency_worst_p99_ms delivery_ratio_slowest", METRIC_OF_WHOLE_RUN, "" })

METRIC_TEXTS(names, { "delivery_ratio_worst", METRIC_WITH_LATE, "arrival_ratio_worst" },
             { "arrival_ratio_worst", METRIC_NEEDS, "a deadline in [scenario]" },
             { "arrival_ratio_worst", METRIC_OF_WHOLE_RUN, "" })

METRIC_TEXTS(names, { "delivery_ratio_worst", METRIC_HEADING, "delivery ratio in the worst window" },
             { "latency_worst_p99_ms", METRIC_HEADING, "latency in the worst window, 99th percentile" })

METRIC_TEXTS(names, { "delivery_ratio_worst", METRIC_MISSES, "deliveries missed in the worst window" },
             { "delivery_ratio_slowest", METRIC_MISSES, "deliveries missed in the slowest window" },
             { "delivery_ratio_worst", METRIC_FILE_NAME, "nodes-reached" })

METRIC_TEXTS(names, { TAILS, METRIC_TAIL, TAIL_P99 }, { TAILS, METRIC_PERCENTILE, "99" },
             { "latency_worst_p99_ms", METRIC_HISTOGRAM, "latency_worst" },
             { "latency_worst_p99_ms", METRIC_IN_WINDOWS, "latency_lossiest_p99_ms" },
             { "latency_worst_p99_ms", METRIC_COUNTED_BY, "delivery_ratio_slowest" },
             { "latency_lossiest_p99_ms", METRIC_HISTOGRAM, "latency_lossiest" },
             { "latency_lossiest_p99_ms", METRIC_ELSE_HISTOGRAMS, "latency_worst,latency" },
             { "latency_worst_p99_ms", METRIC_ELSE_HISTOGRAMS, "latency" })

/* A design that loses what another delivers late must not seem faster, so the misses of any window give a mark. */
METRIC_CASES(names, { TAILS, "delivery_ratio_worst", 0.99, CAVEAT },
             { "latency_slowest_mean_ms", "delivery_ratio_slowest", 0.9, CAVEAT },
             { "latency_lossiest_mean_ms", "delivery_ratio_worst", 0.9, CAVEAT })

METRIC_FACTS(names, { RATIOS, METRIC_OF_TRIALS }, { RATIOS, METRIC_OF_RECEIVERS })

static void report_latencies(const WorstWindows *worst, Report *out)
{
    const Histogram *slowest = &worst->slowest.latency, *lossiest = &worst->lossiest.latency;
    if (slowest->count)
        report_value(out, "latency_worst_p99_ms", histogram_quantile(slowest, 0.99) / 1e6);
    report_ratio(out, "delivery_ratio_slowest", (double)worst->slowest.delivered, (double)worst->slowest.expected);
    if (!worst->is_for_goals)
        return;

    if (slowest->count)
        report_value(out, "latency_slowest_mean_ms", histogram_mean(slowest) / 1e6);
    if (lossiest->count) {
        report_value(out, "latency_lossiest_p99_ms", histogram_quantile(lossiest, 0.99) / 1e6);
        report_value(out, "latency_lossiest_mean_ms", histogram_mean(lossiest) / 1e6);
    }
}

static void report_window(Report *out, const char *name, const WindowDeliveries *window)
{
    report_weighted(out, name, window->reached, (double)window->delivered, (double)window->expected);
}

static void deliveries(const Deliveries *part, Report *out)
{
    const WorstWindows *worst = part->worst;
    if (!worst || !worst->lossiest.expected)
        return;

    report_window(out, "delivery_ratio_worst", &worst->in_time);
    if (report_counts_late(out))
        report_window(out, "arrival_ratio_worst", &worst->lossiest);
    report_latencies(worst, out);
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
