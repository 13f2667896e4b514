/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/verdict.h"

#include <math.h>

#include "core/metric_text.h"
#include "report/judge/comparison.h"
#include "report/stored/estimator.h"
#include "report/stored/validity.h"
#include "scenario/metrics.h"

double goal_miss_bound(size_t runs)
{
    return 1 - pow(1 - SAMPLES_CONFIDENCE, 1.0 / (double)runs);
}

double goal_lowest_possible(const Expect *goal, const Estimate *estimate)
{
    bool may_be_negative = goal->against || estimate->least < 0 || !measure_is_built_in(goal->metric) ||
                           metric_text(measure_find(goal->metric), METRIC_SIGNED);
    return estimate->low < 0 && !may_be_negative ? 0 : estimate->low;
}

/* True if all values of the confidence interval meet the goal, except negative ones that the metric cannot have. */
static bool goal_interval_meets(const Expect *goal, const Estimate *estimate)
{
    double low = goal_lowest_possible(goal, estimate);
    bool straddles = goal->op == EXPECT_NE && low <= goal->value && goal->value <= estimate->high;
    return expectation_holds(goal, low) && expectation_holds(goal, estimate->high) && !straddles;
}

/* For a goal that the mean meets.  `is_deterministic`: the runs draw nothing. */
static bool chance_is_excluded(const Expect *goal, const Estimate *estimate, bool is_deterministic)
{
    if (estimate->count < 2)
        return estimate->exact || is_deterministic;
    return goal_is_exact(goal) || goal_interval_meets(goal, estimate);
}

static bool is_deterministic(const Expect *expect, const Samples *samples, RowId row)
{
    return !metric_is_of_machine(expect->metric) && value_is_deterministic(samples, row, expect->metric);
}

/* A difference holds only with its whole interval.  But that of equal differences has no width, however few they are. */
static Doubt doubt_of_difference(const Expect *expect, const Samples *samples, RowId row)
{
    RowPair rows = { row, { (guint)samples_find(samples->variants, expect->against), row.point } };
    if (comparison_may_lack_move(samples, rows, expect->metric))
        return DOUBT_MOVE;
    if (!is_delivery_ratio(expect->metric) || expectation_holds(expect, 0))
        return DOUBT_NONE;

    guint metric = (guint)samples_find(samples->metrics, expect->metric);
    Finding finding = finding_of_rows(DIFFERENCE_REPORTED, samples, rows, metric);
    if (finding.is_void)
        return DOUBT_PENDING;

    bool are_few = estimate_is_constant(&finding.paired.difference) && finding_kind(&finding) == FINDING_UNCLEAR;
    return are_few ? DOUBT_EQUAL_PAIRS : DOUBT_NONE;
}

/* Returns the runs that an upper limit on a time needs besides its interval, or 0. */
static double runs_for_time(const Expect *expect, const Samples *samples, RowId row)
{
    if (expect->op == EXPECT_EQ || isinf(goal_most(expect)) || !measure_is_time(expect->metric) ||
        goal_is_exact(expect))
        return 0;
    return validity_runs_for_time(samples, row, expect->metric, goal_most(expect));
}

/* No interval shows that a goal of 100 % is in danger, but the table `risk` can. */
static double runs_for_rare_failure(const Expect *expect, const Samples *samples, RowId row)
{
    bool asks_for_all = goal_is_exact(expect) && is_delivery_ratio(expect->metric) && expect->value == 1;
    return asks_for_all ? validity_of(samples, row)->runs_needed : 0;
}

static Doubt doubt_of(const Expect *expect, const Samples *samples, const GoalCondition *condition)
{
    RowId row = condition->row;
    if (goal_lacks_windows(expect, samples, row))
        return DOUBT_NO_WINDOWS;
    if (expectation_rests_on_bound(expect, samples, row))
        return DOUBT_BOUND;
    if (expect->against)
        return doubt_of_difference(expect, samples, row);

    bool needs_proof = expect->op != EXPECT_EQ;
    if (needs_proof &&
        !chance_is_excluded(&condition->goal, &condition->judged, is_deterministic(expect, samples, row)))
        return DOUBT_CHANCE;
    if (runs_for_rare_failure(expect, samples, row) > 0)
        return DOUBT_RARE_FAILURE;
    return runs_for_time(expect, samples, row) > 0 ? DOUBT_SLOW_RUN : DOUBT_NONE;
}

/* What a value must meet to miss the goal; for a range, on the side of `value`. */
static Expect opposite_of(const Expect *goal, double value)
{
    static const ExpectOp opposites[] = {
        [EXPECT_LT] = EXPECT_GE, [EXPECT_LE] = EXPECT_GT, [EXPECT_GT] = EXPECT_LE, [EXPECT_GE] = EXPECT_LT
    };
    Expect miss = *goal;
    if (goal->op == EXPECT_EQ || goal->op == EXPECT_WITHIN) {
        bool is_below = value < goal_least(goal);
        miss.op = is_below ? EXPECT_LT : EXPECT_GT;
        miss.value = is_below ? goal_least(goal) : goal_most(goal);
    } else {
        miss.op = opposites[goal->op];
    }
    return miss;
}

/* Runs cannot prove that two values are equal. */
static void judge_miss(Verdict *verdict, const Samples *samples)
{
    const Expect *limit = verdict->expect, *goal = &verdict->deciding.goal;
    if (limit->op == EXPECT_NE)
        return;

    RowId row = verdict->deciding.row;
    const Estimate *observed = &verdict->deciding.judged;
    Expect miss = opposite_of(goal, observed->value);

    /* One run with a miss refutes an exact goal, and one period without an end any upper limit. */
    bool is_refuted = goal_is_exact(goal) || (!goal->against && expectation_holds(goal, observed->value)) ||
                      goal_interval_meets(&miss, observed);
    if (observed->count < 2)
        is_refuted = observed->exact || (!goal->against && is_deterministic(limit, samples, row));

    verdict->rests_on_bound = expectation_rests_on_bound(&miss, samples, row);
    verdict->is_proven = is_refuted && !verdict->rests_on_bound;
}

/* Counts the runs that would prove a minimum share of trials. */
static void count_runs_for_share(Verdict *verdict, const Samples *samples, const GArray *runs)
{
    const Expect *goal = &verdict->deciding.goal;
    const Estimate *share = &verdict->deciding.judged;
    double trials = runs_trials(goal->metric, runs);
    bool has_minimum = goal->op == EXPECT_GE || goal->op == EXPECT_GT || goal->op == EXPECT_WITHIN;
    if (!(trials > 0) || !has_minimum || goal->value >= 1 || !(share->low < goal->value))
        return;

    Exposure exposure = condition_exposure(samples, &verdict->deciding);
    double needed = runs_needed_for(goal->metric, share, trials, &exposure, goal->value);
    verdict->runs_needed = fmax(needed, (double)share->count + 1);

    /* Runs with a few misses have sampled their cost, and can prove more than perfect ones. */
    Estimate perfect = { .count = share->count, .value = 1 };
    verdict->runs_least =
        fmin(runs_needed_for(goal->metric, &perfect, trials, &exposure, goal->value), verdict->runs_needed);
}

/* For an interval that reaches beyond the limit. */
static void weigh_chance(Verdict *verdict, const Samples *samples)
{
    const GoalCondition *condition = &verdict->deciding;
    const Expect *goal = &condition->goal;
    g_autoptr(GArray) runs = condition_runs(verdict->expect, samples, condition);
    count_runs_for_share(verdict, samples, runs);

    Estimate seen = runs_estimate(goal->metric, runs, goal->pooled, NULL, samples->confidence);
    if (measure_is_share(goal->metric))
        seen = estimate_of_share(seen, samples->confidence);

    bool are_too_few = seen.count < 2 || verdict->runs_least > (double)seen.count;
    verdict->is_too_close = condition->holds && !are_too_few && !goal_interval_meets(goal, &seen);
}

static Verdict judge_condition(const Expect *goal, const Samples *samples, const GoalCondition *condition)
{
    const Expect *expect = condition->is_of_cases ? &condition->goal : goal;
    RowId row = condition->row;
    Verdict verdict = { .expect = expect, .deciding = *condition };
    if (!condition->judged.count)
        return verdict;

    Doubt doubt = verdict.doubt = condition->holds ? doubt_of(expect, samples, condition) : DOUBT_NONE;
    verdict.is_proven = condition->holds && doubt == DOUBT_NONE;
    verdict.rests_on_bound = doubt == DOUBT_BOUND;
    if (!condition->holds)
        judge_miss(&verdict, samples);

    if (doubt == DOUBT_CHANCE || (!condition->holds && !expect->against))
        weigh_chance(&verdict, samples);
    else if (doubt == DOUBT_SLOW_RUN)
        verdict.runs_least = verdict.runs_needed = runs_for_time(expect, samples, row);
    else if (doubt == DOUBT_RARE_FAILURE)
        verdict.runs_least = verdict.runs_needed = runs_for_rare_failure(expect, samples, row);
    else if (doubt == DOUBT_EQUAL_PAIRS)
        verdict.runs_least = verdict.runs_needed = MIN_CONSTANT_PAIRS;
    return verdict;
}

bool verdict_is_graver(const Verdict *one, const Verdict *other)
{
    return one->doubt > other->doubt || (one->doubt == other->doubt && one->runs_needed > other->runs_needed);
}

/* One proven miss of a condition is enough, but meeting the goal needs a proof of each. */
Verdict goal_judge(const Expect *expect, const Samples *samples, RowId row)
{
    GoalConditions all = goal_conditions(expect, samples, row);
    const GoalCondition *worst = conditions_worst(expect, &all);
    Verdict verdict = judge_condition(expect, samples, worst);

    for (const GoalCondition *one = all.list; one < all.list + all.count; one++) {
        if (one == worst || one->holds != worst->holds)
            continue;

        Verdict own = judge_condition(expect, samples, one);
        if (worst->holds && verdict_is_graver(&own, &verdict))
            verdict = own;
        if (!worst->holds && own.is_proven) {
            verdict.is_proven = true;
            verdict.rests_on_bound = false;
        }
    }

    verdict.expect = expect;
    verdict.worst = *worst;
    verdict.whole = all.list[0];
    verdict.misses_only_window = !worst->holds;
    for (const GoalCondition *one = all.list; one < all.list + all.count; one++)
        verdict.misses_only_window &= one->holds || one->is_of_window;
    return verdict;
}

bool verdict_lacks_runs(const Verdict *verdict)
{
    return verdict->doubt != DOUBT_NONE && verdict->doubt < DOUBT_PENDING;
}

size_t verdict_random_runs(const Verdict *verdict, const Samples *samples)
{
    if (!goal_is_exact(verdict->expect) || is_deterministic(verdict->expect, samples, verdict->worst.row))
        return 0;

    const Estimate *observed = &verdict->worst.observed;
    return observed->exact || observed->count < 2 ? 0 : observed->count;
}
