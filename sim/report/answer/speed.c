/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/speed.h"

#include "report/judge/comparison.h"
#include "report/judge/flaw.h"
#include "report/stored/headline.h"

#define MEDIAN "latency_p50_ms"

static bool is_lower(const Samples *samples, const char *metric, RowId row, RowId rival)
{
    return cell_judge(samples, row.variant, row.point, metric).estimate.value <
           cell_judge(samples, rival.variant, rival.point, metric).estimate.value;
}

static bool is_clearly_lower(const Samples *samples, const char *metric, RowId row, RowId rival)
{
    int index = samples_find(samples->metrics, metric);
    if (index < 0)
        return false;

    RowPair rows = { .other = row, .base = rival };
    Paired paired = row_pair_difference(samples, DIFFERENCE_REPORTED, rows, (guint)index).paired;
    Finding finding = finding_of_difference(samples, rows, metric, paired);
    return paired.difference.value < 0 && finding_excludes_zero(&finding);
}

void speed_evidence_add(SpeedEvidence *evidence, const Samples *samples, RowPair rows, Winner winner)
{
    if (!winner_is_row(winner))
        return;

    RowId ahead = winner == WINNER_OTHER ? rows.other : rows.base;
    RowId behind = winner == WINNER_OTHER ? rows.base : rows.other;
    const char *latency = headline_latency(samples);
    evidence->has_won[winner] = true;
    evidence->is_confirmed[winner] |= is_clearly_lower(samples, latency, ahead, behind);

    /* A marked median can look too good, so it shows nothing. */
    bool has_higher_median =
        row_flaw(samples, behind, MEDIAN, FOR_VERDICT) == FLAW_NONE && is_clearly_lower(samples, MEDIAN, behind, ahead);
    evidence->is_contradicted |= has_higher_median || !is_lower(samples, latency, ahead, behind);
}

bool speed_is_evident(const SpeedEvidence *evidence)
{
    for (Winner winner = WINNER_BASE; winner <= WINNER_OTHER; winner++)
        if (evidence->has_won[winner] && !evidence->is_confirmed[winner])
            return false;
    return !evidence->is_contradicted;
}
