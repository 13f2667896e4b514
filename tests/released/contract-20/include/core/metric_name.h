/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The declaration of one metric: its names, its unit and its meaning.  Tables, figures and the command `explain`
 * take their texts from this declaration. */
#pragma once

typedef enum { BETTER_NEITHER, BETTER_HIGHER, BETTER_LOWER } MetricBetter;

typedef struct BanyanMetricName {
    const char *name;                   /* name of the column in the results, such as "latency_p99_ms" */
    const char *unit;                   /* for example "ms" or "messages"; "1": no unit; "%": a share, which is stored
                                         * as a number from 0 to 1 */
    const char *label;                  /* name in texts and figures, without the unit, such as "latency p99" */
    MetricBetter better;
    int rank;                           /* position in reports, from 1; 0: reports show the metric only on request */
    const char *help;                   /* the definition, one sentence without a full stop */
} MetricName;

/* Ends a table of metrics. */
#define METRIC_END { NULL, NULL, NULL, BETTER_NEITHER, 0, NULL }
