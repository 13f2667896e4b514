/* SPDX-License-Identifier: GPL-3.0-or-later */
/* goal_judge() decides for all commands whether a row meets a goal, and whether its runs prove that.  A search first turns
 * its runs into rows (analysis/trial_samples.h). */
#pragma once
#include "report/judge/expectation.h"

/* True if the goal asks for exactly 0 or 100 % of a share, or for none of something bad, such as violations.  No
 * interval can prove it; it is met if no run misses it. */
bool goal_is_exact(const Expect *goal);

/* The share of runs that may miss a goal although none of `runs` did, with 95 % confidence. */
double goal_miss_bound(size_t runs);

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
    DOUBT_NO_WINDOWS, /* the runs are from a release that did not measure the worst window */
} Doubt;

typedef struct {
    const Expect *expect;
    RowVerdict verdict;
    Doubt doubt;         /* DOUBT_NONE if the goal is missed */
    bool is_proven;      /* the verdict, be it met or missed; a miss only for a limit on one side */
    bool rests_on_bound; /* a lower bound leaves the verdict open, so only a longer run can prove it */
    bool is_too_close; /* the variation between the runs causes the doubt, and not only an event that none has shown */

    /* The runs that a proof needs, if they are like the present ones, and at best.  0 if unknown; may be infinite. */
    double runs_needed, runs_least;
} Judgement;

Judgement goal_judge(const Expect *expect, const Samples *samples, RowId row);

/* False if there is no doubt, or only a longer run can remove it. */
bool judgement_lacks_runs(const Judgement *judgement);

/* Returns the reason for a doubt, such as "18 runs support 97 %, not 99 %".  Free it. */
char *judgement_reason(const Judgement *judgement, bool names_runs_needed);

/* Returns the number of random runs that stand in for the proof of an exact goal in a row; 0 if there are none. */
size_t proof_random_runs(const Expect *goal, const Samples *samples, RowId row);

/* Marks the verdicts (Verdict) as proven that hold without a doubt in any row, and sets samples->goal_needs. */
void proof_judge(const Plan *plan, Samples *samples, GArray *verdicts);

/* Returns the one note on all verdicts (Verdict) that are "met, but not proven", or NULL.  Free it. */
char *proof_note(const Plan *plan, const Samples *samples, const GArray *verdicts);
