/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How far some runs are from the goals. */
#pragma once
#include "scenario/plan.h"
#include "world/trial.h"

/* One trial of the search, with the values that the search compares. */
typedef struct {
    Trial trial;
    MetricRow *goals;  /* the metric of each goal; its value is NaN if the run has none */
    double cost;       /* NaN: unknown */
    double upload_use; /* of the busiest uplink; NaN unless the workload is a stream over limited uplinks */
    double use;        /* the largest use of any link or processor; 0 if there is none */
} Measured;

/* True if the goal is a least share of the nodes that are reached. */
bool goal_is_reach(const Expect *goal);

/* The least and the largest value that a goal allows; infinite if it has no such bound. */
double goal_least(const Expect *goal);
double goal_most(const Expect *goal);

/* Returns 0 if the means of the runs meet all goals (const Expect *), and no use is above 100 %.  Otherwise returns the
 * sum of the logarithms of the factors by which they miss; infinity if a run has not ended.  If `surely` is true, the
 * whole 95 % confidence interval must meet each goal. */
double goals_shortfall(const GPtrArray *goals, const Measured *const *runs, guint count, bool surely);
