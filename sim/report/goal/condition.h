/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The conditions that a row must meet for one goal.
 *
 * Every goal holds for the whole stream.  In a row with an event, a limit on the good side must also hold in every
 * window (metric/window.c), unless `period` says otherwise; else calm time would meet it.  And a limit on a mean or maximum needs enough of its
 * cases, unless another goal limits their share; otherwise the loss of the slow deliveries would meet it. */
#pragma once
#include "report/goal/limit.h"
#include "report/stored/final_losses.h"

/* One condition in one row, with the mean, pooled ratio or difference that it is about. */
typedef struct {
    RowId row;
    const char *metric; /* of `observed`: that of the goal, or its counterpart in a window */
    Estimate observed;  /* infinite for a percentile that some window never reaches */
    bool holds;
    bool is_of_window;
    bool lacks_end;       /* it fails whatever its value, because the period that it limits has not ended */
    bool lacks_receivers; /* it has no value, because the failures leave no receiver */

    /* What decides: the goal and `observed`, or else one of two shares. */
    bool is_of_share; /* the share in time (time_goal.h) */
    bool is_of_cases; /* the share of the cases that `observed` covers */
    bool is_of_curve; /* `judged` comes from the curve (report/stored/curve.h) */
    Expect goal;
    Estimate judged;
} GoalCondition;

enum { MOST_CONDITIONS = 4 };

typedef struct {
    GoalCondition list[MOST_CONDITIONS]; /* the first is that on the whole stream */
    guint count;
} GoalConditions;

GoalConditions goal_conditions(const Expect *goal, const Samples *samples, RowId row);

/* Returns the condition to quote: a missed one if there is any, and of these the one with the worst value. */
const GoalCondition *conditions_worst(const Expect *goal, const GoalConditions *conditions);

/* Both steps together. */
GoalCondition expectation_in_row(const Expect *expect, const Samples *samples, RowId row);

/* True if `observed` would contradict the verdict, or is infinite, so that a text must quote the share in `judged`. */
bool condition_needs_share(const Expect *goal, const GoalCondition *condition);

/* Returns the values (Sample) behind GoalCondition.judged.  Free the array. */
GArray *condition_runs(const Expect *goal, const Samples *samples, const GoalCondition *condition);
Exposure condition_exposure(const Samples *samples, const GoalCondition *condition);

/* ---- windows ---- */

/* True if the goal must also hold in the worst windows of a row with an event. */
bool goal_has_windows(const Expect *goal);

/* True if it must in this row. */
bool goal_uses_windows(const Expect *goal, const Samples *samples, RowId row);

/* True if the verdict needs windows or departures that the release of the runs did not store. */
bool goal_lacks_windows(const Expect *goal, const Samples *samples, RowId row);

/* Returns the metric whose values the goal judges in all rows of the results; NULL if there is none. */
const char *goal_judged_metric(const Expect *goal, const Samples *samples);

/* ---- cases ---- */

/* A goal on a metric that counts only some cases says little unless this share of the cases counts. */
#define EXPECTATION_CASES 0.9

/* The share that a goal on this metric needs: EXPECTATION_CASES, or more for a maximum. */
double expectation_cases(const char *metric);

/* Returns the metric that gives this share; it lives as long as `samples`.  Returns NULL if the goal counts all cases,
 * or if another goal for this row names the share. */
const char *expectation_share(const Expect *goal, const Samples *samples, RowId row);

/* True if the goal's metric leaves out publications of the row, because no source or no receiver was up. */
bool goal_omits_publications(const Expect *goal, const Samples *samples, RowId row);

/* ---- values that the end of a run has cut off ---- */

/* Finds the runs that miss the goal whatever their value, because a period without an end exceeds any upper limit. */
Unended expectation_unended(const Expect *expect, const Samples *samples, RowId row);

/* True if a value in this row is a lower bound, and the true one could miss the goal. */
bool expectation_rests_on_bound(const Expect *expect, const Samples *samples, RowId row);

/* True if a difference of times rests on a lower bound.  Such a goal has no value. */
bool expectation_subtracts_bound(const Expect *expect, const Samples *samples, RowId row);
