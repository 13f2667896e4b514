/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/goal_rows.h"

#include <math.h>

#include "experiment/database/inventory.h"
#include "report/judge/goal_parts.h"
#include "report/judge/survivor_bias.h"
#include "report/judge/proof.h"
#include "report/stored/absence.h"
#include "report/stored/lower_bound.h"
#include "report/stored/sweep_scope.h"

const char *const goal_verdict_names[] = {
    [GOAL_MET] = "met", [GOAL_NOT_PROVEN] = "not proven", [GOAL_MISSED] = "missed"
};

bool goals_form_table(const Samples *samples)
{
    for (guint point = 1; point < samples->points->len; point++)
        if (sweep_case(samples, point) == sweep_case(samples, 0))
            return false;
    return true;
}

bool expectation_is_goal(const Expect *expect, const Samples *samples)
{
    if (expect->of || (expect->where && !goals_form_table(samples)))
        return false;
    return goal_is_limit(expect) && expect->op != EXPECT_WITHIN;
}

/* Returns the Verdict * of each goal. */
static GPtrArray *goals_of(GArray *verdicts, const Samples *samples)
{
    GPtrArray *goals = g_ptr_array_new();
    for (guint i = 0; i < verdicts->len; i++) {
        Verdict *verdict = &g_array_index(verdicts, Verdict, i);
        if (expectation_is_goal(verdict->expect, samples))
            g_ptr_array_add(goals, verdict);
    }
    return goals;
}

bool goal_omits_publications(const Expect *goal, const Samples *samples, RowId row)
{
    int share = caveat_share(samples, goal->metric);
    const char *metric = share < 0 ? goal->metric : samples_metric(samples, (guint)share);
    return absence_affects(samples, row, metric);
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
                      .rests_on_bound = judgement.rests_on_bound,
                      .lacks_windows = judgement.doubt == DOUBT_NO_WINDOWS };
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
    worse.lacks_windows = first.lacks_windows || second.lacks_windows;
    return worse;
}

/* No value is the worst. */
static bool is_worse(const Expect *goal, double value, double than)
{
    if (isnan(value) || isnan(than))
        return !isnan(than);
    return measure_better(goal->metric) == BETTER_HIGHER ? value < than : value > than;
}

static void cell_add(GoalCell *cell, const Expect *goal, RowVerdict verdict, const GoalRow *own)
{
    bool is_first = is_miss(own) ? !cell->missed_cases : !cell->cases;
    bool competes = is_miss(own) || !cell->missed_cases;
    if (is_first || (competes && is_worse(goal, verdict.observed.value, cell->worst.observed.value)))
        cell->worst = verdict;

    if (!cell->cases++)
        cell->verdict = GOAL_MET;
    cell->missed_cases += is_miss(own);
    cell->is_miss_proven |= is_miss(own) && own->is_proven;
    if (cell->missed_cases)
        cell->verdict = GOAL_MISSED;
    else if (!own->is_proven)
        cell->verdict = GOAL_NOT_PROVEN;
}

/* Returns the index of the point in the plan; its count if the plan lacks the point. */
static uint32_t planned_point(const Plan *plan, const Samples *samples, guint point)
{
    uint32_t found = 0;
    while (found < plan->point_count && !g_str_equal(plan->points[found].json, samples_point(samples, point)))
        found++;
    return found;
}

static GoalRow judge_row(const Plan *plan, const GPtrArray *goals, const Samples *samples, RowId row)
{
    bool is_table = ((const Verdict *)goals->pdata[0])->cells != NULL;
    uint32_t point = is_table ? planned_point(plan, samples, row.point) : 0; /* only a table has goals with `where` */
    GoalRow all = { OUTCOME_MET, .is_proven = true };
    bool omits_publications = false;
    for (guint i = 0; i < goals->len; i++) {
        const Verdict *verdict = goals->pdata[i];
        const Expect *goal = verdict->expect;
        if (goal->where && (point == plan->point_count || !expectation_applies(goal, plan, 0, point)))
            continue;

        GoalRow own = judge_goal(goal, i, samples, row);
        all = combine(all, own);
        omits_publications |= goal_omits_publications(goal, samples, row);
        if (is_table)
            cell_add(&verdict->cells[row.variant], goal, expectation_in_row(goal, samples, row), &own);
    }

    all.omits_publications = omits_publications && !is_miss(&all);
    return all;
}

void goal_rows_judge(const Plan *plan, Samples *samples, GArray *verdicts)
{
    g_clear_pointer(&samples->goal_rows, g_free);
    g_clear_pointer(&samples->goal_metrics, g_free);

    /* A search has left rows without runs, and has its own verdicts. */
    g_autoptr(GPtrArray) goals = goals_of(verdicts, samples);
    if (!goals->len || inventory_is_of_search(samples->db))
        return;

    samples->goal_metrics = g_new0(const char *, goals->len + 1);
    for (guint i = 0; i < goals->len; i++) {
        Verdict *verdict = goals->pdata[i];
        samples->goal_metrics[i] = g_intern_string(verdict->expect->metric);

        /* A cell keeps this if the results lack its case. */
        verdict->cells = goals_form_table(samples) ? g_new0(GoalCell, samples->variants->len) : NULL;
        for (guint v = 0; verdict->cells && v < samples->variants->len; v++)
            verdict->cells[v] =
                (GoalCell){ GOAL_MISSED,
                            .worst = { .row = { v, 0 }, .metric = verdict->expect->metric, .observed.value = NAN } };
    }

    samples->goal_rows = g_new(GoalRow, row_count(samples));
    FOR_ROWS (row, samples)
        samples->goal_rows[row_index(samples, row)] = judge_row(plan, goals, samples, row);
}
