/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The release that has added a metric.  In runs.csv its column comes after those of all earlier releases, so that these
 * keep their places.  The declaration stands below the table of metrics:
 *
 *     METRICS_SINCE(names, { "false_victims true_victims", "0.4.0" })
 *
 * Metrics of 0.3.0 and earlier releases need no declaration. */
#pragma once
#include "core/metric_name.h"

typedef struct {
    const char *names;          /* names of metrics, separated by blanks; "*": all of the table */
    const char *release;
} MetricSince;

#define METRICS_SINCE(table, ...) \
    static __attribute__((constructor)) void table##_since_add(void) \
    { \
        static const MetricSince rows[] = { __VA_ARGS__, { 0 } }; \
        metrics_since_add(table, rows); \
    }

/* Called by METRICS_SINCE.  A name that the table does not have ends the program. */
void metrics_since_add(const MetricName *table, const MetricSince *rows);

/* Returns the release that has added a metric; "" if none is declared, or if `metric` is NULL. */
const char *metric_since(const MetricName *metric);
