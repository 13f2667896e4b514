/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/condition.h"

#include <math.h>

#include "core/declared.h"
#include "core/each.h"
#include "core/metric_text.h"
#include "report/goal/time_goal.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/flaw.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/absence.h"
#include "report/stored/curve.h"
#include "report/stored/estimator.h"
#include "report/stored/headline.h"
#include "report/stored/planned.h"
#include "report/stored/row_facts.h"
#include "report/stored/times.h"
#include "report/stored/validity.h"
#include "report/stored/vintage.h"
#include "scenario/own/own.h"
#include "scenario/own/time_metrics.h"

/* ---- values that the end of a run has cut off ---- */

Unended expectation_unended(const Expect *expect, const Samples *samples, RowId row)
{
    if (isinf(goal_most(expect)) || !metric_text(measure_find(expect->metric), METRIC_UNENDED))
        return (Unended){ 0 };
    return unended_of_row(samples, row, expect->metric);
}

/* True if the value of one of the two variants is a lower bound, so that their true difference could miss the goal. */
static bool difference_may_miss(const Expect *expect, const Samples *samples, RowId row)
{
    int against = expect->against ? samples_find(samples->variants, expect->against) : -1;
    if (against < 0)
        return false;

    bool may_be_higher = row_flaw(samples, row, expect->metric, FOR_GOAL) != FLAW_NONE;
    bool may_be_lower = row_flaw(samples, (RowId){ (guint)against, row.point }, expect->metric, FOR_GOAL) != FLAW_NONE;
    if (expect->op == EXPECT_GT || expect->op == EXPECT_GE)
        return may_be_lower;
    if (expect->op == EXPECT_LT || expect->op == EXPECT_LE)
        return may_be_higher;
    return may_be_higher || may_be_lower;
}

bool expectation_rests_on_bound(const Expect *expect, const Samples *samples, RowId row)
{
    if (expect->against)
        return difference_may_miss(expect, samples, row);
    if (expect->op == EXPECT_GE || expect->op == EXPECT_GT)
        return false;
    if (goal_counts_misses(expect, samples) && row_bound(samples, row, expect->metric) == BOUND_PENDING)
        return false; /* pending deliveries count as late */
    if (is_delivery_ratio(expect->metric) && expect->op != EXPECT_NE && expectation_holds(expect, 1))
        return false;
    return row_flaw(samples, row, expect->metric, FOR_GOAL) != FLAW_NONE;
}

bool expectation_subtracts_bound(const Expect *expect, const Samples *samples, RowId row)
{
    /* A growing time, a cost and a ratio were measured up to the end of the run, so their goal is only not proven. */
    return measure_is_time(expect->metric) && !metric_text(measure_find(expect->metric), METRIC_GROWING_SHARE) &&
           difference_may_miss(expect, samples, row);
}

/* ---- the condition on one metric ---- */

/* The mean of the runs' maxima would favour runs with few cases.  More runs can only raise the maximum of all. */
static Estimate maximum_of_runs(Estimate mean)
{
    Estimate maximum = mean;
    maximum.value = mean.most;
    maximum.low = isnan(mean.low) ? NAN : mean.most;
    maximum.high = mean.most + estimate_half_width(&mean);
    return mean.count ? maximum : mean;
}

static Estimate observed_in(const Expect *expect, const Samples *samples, RowId row)
{
    int m = samples_find(samples->metrics, expect->metric);
    int against = expect->against ? samples_find(samples->variants, expect->against) : (int)row.variant;
    if (m < 0 || against < 0 || expectation_subtracts_bound(expect, samples, row))
        return (Estimate){ .value = NAN, .low = NAN, .high = NAN };

    RowPair rows = { row, { (guint)against, row.point } };
    if (expect->against)
        return row_pair_difference(samples, DIFFERENCE_OF_MEANS, rows, (guint)m).paired.difference;
    if (expectation_limits_maximum(expect))
        return maximum_of_runs(samples_mean(samples, row, (guint)m));
    return expect->pooled ? samples_cell(samples, row, (guint)m)->pooled : samples_mean(samples, row, (guint)m);
}

/* True if the observed value meets the expectation.  If it is a difference between variants, conditions such as "less
 * than" must hold for its whole confidence interval, because otherwise the result may be due to chance. */
static bool is_met(const Expect *expect, const Estimate *observed)
{
    if (!expect->against || expect->op == EXPECT_EQ)
        return expectation_holds(expect, observed->value);
    if (expect->op == EXPECT_NE && observed->low < expect->value && expect->value < observed->high)
        return false;
    return expectation_holds(expect, observed->low) && expectation_holds(expect, observed->high);
}

static void judge_share(const Expect *goal, const Samples *samples, GoalCondition *condition)
{
    g_autoptr(GArray) shares = condition_runs(goal, samples, condition);
    Exposure exposure = condition_exposure(samples, condition);
    condition->judged =
        runs_estimate(condition->goal.metric, shares, condition->goal.pooled, &exposure, samples->confidence);
}

static GoalCondition condition_of_metric(const Expect *expect, const Samples *samples, RowId row)
{
    Estimate observed = observed_in(expect, samples, row);
    GoalCondition condition = {
        .row = row, .metric = expect->metric, .observed = observed, .goal = *expect, .judged = observed
    };

    if (goal_counts_misses(expect, samples)) {
        condition.is_of_share = true;
        condition.goal = goal_as_share(expect);
        judge_share(expect, samples, &condition);
    }

    condition.lacks_end = unended_occurs(expectation_unended(expect, samples, row));
    condition.holds = is_met(&condition.goal, &condition.judged) && !condition.lacks_end;
    return condition;
}

static void condition_add(GoalConditions *all, GoalCondition condition)
{
    g_assert(all->count < MOST_CONDITIONS);
    all->list[all->count++] = condition;
}

/* ---- cases ---- */

double expectation_cases(const char *metric)
{
    return measure_is_tail(metric) ? metric_cases(measure_find(metric))->enough : EXPECTATION_CASES;
}

/* True if some goal of the same plan names this metric in the row. */
static bool row_has_goal(const Plan *plan, const Samples *samples, RowId row, const char *metric)
{
    for (guint i = 0; plan && i < plan->expects->len; i++) {
        const Expect *other = plan->expects->pdata[i];
        if (g_str_equal(other->metric, metric) && expectation_covers(other, plan, samples, row))
            return true;
    }
    return false;
}

const char *expectation_share(const Expect *goal, const Samples *samples, RowId row)
{
    int found = goal_counts_misses(goal, samples) ? -1 : caveat_share(samples, goal->metric);
    const char *share = found < 0 ? NULL : samples_metric(samples, (guint)found);
    if (!share || row_has_goal(goal->plan, samples, row, share))
        return NULL;

    /* A goal on the ratio within a deadline, or on that of the worst window, limits this share too. */
    const char *in_time = measure_of_same_part(metric_cases(measure_find(goal->metric))->share, share);
    const char *ratio = g_str_equal(ratio_with_late(samples, in_time), share) ? in_time : share;
    const char *in_window = metric_text(measure_find(ratio), METRIC_IN_WINDOWS);
    bool is_limited = row_has_goal(goal->plan, samples, row, ratio) ||
                      (in_window && row_has_goal(goal->plan, samples, row, measure_of_same_part(in_window, ratio)));
    return is_limited ? NULL : share;
}

bool goal_omits_publications(const Expect *goal, const Samples *samples, RowId row)
{
    int share = caveat_share(samples, goal->metric);
    const char *metric = share < 0 ? goal->metric : samples_metric(samples, (guint)share);
    return absence_affects(samples, row, metric);
}

/* Adds the condition on the share of the cases that the value of `counted` covers. */
static void add_cases(GoalConditions *all, const Expect *goal, const Samples *samples, GoalCondition counted)
{
    int share = caveat_share(samples, counted.metric);
    if (share < 0)
        return;

    Expect enough = { .name = goal->name,
                      .metric = (char *)g_intern_string(samples_metric(samples, (guint)share)),
                      .op = EXPECT_GE,
                      .value = expectation_cases(goal->metric) };
    GoalCondition condition = condition_of_metric(&enough, samples, counted.row);
    if (!condition.judged.count)
        return;

    condition.metric = counted.metric;
    condition.observed = counted.observed;
    condition.is_of_window = counted.is_of_window;
    condition.is_of_cases = true;
    condition_add(all, condition);
}

/* ---- windows ---- */

/* Returns the metric that stands for the goal's in the windows; NULL if it has none. */
static const char *window_metric(const Expect *goal)
{
    const char *metric = metric_text(measure_find(goal->metric), METRIC_IN_WINDOWS);
    bool is_needed = metric && goal_is_limit(goal) && goal->period == PERIOD_EVERY_WINDOW;
    return is_needed ? g_intern_string(measure_of_same_part(metric, goal->metric)) : NULL;
}

bool goal_has_windows(const Expect *goal)
{
    return window_metric(goal) != NULL;
}

/* A class of the network has none. */
bool goal_uses_windows(const Expect *goal, const Samples *samples, RowId row)
{
    const char *ratio = measure_of_same_part(HEADLINE_WORST, goal->metric);
    return goal_has_windows(goal) && headline_row_has_event(samples, row) && samples_sums(samples, row, ratio).count;
}

/* True for within(), and for a percentile. */
static bool needs_curve(const Expect *goal)
{
    return !isnan(time_metric_limit(goal->metric)) || goal_limits_percentile(goal);
}

/* False if only the curve has the value of the goal's metric in the windows. */
static bool has_window_metric(const Expect *goal)
{
    double level = percentile_level(measure_find(goal->metric));
    return !needs_curve(goal) || level == percentile_level(measure_find(HEADLINE_LATENCY));
}

static bool plan_has_event(const Plan *plan, const Samples *samples, RowId row)
{
    uint32_t variant, point;
    return plan && plan_locate_row(plan, samples, row, &variant, &point) &&
           plan->scenarios[variant * plan->point_count + point]->has_event;
}

bool goal_lacks_windows(const Expect *goal, const Samples *samples, RowId row)
{
    if (!results_lack(samples, SINCE_CURVE))
        return false;
    if (goal_limits_window(goal) || goal_lacks_departures(goal, samples, row))
        return true;
    if (!goal_has_windows(goal))
        return false;

    if (!headline_row_has_event(samples, row))
        return plan_has_event(goal->plan, samples, row);
    return needs_curve(goal) || samples_find(samples->metrics, window_metric(goal)) < 0;
}

const char *goal_judged_metric(const Expect *goal, const Samples *samples)
{
    guint with_windows = 0;
    FOR_ROWS (row, samples)
        with_windows += goal_has_windows(goal) && headline_row_has_event(samples, row);

    if (!with_windows)
        return goal->metric;
    return with_windows == row_count(samples) && has_window_metric(goal) ? window_metric(goal) : NULL;
}

/* Returns NULL if the row has no curve for the goal. */
static const RowTimes *curve_for(const Expect *goal, const Samples *samples, RowId row)
{
    return needs_curve(goal) ? curve_of_row(samples, row, goal->metric, goal_limits_percentile(goal)) : NULL;
}

/* The share of a row is the mean of its runs, as for delivery_ratio_worst. */
static GoalCondition condition_of_curve(const Expect *goal, const Samples *samples, RowId row)
{
    GoalCondition condition = { .row = row, .metric = goal->metric, .goal = goal_as_share(goal), .is_of_curve = true };
    condition.is_of_share = goal_limits_percentile(goal);
    condition.goal.metric = (char *)g_intern_string(measure_of_same_part(HEADLINE_WORST, goal->metric));
    judge_share(goal, samples, &condition);
    condition.holds = expectation_holds(&condition.goal, condition.judged.value);

    condition.observed = condition.judged;
    if (!condition.is_of_share)
        return condition;

    const char *tail = g_intern_string(measure_of_same_part(HEADLINE_LATENCY, goal->metric));
    if (has_window_metric(goal) && samples_named(samples, row, tail).count) {
        condition.metric = tail;
        condition.observed = samples_named(samples, row, tail);
        return condition;
    }

    double time = curve_time_to(curve_for(goal, samples, row), condition.goal.value);
    condition.observed = (Estimate){ .count = condition.judged.count,
                                     .value = time,
                                     .low = time,
                                     .high = time,
                                     .least = time,
                                     .most = time,
                                     .variance = NAN };
    return condition;
}

static void add_window(GoalConditions *all, const Expect *goal, const Samples *samples, bool checks_cases)
{
    RowId row = all->list[0].row;
    Expect in_window = *goal;
    in_window.metric = (char *)window_metric(goal);
    bool has_curve = curve_for(goal, samples, row) != NULL;
    if (!has_curve && !has_window_metric(goal))
        return;

    GoalCondition condition =
        has_curve ? condition_of_curve(goal, samples, row) : condition_of_metric(&in_window, samples, row);
    condition.is_of_window = true;
    if (!condition.judged.count)
        return;

    condition_add(all, condition);
    if (checks_cases)
        add_cases(all, goal, samples, condition);
}

/* ---- all conditions ---- */

static bool lacks_receivers(const Expect *goal, const Samples *samples, RowId row)
{
    const MetricCases *cases = metric_cases(measure_find(goal->metric));
    return is_delivery_ratio(cases ? cases->share : goal->metric) && absence_is_final(samples, row, goal->metric);
}

GoalConditions goal_conditions(const Expect *goal, const Samples *samples, RowId row)
{
    bool is_of_curve = goal_limits_window(goal) && curve_for(goal, samples, row);
    GoalConditions all = { .list[0] = (is_of_curve ? condition_of_curve : condition_of_metric)(goal, samples, row),
                           .count = 1 };
    if (!(goal_is_limit(goal) || goal_is_exact(goal)))
        return all;

    if (lacks_receivers(goal, samples, row)) {
        GoalCondition *whole = &all.list[0];
        whole->observed = whole->judged = (Estimate){ .value = NAN, .low = NAN, .high = NAN };
        whole->holds = false;
        whole->lacks_receivers = true;
        return all;
    }

    if (!all.list[0].judged.count || is_of_curve)
        return all;

    bool checks_cases =
        goal_is_limit(goal) && measure_better(goal->metric) == BETTER_LOWER && expectation_share(goal, samples, row);
    if (checks_cases)
        add_cases(&all, goal, samples, all.list[0]);
    if (goal_uses_windows(goal, samples, row))
        add_window(&all, goal, samples, checks_cases);
    return all;
}

/* ---- which condition is quoted ---- */

/* A rounding error must not make a window seem worse than a stream that is no longer. */
static bool exceeds(double value, double other)
{
    return value > other + 1e-12 * fabs(other);
}

static bool is_worse(const Expect *goal, const GoalCondition *one, const GoalCondition *other)
{
    if (one->holds != other->holds)
        return !one->holds;
    if (one->is_of_cases != other->is_of_cases)
        return other->is_of_cases;

    /* A share says by how much a goal is missed.  It tells equal times apart, and they tell equal shares apart. */
    bool are_equal = one->observed.value == other->observed.value;
    bool is_lower = exceeds(other->judged.value, one->judged.value);
    bool shares_differ = is_lower || exceeds(one->judged.value, other->judged.value);
    if ((!one->holds || are_equal) && (one->is_of_share || one->is_of_cases) && shares_differ)
        return is_lower;
    if (measure_better(goal->metric) == BETTER_HIGHER)
        return exceeds(other->observed.value, one->observed.value);
    return exceeds(one->observed.value, other->observed.value);
}

const GoalCondition *conditions_worst(const Expect *goal, const GoalConditions *conditions)
{
    const GoalCondition *worst = conditions->list;
    for (const GoalCondition *one = conditions->list + 1; one < conditions->list + conditions->count; one++)
        if (is_worse(goal, one, worst))
            worst = one;
    return worst;
}

GoalCondition expectation_in_row(const Expect *expect, const Samples *samples, RowId row)
{
    GoalConditions all = goal_conditions(expect, samples, row);
    return *conditions_worst(expect, &all);
}

bool condition_needs_share(const Expect *goal, const GoalCondition *condition)
{
    double value = condition->observed.value;
    bool has_share = (condition->is_of_share || condition->is_of_cases) && !isnan(value) && !condition->lacks_end;
    return has_share && (isinf(value) || expectation_holds(goal, value) != condition->holds);
}

/* ---- the runs of a condition ---- */

/* Returns the shares that the windows deliver within a percentile's limit.  They are pooled, so that they are proven by
 * the same method as the share of the whole stream.  Equal weights keep their value the mean of the runs. */
static GArray *shares_in_windows(const Expect *goal, const Samples *samples, RowId row)
{
    GArray *runs = times_within(curve_for(goal, samples, row), goal_time_limit(goal));
    if (goal->pooled)
        return runs;

    double weight = sample_sums((const Sample *)(void *)runs->data, runs->len).denominator / runs->len;
    FOR_ITEMS (Sample, run, runs)
        if (!isnan(run->value))
            *run = (Sample){ run->replication, run->value, run->value * weight, weight };
    return runs;
}

GArray *condition_runs(const Expect *goal, const Samples *samples, const GoalCondition *condition)
{
    if (condition->is_of_curve && condition->is_of_share)
        return shares_in_windows(goal, samples, condition->row);
    if (condition->is_of_curve)
        return times_within(curve_for(goal, samples, condition->row), time_metric_limit(goal->metric));
    if (condition->is_of_share)
        return goal_shares(goal, samples, condition->row);
    return samples_runs(samples, condition->row, condition->goal.metric);
}

Exposure condition_exposure(const Samples *samples, const GoalCondition *condition)
{
    RowId row = condition->row;
    const char *metric = condition->goal.metric;
    bool is_of_times = condition->is_of_share || condition->is_of_curve;
    Exposure exposure = samples_exposure(samples, row, is_of_times ? ratio_with_late(samples, metric) : metric);
    if (is_of_times) {
        /* A ratio can be exact although the times are random. */
        exposure.is_deterministic &= row_is_deterministic(samples, row);
        exposure.shows_recovery = validity_shows_recovery(samples, row);
    }
    return exposure;
}
