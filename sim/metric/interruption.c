/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures what a failure in mid-stream costs each receiver. */
#include <math.h>

#include "core/facts.h"
#include "core/metric_text.h"
#include "metric/metric.h"

#define ALL "interruption_ms interruption_open interruption_limit_ms"

static const MetricName names[] = {
    { "interruption_ms", "ms", "interruption per receiver", BETTER_LOWER, 0,
      "time of the stream that a receiver misses or gets late because of a failure in mid-stream, on average; 2 s if "
      "half of the receivers miss 4 s; with several workloads or groups, the largest" },
    { "interruption_open", "1", "interruption still growing", BETTER_LOWER, 0,
      "1 if interruption_ms was still growing when the stream ended, so that it is a lower bound; otherwise 0" },
    { "interruption_limit_ms", "ms", "limit of lateness", BETTER_NEITHER, 0,
      "longest latency that interruption_ms counts as on time: the deadline, or else about 4 times the mean latency "
      "before the failure" },
    METRIC_END
};

METRIC_TEXTS(names, { "interruption_ms", METRIC_OPEN_SHARE, "interruption_open" },
             { "interruption_ms", METRIC_UNENDED, "never recover" }, { "interruption_ms", METRIC_UNIT_BY_LARGEST, "" },
             { "interruption_ms", METRIC_FILE_NAME, "time-to-recover" },
             { ALL, METRIC_UNDEFINED_IF, "there was no working stream before the failure, or no receiver after it" })

METRIC_FACTS(names, { ALL, METRIC_SINCE_1_4 })

static void report(const Observation *seen, Report *out)
{
    if (!seen->interruption.applies)
        return;

    bool has_value = seen->interruption.measured;
    report_value(out, "interruption_ms", has_value ? seen->interruption.time / 1e6 : NAN);
    report_value(out, "interruption_open", has_value ? (double)seen->interruption.open : NAN);
    report_value(out, "interruption_limit_ms", has_value ? (double)seen->interruption.limit / 1e6 : NAN);
}

const Metric metric_interruption = {
    .variant = { .name = "interruption", .summary = "the time of the stream that a failure costs each receiver" },
    .names = names,
    .report = report,
};
