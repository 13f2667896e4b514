/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks the [expect] sections of a scenario against its results. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* The verdict in one row, with the mean, pooled ratio or difference that it is about. */
typedef struct {
    RowId row;
    const char *metric; /* of `observed`: that of the expectation, or its counterpart in a window */
    Estimate observed;
    bool holds;
    bool is_of_window;    /* it quotes the worst window, because that is worse than the whole stream (goal_parts.h) */
    bool lacks_end;       /* it fails whatever its value, because the period that it limits has not ended */
    bool lacks_receivers; /* it has no value, because the failures leave no receiver */

    /* What decides: the goal and `observed`, or else one of two shares. */
    bool is_of_share;  /* the share in time (time_goal.h) */
    bool is_of_cases;  /* the share of the cases that `observed` covers */
    const char *times; /* the percentile whose histogram gives `judged`, or NULL */
    Expect goal;
    Estimate judged;
} RowVerdict;

/* The verdict on all rows. */
typedef struct {
    const Expect *expect;
    bool holds;
    bool is_proven;      /* it holds, and no row leaves a doubt (proof.h) */
    RowId most_doubtful; /* if it holds without a proof */

    /* The first row that violates the expectation, else the first row. */
    const char *variant, *point; /* NULL if the expectation matches no row; the point is JSON */
    RowVerdict quoted;           /* only its metric is known if that row has no results */

    struct GoalCell *cells; /* one for each variant, if the table of goals has this one (goal_rows.h); else NULL */
} Verdict;

/* Checks all expectations of the scenario, and returns a GArray with a Verdict for each, in file order.  Two values
 * count as equal if their relative difference is at most 1e-9.  Also sets samples->goal_rows.  Free the array. */
GArray *expectation_judge(const Plan *plan, Samples *samples);

/* Its first step: calls samples_add_zeros() for the metric of each expectation.  If only one section has that metric,
 * the expectation gets its full name, such as rpc_utilisation[api]. */
void expectation_look_up(const Plan *plan, Samples *samples);

/* True if the expectation is about this variant at this sweep point. */
bool expectation_applies(const Expect *expect, const Plan *plan, uint32_t variant, uint32_t point);

/* The same for the scenario with this index in the plan, if the results have its row.  Then it sets *row. */
bool expectation_finds_row(const Expect *expect, const Plan *plan, const Samples *samples, uint32_t index, RowId *row);

/* The worst of the parts of the goal (goal_parts.h). */
RowVerdict expectation_in_row(const Expect *expect, const Samples *samples, RowId row);

/* A goal on a metric that counts only some cases says little unless this share of the cases counts. */
#define EXPECTATION_CASES 0.9

/* The share that a goal on this metric needs: EXPECTATION_CASES, or more for a maximum. */
double expectation_cases(const char *metric);

/* Returns the metric that gives this share; it lives as long as `samples`.  Returns NULL if the goal counts all cases,
 * or if another expectation for this variant and sweep point names the share. */
const char *expectation_share(const Expect *goal, const Samples *samples, RowId row);

/* Returns notes (char *) on expectations that are met without a proof or with too few cases, and on named metrics without
 * a value. */
GPtrArray *expectation_notes(const Plan *plan, const Samples *samples, const GArray *verdicts);

/* True if the goal is an upper limit on a maximum.  Then it judges the maximum of all runs. */
bool expectation_limits_maximum(const Expect *expect);

/* Says why a verdict fails although its value may meet the limit, such as "4 of 10 runs never recover".  Returns NULL if
 * that is not the reason.  Free the text. */
char *expectation_unended_text(const Samples *samples, const Verdict *verdict);

/* True if a value in this row is a lower bound, and the true one could miss the expectation. */
bool expectation_rests_on_bound(const Expect *expect, const Samples *samples, RowId row);

/* Says which part of the stream a verdict is about: " in the worst 10 s", " in the whole stream", or "" if the results
 * lead with the whole stream.  The text is interned. */
const char *verdict_scope(const Samples *samples, const RowVerdict *verdict);

#define ONLY_LOWER_BOUND "is only a lower bound, because the measurement ended first"

/* True if the expectation judges the mean of a cost, which can differ from the pooled value in the tables. */
bool expectation_has_mean_cost(const Expect *expect, const Samples *samples);

/* True if the value meets the condition of the expectation. */
bool expectation_holds(const Expect *expect, double value);

/* Rounds an observed value to `digits` significant digits, or more if it would get another verdict or become 1. */
double expectation_rounded(const Expect *expect, double value, int digits);

/* The least and the largest value that a goal allows; infinite if it has no such bound. */
double goal_least(const Expect *goal);
double goal_most(const Expect *goal);

/* Returns the sign of a comparison for users: "≥ " for "ge"; "" if it has none. */
const char *expectation_sign(const Expect *expect);

/* Returns the condition as in the scenario: "eq 1" or "within 0.2 .. 0.4".  Free it. */
char *expectation_condition(const Expect *expect);

/* Returns NULL if all expectations hold.  Otherwise returns the error SIM_ERROR_EXPECTATION; its message has one line
 * for each expectation that fails.  With `follows_table`, those that the table of goals explains share one. */
GError *expectation_error(const Plan *plan, const Samples *samples, const GArray *verdicts, bool follows_table);
