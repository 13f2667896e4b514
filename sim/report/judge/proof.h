/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The mean decides whether an [expect] holds.  This file says whether the runs prove it; all commands share this rule. */
#pragma once
#include "report/judge/expectation.h"

/* True if the goal asks for exactly 0 or 100 % of a share, or for none of something bad, such as violations.  No
 * interval can prove it; it is met if no run misses it. */
bool goal_is_exact(const Expect *goal);

/* The share of runs that may miss a goal although none of `runs` did, with 95 % confidence. */
double goal_miss_bound(size_t runs);

/* True if all values of the confidence interval meet the goal, except negative ones that the metric cannot have. */
bool goal_interval_meets(const Expect *goal, const Estimate *estimate);

/* True if the mean meets the goal, and chance cannot explain that.  `is_deterministic`: the runs draw nothing. */
bool goal_is_proven(const Expect *goal, const Estimate *estimate, bool is_deterministic);

/* True if a row proves its verdict on a one-sided limit, be it met or missed. */
bool proof_in_row(const Expect *limit, const Samples *samples, const RowVerdict *verdict);

/* Returns the number of random runs that stand in for the proof of an exact goal in a row; 0 if there are none. */
size_t proof_random_runs(const Expect *goal, const Samples *samples, RowId row);

/* Marks the verdicts (Verdict) as proven that hold without a doubt in any row, and sets samples->goal_needs. */
void proof_judge(const Plan *plan, Samples *samples, GArray *verdicts);

/* Returns the one note on all verdicts (Verdict) that are "met, but not proven", or NULL.  Free it. */
char *proof_note(const Plan *plan, const Samples *samples, const GArray *verdicts);
