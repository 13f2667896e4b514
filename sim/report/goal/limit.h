/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What an [expect] section asks for, and of which rows. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* ---- the limit ---- */

/* True if the value meets the limit.  Two values count as equal if their relative difference is at most 1e-9. */
bool expectation_holds(const Expect *expect, double value);

/* Rounds an observed value to `digits` significant digits, or more if it would get another verdict or become 1. */
double expectation_rounded(const Expect *expect, double value, int digits);

/* The least and the largest value that a goal allows; infinite if it has no such bound. */
double goal_least(const Expect *goal);
double goal_most(const Expect *goal);

/* Returns the sign of a comparison for users: "≥ " for "ge"; "" if it has none. */
const char *expectation_sign(const Expect *expect);

/* Returns the limit as in the scenario: "eq 1" or "within 0.2 .. 0.4".  Free it. */
char *expectation_condition(const Expect *expect);

/* ---- kinds of goals ---- */

/* True for a minimum of something good, or a maximum of something bad.  A range up to 100 %, or from 0, is one too. */
bool goal_is_limit(const Expect *goal);

/* True if the goal asks for exactly 0 or 100 % of a share, or for none of something bad, such as violations.  No
 * interval can prove it; it is met if no run misses it. */
bool goal_is_exact(const Expect *goal);

/* True if the goal is an upper limit on a maximum.  Then it judges the maximum of all runs. */
bool expectation_limits_maximum(const Expect *expect);

/* True if the goal judges the mean of a cost, which can differ from the pooled value in the tables. */
bool expectation_has_mean_cost(const Expect *expect, const Samples *samples);

/* ---- rows and metrics ---- */

/* True if the goal is about this variant at this sweep point. */
bool expectation_applies(const Expect *expect, const Plan *plan, uint32_t variant, uint32_t point);

/* The same for the scenario with this index in the plan, if the results have its row.  Then it sets *row. */
bool expectation_finds_row(const Expect *expect, const Plan *plan, const Samples *samples, uint32_t index, RowId *row);

/* The same for a row of the results.  A goal for all rows also covers those that a search adds to the plan. */
bool expectation_covers(const Expect *expect, const Plan *plan, const Samples *samples, RowId row);

/* Appends the metrics (guint) that the name in a goal can stand for.  Returns false if there is none. */
bool expectation_find_metrics(const Expect *expect, const Samples *samples, GArray *found);

/* Calls samples_add_zeros() for the metric of each goal.  If only one section has that metric, the goal gets its full
 * name, such as rpc_utilisation[api].  Call it before the first verdict. */
void expectation_look_up(const Plan *plan, Samples *samples);
