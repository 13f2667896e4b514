/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of verdicts, with one for each [expect] section and each row that it covers.  All commands read it. */
#pragma once
#include "report/goal/verdict.h"

/* One [expect] section. */
typedef struct {
    const Expect *expect;
    Verdict *rows; /* by row_index(); read them with goal_verdict() */
    bool is_shown; /* it is in Goals.shown */

    /* It is shown, and sets a limit on the better side of its metric for all variants.  The answer is about these. */
    bool is_criterion;

    /* The verdict on all rows. */
    bool holds;
    const Verdict *doubtful; /* if it holds: the row with the gravest doubt; NULL if it is proven */

    /* The first row that misses the goal, else the first row. */
    const char *variant, *point; /* NULL if the goal covers no row; the point is JSON */
    GoalCondition quoted;        /* only its metric is known if that row has no results */
} Goal;

typedef struct Goals {
    const Plan *plan;
    const Samples *samples;
    GPtrArray *all; /* Goal *, in the order of the file */

    /* Those that are shown row by row.  The table of goals has all but those with `against`; the lines on a sweep have
     * the criteria.  The table needs a criterion, or only ranges, because a list of checks would fill several screens. */
    GPtrArray *shown;
    bool has_criteria; /* among them */
    bool form_table;   /* the table shows them, and not the lines */
    Owner *owner;
} Goals;

/* Also tells more_runs_ask() what the verdicts need.  The plan and the results must outlive the table. */
Goals *goals_judge(const Plan *plan, Samples *samples);
void goals_free(Goals *goals);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Goals, goals_free)

static inline const Goal *goal_shown(const Goals *goals, guint index)
{
    return goals->shown->pdata[index];
}

/* Returns NULL if the goal does not cover the row. */
static inline const Verdict *goal_verdict(const Goals *goals, const Goal *goal, RowId row)
{
    const Verdict *verdict = &goal->rows[row_index(goals->samples, row)];
    return verdict->expect ? verdict : NULL;
}

static inline bool goal_is_proven(const Goal *goal)
{
    return goal->holds && !goal->doubtful;
}

/* `goals` may be NULL. */
static inline bool goals_are_shown(const Goals *goals)
{
    return goals && goals->shown->len;
}

/* True unless values are swept.  Cases are no sweep. */
bool goals_form_table(const Samples *samples);

/* ---- one row, and all goals that the table or the lines cover ---- */

/* A row has the worst outcome of its goals, which is the last. */
typedef enum {
    OUTCOME_MET,
    OUTCOME_MET_SO_FAR, /* by a latency that keeps growing under overload */
    OUTCOME_NO_VALUE,
    OUTCOME_UNENDED, /* the value is within the limit, but its period has not ended */
    OUTCOME_MISSED,
} GoalOutcome;

typedef struct {
    GoalOutcome outcome;
    bool is_proven;
    /* For the lines: index in Goals.shown of that with this outcome; 0 for OUTCOME_MET and OUTCOME_MET_SO_FAR. */
    guint goal;
    bool rests_on_bound; /* as in Verdict, for some goal */
    bool lacks_windows;  /* some goal has DOUBT_NO_WINDOWS */
} GoalRow;

GoalRow goals_of_row(const Goals *goals, RowId row);
bool goals_are_met(const Goals *goals, RowId row);

/* ---- one variant, and all its cases ---- */

/* A variant has the last of the verdicts on its cases. */
typedef enum { GOAL_MET, GOAL_NOT_PROVEN, GOAL_MISSED } GoalVerdict;

extern const char *const goal_verdict_names[];

/* What the table of goals says about one goal and one variant. */
typedef struct {
    GoalVerdict verdict;
    GoalCondition worst; /* has the worst value of the cases that miss the goal, or else of all that it covers */
    bool is_covered;     /* false if `of` or `against` leaves the variant out; then it counts as met */
    guint cases, missed_cases;
    bool is_miss_proven;
} GoalCell;

GoalCell goal_cell(const Goals *goals, const Goal *goal, guint variant);

/* The verdict on all goals together, also on those with `against`. */
GoalVerdict goals_of_variant(const Goals *goals, guint variant);
