/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one rule for whether a cell can win a comparison, or meet a goal. */
#pragma once
#include "report/judge/cell.h"

typedef enum {
    FOR_VERDICT, /* the last column of `compare`, the report and the figures of differences */
    FOR_EXPORT,  /* a difference in CSV or JSON */
    FOR_GOAL,    /* the proof of an upper limit, in `run`, `tune` and `choose` */
    FOR_COST,    /* the search of `tune` and `choose` for the smallest value */
} Purpose;

typedef enum {
    FLAW_NONE,

    /* The true value can only be higher. */
    FLAW_LOWER_BOUND,
    FLAW_OMITS_TAIL, /* a 99th percentile or a maximum leaves out cases */

    /* The true value can be higher or lower. */
    FLAW_OMITS_CASES, /* any other value does */
    FLAW_UNFINISHED,  /* it is a lower bound as well, or a period does not end in some runs */
} Flaw;

/* Says why a cell does not serve the purpose. */
Flaw cell_flaw(JudgedCell cell, const char *metric, Purpose purpose);

static inline Flaw row_flaw(const Samples *samples, RowId row, const char *metric, Purpose purpose)
{
    return cell_flaw(cell_judge(samples, row, metric), metric, purpose);
}

/* The cell as it stands beside a goal, or in a search.  It lacks the `>` that these ignore. */
JudgedCell cell_beside_goal(const Samples *samples, RowId row, const char *metric);
