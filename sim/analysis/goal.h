/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Judges whether some runs meet a goal, which is an [expect] section.  `tune` and `choose` share this rule. */
#pragma once
#include "report/samples.h"
#include "scenario/plan.h"

/* The metric of a goal in one run. */
typedef struct {
    double value, numerator, denominator; /* as in Sample */
    double baseline;                      /* the value of the variant Expect.against, if there is one */
} GoalSample;

typedef enum {
    GOAL_MISSED,    /* by the mean, or no run has a value */
    GOAL_UNCERTAIN, /* the mean meets it, but a part of its 95 % confidence interval does not */
    GOAL_UNPROVEN,  /* the same, and so few cases could not prove it even without a miss */
    GOAL_MET,
} GoalVerdict;

typedef struct {
    GoalVerdict verdict;
    Estimate estimate;
    double runs_needed; /* for GOAL_UNPROVEN: the runs without a miss that would prove the goal; else 0 */
} GoalJudgement;

/* `samples` is an array of GoalSample.  Those without a value are left out. */
GoalJudgement goal_judge(const Expect *goal, const GArray *samples);

/* The mean, pooled ratio or paired difference that the goal is about. */
Estimate goal_estimate(const Expect *goal, const GArray *samples, double confidence);

/* True if the goal asks for exactly 0 or 100 % of a share, or for none of something bad, such as violations.  No
 * interval can prove it; it is met if no run misses it. */
bool goal_is_exact(const Expect *goal);

/* The least and the largest value that a goal allows; infinite if it has no such bound. */
double goal_least(const Expect *goal);
double goal_most(const Expect *goal);
