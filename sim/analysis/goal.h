/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Judges whether some runs meet a goal, which is an [expect] section.  It applies the rule of proof.h to the
 * runs of `tune` and `choose`. */
#pragma once
#include "report/judge/proof.h"
#include "report/stored/estimator.h"
#include "scenario/plan.h"

/* The remedy if a search fails for this reason. */
#define GOAL_WITHOUT_DELIVERIES "no replication of the scenario has a delivery to count, so keep a receiver up"

/* The metric of a goal in some runs. */
typedef struct {
    GArray *own;      /* of Sample */
    GArray *baseline; /* the same for the variant Expect.against; NULL if there is none */
    Exposure exposure, baseline_exposure;
    double unseen_interruption; /* for a goal on the interruption, see interruption_unseen_cost(); else 0 */
} GoalRuns;

void goal_runs_clear(GoalRuns *runs);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(GoalRuns, goal_runs_clear)

typedef enum {
    GOAL_MISSED,    /* by the mean, or no run has a value */
    GOAL_UNCERTAIN, /* the mean meets it, but a part of its 95 % confidence interval does not */
    GOAL_UNPROVEN,  /* the same, but only because the runs are too few to rule out an event that none has shown */
    GOAL_MET,
} GoalVerdict;

typedef struct {
    GoalVerdict verdict;
    Estimate estimate;

    /* Only for a minimum share of trials that is not met; else 0. */
    double least;       /* this minimum */
    double runs_least;  /* the runs that would prove it at best */
    double runs_needed; /* the same for runs like the present ones; may be infinite */
} GoalJudgement;

GoalJudgement goal_judge(const Expect *goal, GoalRuns *runs);

/* The mean, pooled ratio or paired difference that the goal is about, as the table of estimates would have it. */
Estimate goal_estimate(const Expect *goal, GoalRuns *runs, double confidence);

/* The same without the allowances for skewness and unseen events. */
Estimate goal_observed(const Expect *goal, GoalRuns *runs);

/* Returns "Not proven: 18 runs support …", for a judgement with `runs_needed`.  Free it. */
char *goal_unproven_text(const GoalJudgement *judgement);

/* For a goal that only a lower bound meets: the note, and "Not proven: …".  Free them. */
char *goal_bound_note(const Expect *goal);
char *goal_bound_text(const Expect *goal);

#define GOAL_BOUND_LEGEND "A goal is \"not proven\" if only a lower bound meets it."

/* Returns the note that a search by the interruption favours slow settings; NULL if there is a deadline, or if neither
 * a goal (Expect *) nor the cost is the interruption.  Free it. */
char *goal_lateness_note(const GPtrArray *goals, const char *cost, const Scenario *scenario);

/* The least and the largest value that a goal allows; infinite if it has no such bound. */
double goal_least(const Expect *goal);
double goal_most(const Expect *goal);
