/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The conditions that a row must meet for one goal.
 *
 * Every goal holds for the whole stream.  In a row with an event, a limit on the good side must also hold in the worst
 * windows (metric/window.c); otherwise calm time would meet it.  And a limit on a mean or maximum needs enough of its
 * cases, unless another goal limits their share; otherwise the loss of the slow deliveries would meet it. */
#pragma once
#include "report/judge/expectation.h"

enum { MOST_GOAL_PARTS = 6 };

typedef struct {
    RowVerdict list[MOST_GOAL_PARTS]; /* the first is that on the whole stream */
    guint count;
} GoalParts;

GoalParts goal_parts(const Expect *goal, const Samples *samples, RowId row);

/* Returns the part that a verdict quotes: a missed one if there is any, and of these the one with the worst value. */
const RowVerdict *goal_parts_worst(const Expect *goal, const GoalParts *parts);

/* True for a minimum of something good, or a maximum of something bad.  A range up to 100 %, or from 0, is one too. */
bool goal_is_limit(const Expect *goal);

/* True if the goal must also hold in the worst windows of a row with an event. */
bool goal_has_windows(const Expect *goal);

/* True if it must in this row. */
bool goal_uses_windows(const Expect *goal, const Samples *samples, RowId row);

/* True if it would have to, but the runs are from before 2.2.0, and have no windows. */
bool goal_lacks_windows(const Expect *goal, const Samples *samples, RowId row);

/* Tells the results what the judge must know of the plan: which metrics have goals, and which rows have events. */
void goal_parts_prepare(const Plan *plan, Samples *samples);

/* Returns the values (Sample) behind RowVerdict.judged.  Free the array. */
GArray *verdict_runs(const Expect *goal, const Samples *samples, const RowVerdict *verdict);
Exposure verdict_exposure(const Samples *samples, const RowVerdict *verdict);

/* expectation.c: the verdict on the metric of the goal alone. */
RowVerdict expectation_of_metric(const Expect *expect, const Samples *samples, RowId row);
