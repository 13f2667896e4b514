/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Why the means of a setting deserve less trust than their intervals say (docs/statistics.md). */
#pragma once
#include "report/samples.h"

typedef struct Doubt {
    double crashes;     /* the crashes in all runs, if the results show that they are too few; else 0 */
    double runs_needed; /* the replications to use if the runs are too few; else 0 */
    bool ended_early;   /* a run ended while publications were under way */
} Doubt;

/* The doubts about a variant at a sweep point; they belong to `samples`. */
const Doubt *doubt_of(const Samples *samples, guint variant, guint point);

/* Sets `few_runs` and `cut` in the mean of a metric. */
void doubt_mark(const Samples *samples, guint variant, guint point, guint metric, Estimate *mean);

/* True if most runs have a node that cannot keep up, so that the result depends on the length of the run. */
bool doubt_overloaded(const Samples *samples, guint variant, guint point);
