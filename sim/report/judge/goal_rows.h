/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One verdict per row on all goals together.  Here, a goal is an [expect] that sets a limit on the better side of its
 * metric, for all variants; in a sweep, also for all points.  Any other [expect] is a claim about some rows, and has no
 * part in these verdicts. */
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
    bool lacks_windows;      /* some goal has DOUBT_NO_WINDOWS */
} GoalRow;

/* A variant has the last of the verdicts on its cases. */
typedef enum { GOAL_MET, GOAL_NOT_PROVEN, GOAL_MISSED } GoalVerdict;

extern const char *const goal_verdict_names[];

/* What the table of goals says about one goal and one variant. */
typedef struct GoalCell {
    GoalVerdict verdict;
    RowVerdict worst; /* has the worst value of the cases that miss the goal, or else of all that it covers */
    guint cases, missed_cases;
    bool is_miss_proven;
} GoalCell;

/* True unless values are swept.  Cases are no sweep. */
bool goals_form_table(const Samples *samples);

bool expectation_is_goal(const Expect *expect, const Samples *samples);

/* True if the goal's metric leaves out publications of the row, because no source or no receiver was up. */
bool goal_omits_publications(const Expect *goal, const Samples *samples, RowId row);

/* Sets samples->goal_rows and goal_metrics, and the cells of each Verdict.  expectation_judge() calls it. */
void goal_rows_judge(const Plan *plan, Samples *samples, GArray *verdicts);

static inline const GoalRow *goal_row(const Samples *samples, RowId row)
{
    return &samples->goal_rows[row_index(samples, row)];
}

static inline bool goals_are_met(const Samples *samples, RowId row)
{
    return goal_row(samples, row)->outcome <= OUTCOME_MET_SO_FAR;
}
