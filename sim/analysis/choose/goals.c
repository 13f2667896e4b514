/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/choose/goals.h"

#include <math.h>

#include "report/overload.h"
#include "report/validity.h"
#include "report/expectation.h"

/* A share misses by the factor by which its remainder to 100 % is too large.  This is added to both remainders, so that
 * a goal of 100 % has a factor too. */
#define REMAINDER 1e-4

#define SMALLEST_SHORTFALL 1e-6 /* any miss must be positive, because 0 means that the goals are met */
#define WITHOUT_VALUE 100.0     /* shortfall of a metric that was not measured */

extern const Metric metric_delivery;

bool goal_is_reach(const Expect *goal)
{
    const MetricName *declared = measure_find(goal->metric);
    for (const MetricName *metric = metric_delivery.names; metric->name; metric++)
        if (metric == declared)
            return measure_is_share(goal->metric) && isfinite(goal_least(goal));
    return false;
}

/* Returns the logarithm of the factor by which a value misses the goal; 0 if it meets it. */
static double miss_of(const Expect *goal, double value)
{
    if (expectation_holds(goal, value))
        return 0;

    double least = goal_least(goal), most = goal_most(goal), factor = 1;
    if (value < least && least <= 1 && measure_is_share(goal->metric))
        factor = (1 - value + REMAINDER) / (1 - least + REMAINDER);
    else if (value < least)
        factor = value > 0 ? least / value : 2 + least - value;
    else if (value > most)
        factor = most > 0 ? value / most : 2 + value - most;
    return fmax(log(factor), SMALLEST_SHORTFALL);
}

/* `index` is that of the goal in MeasuredRun.goals. */
static GoalJudgement judge(const Expect *goal, guint index, const MeasuredRun *const *runs, guint count)
{
    g_autoptr(GArray) samples = g_array_new(FALSE, FALSE, sizeof(GoalSample));
    for (guint i = 0; i < count; i++) {
        const MetricRow *row = &runs[i]->goals[index];
        g_array_append_vals(samples, &(GoalSample){ row->value, row->numerator, row->denominator, 0 }, 1);
    }
    return goal_judge(goal, samples);
}

static double goal_shortfall(const Expect *goal, guint index, const MeasuredRun *const *runs, guint count, bool surely)
{
    GoalJudgement judgement = judge(goal, index, runs, count);
    const Estimate *estimate = &judgement.estimate;
    if (estimate->count < count || isnan(estimate->value))
        return WITHOUT_VALUE;

    if (surely && judgement.verdict == GOAL_UNCERTAIN)
        return fmax(fmax(miss_of(goal, estimate->low), miss_of(goal, estimate->high)), SMALLEST_SHORTFALL);
    return miss_of(goal, estimate->value);
}

bool goals_overloaded(const MeasuredRun *const *runs, guint count)
{
    guint overloaded = 0;
    for (guint i = 0; i < count; i++)
        overloaded += runs[i]->overloaded;
    return overload_is_usual(overloaded, count);
}

double goals_shortfall(const GPtrArray *goals, const MeasuredRun *const *runs, guint count, bool surely)
{
    double use = 1;
    for (guint i = 0; i < count; i++) {
        if (runs[i]->trial.end != TRIAL_DONE)
            return INFINITY;
        use = fmax(use, runs[i]->use);
    }

    double total = goals_overloaded(runs, count) ? fmax(log(use), SMALLEST_SHORTFALL) : 0;
    for (guint i = 0; i < goals->len; i++)
        total += goal_shortfall(goals->pdata[i], i, runs, count, surely);
    return total;
}

/* ---- too few runs ---- */

double goals_runs_to_prove(const GPtrArray *goals, const MeasuredRun *const *runs, guint count)
{
    double needed = 0;
    for (guint g = 0; g < goals->len; g++)
        needed = fmax(needed, judge(goals->pdata[g], g, runs, count).runs_needed);
    return needed;
}

static Risks mean_risks(const MeasuredRun *const *runs, guint count)
{
    Risks risks = { 0 };
    for (guint i = 0; i < count; i++) {
        const RiskRow *row = &runs[i]->risk;
        if (!row->tries)
            continue;
        risks.runs++;
        risks.cut_off += row->cut_off;
        risks.cuts += row->cut_off * (double)row->tries;
        if (isnan(row->second))
            continue;
        risks.trees++;
        risks.second += row->second;
        risks.third += row->third;
    }

    risks.cut_off /= fmax(risks.runs, 1);
    risks.cuts /= fmax(risks.runs, 1);
    risks.second /= fmax(risks.trees, 1);
    risks.third /= fmax(risks.trees, 1);
    return risks;
}

double goals_runs_needed(const GPtrArray *goals, const MeasuredRun *const *runs, guint count)
{
    Risks risks = mean_risks(runs, count);
    g_autofree double *values = g_new(double, count);
    double needed = goals_runs_to_prove(goals, runs, count);

    for (guint g = 0; g < goals->len; g++) {
        if (!goal_is_reach(goals->pdata[g]))
            continue;
        for (guint i = 0; i < count; i++)
            values[i] = runs[i]->goals[g].value;

        Estimate ratio = statistics_mean(values, count, SAMPLES_CONFIDENCE);
        if (risks_possible_loss(&risks, &ratio) > ratio.value - goal_least(goals->pdata[g]))
            needed = fmax(needed, risks_runs_needed(&risks, &ratio));
    }
    return needed;
}
