/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/tune/candidate.h"

#include <math.h>

#include "core/declared.h"
#include "report/goal/condition.h"
#include "report/judge/flaw.h"
#include "report/judge/overload.h"
#include "report/stored/absence.h"
#include "report/stored/planned.h"
#include "report/stored/row_facts.h"
#include "report/stored/validity.h"
#include "scenario/metrics.h"
#include "scenario/quantity.h"

enum { LEAST_RUNS = 6 };

/* A setting is tested after every round, and one false rejection is final.  So rejection needs a higher confidence. */
#define CONFIDENCE_TO_DROP 0.999

/* The runs that decide about a setting: those of its confirmation, or else of its search. */
typedef struct {
    Samples *samples;
    RowId row;
} Evidence;

/* Reads them anew if the row has others too.  Returns NULL if it has not. */
static Samples *deciding_runs(const Tuning *tuning, const Candidate *setting, RowId row)
{
    bool has_others = setting->unseen || row_facts(tuning->samples, row)->runs > setting->runs;
    if (!has_others || tuning->samples->error)
        return NULL;

    uint32_t first = tuning->plan->first_replication;
    SampleRange range = { .first = first + setting->unseen, .last = first + setting->runs - 1, .finished = true };
    Samples *samples = samples_borrow(tuning->samples->db, NULL, range, &tuning->samples->error);
    if (samples)
        expectation_look_up(tuning->plan, samples);
    return samples;
}

/* True if no value from `low` to `high` meets the goal. */
static bool excludes(const Expect *goal, double low, double high)
{
    if (isnan(low) || expectation_holds(goal, low) || expectation_holds(goal, high))
        return false;
    return (goal->op != EXPECT_EQ && goal->op != EXPECT_WITHIN) || goal->value < low || goal->value > high;
}

static bool is_unprovable(const Tuner *tuner, const Verdict *verdict)
{
    return verdict->runs_least > tuner->most;
}

static Estimate estimate_to_drop(Evidence evidence, const Expect *goal)
{
    evidence.samples->confidence = CONFIDENCE_TO_DROP;
    Estimate wide = expectation_in_row(goal, evidence.samples, evidence.row).judged;
    evidence.samples->confidence = SAMPLES_CONFIDENCE;
    return wide;
}

/* Turns the verdict on a goal into a state of the search, which also needs enough runs. */
static CandidateState state_for(const Tuner *tuner, const Candidate *setting, Evidence evidence, const Verdict *verdict)
{
    const GoalCondition *condition = &verdict->deciding;
    uint32_t runs = setting->runs - setting->unseen;
    if (condition->lacks_end)
        return CANDIDATE_MISSES;
    if (!condition->judged.count)
        return runs >= LEAST_RUNS ? CANDIDATE_MISSES : CANDIDATE_OPEN;

    bool is_exact = goal_is_exact(&condition->goal);
    uint32_t enough = is_exact ? tuner->exact_runs : MIN(LEAST_RUNS, tuner->most);
    if (condition->holds && !verdict_lacks_runs(verdict)) {
        CandidateState final = verdict->is_proven ? CANDIDATE_MEETS : CANDIDATE_UNPROVEN;
        return runs >= enough ? final : CANDIDATE_OPEN;
    }

    if (!condition->holds) {
        Estimate wide = estimate_to_drop(evidence, verdict->expect);
        bool equal_by_chance = wide.low == wide.high && runs < enough;
        if (is_exact || (excludes(&condition->goal, wide.low, wide.high) && !equal_by_chance))
            return CANDIDATE_MISSES;
    }

    /* In the search, a goal that cannot be proven gets as many runs as one of exactly 100 %. */
    bool ends_early = is_unprovable(tuner, verdict) && !setting->unseen;
    if (runs < (ends_early ? tuner->exact_runs : setting->most))
        return CANDIDATE_OPEN;
    return condition->holds && verdict->runs_needed > 0 ? CANDIDATE_UNPROVEN : CANDIDATE_CLOSE;
}

static bool is_worse(CandidateState state, CandidateState than)
{
    static const int ranks[] = { [CANDIDATE_WITHOUT_GOAL] = 0, [CANDIDATE_MEETS] = 1, [CANDIDATE_UNPROVEN] = 2,
                                 [CANDIDATE_OPEN] = 3,         [CANDIDATE_CLOSE] = 4, [CANDIDATE_MISSES] = 5 };
    return ranks[state] > ranks[than];
}

static bool is_same_for_all_seeds(const Samples *samples, const GoalCondition *condition)
{
    const Expect *goal = &condition->goal;
    RowId row = condition->row;
    int base = goal->against ? samples_find(samples->variants, goal->against) : (int)row.variant;
    if (condition->is_of_share || base < 0)
        return condition->judged.exact;

    return samples_exposure(samples, row, goal->metric).is_deterministic &&
           samples_exposure(samples, (RowId){ (guint)base, row.point }, goal->metric).is_deterministic &&
           estimate_is_constant(&condition->judged);
}

/* Makes the verdict on a goal that of the setting, if it is the first or the worst so far. */
static void judge_goal(const Tuner *tuner, Candidate *setting, Evidence evidence, const Expect *goal)
{
    Verdict verdict = goal_judge(goal, evidence.samples, evidence.row);
    CandidateState state = state_for(tuner, setting, evidence, &verdict);
    setting->unprovable |= is_unprovable(tuner, &verdict);
    setting->has_exact_goal |= goal_is_exact(goal);
    setting->needs_bound |= goal_is_exact(&verdict.deciding.goal) && !verdict.deciding.judged.exact;
    setting->is_exact &= is_same_for_all_seeds(evidence.samples, &verdict.deciding);
    if (verdict.doubt == DOUBT_BOUND)
        setting->cut_goal = goal;
    if (!is_worse(state, setting->state))
        return;

    setting->state = state;
    setting->goal = goal;
    setting->verdict = verdict;
    setting->cases = verdict.deciding.is_of_cases ? verdict.deciding.judged : (Estimate){ 0 };
}

const SweepKey *tuning_key(const Tuning *tuning)
{
    return sweep_key(tuning->samples, (guint)sweep_find(tuning->samples, tuning->metric));
}

const SweepValue *tuning_key_value(const Tuning *tuning, const Candidate *setting)
{
    const SweepKey *key = tuning_key(tuning);
    int point = samples_find(tuning->samples->points, tuning->plan->points[setting->point].json);
    return &key->values[key->places[point]];
}

static Estimate cost_of(const Tuning *tuning, const Candidate *setting)
{
    if (!tuning->of_key && setting->has_row)
        return samples_named(tuning->samples, setting->row, tuning->metric);

    double value = tuning->of_key ? tuning_key_value(tuning, setting)->value : NAN;
    return (Estimate){ .value = value, .low = value, .high = value, .count = setting->runs };
}

static void judge_cost(const Tuning *tuning, Candidate *setting)
{
    setting->mean_cost = cost_of(tuning, setting);
    setting->cost = setting->mean_cost;
    setting->cost_is_bound = false;

    if (tuning->of_key || isnan(setting->cost.value))
        return;

    JudgedCell cell = cell_beside_goal(tuning->samples, setting->row, tuning->metric);
    setting->cost = samples_reported(tuning->samples, setting->row, tuning->metric);
    setting->cost.cut = cell.estimate.cut;
    setting->cost_is_bound = cell_flaw(cell, tuning->metric, FOR_COST) != FLAW_NONE;
}

/* True if a goal allows overloaded or overflowing nodes. */
static bool accepts_overload(const Plan *plan, const Candidate *setting)
{
    FOR_POINTERS (const Expect, goal, plan->expects) {
        bool counts_nodes = overload_is_shown_by(goal->metric) && !measure_is_share(goal->metric);
        bool only_zero = expectation_holds(goal, 0) && !expectation_holds(goal, 1);
        if (counts_nodes && !only_zero && expectation_applies(goal, plan, setting->variant, setting->point))
            return true;
    }
    return false;
}

bool candidate_falls_behind(const Tuning *tuning, const Candidate *setting)
{
    const char *metric = "overloaded_nodes";
    guint count = 0, overloaded = 0;
    const Sample *runs = setting->has_row ? samples_of_named(tuning->samples, setting->row, metric, &count) : NULL;

    for (guint i = 0; i < count; i++)
        overloaded += runs[i].value > 0;
    return !metric_is_added(metric) && overload_is_usual(overloaded, MAX(count, setting->runs));
}

bool candidate_may_meet(const Candidate *setting)
{
    return setting->state == CANDIDATE_OPEN || setting->state == CANDIDATE_MEETS ||
           setting->state == CANDIDATE_UNPROVEN;
}

static void judge_load(const Tuning *tuning, Candidate *setting, RowId row)
{
    setting->overloaded = overload_of_row(tuning->samples, row);
    if (!setting->overloaded || accepts_overload(tuning->plan, setting))
        return;

    if (candidate_falls_behind(tuning, setting) || (candidate_may_meet(setting) && !tuning->allows_overload))
        setting->state = CANDIDATE_OVERLOADED;
}

/* A difference that subtracts a lower bound is neither exact nor a lower bound. */
static void mark_bound(Estimate *value, const Samples *samples, RowId row, const Expect *goal)
{
    int against = goal->against ? samples_find(samples->variants, goal->against) : -1;
    bool subtracts_bound =
        against >= 0 && cell_beside_goal(samples, (RowId){ (guint)against, row.point }, goal->metric).estimate.cut;

    value->cut = !subtracts_bound && cell_beside_goal(samples, row, goal->metric).estimate.cut;
    value->exact &= !subtracts_bound;
}

/* Sets the values of a setting for the goal that decides, from all its runs. */
static void describe_goal(const Samples *samples, Candidate *setting, RowId row)
{
    GoalCondition condition = expectation_in_row(setting->goal, samples, row);
    bool lacks_end = setting->verdict.deciding.lacks_end;
    setting->value = lacks_end ? (Estimate){ .value = NAN, .low = NAN, .high = NAN } : condition.observed;
    mark_bound(&setting->value, samples, row, setting->goal);
    setting->in_all_runs = condition;

    const char *metric = condition.metric;
    if (metric_is_delivery_latency(measure_find(metric)))
        metric = metric_cases(measure_find(metric))->share;
    setting->absence = setting->value.count ? NULL : absence_reason(samples, row, metric);
    if (condition.lacks_receivers)
        setting->absence = ABSENCE_RECEIVER;
}

void candidate_judge(const Tuner *tuner, Candidate *setting)
{
    const Tuning *tuning = tuner->tuning;
    const Plan *plan = tuning->plan;
    setting->has_row = plan_find_row(plan, setting->variant, setting->point, tuning->samples, &setting->row);
    judge_cost(tuning, setting);
    setting->state = CANDIDATE_WITHOUT_GOAL;
    setting->unprovable = false;
    setting->needs_bound = false;
    setting->is_exact = true;
    setting->cut_goal = NULL;

    RowId row = setting->row;
    if (!setting->has_row)
        return;

    g_autoptr(Samples) own = deciding_runs(tuning, setting, row);
    Evidence evidence = { own ? own : tuning->samples, row };
    if (!plan_find_row(plan, setting->variant, setting->point, evidence.samples, &evidence.row))
        return;

    for (guint i = 0; i < plan->expects->len && setting->state != CANDIDATE_MISSES; i++)
        if (expectation_applies(plan->expects->pdata[i], plan, setting->variant, setting->point))
            judge_goal(tuner, setting, evidence, plan->expects->pdata[i]);

    if (setting->state == CANDIDATE_OPEN && setting->runs - setting->unseen >= setting->most)
        setting->state = CANDIDATE_CLOSE;
    judge_load(tuning, setting, row);

    setting->few_crashes = setting->state == CANDIDATE_UNPROVEN && verdict_lacks_runs(&setting->verdict) &&
                           validity_lacks_crashes(tuning->samples, row);
    if (setting->goal)
        describe_goal(tuning->samples, setting, row);
}
