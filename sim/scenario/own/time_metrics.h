/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics percentile(99.9 %) and within(500 ms), which come from the stored histograms of times. */
#pragma once
#include <stdbool.h>

#include "core/metric_name.h"

/* Finds such a metric, also that of a part.  Its declaration is made at the first call, and is never freed. */
const MetricName *time_metric_find(const char *name);

/* Says whether the metric is about calls and messages, or about deliveries; only the results show that.  It gets the
 * label and the facts of their metrics.  The first call for a name decides. */
void time_metric_bind(const char *name, bool is_of_work);

/* The limit of within() in ms; NaN for all other metrics. */
double time_metric_limit(const char *name);

/* The level of any percentile of a time, such as 0.99 for latency_p99_ms; NaN for other metrics and for NULL. */
double percentile_level(const MetricName *metric);

/* True if some percentile comes from the histogram of this name, which may be that of a part. */
bool histogram_has_times(const char *name);

/* Returns the remedy for a misspelt percentile() or within(); NULL for other words. */
const char *time_metric_hint(const char *word);
