/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the metrics that only stored results of earlier releases have. */
#include "core/facts.h"
#include "core/metric_text.h"
#include "metric/built_in.h"

const MetricName retired_metrics[] = {
    { "delivery_ratio_at_send", "%", "delivery ratio at send", BETTER_HIGHER, 0, "the same as delivery_ratio" },
    { "recovery_ms", "ms", "time until delivery is back at 99 %", BETTER_LOWER, 3,
      "mean time from the start of a failure until all later publications reach 99 % of their members" },
    { "recovered_share", "%", "failures with delivery back at 99 %", BETTER_HIGHER, 0,
      "share of the [failure] sections after which new publications again reached 99 % of their members" },
    { "outage_ms", "ms", "period with delivery below 99 %", BETTER_LOWER, 0,
      "mean time from the first publication that reaches less than 99 % of its members until recovery, or else until "
      "the last publication" },
    { "delivery_drop_ms", "ms", "longest dip in delivery", BETTER_LOWER, 0,
      "longest period after a failure in which the delivery ratio of each publication is more than 1 percentage point "
      "below its earlier level; no value if a loss lasts to the end" },
    { "delivery_recovered", "%", "runs that recover", BETTER_HIGHER, 0,
      "0 if delivery at the end is still more than 1 percentage point below its earlier level; otherwise 1" },
    { "delivery_ratio_since", "%", "delivery ratio from first failure", BETTER_HIGHER, 0,
      "delivery_ratio of the publications from window_start_s to the end" },
    { "latency_since_p99_ms", "ms", "latency p99 from first failure", BETTER_LOWER, 0,
      "latency_p99_ms of the deliveries that delivery_ratio_since counts" },
    { "delivery_ratio_since_own", "%", "delivery ratio from own first failure", BETTER_HIGHER, 0,
      "delivery_ratio of the publications from the run's first failure in mid-stream to the end" },
    { "window_start_s", "s", "first failure of the study", BETTER_NEITHER, 0,
      "earliest time at which a failure in mid-stream can begin, in any variant, case or sweep point" },
    { "delivery_ratio_slowest", "%", "delivery ratio, slowest window", BETTER_HIGHER, 0,
      "delivery_ratio of the window of latency_worst_p99_ms" },
    { "latency_slowest_mean_ms", "ms", "mean latency, slowest window", BETTER_LOWER, 0,
      "latency_mean_ms of the window of latency_worst_p99_ms" },
    { "latency_lossiest_p99_ms", "ms", "latency p99, window with most misses", BETTER_LOWER, 0,
      "latency_p99_ms of the window of delivery_ratio_worst" },
    { "latency_lossiest_mean_ms", "ms", "mean latency, window with most misses", BETTER_LOWER, 0,
      "latency_mean_ms of the window of delivery_ratio_worst" },
    METRIC_END
};

METRIC_TEXTS(retired_metrics, { "recovery_ms outage_ms delivery_drop_ms", METRIC_UNENDED, "never recover" },
             { "recovery_ms recovered_share outage_ms delivery_drop_ms delivery_recovered", METRIC_NEEDS,
               "a failure that hits something in mid-stream, and a version of Banyan before 2.0.0" },
             { "outage_ms", METRIC_ENDED_SHARE, "recovered_share" },
             { "delivery_recovered", METRIC_UNDEFINED_IF, "the source or all receivers were down" },
             { "delivery_drop_ms", METRIC_UNDEFINED_IF, "the run has not recovered" })

METRIC_TEXTS(retired_metrics,
             { "delivery_ratio_since delivery_ratio_since_own delivery_ratio_slowest", METRIC_SUCCESSOR,
               "delivery_ratio_worst" },
             { "latency_since_p99_ms latency_lossiest_p99_ms", METRIC_SUCCESSOR, "latency_worst_p99_ms" },
             { "latency_slowest_mean_ms latency_lossiest_mean_ms", METRIC_SUCCESSOR, "latency_worst_mean_ms" })

METRIC_TEXTS(retired_metrics, { "latency_since_p99_ms latency_lossiest_p99_ms", METRIC_TAIL, TAIL_P99 },
             { "latency_since_p99_ms latency_lossiest_p99_ms", METRIC_PERCENTILE, "99" },
             { "latency_since_p99_ms", METRIC_HISTOGRAM, "latency_since" },
             { "latency_lossiest_p99_ms", METRIC_HISTOGRAM, "latency_lossiest" },
             { "latency_lossiest_p99_ms", METRIC_ELSE_HISTOGRAMS, "latency_worst,latency" })

METRIC_CASES(retired_metrics,
             { "latency_since_p99_ms", "delivery_ratio_since", 0.99, "Latency covers successful deliveries only." },
             { "latency_lossiest_p99_ms", "delivery_ratio_worst", 0.99, "Latency covers successful deliveries only." },
             { "recovery_ms", "recovered_share", 1, "The time to recover counts only the failures with a recovery." },
             { "delivery_drop_ms", "delivery_recovered", 1, "The longest dip covers only the runs that recover." })

METRIC_FACTS(retired_metrics, { "delivery_ratio_at_send delivery_recovered recovered_share", METRIC_OF_TRIALS },
             { "delivery_ratio_since delivery_ratio_since_own delivery_ratio_slowest", METRIC_OF_TRIALS },
             { "delivery_ratio_at_send delivery_ratio_since delivery_ratio_since_own delivery_ratio_slowest",
               METRIC_OF_RECEIVERS })
