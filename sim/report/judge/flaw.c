/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/flaw.h"

#include "core/metric_text.h"

enum {
    /* Exports, goals and searches keep a latency under overload, because a scenario may accept the overload. */
    MARKS_CUT_SHORT = MARKS_LOWER_BOUND & ~(1U << MARK_QUEUEING),
};

/* The marks that matter.  A growing interruption is complete for its stream, so it can be compared.  Goals check the
 * share of their cases by themselves (expectation_share()). */
static const guint relevant_marks[] = {
    [FOR_VERDICT] = (MARKS_LOWER_BOUND | MARKS_STARRED) & ~(1U << MARK_GROWING),
    [FOR_EXPORT] = MARKS_CUT_SHORT & ~(1U << MARK_GROWING),
    [FOR_GOAL] = MARKS_CUT_SHORT | 1U << MARK_UNTIL_RESTART,
    [FOR_COST] = MARKS_CUT_SHORT | 1U << MARK_UNTIL_RESTART | MARKS_PARTIAL,
};

Flaw cell_flaw(JudgedCell cell, const char *metric, Purpose purpose)
{
    guint marks = cell.marks & relevant_marks[purpose];
    bool omits_slowest = metric_text(measure_find(metric), METRIC_TAIL) || marks & 1U << MARK_BACKLOG;
    if (purpose == FOR_COST && !omits_slowest)
        marks &= ~(guint)MARKS_PARTIAL;

    bool can_fall = marks & MARKS_STARRED & ~(omits_slowest ? (guint)MARKS_PARTIAL : 0);
    if (marks & MARKS_LOWER_BOUND)
        return can_fall ? FLAW_UNFINISHED : FLAW_LOWER_BOUND;
    if (can_fall)
        return FLAW_OMITS_CASES;
    return marks ? FLAW_OMITS_TAIL : FLAW_NONE;
}

JudgedCell cell_beside_goal(const Samples *samples, RowId row, const char *metric)
{
    JudgedCell cell = cell_judge(samples, row, metric);
    cell.marks &= ~(1U << MARK_QUEUEING);
    cell.estimate.cut = cell.marks & MARKS_CUT_SHORT;
    return cell;
}
