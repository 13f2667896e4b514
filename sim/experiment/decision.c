/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/decision.h"

/* Returns REASON_FOLLOWS if results that differ may be updated without --update; otherwise the obstacle. */
static ResultsReason reason_to_follow(const ResultsFacts *facts)
{
    if (!facts->wish.follows_edits)
        return REASON_NAMED;
    if (facts->of_other_version)
        return REASON_OTHER_VERSION;
    if (facts->of_other_file)
        return REASON_OTHER_FILE;
    if (facts->mismatch == MISMATCH_SERIES && facts->wish.purpose == PURPOSE_RUN && facts->has_options)
        return REASON_OPTIONS;
    if (facts->mismatch < MISMATCH_ORDER)
        return REASON_FOLLOWS;

    /* An option is quickly tried, so it may only move runs that can come back. */
    bool is_plain_edit = facts->is_edited && !facts->has_options;
    return is_plain_edit || facts->can_return ? REASON_FOLLOWS : REASON_NO_RETURN;
}

ResultsDecision decide_on_results(const ResultsFacts *facts)
{
    bool draws = facts->wish.purpose == PURPOSE_DRAW;
    bool may_write = !draws || facts->wish.follows_edits;
    bool differs = facts->mismatch != MISMATCH_NONE;
    if (may_write && facts->wish.update)
        return (ResultsDecision){ differs || facts->of_other_version ? ACTION_UPDATE : ACTION_COMPLETE, REASON_ASKED };
    if (may_write && differs && !facts->has_runs)
        return (ResultsDecision){ ACTION_UPDATE, REASON_NO_RUNS };

    ResultsReason reason = differs ? reason_to_follow(facts) : REASON_FITS;
    if (reason == REASON_FOLLOWS)
        return (ResultsDecision){ ACTION_UPDATE, reason };
    if (facts->mismatch >= MISMATCH_ORDER)
        return (ResultsDecision){ draws && facts->mismatch == MISMATCH_ORDER ? ACTION_USE : ACTION_REFUSE, reason };

    bool has_work = may_write && !(draws && facts->is_complete);
    return (ResultsDecision){ has_work ? ACTION_COMPLETE : ACTION_USE, reason };
}
