/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/goal_parts.h"

#include <math.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/proof.h"
#include "report/judge/survivor_bias.h"
#include "report/judge/time_goal.h"
#include "report/stored/estimator.h"
#include "report/stored/absence.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/stored/times.h"
#include "report/stored/unmeasured.h"
#include "report/stored/validity.h"
#include "scenario/own/time_metrics.h"

#define OLD_EVENT "" /* in Samples.goal_facts, in place of a metric: the row has an event, but no windows */

/* ---- kinds of goals ---- */

bool goal_is_limit(const Expect *goal)
{
    if (goal->against)
        return false;

    if (measure_better(goal->metric) == BETTER_HIGHER)
        return goal->op == EXPECT_GE || goal->op == EXPECT_GT ||
               (goal->op == EXPECT_WITHIN && goal->high >= 1 && measure_is_share(goal->metric));
    return measure_better(goal->metric) == BETTER_LOWER &&
           (goal->op == EXPECT_LE || goal->op == EXPECT_LT || (goal->op == EXPECT_WITHIN && goal->value <= 0));
}

/* Returns the names of the metrics that stand for the goal's in the windows; NULL if it has none. */
static const char *window_metrics(const Expect *goal)
{
    const MetricName *declared = measure_find(goal->metric);
    bool is_within = !isnan(time_metric_limit(goal->metric)) && is_delivery_ratio(goal->metric);
    if (!goal_is_limit(goal))
        return NULL;
    return metric_text(is_within ? measure_find("latency_p99_ms") : declared, METRIC_IN_WINDOWS);
}

bool goal_has_windows(const Expect *goal)
{
    return window_metrics(goal) != NULL;
}

/* A class of the network has none. */
bool goal_uses_windows(const Expect *goal, const Samples *samples, RowId row)
{
    const char *ratio = measure_of_same_part(HEADLINE_WORST, goal->metric);
    return goal_has_windows(goal) && headline_row_has_event(samples, row) && samples_sums(samples, row, ratio).count;
}

/* ---- what the plan says ---- */

static char *fact_key(const char *metric, guint row)
{
    return g_strdup_printf("%u %s", row, metric);
}

static bool row_has_fact(const Samples *samples, RowId row, const char *metric)
{
    g_autofree char *own = fact_key(metric, row_index(samples, row)), *of_all = fact_key(metric, G_MAXUINT);
    return samples->goal_facts &&
           (g_hash_table_contains(samples->goal_facts, own) || g_hash_table_contains(samples->goal_facts, of_all));
}

void goal_parts_prepare(const Plan *plan, Samples *samples)
{
    g_clear_pointer(&samples->goal_facts, g_hash_table_unref);
    samples->goal_facts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    bool lacks_windows = plan->expects->len && results_predate(samples, "2.2.0");

    for (guint k = 0; k < plan->expects->len; k++) {
        const Expect *goal = plan->expects->pdata[k];
        bool is_for_all = !goal->of && !goal->where && !goal->against;
        if (is_for_all) /* also for the rows that a search adds */
            g_hash_table_add(samples->goal_facts, fact_key(goal->metric, G_MAXUINT));

        for (uint32_t i = 0; i < plan->variant_count * plan->point_count && (lacks_windows || !is_for_all); i++) {
            RowId row;
            if (!expectation_finds_row(goal, plan, samples, i, &row))
                continue;

            g_hash_table_add(samples->goal_facts, fact_key(goal->metric, row_index(samples, row)));
            if (lacks_windows && plan->scenarios[i]->has_event)
                g_hash_table_add(samples->goal_facts, fact_key(OLD_EVENT, row_index(samples, row)));
        }
    }
}

bool goal_lacks_windows(const Expect *goal, const Samples *samples, RowId row)
{
    return goal_has_windows(goal) && row_has_fact(samples, row, OLD_EVENT);
}

/* ---- the parts ---- */

static void part_add(GoalParts *parts, RowVerdict verdict)
{
    g_assert(parts->count < MOST_GOAL_PARTS);
    parts->list[parts->count++] = verdict;
}

const char *expectation_share(const Expect *goal, const Samples *samples, RowId row)
{
    int found = goal_counts_misses(goal, samples) ? -1 : caveat_share(samples, goal->metric);
    const char *share = found < 0 ? NULL : samples_metric(samples, (guint)found);
    if (!share || row_has_fact(samples, row, share))
        return NULL;

    const char *in_window = metric_text(measure_find(share), METRIC_IN_WINDOWS);
    return in_window && row_has_fact(samples, row, measure_of_same_part(in_window, share)) ? NULL : share;
}

/* Adds the verdict on the share of the cases that the value of `counted` covers. */
static void add_cases(GoalParts *parts, const Expect *goal, const Samples *samples, RowVerdict counted)
{
    int share = caveat_share(samples, counted.metric);
    if (share < 0)
        return;

    Expect enough = { .name = goal->name,
                      .metric = (char *)g_intern_string(samples_metric(samples, (guint)share)),
                      .op = EXPECT_GE,
                      .value = expectation_cases(goal->metric) };
    RowVerdict verdict = expectation_of_metric(&enough, samples, counted.row);
    if (!verdict.judged.count)
        return;

    verdict.metric = counted.metric;
    verdict.observed = counted.observed;
    verdict.is_of_window = counted.is_of_window;
    verdict.is_of_cases = true;
    part_add(parts, verdict);
}

/* A percentile at any level, or within(), from the histogram of the window that has this percentile. */
static RowVerdict verdict_of_times(const Expect *goal, const Samples *samples, RowId row, const char *percentile)
{
    double level = percentile_level(measure_find(goal->metric));
    Estimate time = samples_named(samples, row, percentile);
    RowVerdict verdict = { .row = row, .metric = percentile, .times = percentile, .is_of_share = !isnan(level) };

    verdict.goal = goal_as_share(goal);
    verdict.goal.metric = (char *)times_ratio(percentile);
    g_autoptr(GArray) shares = verdict_runs(goal, samples, &verdict);
    Exposure exposure = verdict_exposure(samples, &verdict);
    verdict.judged = runs_estimate(verdict.goal.metric, shares, verdict.goal.pooled, &exposure, samples->confidence);
    verdict.holds = expectation_holds(&verdict.goal, verdict.judged.value);

    if (time.count && !isnan(level) && level != percentile_level(measure_find(percentile))) {
        time.value = time.low = time.high = pooled_times_quantile(times_of_row(samples, row, percentile)->pool, level);
        time.variance = NAN;
    }
    verdict.observed = verdict.is_of_share ? time : verdict.judged;
    if (!verdict.is_of_share)
        verdict.metric = goal->metric;
    return verdict;
}

static RowVerdict verdict_of_window(const Expect *goal, const Samples *samples, RowId row, const char *metric)
{
    if (metric_text(measure_find(metric), METRIC_HISTOGRAM) && times_are_stored(samples, metric))
        return verdict_of_times(goal, samples, row, metric);

    Expect in_window = *goal;
    in_window.metric = (char *)metric;
    return expectation_of_metric(&in_window, samples, row);
}

static void add_windows(GoalParts *parts, const Expect *goal, const Samples *samples, bool checks_cases)
{
    const RowVerdict whole = parts->list[0];
    g_auto(GStrv) names = g_strsplit(window_metrics(goal), ",", -1);
    for (char **name = names; *name; name++) {
        const char *metric = g_intern_string(measure_of_same_part(*name, goal->metric));
        RowVerdict verdict = verdict_of_window(goal, samples, whole.row, metric);
        verdict.is_of_window = true;

        /* A window in which nothing arrives has no time.  Its misses still count. */
        if (!verdict.observed.count)
            verdict.observed = whole.observed;
        if (verdict.judged.count)
            part_add(parts, verdict);
        if (checks_cases)
            add_cases(parts, goal, samples, verdict);
    }
}

static bool lacks_receivers(const Expect *goal, const Samples *samples, RowId row)
{
    const MetricCases *cases = metric_cases(measure_find(goal->metric));
    return is_delivery_ratio(cases ? cases->share : goal->metric) && absence_is_final(samples, row, goal->metric);
}

GoalParts goal_parts(const Expect *goal, const Samples *samples, RowId row)
{
    GoalParts parts = { .list[0] = expectation_of_metric(goal, samples, row), .count = 1 };
    if (!(goal_is_limit(goal) || goal_is_exact(goal)) || !parts.list[0].judged.count)
        return parts;

    if (lacks_receivers(goal, samples, row)) {
        RowVerdict *whole = &parts.list[0];
        whole->observed = whole->judged = (Estimate){ .value = NAN, .low = NAN, .high = NAN };
        whole->holds = false;
        whole->lacks_receivers = true;
        return parts;
    }

    bool checks_cases =
        goal_is_limit(goal) && measure_better(goal->metric) == BETTER_LOWER && expectation_share(goal, samples, row);
    if (checks_cases)
        add_cases(&parts, goal, samples, parts.list[0]);
    if (goal_uses_windows(goal, samples, row))
        add_windows(&parts, goal, samples, checks_cases);
    return parts;
}

/* ---- which part is quoted ---- */

/* A rounding error must not make a window seem worse than a stream that is no longer. */
static bool exceeds(double value, double other)
{
    return value > other + 1e-12 * fabs(other);
}

static bool is_worse(const Expect *goal, const RowVerdict *one, const RowVerdict *other)
{
    if (one->holds != other->holds)
        return !one->holds;
    if (one->is_of_cases != other->is_of_cases)
        return other->is_of_cases;

    /* A share says by how much a goal is missed, and tells equal times apart. */
    bool are_equal = one->observed.value == other->observed.value;
    if ((!one->holds || are_equal) && (one->is_of_share || one->is_of_cases))
        return exceeds(other->judged.value, one->judged.value);
    if (measure_better(goal->metric) == BETTER_HIGHER)
        return exceeds(other->observed.value, one->observed.value);
    return exceeds(one->observed.value, other->observed.value);
}

const RowVerdict *goal_parts_worst(const Expect *goal, const GoalParts *parts)
{
    const RowVerdict *worst = parts->list;
    for (const RowVerdict *one = parts->list + 1; one < parts->list + parts->count; one++)
        if (is_worse(goal, one, worst))
            worst = one;
    return worst;
}

/* ---- the runs of a part ---- */

GArray *verdict_runs(const Expect *goal, const Samples *samples, const RowVerdict *verdict)
{
    if (!verdict->times)
        return samples_runs(samples, verdict->row, verdict->goal.metric);
    if (verdict->is_of_share)
        return goal_shares(goal, verdict->times, samples, verdict->row);
    return times_within(times_of_row(samples, verdict->row, verdict->times), time_metric_limit(goal->metric));
}

Exposure verdict_exposure(const Samples *samples, const RowVerdict *verdict)
{
    RowId row = verdict->row;
    Exposure exposure = samples_exposure(samples, row, verdict->goal.metric);
    if (verdict->times) {
        /* A ratio can be exact although the times are random. */
        exposure.is_deterministic &= row_is_deterministic(samples, row);
        exposure.shows_recovery = validity_shows_recovery(samples, row);
    }
    return exposure;
}
