/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compares the metrics that two versions of Banyan have computed for one run. */
#pragma once
#include "world/result.h"

typedef struct {
    const char *name;    /* belongs to one of the results */
    double then, now;    /* NaN: no value */
    bool is_denominator; /* the value is the same, and these are its denominators */
} MetricChange;

/* Returns an array of MetricChange.  A metric that only `now` has is new, and so no change.  Rounding errors and
 * measurements of the machine are none either. */
GArray *metric_changes_find(const RunResult *then, const RunResult *now);

/* Returns a text such as "0.5 then, 0 now".  Free it. */
char *metric_change_text(const MetricChange *change);
