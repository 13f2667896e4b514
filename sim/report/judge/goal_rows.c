/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/goal_rows.h"

#include <math.h>

#include "experiment/database/inventory.h"
#include "report/judge/survivor_bias.h"
#include "report/judge/proof.h"
#include "report/stored/absence.h"
#include "report/stored/lower_bound.h"

bool expectation_is_goal(const Expect *expect)
{
    if (expect->of || expect->where || expect->against)
        return false;

    if (measure_better(expect->metric) == BETTER_HIGHER)
        return expect->op == EXPECT_GE || expect->op == EXPECT_GT;
    return measure_better(expect->metric) == BETTER_LOWER && (expect->op == EXPECT_LE || expect->op == EXPECT_LT);
}

static GPtrArray *goals_of(const Plan *plan)
{
    GPtrArray *goals = g_ptr_array_new();
    for (guint i = 0; i < plan->expects->len; i++)
        if (expectation_is_goal(plan->expects->pdata[i]))
            g_ptr_array_add(goals, plan->expects->pdata[i]);
    return goals;
}

bool goal_omits_publications(const Expect *goal, const Samples *samples, RowId row)
{
    int share = caveat_share(samples, goal->metric);
    const char *metric = share < 0 ? goal->metric : samples_metric(samples, (guint)share);
    return absence_affects(samples, row.variant, row.point, metric);
}

static GoalRow judge_goal(const Expect *goal, guint index, const Samples *samples, RowId row)
{
    Judgement judgement = goal_judge(goal, samples, row);
    RowVerdict verdict = judgement.verdict;
    if (isnan(verdict.observed.value))
        return (GoalRow){ OUTCOME_NO_VALUE, true, .goal = index };

    GoalOutcome outcome = latency_keeps_growing(samples, row, goal->metric) ? OUTCOME_MET_SO_FAR : OUTCOME_MET;
    if (!verdict.holds)
        outcome = expectation_holds(&verdict.goal, verdict.judged.value) ? OUTCOME_UNENDED : OUTCOME_MISSED;
    return (GoalRow){ outcome, judgement.is_proven, verdict.holds ? 0 : index,
                      .rests_on_bound = judgement.rests_on_bound };
}

static bool is_miss(const GoalRow *row)
{
    return row->outcome >= OUTCOME_NO_VALUE;
}

/* One proven miss is enough, but meeting the goals needs a proof of each. */
static GoalRow combine(GoalRow first, GoalRow second)
{
    if (is_miss(&first) && is_miss(&second) && first.is_proven != second.is_proven)
        return first.is_proven ? first : second;

    GoalRow worse = second.outcome > first.outcome ? second : first;
    if (!is_miss(&worse))
        worse.is_proven = first.is_proven && second.is_proven;
    worse.rests_on_bound |= !is_miss(&worse) && (first.rests_on_bound || second.rests_on_bound);
    return worse;
}

void goal_rows_judge(const Plan *plan, Samples *samples)
{
    g_clear_pointer(&samples->goal_rows, g_free);
    g_clear_pointer(&samples->goal_metrics, g_free);

    /* A search has left rows without runs, and has its own verdicts. */
    g_autoptr(GPtrArray) goals = goals_of(plan);
    if (!goals->len || inventory_is_of_search(samples->db))
        return;

    samples->goal_metrics = g_new0(const char *, goals->len + 1);
    for (guint goal = 0; goal < goals->len; goal++)
        samples->goal_metrics[goal] = g_intern_string(((const Expect *)goals->pdata[goal])->metric);

    samples->goal_rows = g_new(GoalRow, row_count(samples));
    FOR_ROWS (row, samples) {
        GoalRow all = judge_goal(goals->pdata[0], 0, samples, row);
        for (guint goal = 1; goal < goals->len; goal++)
            all = combine(all, judge_goal(goals->pdata[goal], goal, samples, row));
        for (guint goal = 0; goal < goals->len && !is_miss(&all); goal++)
            all.omits_publications |= goal_omits_publications(goals->pdata[goal], samples, row);
        samples->goal_rows[row_index(samples, row)] = all;
    }
}
