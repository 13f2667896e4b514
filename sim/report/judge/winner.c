/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/winner.h"

#include "core/metric_text.h"
#include "report/judge/flaw.h"
#include "report/judge/interruption_lead.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/account.h"
#include "report/stored/final_losses.h"
#include "report/stored/latencies.h"
#include "report/stored/model_use.h"
#include "report/stored/work.h"
#include "scenario/own/time_metrics.h"

/* ---- values that cannot be compared ---- */

/* Losing slow work ends the work earlier, which can raise its rate. */
static bool gains_rate_with_less_work(const Samples *samples, const Finding *finding)
{
    double difference = finding->paired.difference.value;
    if (measure_find(finding->metric) != measure_find(WORK_RATE) || !measure_is_built_in(WORK_RATE) || difference == 0)
        return false;

    RowId faster = difference > 0 ? finding->rows.other : finding->rows.base;
    RowId slower = difference > 0 ? finding->rows.base : finding->rows.other;
    g_autofree char *sender = measure_object(finding->metric);
    if (account_count(samples, faster, ACCOUNT_COMPLETED, sender) <
        account_count(samples, slower, ACCOUNT_COMPLETED, sender))
        return true;

    /* The margin allows for a last call that the end of the run cuts off. */
    return account_count(samples, faster, WORK_COMPLETED, sender) <
           CAVEAT_FULL_COVERAGE * account_count(samples, slower, WORK_COMPLETED, sender);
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
    if (measure_better(finding->metric) != BETTER_LOWER || !order_rows(finding, &low, &high))
        return false;

    Flaw of_larger = row_flaw(samples, high, finding->metric, FOR_VERDICT);
    return row_flaw(samples, low, finding->metric, FOR_VERDICT) == FLAW_NONE &&
           (of_larger == FLAW_LOWER_BOUND || of_larger == FLAW_OMITS_TAIL);
}

static bool is_unfinished(Flaw flaw)
{
    return flaw == FLAW_LOWER_BOUND || flaw == FLAW_UNFINISHED;
}

static Obstacle obstacle_of_values(const Samples *samples, const Finding *finding)
{
    if (is_worse_despite_advantage(samples, finding))
        return OBSTACLE_TOO_GOOD;

    Flaw of_base = row_flaw(samples, finding->rows.base, finding->metric, FOR_VERDICT);
    Flaw of_other = row_flaw(samples, finding->rows.other, finding->metric, FOR_VERDICT);
    if (is_unfinished(of_base) || is_unfinished(of_other))
        return OBSTACLE_UNFINISHED;
    if (!finding->paired.difference.count)
        return OBSTACLE_NO_PAIR;
    if (of_base != FLAW_NONE || of_other != FLAW_NONE)
        return OBSTACLE_STAR;
    return gains_rate_with_less_work(samples, finding) ? OBSTACLE_LESS_WORK : OBSTACLE_NONE;
}

/* ---- leads ---- */

/* True if the row with the smaller percentile delivers or completes significantly less, and loses its lead once a miss
 * counts as never arriving. */
static bool lead_comes_from_misses(const Samples *samples, const char *metric, RowId winner, RowId rival)
{
    const MetricName *declared = measure_find(metric);
    int share = metric_text(declared, METRIC_HISTOGRAM) ? caveat_share(samples, metric) : -1;
    if (share < 0)
        return false;

    RowPair rows = { .other = winner, .base = rival };
    const char *ratio = samples_metric(samples, (guint)share);
    Paired cases = row_pair_difference(samples, DIFFERENCE_OF_MEANS, rows, (guint)share).paired;
    Finding fewer = finding_of_difference(samples, rows, ratio, cases);
    if (cases.difference.value > 0 || !finding_is_significant(&fewer))
        return false;
    if (!percentile_can_race(samples, metric, rows))
        return true;

    Paired in_time = percentile_race(samples, metric, rows, percentile_level(declared));
    Finding race = finding_of_difference(samples, rows, ratio, in_time);
    const Estimate *lead = &race.paired.difference;
    return !(lead->value > 0 && (estimate_is_constant(lead) || finding_is_significant(&race)));
}

/* A maximum grows with the number of deliveries.  So a row with fewer must also lead in the 99th percentile. */
static bool lead_comes_from_fewer_cases(const Samples *samples, const char *metric, RowId winner, RowId rival)
{
    if (measure_find(metric) != measure_find("latency_max_ms") || !measure_is_built_in(metric))
        return false;

    const char *count = ratio_with_late(samples, measure_of_same_part("deliveries", metric));
    double own = samples_value(samples, winner, count);
    int p99 = samples_find(samples->metrics, measure_of_same_part("latency_p99_ms", metric));
    if (p99 < 0 || own >= CAVEAT_FULL_COVERAGE * samples_value(samples, rival, count))
        return false;

    Finding lead =
        finding_of_rows(DIFFERENCE_REPORTED, samples, (RowPair){ .other = winner, .base = rival }, (guint)p99);
    return !(lead.paired.difference.value < 0 && finding_excludes_zero(&lead));
}

/* A smaller cost, interruption, percentile or maximum can have another cause than a better protocol. */
static Obstacle obstacle_of_lead(const Samples *samples, const char *metric, RowId low, RowId high)
{
    if (cost_omits_traffic(samples, low, metric))
        return OBSTACLE_OMITS_TRAFFIC;
    if (lead_comes_from_fewer_cases(samples, metric, low, high))
        return OBSTACLE_FEWER_CASES;
    if (!is_interruption(metric))
        return lead_comes_from_misses(samples, metric, low, high) ? OBSTACLE_MISSES : OBSTACLE_NONE;
    if (lead_has_shorter_stream(samples, low, high))
        return OBSTACLE_SHORTER_STREAM;
    return lead_has_lenient_limit(samples, low, high) ? OBSTACLE_LENIENT : OBSTACLE_NONE;
}

static Decision decide_lead(const Samples *samples, const Finding *finding, Obstacle of_values)
{
    RowId low, high;
    (void)order_rows(finding, &low, &high);
    Obstacle of_lead = obstacle_of_lead(samples, finding->metric, low, high);
    if (of_lead != OBSTACLE_NONE)
        return (Decision){ .obstacle = of_lead };

    bool other_is_lower = finding->paired.difference.value < 0;
    return (Decision){
        .winner = other_is_lower == (measure_better(finding->metric) == BETTER_LOWER) ? WINNER_OTHER : WINNER_BASE,
        .obstacle = of_values,
        .is_probable = !finding_is_significant(finding),
        .is_provisional = is_interruption(finding->metric) && lead_is_shrinking(samples, low, high),
    };
}

static Decision decide(const Samples *samples, Finding finding)
{
    Obstacle obstacle = obstacle_of_values(samples, &finding);
    if (obstacle != OBSTACLE_NONE && obstacle != OBSTACLE_TOO_GOOD)
        return (Decision){ .obstacle = obstacle };

    if (finding.is_void) {
        finding.paired = finding.of_bounds;
        finding.p = finding.of_bounds.p;
    }
    if (obstacle == OBSTACLE_NONE ? finding_excludes_zero(&finding) : finding_is_significant(&finding))
        return decide_lead(samples, &finding, obstacle);

    const Estimate *difference = &finding.paired.difference;
    bool is_tie = difference->value == 0 && (estimate_is_constant(difference) || difference->low == difference->high);
    return (Decision){ .winner = is_tie ? WINNER_NEITHER : WINNER_UNCLEAR, .obstacle = obstacle };
}

Finding decided_finding(const Samples *samples, RowPair rows, guint metric)
{
    Finding finding = finding_of_rows(DIFFERENCE_REPORTED, samples, rows, metric);
    finding.decision = decide(samples, finding);
    return finding;
}

/* ---- tables ---- */

/* Among many intervals, a single one often excludes 0 by chance.  So it needs a second one on the same side. */
static void drop_lone_probable_winners(const Samples *samples, Baseline baseline, Finding *findings, guint count)
{
    g_autofree Pairing *pairings = baseline_pairings(samples, baseline);
    guint leads[WINNER_DEPENDS] = { 0 };
    for (guint i = 0; i < count; i++)
        leads[findings[i].decision.winner] += pairings[i].is_test && findings[i].decision.obstacle == OBSTACLE_NONE;

    for (guint i = 0; i < count; i++)
        if (findings[i].decision.is_probable && leads[findings[i].decision.winner] < 2)
            findings[i].decision = (Decision){ .winner = WINNER_UNCLEAR };
}

Finding *decided_findings(const Samples *samples, Baseline baseline, guint metric)
{
    guint count = row_count(samples);
    Finding *findings = baseline_findings(DIFFERENCE_REPORTED, samples, baseline, metric);
    for (guint i = 0; i < count; i++)
        findings[i].decision = decide(samples, findings[i]);

    drop_lone_probable_winners(samples, baseline, findings, count);
    return findings;
}
