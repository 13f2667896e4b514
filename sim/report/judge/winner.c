/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/winner.h"

#include "core/metric_text.h"
#include "report/judge/departures.h"
#include "report/judge/interruption_lead.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/account.h"
#include "report/stored/final_losses.h"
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

static bool is_tail(const char *metric)
{
    return metric_text(measure_find(metric), METRIC_TAIL) != NULL;
}

static bool prefers_lower(const char *metric)
{
    const MetricName *declared = measure_find(metric);
    return declared && declared->better == BETTER_LOWER;
}

bool cell_can_only_rise(JudgedCell cell, const char *metric)
{
    guint stars = cell.marks & MARKS_STARRED;
    guint one_sided = is_tail(metric) || cell.marks & 1U << MARK_BACKLOG ? MARKS_PARTIAL : 0;
    return (cell.estimate.cut || stars) && !(stars & ~one_sided) && !(cell.marks & 1U << MARK_ENDLESS);
}

/* Orders the rows by their values.  Returns false if these are equal or missing. */
static bool order_rows(const Finding *finding, RowId *low, RowId *high)
{
    double difference = (finding->is_void ? finding->of_bounds : finding->paired).difference.value;
    *low = difference > 0 ? finding->rows.base : finding->rows.other;
    *high = difference > 0 ? finding->rows.other : finding->rows.base;
    return difference > 0 || difference < 0;
}

static bool is_worse_despite_advantage(const Samples *samples, const Finding *finding)
{
    RowId low, high;
    if (is_interruption(finding->metric) || !prefers_lower(finding->metric) || !order_rows(finding, &low, &high))
        return false;

    JudgedCell smaller = cell_judge(samples, low.variant, low.point, finding->metric);
    JudgedCell larger = cell_judge(samples, high.variant, high.point, finding->metric);
    bool is_unmarked = !smaller.estimate.cut && !(smaller.marks & (MARKS_STARRED | 1U << MARK_ENDLESS));
    return is_unmarked && cell_can_only_rise(larger, finding->metric);
}

static bool omits_departures(const Samples *samples, RowId row, const char *metric)
{
    return caveat_omits_many_departures(samples, row.variant, row.point, metric);
}

/* One row leaves out the nodes that went down, and the other waits for them.  Only a verdict that would hold if these
 * misses earned a star remains. */
static bool treats_departures_unequally(const Samples *samples, const Finding *finding)
{
    RowId base = finding->rows.base, other = finding->rows.other;
    if (!omits_departures(samples, base, finding->metric) && !omits_departures(samples, other, finding->metric))
        return false;
    if (row_serves_restarted_nodes(samples, base.variant, base.point) ==
        row_serves_restarted_nodes(samples, other.variant, other.point))
        return false;

    RowId low, high;
    return !is_tail(finding->metric) || !order_rows(finding, &low, &high) ||
           omits_departures(samples, low, finding->metric);
}

static Obstacle obstacle_of_values(const Samples *samples, const Finding *finding)
{
    if (is_worse_despite_advantage(samples, finding))
        return treats_departures_unequally(samples, finding) ? OBSTACLE_CATCH_UP : OBSTACLE_TOO_GOOD;

    if (finding->is_void)
        return OBSTACLE_UNFINISHED;
    if (!finding->paired.difference.count)
        return OBSTACLE_NO_PAIR;
    if (finding->marks & MARKS_STARRED)
        return OBSTACLE_STAR;
    if (treats_departures_unequally(samples, finding))
        return OBSTACLE_CATCH_UP;
    return gains_rate_with_less_work(samples, finding) ? OBSTACLE_LESS_WORK : OBSTACLE_NONE;
}

static bool has_smaller_interruption(const Finding *finding, RowId *winner, RowId *rival)
{
    return is_interruption(finding->metric) && order_rows(finding, winner, rival) &&
           finding_winner(finding) != WINNER_UNCLEAR;
}

Obstacle finding_obstacle(const Samples *samples, const Finding *finding)
{
    RowId winner, rival;
    Obstacle obstacle = obstacle_of_values(samples, finding);
    if (obstacle != OBSTACLE_NONE || !has_smaller_interruption(finding, &winner, &rival))
        return obstacle;

    if (lead_has_shorter_stream(samples, winner, rival))
        return OBSTACLE_SHORTER_STREAM;
    return lead_has_lenient_limit(samples, winner, rival) ? OBSTACLE_LENIENT : OBSTACLE_NONE;
}

bool finding_is_provisional(const Samples *samples, const Finding *finding)
{
    RowId winner, rival;
    return has_smaller_interruption(finding, &winner, &rival) && lead_is_shrinking(samples, winner, rival);
}

static Winner winner_of_test(const Finding *finding)
{
    double difference = finding->paired.difference.value;
    if (difference == 0 && estimate_is_constant(&finding->paired.difference))
        return WINNER_NEITHER;
    if (!finding->exact && finding_kind(finding) != FINDING_DIFFERENT)
        return WINNER_UNCLEAR;

    return (difference < 0) == prefers_lower(finding->metric) ? WINNER_OTHER : WINNER_BASE;
}

Winner finding_winner(const Finding *finding)
{
    if (!finding->is_void)
        return winner_of_test(finding);

    Finding of_bounds = *finding;
    of_bounds.paired = finding->of_bounds;
    of_bounds.p = finding->of_bounds.p;
    return winner_of_test(&of_bounds);
}
