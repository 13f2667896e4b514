/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How far some runs are from the goals. */
#pragma once
#include "analysis/goal.h"
#include "world/trial.h"

/* One trial of the search, with the values that the search compares. */
typedef struct {
    Trial trial;
    MetricRow *goals;  /* the metric of each goal; its value is NaN if the run has none */
    double cost;       /* NaN: unknown */
    double upload_use; /* of the busiest uplink; NaN unless the workload is a stream over limited uplinks */
    double use;        /* maximum utilization of any link or processor by a stream; 0 if there is none */
    bool overloaded;   /* by a stream, also at a link that has no utilization metric */
    RiskRow risk;      /* `tries` is 0 if the run has no such row */
} MeasuredRun;

/* True if the goal is a minimum delivery ratio. */
bool goal_is_reach(const Expect *goal);

/* Returns 0 if the means of the runs meet all goals (const Expect *), without overload.  Otherwise returns the
 * sum of the logarithms of the factors by which they miss; infinity if a run has not ended.  If `surely` is true, the
 * whole 95 % confidence interval must meet each goal, unless the runs are too few to prove it. */
double goals_shortfall(const GPtrArray *goals, const MeasuredRun *const *runs, guint count, bool surely);

bool goals_overloaded(const MeasuredRun *const *runs, guint count);

/* If the runs have too few cases to prove a goal, returns how many runs are needed; else 0. */
double goals_runs_to_prove(const GPtrArray *goals, const MeasuredRun *const *runs, guint count);

/* The same, also if they are too few to include a rare failure that could turn a goal. */
double goals_runs_needed(const GPtrArray *goals, const MeasuredRun *const *runs, guint count);
