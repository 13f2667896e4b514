/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the runs of a setting as results, so that they have the values, marks and verdicts of `run`. */
#pragma once
#include "analysis/choose/contender.h"
#include "analysis/choose/goals.h"

/* What the judge (report/goal/verdict.h) says about some runs, for all goals together. */
typedef struct {
    double shortfall;         /* as in goals.h */
    bool is_too_close;        /* as in Verdict, for some goal */
    Verdict unproven;         /* of the goal with a doubt that needs the most runs; DOUBT_NONE if there is none */
    const Expect *bound_goal; /* an upper limit that only a lower bound meets; else NULL */
} Evidence;

/* True if the runs meet the goals, but a rare failure could turn this. */
static inline bool evidence_lacks_runs(Evidence evidence)
{
    return evidence.unproven.doubt != DOUBT_NONE;
}

/* `runs` is an array of MeasuredRun *.  The setup keeps the result, because the search often begins again. */
Evidence evidence_of(const Contender *contender, Setup *setup, const GPtrArray *runs);

/* Sets *samples to results with one row; to NULL if no run has a result.  Returns false on failure. */
bool evidence_read(const Contender *contender, const Setup *setup, const GPtrArray *runs, Samples **samples,
                   GError **error);
