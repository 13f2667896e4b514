/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/goals.h"

#include <math.h>

#include "experiment/database/inventory.h"
#include "report/judge/more_runs.h"
#include "report/stored/lower_bound.h"
#include "report/stored/planned.h"
#include "report/stored/row_facts.h"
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

/* ---- the table ---- */

static bool is_for_all(const Expect *expect, bool is_table)
{
    return !expect->of && !expect->against && (is_table || !expect->where);
}

/* The lines have no words for a range. */
static bool is_criterion(const Expect *expect, bool is_table)
{
    return is_for_all(expect, is_table) && goal_is_limit(expect) && (is_table || expect->op != EXPECT_WITHIN);
}

static void choose_shown(Goals *goals)
{
    /* A search has left rows without runs, and has its own verdicts. */
    if (inventory_is_of_search(goals->samples->db))
        return;

    bool is_table = goals_form_table(goals->samples);
    guint ranges = 0, claims = 0;
    FOR_POINTERS (Goal, goal, goals->all) {
        bool is_range = goal->expect->op == EXPECT_WITHIN && is_for_all(goal->expect, is_table);
        ranges += is_range;
        claims += !is_range && !goal->expect->against;
        goal->is_criterion = is_criterion(goal->expect, is_table);
        goals->has_criteria |= goal->is_criterion;
    }

    goals->form_table = is_table && (goals->has_criteria || (ranges && !claims));
    FOR_POINTERS (Goal, goal, goals->all) {
        goal->is_shown = goals->form_table ? !goal->expect->against : goal->is_criterion;
        if (goal->is_shown)
            g_ptr_array_add(goals->shown, goal);
    }
}

/* A row of the plan without results misses every goal. */
static void conclude(Goal *goal, const Plan *plan, const Samples *samples)
{
    const GoalCondition missing = { .metric = goal->expect->metric,
                                    .observed = { .value = NAN, .low = NAN, .high = NAN } };
    bool is_search = inventory_is_of_search(samples->db);
    goal->quoted = missing;
    for (uint32_t i = 0; i < plan->variant_count * plan->point_count && (goal->holds || !goal->variant); i++) {
        uint32_t v = i / plan->point_count, p = i % plan->point_count;
        RowId row;
        bool is_stored = plan_find_row(plan, v, p, samples, &row);
        if (!expectation_applies(goal->expect, plan, v, p) ||
            (is_search && !(is_stored && row_facts(samples, row)->runs)))
            continue;

        const GoalCondition *own = is_stored ? &goal->rows[row_index(samples, row)].worst : &missing;
        if (goal->variant && own->holds)
            continue;

        goal->holds = own->holds;
        goal->variant = plan->variants[v];
        goal->point = plan->points[p].json;
        goal->quoted = *own;
    }
}

/* Only a goal that all rows meet asks for more runs. */
static void weigh_doubts(Goal *goal, Samples *samples)
{
    FOR_ROWS (row, samples) {
        const Verdict *verdict = &goal->rows[row_index(samples, row)];
        if (!verdict->worst.holds)
            continue;

        more_runs_ask(samples, row, goal->holds && verdict_lacks_runs(verdict), verdict->runs_needed);
        if (goal->holds && verdict->doubt && (!goal->doubtful || verdict_is_graver(verdict, goal->doubtful)))
            goal->doubtful = verdict;
    }
}

static Goal *goal_new(Owner *owner, const Expect *expect, const Plan *plan, Samples *samples)
{
    Goal *goal = owner_alloc(owner, Goal, 1);
    *goal = (Goal){ expect, .rows = owner_alloc(owner, Verdict, row_count(samples)) };
    FOR_ROWS (row, samples)
        if (expectation_covers(expect, plan, samples, row))
            goal->rows[row_index(samples, row)] = goal_judge(expect, samples, row);

    conclude(goal, plan, samples);
    weigh_doubts(goal, samples);
    return goal;
}

Goals *goals_judge(const Plan *plan, Samples *samples)
{
    expectation_look_up(plan, samples);
    Owner *owner = owner_new();
    Goals *goals = owner_alloc(owner, Goals, 1);
    *goals = (Goals){ plan, samples, owner_pointers(owner), .shown = owner_pointers(owner), .owner = owner };
    for (guint i = 0; i < plan->expects->len; i++)
        g_ptr_array_add(goals->all, goal_new(owner, plan->expects->pdata[i], plan, samples));
    choose_shown(goals);
    return goals;
}

void goals_free(Goals *goals)
{
    owner_free(goals->owner);
}

/* ---- one row ---- */

static GoalRow row_of_verdict(const Verdict *verdict, guint index, const Samples *samples)
{
    const GoalCondition *worst = &verdict->worst;
    if (isnan(worst->observed.value))
        return (GoalRow){ OUTCOME_NO_VALUE, true, .goal = index };

    bool is_growing = latency_keeps_growing(samples, worst->row, verdict->expect->metric);
    GoalOutcome outcome = is_growing ? OUTCOME_MET_SO_FAR : OUTCOME_MET;
    if (!worst->holds)
        outcome = expectation_holds(&worst->goal, worst->judged.value) ? OUTCOME_UNENDED : OUTCOME_MISSED;
    return (GoalRow){ outcome, verdict->is_proven, worst->holds ? 0 : index, .rests_on_bound = verdict->rests_on_bound,
                      .lacks_windows = verdict->doubt == DOUBT_NO_WINDOWS };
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

GoalRow goals_of_row(const Goals *goals, RowId row)
{
    GoalRow all = { OUTCOME_MET, .is_proven = true };
    const GPtrArray *covered = goals->form_table ? goals->all : goals->shown;
    for (guint i = 0; i < covered->len; i++) {
        const Verdict *verdict = goal_verdict(goals, covered->pdata[i], row);
        if (verdict)
            all = combine(all, row_of_verdict(verdict, i, goals->samples));
    }
    return all;
}

bool goals_are_met(const Goals *goals, RowId row)
{
    return goals_of_row(goals, row).outcome <= OUTCOME_MET_SO_FAR;
}

/* ---- one variant, and all its cases ---- */

/* No value is the worst.  A share says by how much a goal is missed. */
static bool is_worse(const Expect *goal, const GoalCondition *one, const GoalCondition *other)
{
    double value = one->observed.value, than = other->observed.value;
    if (isnan(value) || isnan(than))
        return !isnan(than);
    if (!one->holds && one->is_of_share && other->is_of_share && one->judged.value != other->judged.value)
        return one->judged.value < other->judged.value;
    return measure_better(goal->metric) == BETTER_HIGHER ? value < than : value > than;
}

static void cell_add(GoalCell *cell, const Expect *goal, const GoalCondition *condition, const GoalRow *own)
{
    bool is_first = is_miss(own) ? !cell->missed_cases : !cell->cases;
    bool competes = is_miss(own) || !cell->missed_cases;
    if (is_first || (competes && is_worse(goal, condition, &cell->worst)))
        cell->worst = *condition;

    cell->cases++;
    cell->missed_cases += is_miss(own);
    cell->is_miss_proven |= is_miss(own) && own->is_proven;
}

GoalCell goal_cell(const Goals *goals, const Goal *goal, guint variant)
{
    const Expect *expect = goal->expect;
    const char *name = samples_variant(goals->samples, variant);
    bool is_covered = (!expect->of || g_str_equal(expect->of, name)) && g_strcmp0(expect->against, name) != 0;

    /* A cell keeps this if the results lack its case. */
    GoalCell cell = { is_covered ? GOAL_MISSED : GOAL_MET, .is_covered = is_covered,
                      .worst = { .row = { variant, 0 }, .metric = expect->metric, .observed.value = NAN } };
    bool has_doubt = false;
    for (guint point = 0; point < goals->samples->points->len; point++) {
        const Verdict *verdict = goal_verdict(goals, goal, (RowId){ variant, point });
        if (!verdict)
            continue;

        GoalRow own = row_of_verdict(verdict, 0, goals->samples);
        cell_add(&cell, goal->expect, &verdict->worst, &own);
        has_doubt |= !own.is_proven;
    }

    if (cell.cases && !cell.missed_cases)
        cell.verdict = has_doubt ? GOAL_NOT_PROVEN : GOAL_MET;
    return cell;
}

GoalVerdict goals_of_variant(const Goals *goals, guint variant)
{
    GoalVerdict worst = GOAL_MET;
    for (guint i = 0; i < goals->all->len; i++) {
        GoalCell cell = goal_cell(goals, goals->all->pdata[i], variant);
        worst = MAX(worst, cell.verdict);
    }
    return worst;
}
