/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/winner.h"

#include "report/judge/survivor_bias.h"
#include "report/stored/account.h"
#include "report/stored/work.h"

static double count_in(const Samples *samples, RowId row, const char *metric, const char *sender)
{
    return account_count(samples, row.variant, row.point, metric, sender);
}

/* Losing slow work ends the work earlier, which can raise its rate. */
static bool gains_rate_with_less_work(const Samples *samples, const Finding *finding)
{
    double difference = finding->paired.difference.value;
    if (measure_find(finding->metric) != measure_find(WORK_RATE) || !measure_is_built_in(WORK_RATE) || difference == 0)
        return false;

    RowId faster = difference > 0 ? finding->rows.other : finding->rows.base;
    RowId slower = difference > 0 ? finding->rows.base : finding->rows.other;
    g_autofree char *sender = measure_object(finding->metric);
    if (count_in(samples, faster, ACCOUNT_COMPLETED, sender) < count_in(samples, slower, ACCOUNT_COMPLETED, sender))
        return true;

    /* The margin allows for a last call that the end of the run cuts off. */
    return count_in(samples, faster, WORK_COMPLETED, sender) <
           CAVEAT_FULL_COVERAGE * count_in(samples, slower, WORK_COMPLETED, sender);
}

Obstacle finding_obstacle(const Samples *samples, const Finding *finding)
{
    if (finding->is_void)
        return OBSTACLE_UNFINISHED;
    if (!finding->paired.difference.count)
        return OBSTACLE_NO_PAIR;
    if (finding->marks & MARKS_STARRED)
        return OBSTACLE_STAR;
    return gains_rate_with_less_work(samples, finding) ? OBSTACLE_LESS_WORK : OBSTACLE_NONE;
}

Winner finding_winner(const Finding *finding)
{
    double difference = finding->paired.difference.value;
    if (difference == 0 && estimate_is_constant(&finding->paired.difference))
        return WINNER_NEITHER;
    if (!finding->exact && finding_kind(finding) != FINDING_DIFFERENT)
        return WINNER_UNCLEAR;

    const MetricName *declared = measure_find(finding->metric);
    bool prefers_lower = declared && declared->better == BETTER_LOWER;
    return (difference < 0) == prefers_lower ? WINNER_OTHER : WINNER_BASE;
}
