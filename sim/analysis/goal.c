/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/goal.h"

#include <math.h>

#include "core/declared.h"
#include "report/expectation.h"

double goal_least(const Expect *goal)
{
    bool has = goal->op == EXPECT_GE || goal->op == EXPECT_GT || goal->op == EXPECT_EQ || goal->op == EXPECT_WITHIN;
    return has ? goal->value : -INFINITY;
}

double goal_most(const Expect *goal)
{
    if (goal->op == EXPECT_WITHIN)
        return goal->high;
    return goal->op == EXPECT_LE || goal->op == EXPECT_LT || goal->op == EXPECT_EQ ? goal->value : INFINITY;
}

bool goal_is_exact(const Expect *goal)
{
    const MetricName *declared = measure_find(goal->metric);
    bool share = measure_is_share(goal->metric), all = share && goal->value == 1;
    if (goal->against || !(share || (declared && declared->better == BETTER_LOWER)))
        return false;

    if (goal->op == EXPECT_EQ)
        return goal->value == 0 || all;
    if (goal->op == EXPECT_WITHIN)
        return all || goal->high == 0;
    return (goal->op == EXPECT_GE && all) || (goal->op == EXPECT_LE && goal->value == 0);
}

/* The number of cases behind a share of successes, such as the expected deliveries; 0 for other goals. */
static double cases_of(const Expect *goal, const GArray *samples)
{
    const MetricName *declared = measure_find(goal->metric);
    if (goal->against || !declared || !metric_is(declared, METRIC_OF_TRIALS))
        return 0;

    double cases = 0;
    for (guint i = 0; i < samples->len; i++)
        cases += fmax(g_array_index(samples, GoalSample, i).denominator, 0);
    return cases;
}

Estimate goal_estimate(const Expect *goal, const GArray *samples, double confidence)
{
    g_autofree double *first = g_new(double, samples->len + 1), *second = g_new(double, samples->len + 1);
    bool pooled = goal->pooled && !goal->against;
    guint count = 0;
    for (guint i = 0; i < samples->len; i++) {
        const GoalSample *sample = &g_array_index(samples, GoalSample, i);
        first[count] = pooled ? sample->numerator : sample->value;
        second[count] = pooled ? sample->denominator : sample->baseline;
        count += !isnan(first[count]) && !isnan(second[count]);
    }

    if (goal->against)
        return statistics_paired(first, second, count, confidence).difference;
    Estimate estimate =
        pooled ? statistics_ratio(first, second, count, confidence) : statistics_mean(first, count, confidence);
    if (!measure_is_share(goal->metric))
        return estimate;

    /* Zero observed losses do not prove 100 %. */
    if (estimate.low == 1 && estimate.high == 1 && cases_of(goal, samples) > 0)
        estimate.low = statistics_without_miss(cases_of(goal, samples), confidence);
    return estimate_of_share(estimate, confidence);
}

static bool interval_meets(const Expect *goal, const Estimate *estimate)
{
    bool straddles = goal->op == EXPECT_NE && estimate->low <= goal->value && goal->value <= estimate->high;
    return expectation_holds(goal, estimate->low) && expectation_holds(goal, estimate->high) && !straddles;
}

GoalJudgement goal_judge(const Expect *goal, const GArray *samples)
{
    Estimate estimate = goal_estimate(goal, samples, SAMPLES_CONFIDENCE);
    if (!expectation_holds(goal, estimate.value))
        return (GoalJudgement){ GOAL_MISSED, estimate, 0 };
    if (goal_is_exact(goal) || interval_meets(goal, &estimate))
        return (GoalJudgement){ GOAL_MET, estimate, 0 };

    double cases = cases_of(goal, samples);
    double provable = cases > 0 ? statistics_without_miss(cases, SAMPLES_CONFIDENCE) : INFINITY;
    if (provable >= goal_least(goal))
        return (GoalJudgement){ GOAL_UNCERTAIN, estimate, 0 };

    /* The logarithm of the bound is inversely proportional to the number of cases. */
    double runs = ceil((double)estimate.count * log(provable) / log(goal_least(goal)));
    return (GoalJudgement){ GOAL_UNPROVEN, estimate, runs };
}
