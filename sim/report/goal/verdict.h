/* SPDX-License-Identifier: GPL-3.0-or-later */
/* goal_judge() decides for all commands whether a row meets a goal, and whether its runs prove that.  A search first turns
 * its runs into rows (analysis/trial_samples.h). */
#pragma once
#include "report/goal/condition.h"

/* The share of runs that may miss a goal although none of `runs` did, with 95 % confidence. */
double goal_miss_bound(size_t runs);

/* The lower end of an interval.  Student's can reach below 0, although the metric cannot. */
double goal_lowest_possible(const Expect *goal, const Estimate *estimate);

/* Why a row meets a goal without proving it.  The note prefers the later reasons. */
typedef enum {
    DOUBT_NONE,
    DOUBT_SLOW_RUN,
    DOUBT_RARE_FAILURE, /* the goal is exact, and the runs may lack a failure that would turn it */
    DOUBT_CHANCE,
    DOUBT_MOVE,
    DOUBT_EQUAL_PAIRS,
    DOUBT_PENDING,
    DOUBT_BOUND,
    DOUBT_NO_WINDOWS, /* see goal_lacks_windows() */
} Doubt;

typedef struct {
    const Expect *expect;
    GoalCondition worst;     /* the one to quote; the goal is met if it holds */
    GoalCondition deciding;  /* the same, unless the goal is met, and another has a graver doubt */
    GoalCondition whole;     /* that on the metric in the whole stream */
    bool misses_only_window; /* the goal is missed, and would be met with period = whole-stream */
    Doubt doubt;             /* DOUBT_NONE if the goal is missed */
    bool is_proven;          /* the verdict, be it met or missed; a miss only for a limit on one side */
    bool rests_on_bound;     /* a lower bound leaves the verdict open, so only a longer run can prove it */
    bool is_too_close; /* the variation between the runs causes the doubt, and not only an event that none has shown */

    /* The runs that a proof needs, if they are like the present ones, and at best.  0 if unknown; may be infinite. */
    double runs_needed, runs_least;
} Verdict;

Verdict goal_judge(const Expect *expect, const Samples *samples, RowId row);

/* False if there is no doubt, or only a longer run can remove it. */
bool verdict_lacks_runs(const Verdict *verdict);

/* True if `one` has a later doubt, or the same one and needs more runs. */
bool verdict_is_graver(const Verdict *one, const Verdict *other);

/* Returns the number of random runs that stand in for the proof of an exact goal; 0 if there are none. */
size_t verdict_random_runs(const Verdict *verdict, const Samples *samples);
