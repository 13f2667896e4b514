/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One verdict per row on all goals together.  Here, a goal is an [expect] that sets a limit on the better side of its
 * metric, for all rows.  Any other [expect] is a claim about some rows, and has no part in these verdicts. */
#pragma once
#include "report/judge/expectation.h"

/* A row has the worst outcome of its goals, which is the last. */
typedef enum {
    OUTCOME_MET,
    OUTCOME_MET_SO_FAR, /* by a latency that keeps growing under overload */
    OUTCOME_NO_VALUE,
    OUTCOME_UNENDED, /* the value is within the limit, but its period has not ended */
    OUTCOME_MISSED,
} GoalOutcome;

typedef struct GoalRow {
    GoalOutcome outcome;
    bool is_proven;
    guint goal; /* index among the goals of that with this outcome; 0 for OUTCOME_MET and OUTCOME_MET_SO_FAR */
    bool omits_publications; /* the goals are met, and goal_omits_publications() holds for one */
    bool rests_on_bound;     /* as in Judgement, for some goal */
} GoalRow;

bool expectation_is_goal(const Expect *expect);

/* True if the goal's metric leaves out publications of the row, because no source or no receiver was up. */
bool goal_omits_publications(const Expect *goal, const Samples *samples, RowId row);

/* Sets samples->goal_rows and goal_metrics.  expectation_judge() calls it. */
void goal_rows_judge(const Plan *plan, Samples *samples);

static inline const GoalRow *goal_row(const Samples *samples, RowId row)
{
    return &samples->goal_rows[row_index(samples, row)];
}

static inline bool goals_are_met(const Samples *samples, RowId row)
{
    return goal_row(samples, row)->outcome <= OUTCOME_MET_SO_FAR;
}
