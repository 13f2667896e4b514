/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/tune/candidate.h"

#include <math.h>

#include "core/declared.h"
#include "report/interval/interruption_interval.h"
#include "report/interval/validity.h"
#include "report/judge/expectation.h"
#include "report/judge/flaw.h"
#include "report/judge/overload.h"
#include "report/judge/time_goal.h"
#include "report/stored/absence.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/stored/percentiles.h"
#include "scenario/metrics.h"
#include "scenario/quantity.h"

enum { LEAST_RUNS = 6 };

/* A setting is tested after every round, and one false rejection is final.  So rejection needs a higher confidence. */
#define CONFIDENCE_TO_DROP 0.999

bool tuning_find_row(const Tuning *tuning, const Candidate *setting, guint *variant, guint *point)
{
    int v = samples_find(tuning->samples->variants, tuning->plan->variants[setting->variant]);
    int p = samples_find(tuning->samples->points, tuning->plan->points[setting->point].json);
    *variant = (guint)v;
    *point = (guint)p;
    return v >= 0 && p >= 0;
}

/* Returns the replications `from` to setting->runs - 1.  The results may have more, as after a resumed search.  For a
 * limit on a percentile, the runs have their shares in time. */
static GoalRuns runs_for(const Tuning *tuning, const Candidate *setting, const Expect *goal, uint32_t from)
{
    const Samples *samples = tuning->samples;
    GoalRuns runs = { .own = g_array_new(FALSE, FALSE, sizeof(Sample)) };
    int m = samples_find(samples->metrics, goal->metric);
    guint v, p;
    if (m < 0 || !tuning_find_row(tuning, setting, &v, &p) || expectation_subtracts_bound(goal, samples, v, p))
        return runs;

    bool is_of_share = goal_counts_misses(goal, samples);
    g_autoptr(GArray) stored =
        is_of_share ? goal_shares(goal, samples, (RowId){ v, p }) : samples_runs(samples, v, p, (guint)m);
    for (guint i = 0; i < stored->len; i++) {
        const Sample *run = &g_array_index(stored, Sample, i);
        uint32_t number = run->replication - tuning->plan->first_replication;
        if (number >= from && number < setting->runs)
            g_array_append_vals(runs.own, run, 1);
    }

    int base = goal->against ? samples_find(samples->variants, goal->against) : -1;
    if (base >= 0) {
        runs.baseline = samples_runs(samples, (guint)base, p, (guint)m);
        runs.baseline_exposure = samples_exposure(samples, (guint)base, p, goal->metric);
    }
    runs.exposure = is_of_share ? goal_share_exposure(goal, samples, (RowId){ v, p })
                                : samples_exposure(samples, v, p, goal->metric);

    if (is_interruption(goal->metric)) {
        Expect ratio = { .metric = HEADLINE_OF_FAILURE };
        g_auto(GoalRuns) ratios = runs_for(tuning, setting, &ratio, from);
        Estimate delivered = goal_estimate(&ratio, &ratios, SAMPLES_CONFIDENCE);
        runs.unseen_interruption = interruption_unseen_cost(samples, (RowId){ v, p }, delivered);
    }
    return runs;
}

static Expect judged_form(const Tuning *tuning, const Expect *goal)
{
    return goal_counts_misses(goal, tuning->samples) ? goal_as_share(goal) : *goal;
}

/* The estimate that decides a goal. */
static Estimate estimate_of(const Tuning *tuning, const Candidate *setting, const Expect *goal, double confidence)
{
    g_auto(GoalRuns) runs = runs_for(tuning, setting, goal, 0);
    Expect judged = judged_form(tuning, goal);
    Estimate estimate = goal_estimate(&judged, &runs, confidence);
    RowId row;
    if (goal->against || !tuning_find_row(tuning, setting, &row.variant, &row.point))
        return estimate;
    return percentile_of_runs(tuning->samples, row, judged.metric, runs.own, estimate, confidence);
}

Estimate candidate_mean(const Tuning *tuning, const Candidate *setting, const char *metric)
{
    return estimate_of(tuning, setting, &(Expect){ .metric = (char *)metric }, SAMPLES_CONFIDENCE);
}

/* True if no value from `low` to `high` meets the goal. */
static bool excludes(const Expect *goal, double low, double high)
{
    if (isnan(low) || expectation_holds(goal, low) || expectation_holds(goal, high))
        return false;
    return (goal->op != EXPECT_EQ && goal->op != EXPECT_WITHIN) || goal->value < low || goal->value > high;
}

static bool is_unprovable(const Tuner *tuner, const GoalJudgement *judgement)
{
    return judgement->runs_least > tuner->most;
}

/* Turns the verdict on a goal into a state of the search, which also needs enough runs. */
static CandidateState state_for(const Tuner *tuner, const Candidate *setting, const Expect *goal,
                                const GoalJudgement *judgement)
{
    Expect judged = judged_form(tuner->tuning, goal);
    uint32_t runs = setting->runs - setting->unseen;
    if (!judgement->estimate.count)
        return runs >= LEAST_RUNS ? CANDIDATE_MISSES : CANDIDATE_OPEN;

    uint32_t enough = goal_is_exact(&judged) ? tuner->exact_runs : MIN(LEAST_RUNS, tuner->most);
    if (judgement->verdict == GOAL_MET)
        return runs >= enough ? CANDIDATE_MEETS : CANDIDATE_OPEN;
    if (goal_is_exact(&judged))
        return CANDIDATE_MISSES;

    Estimate wide = estimate_of(tuner->tuning, setting, goal, CONFIDENCE_TO_DROP);
    bool equal_by_chance = wide.low == wide.high && runs < enough;
    if (excludes(&judged, wide.low, wide.high) && !equal_by_chance)
        return CANDIDATE_MISSES;

    /* In the search, a goal that cannot be proven gets as many runs as one of exactly 100 %. */
    bool ends_early = is_unprovable(tuner, judgement) && !setting->unseen;
    if (runs < (ends_early ? tuner->exact_runs : setting->most))
        return CANDIDATE_OPEN;
    bool mean_meets = judgement->verdict != GOAL_MISSED && judgement->runs_needed > 0;
    return mean_meets ? CANDIDATE_UNPROVEN : CANDIDATE_CLOSE;
}

static bool is_worse(CandidateState state, CandidateState than)
{
    static const int ranks[] = { [CANDIDATE_WITHOUT_GOAL] = 0, [CANDIDATE_MEETS] = 1, [CANDIDATE_UNPROVEN] = 2,
                                 [CANDIDATE_OPEN] = 3,         [CANDIDATE_CLOSE] = 4, [CANDIDATE_MISSES] = 5 };
    return ranks[state] > ranks[than];
}

static bool is_same_for_all_seeds(const GoalRuns *runs, const Estimate *estimate)
{
    bool has_random_baseline = runs->baseline && !runs->baseline_exposure.is_deterministic;
    return runs->exposure.is_deterministic && !has_random_baseline && estimate_is_constant(estimate);
}

/* Judges `tested`, which is `goal` or its share of cases.  If this verdict is the first or the worst so far, makes it
 * that of the setting, and returns true. */
static bool decides(const Tuner *tuner, Candidate *setting, const Expect *goal, const Expect *tested)
{
    g_auto(GoalRuns) runs = runs_for(tuner->tuning, setting, tested, setting->unseen);
    Expect judged = judged_form(tuner->tuning, tested);
    GoalJudgement judgement = goal_judge(&judged, &runs);
    CandidateState state = state_for(tuner, setting, tested, &judgement);
    setting->unprovable |= is_unprovable(tuner, &judgement);
    setting->needs_bound |= goal_is_exact(&judged) && !judgement.estimate.exact;
    setting->is_exact &= is_same_for_all_seeds(&runs, &judgement.estimate);
    if (!is_worse(state, setting->state))
        return false;

    setting->state = state;
    setting->goal = goal;
    setting->judgement = judgement;
    setting->cases = (Estimate){ 0 };
    return true;
}

static void judge_cases(const Tuner *tuner, Candidate *setting, const Expect *goal)
{
    const Tuning *tuning = tuner->tuning;
    const char *share = expectation_share(goal, tuning->plan, tuning->samples, setting->variant, setting->point);
    Expect enough = { .metric = (char *)share, .op = EXPECT_GE, .value = expectation_cases(goal->metric) };
    if (share && decides(tuner, setting, goal, &enough))
        setting->cases = candidate_mean(tuning, setting, share);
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

static bool lacks_end(const Tuning *tuning, const Candidate *setting, const Expect *goal)
{
    RowId row;
    uint32_t first = tuning->plan->first_replication;
    return expectation_needs_end(goal) && tuning_find_row(tuning, setting, &row.variant, &row.point) &&
           unended_occurs(unended_of_runs(tuning->samples, row, goal->metric, first, setting->runs));
}

static Estimate cost_of(const Tuning *tuning, const Candidate *setting)
{
    if (!tuning->of_key)
        return candidate_mean(tuning, setting, tuning->metric);
    double value = tuning_key_value(tuning, setting)->value;
    return (Estimate){ .value = value, .low = value, .high = value, .count = setting->runs };
}

static void judge_cost(const Tuning *tuning, Candidate *setting)
{
    setting->mean_cost = cost_of(tuning, setting);
    setting->cost = setting->mean_cost;
    setting->cost_is_bound = false;

    guint v, p;
    if (tuning->of_key || isnan(setting->cost.value) || !tuning_find_row(tuning, setting, &v, &p))
        return;

    Expect cost = { .metric = (char *)tuning->metric, .pooled = measure_is_pooled(tuning->metric) };
    JudgedCell cell = cell_beside_goal(tuning->samples, v, p, tuning->metric);
    setting->cost = estimate_of(tuning, setting, &cost, SAMPLES_CONFIDENCE);
    setting->cost.cut = cell.estimate.cut;
    setting->cost_is_bound = cell_flaw(cell, tuning->metric, FOR_COST) != FLAW_NONE;
}

/* True if a goal allows overloaded or overflowing nodes. */
static bool accepts_overload(const Plan *plan, const Candidate *setting)
{
    for (guint i = 0; i < plan->expects->len; i++) {
        const Expect *goal = plan->expects->pdata[i];
        bool counts_nodes = overload_is_shown_by(goal->metric) && !measure_is_share(goal->metric);
        bool only_zero = expectation_holds(goal, 0) && !expectation_holds(goal, 1);
        if (counts_nodes && !only_zero && expectation_applies(goal, plan, setting->variant, setting->point))
            return true;
    }
    return false;
}

bool candidate_falls_behind(const Tuning *tuning, const Candidate *setting)
{
    Expect nodes = { .metric = "overloaded_nodes" };
    g_auto(GoalRuns) runs = runs_for(tuning, setting, &nodes, 0);
    guint overloaded = 0;
    for (guint i = 0; i < runs.own->len; i++)
        overloaded += g_array_index(runs.own, Sample, i).value > 0;
    return !metric_is_added(nodes.metric) && overload_is_usual(overloaded, setting->runs);
}

bool candidate_may_meet(const Candidate *setting)
{
    return setting->state == CANDIDATE_OPEN || setting->state == CANDIDATE_MEETS ||
           setting->state == CANDIDATE_UNPROVEN;
}

static void judge_load(const Tuning *tuning, Candidate *setting)
{
    const Plan *plan = tuning->plan;
    guint v, p;
    setting->overloaded = tuning_find_row(tuning, setting, &v, &p) &&
                          overload_of_runs(tuning->samples, v, p, plan->first_replication, setting->runs);
    if (!setting->overloaded || accepts_overload(plan, setting))
        return;

    if (candidate_falls_behind(tuning, setting) || (candidate_may_meet(setting) && !tuning->allows_overload))
        setting->state = CANDIDATE_OVERLOADED;
}

static bool lacks_crashes(const Tuning *tuning, const Candidate *setting)
{
    guint v, p;
    return setting->state == CANDIDATE_UNPROVEN && tuning_find_row(tuning, setting, &v, &p) &&
           validity_lacks_crashes(tuning->samples, v, p);
}

static const char *absence_of_goal(const Tuning *tuning, const Candidate *setting)
{
    guint v, p;
    if (!tuning_find_row(tuning, setting, &v, &p) || !setting->goal || setting->value.count)
        return NULL;

    const char *metric = setting->goal->metric;
    if (metric_is_delivery_latency(measure_find(metric)))
        metric = metric_cases(measure_find(metric))->share;
    return absence_reason(tuning->samples, v, p, metric);
}

static bool limits_lower_bound(const Tuning *tuning, const Candidate *setting, const Expect *goal)
{
    guint v, p;
    return tuning_find_row(tuning, setting, &v, &p) && expectation_rests_on_bound(goal, tuning->samples, v, p);
}

/* A difference is no lower bound if the value that it subtracts is one. */
static bool is_lower_bound(const Tuning *tuning, const Candidate *setting, const Expect *goal)
{
    guint v, p;
    if (!tuning_find_row(tuning, setting, &v, &p) ||
        !cell_beside_goal(tuning->samples, v, p, goal->metric).estimate.cut)
        return false;

    int against = goal->against ? samples_find(tuning->samples->variants, goal->against) : -1;
    return against < 0 || !cell_beside_goal(tuning->samples, (guint)against, p, goal->metric).estimate.cut;
}

void candidate_judge(const Tuner *tuner, Candidate *setting)
{
    const Plan *plan = tuner->tuning->plan;
    judge_cost(tuner->tuning, setting);
    setting->state = CANDIDATE_WITHOUT_GOAL;
    setting->unprovable = false;
    setting->needs_bound = false;
    setting->is_exact = true;
    setting->cut_goal = NULL;
    setting->in_time = (Estimate){ 0 };

    for (guint i = 0; i < plan->expects->len && setting->state != CANDIDATE_MISSES; i++) {
        const Expect *goal = plan->expects->pdata[i];
        if (!expectation_applies(goal, plan, setting->variant, setting->point))
            continue;

        setting->endless = lacks_end(tuner->tuning, setting, goal);
        if (setting->endless) {
            setting->state = CANDIDATE_MISSES;
            setting->goal = goal;
            setting->cases = (Estimate){ 0 };
            break;
        }
        (void)decides(tuner, setting, goal, goal);
        judge_cases(tuner, setting, goal);
        if (limits_lower_bound(tuner->tuning, setting, goal))
            setting->cut_goal = goal;
    }

    if (setting->state == CANDIDATE_OPEN && setting->runs - setting->unseen >= setting->most)
        setting->state = CANDIDATE_CLOSE;
    judge_load(tuner->tuning, setting);

    setting->few_crashes = lacks_crashes(tuner->tuning, setting);
    if (setting->state == CANDIDATE_MEETS && setting->cut_goal) {
        setting->state = CANDIDATE_UNPROVEN;
        setting->goal = setting->cut_goal;
        setting->cases = (Estimate){ 0 };
    }

    if (setting->endless)
        setting->value = (Estimate){ .value = NAN, .low = NAN, .high = NAN };
    else if (setting->goal)
        setting->value = estimate_of(tuner->tuning, setting, setting->goal, SAMPLES_CONFIDENCE);

    if (!setting->endless && setting->goal && goal_counts_misses(setting->goal, tuner->tuning->samples)) {
        setting->in_time = setting->value;
        setting->value = candidate_mean(tuner->tuning, setting, setting->goal->metric);
    }
    setting->value.cut = setting->goal && is_lower_bound(tuner->tuning, setting, setting->goal);
    setting->absence = absence_of_goal(tuner->tuning, setting);
}
