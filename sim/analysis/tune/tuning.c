/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/tune/tuning.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "core/declared.h"
#include "core/error.h"
#include "experiment/numbering.h"
#include "report/judge/flaw.h"
#include "report/judge/overload.h"
#include "report/judge/result_warnings.h"
#include "report/judge/expectation.h"
#include "report/stored/absence.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/interval/interruption_interval.h"
#include "report/stored/lower_bound.h"
#include "report/interval/validity.h"
#include "report/stored/query.h"
#include "scenario/hint/metrics.h"
#include "scenario/metrics.h"
#include "scenario/quantity.h"

enum { FIRST_RUNS = 3, LEAST_RUNS = 6, EXACT_RUNS = 30 };

/* A setting is tested after every round, and one false rejection is final.  So rejection needs a higher confidence. */
#define CONFIDENCE_TO_DROP 0.999

typedef struct {
    Tuning *tuning;
    Experiment experiment;
    uint32_t *wanted;    /* for each variant and point: number of replications to run */
    uint32_t most;       /* largest number of replications for the search, and again for the confirmation */
    uint32_t asked;      /* `replications`; no confirmation has fewer runs */
    uint32_t exact_runs; /* number of runs in which a goal of exactly 0 or 100 % must not be missed */
} Tuner;

/* ---- judging one setting ---- */

bool tuning_find_row(const Tuning *tuning, const Candidate *setting, guint *variant, guint *point)
{
    int v = samples_find(tuning->samples->variants, tuning->plan->variants[setting->variant]);
    int p = samples_find(tuning->samples->points, tuning->plan->points[setting->point].json);
    *variant = (guint)v;
    *point = (guint)p;
    return v >= 0 && p >= 0;
}

/* Returns the replications `from` to setting->runs - 1.  The results may have more, as after a resumed search. */
static GoalRuns runs_for(const Tuning *tuning, const Candidate *setting, const Expect *goal, uint32_t from)
{
    const Samples *samples = tuning->samples;
    GoalRuns runs = { .own = g_array_new(FALSE, FALSE, sizeof(Sample)) };
    int m = samples_find(samples->metrics, goal->metric);
    guint v, p;
    if (m < 0 || !tuning_find_row(tuning, setting, &v, &p) || expectation_subtracts_bound(goal, samples, v, p))
        return runs;

    g_autoptr(GArray) stored = samples_runs(samples, v, p, (guint)m);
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
    runs.exposure = samples_exposure(samples, v, p, goal->metric);

    if (is_interruption(goal->metric)) {
        Expect ratio = { .metric = HEADLINE_OF_FAILURE };
        g_auto(GoalRuns) ratios = runs_for(tuning, setting, &ratio, from);
        Estimate delivered = goal_estimate(&ratio, &ratios, SAMPLES_CONFIDENCE);
        runs.unseen_interruption = interruption_unseen_cost(samples, (RowId){ v, p }, delivered);
    }
    return runs;
}

static Estimate estimate_of(const Tuning *tuning, const Candidate *setting, const Expect *goal, double confidence)
{
    g_auto(GoalRuns) runs = runs_for(tuning, setting, goal, 0);
    return goal_estimate(goal, &runs, confidence);
}

static Estimate mean_of(const Tuning *tuning, const Candidate *setting, const char *metric)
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
    uint32_t runs = setting->runs - setting->unseen;
    if (!judgement->estimate.count)
        return runs >= LEAST_RUNS ? CANDIDATE_MISSES : CANDIDATE_OPEN;

    uint32_t enough = goal_is_exact(goal) ? tuner->exact_runs : MIN(LEAST_RUNS, tuner->most);
    if (judgement->verdict == GOAL_MET)
        return runs >= enough ? CANDIDATE_MEETS : CANDIDATE_OPEN;
    if (goal_is_exact(goal))
        return CANDIDATE_MISSES;

    Estimate wide = estimate_of(tuner->tuning, setting, goal, CONFIDENCE_TO_DROP);
    bool equal_by_chance = wide.low == wide.high && runs < enough;
    if (excludes(goal, wide.low, wide.high) && !equal_by_chance)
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
    GoalJudgement judgement = goal_judge(tested, &runs);
    CandidateState state = state_for(tuner, setting, tested, &judgement);
    setting->unprovable |= is_unprovable(tuner, &judgement);
    setting->needs_bound |= goal_is_exact(tested) && !judgement.estimate.exact;
    setting->is_exact &= is_same_for_all_seeds(&runs, &judgement.estimate);
    if (!is_worse(state, setting->state))
        return false;

    setting->state = state;
    setting->goal = goal;
    setting->judgement = judgement;
    setting->cases = (Estimate){ 0 };
    return true;
}

double tuning_cases(const Tuning *tuning, const Expect *goal)
{
    return tuning->lenient ? EXPECTATION_CASES : expectation_cases(goal->metric);
}

static void judge_cases(const Tuner *tuner, Candidate *setting, const Expect *goal)
{
    const Tuning *tuning = tuner->tuning;
    const char *share = expectation_share(goal, tuning->plan, tuning->samples, setting->variant, setting->point);
    Expect enough = { .metric = (char *)share, .op = EXPECT_GE, .value = tuning_cases(tuning, goal) };
    if (share && decides(tuner, setting, goal, &enough))
        setting->cases = mean_of(tuning, setting, share);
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

/* True if the metric of a goal needs a value in each run, and a run of the setting or of its baseline has none. */
static bool lacks_runs(const Tuning *tuning, const Candidate *setting, const Expect *goal)
{
    return expectation_needs_all_runs(goal->metric) &&
           estimate_of(tuning, setting, goal, SAMPLES_CONFIDENCE).count < setting->runs;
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
    if (!tuning->of_key && lacks_runs(tuning, setting, &(Expect){ .metric = (char *)tuning->metric }))
        return (Estimate){ .value = NAN, .low = NAN, .high = NAN };
    if (!tuning->of_key)
        return mean_of(tuning, setting, tuning->metric);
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

/* True if deliveries fall behind in most runs.  Such a setting is not even the last resort. */
static bool falls_behind(const Tuning *tuning, const Candidate *setting)
{
    Expect nodes = { .metric = "overloaded_nodes" };
    g_auto(GoalRuns) runs = runs_for(tuning, setting, &nodes, 0);
    guint overloaded = 0;
    for (guint i = 0; i < runs.own->len; i++)
        overloaded += g_array_index(runs.own, Sample, i).value > 0;
    return !metric_is_added(nodes.metric) && overload_is_usual(overloaded, setting->runs);
}

static bool may_meet(const Candidate *setting)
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

    if (falls_behind(tuning, setting) || (may_meet(setting) && !tuning->allows_overload))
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

static void judge(const Tuner *tuner, Candidate *setting)
{
    const Plan *plan = tuner->tuning->plan;
    judge_cost(tuner->tuning, setting);
    setting->state = CANDIDATE_WITHOUT_GOAL;
    setting->unprovable = false;
    setting->needs_bound = false;
    setting->is_exact = true;
    setting->cut_goal = NULL;

    for (guint i = 0; i < plan->expects->len && setting->state != CANDIDATE_MISSES; i++) {
        const Expect *goal = plan->expects->pdata[i];
        if (!expectation_applies(goal, plan, setting->variant, setting->point))
            continue;

        setting->endless = lacks_runs(tuner->tuning, setting, goal) || lacks_end(tuner->tuning, setting, goal);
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
    setting->value.cut = setting->goal && is_lower_bound(tuner->tuning, setting, setting->goal);
    setting->absence = absence_of_goal(tuner->tuning, setting);
}

/* ---- spending runs ---- */

static int by_cost(const void *a, const void *b)
{
    const Candidate *x = a, *y = b;
    double first = isnan(x->cost.value) ? INFINITY : x->cost.value;
    double second = isnan(y->cost.value) ? INFINITY : y->cost.value;
    if (first != second)
        return first < second ? -1 : 1;
    if (x->variant != y->variant)
        return x->variant < y->variant ? -1 : 1;
    return (x->point > y->point) - (x->point < y->point);
}

/* True for the variant of a setting, and for those that its goals compare it with. */
static bool needs_variant(const Plan *plan, const Candidate *setting, uint32_t variant)
{
    for (guint i = 0; i < plan->expects->len; i++) {
        const Expect *goal = plan->expects->pdata[i];
        if (g_strcmp0(goal->against, plan->variants[variant]) == 0 &&
            expectation_applies(goal, plan, setting->variant, setting->point))
            return true;
    }
    return variant == setting->variant;
}

static void want(Tuner *tuner, Candidate *setting, uint32_t runs)
{
    const Plan *plan = tuner->tuning->plan;
    setting->runs = runs;
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        uint32_t *wanted = &tuner->wanted[v * plan->point_count + setting->point];
        if (needs_variant(plan, setting, v))
            *wanted = MAX(*wanted, runs);
    }
}

static void want_more(Tuner *tuner, Candidate *setting)
{
    uint32_t judged = setting->runs - setting->unseen;
    uint32_t most = judged < tuner->exact_runs ? MIN(tuner->exact_runs, setting->most) : setting->most;
    want(tuner, setting, setting->unseen + MIN(MAX(judged + FIRST_RUNS, judged * 3 / 2), most));
}

/* Returns how many further replications of a setting the budget of events allows. */
static double runs_within_budget(const Tuning *tuning, const Candidate *setting)
{
    double events = 0;
    for (uint32_t v = 0; v < tuning->plan->variant_count; v++) {
        Candidate needed = { .variant = v, .point = setting->point, .runs = setting->runs };
        if (needs_variant(tuning->plan, setting, v))
            events += mean_of(tuning, &needed, "events").value;
    }
    return floor(1e6 * CONFIRMING_MILLION_EVENTS / fmax(events, 1));
}

/* Plans new replications, which alone judge the winner from now on.  Whatever they cost, they are as many as it has had,
 * and as the scenario asks for. */
static void want_confirmation(Tuner *tuner, Candidate *winner)
{
    g_assert(!winner->unseen && winner->runs <= tuner->most);
    uint32_t least = MAX(winner->runs, tuner->asked);
    winner->most = (uint32_t)fmin(fmax(runs_within_budget(tuner->tuning, winner), least), tuner->most);
    winner->has_budget = winner->most < tuner->most;

    winner->unseen = winner->runs;
    want(tuner, winner, winner->unseen + MIN(MAX(least, CONFIRMING_RUNS), winner->most));
}

static bool can_be_ranked(const Tuning *tuning, const Candidate *setting)
{
    return !isnan(setting->cost.value) && (!setting->cost_is_bound || tuning->allows_bounds);
}

static bool can_win(const Tuning *tuning, const Candidate *setting)
{
    return (setting->state == CANDIDATE_OPEN || setting->state == CANDIDATE_MEETS) && can_be_ranked(tuning, setting);
}

bool tuning_cost_is_open(const Candidate *setting)
{
    return setting->cost_is_bound && may_meet(setting);
}

const Candidate *tuning_open_cost(const Tuning *tuning)
{
    const Candidate *end = tuning->best ? tuning->best + 1 : tuning->settings + tuning->count;
    for (const Candidate *s = tuning->settings; s < end; s++)
        if (tuning_cost_is_open(s))
            return s;
    return NULL;
}

/* Gives a costlier setting more runs if its cost may in truth be lower than that of the best, and is less well known. */
static bool check_rivals(Tuner *tuner, const Candidate *best)
{
    bool more = false;
    const Tuning *tuning = tuner->tuning;
    for (Candidate *rival = tuning->settings + (best - tuning->settings) + 1; rival < tuning->settings + tuning->count;
         rival++) {
        if (!can_win(tuning, rival) || !(rival->cost.low < best->cost.high) || rival->unseen ||
            rival->runs >= MIN(best->runs, tuner->most))
            continue;
        want_more(tuner, rival);
        more = true;
    }
    return more;
}

/* Plans the next runs.  Returns false if the search is over. */
static bool plan_round(Tuner *tuner)
{
    Tuning *tuning = tuner->tuning;
    uint32_t open = 0, at_once = 2 + tuning->count / 16;
    Candidate *meeting[2] = { NULL, NULL };
    Candidate *unproven = NULL;

    for (Candidate *s = tuning->settings; s < tuning->settings + tuning->count && !meeting[1]; s++) {
        if (open + (meeting[0] != NULL) == at_once)
            break;
        if (s->state == CANDIDATE_UNPROVEN && can_be_ranked(tuning, s) && !unproven && !meeting[0])
            unproven = s;
        if (!can_win(tuning, s) || (s->unprovable && (unproven || meeting[0])))
            continue;
        if (s->state == CANDIDATE_MEETS) {
            meeting[meeting[0] != NULL] = s;
        } else {
            want_more(tuner, s);
            open++;
        }
    }

    Candidate *best = meeting[0] ? meeting[0] : unproven;
    tuning->best = best;
    tuning->second = meeting[1];
    tuning->unproven = unproven;
    if (open || !best)
        return open;
    if (best != unproven && check_rivals(tuner, best))
        return true;
    if (best->unseen || best->is_exact)
        return false;

    want_confirmation(tuner, best);
    return true;
}

static bool has_costs(const Tuning *tuning, GError **error)
{
    const SweepKey *key = tuning->of_key ? tuning_key(tuning) : NULL;
    for (guint i = 0; key && i < key->count; i++)
        if (!isfinite(key->values[i].value))
            return error_set(error, SIM_ERROR_RANGE,
                             "--minimize %s: '%s' cannot be a cost; sweep only numbers, with "
                             "or without a unit",
                             tuning->metric, key->values[i].raw);

    if (key || samples_find(tuning->samples->metrics, tuning->metric) >= 0)
        return true;
    g_autofree char *hint = metric_hint(tuning->metric, tuning->samples->metrics);
    return error_set(error, SIM_ERROR_UNKNOWN, "--minimize: no run of this scenario measures '%s'%s", tuning->metric,
                     hint);
}

/* Returns the ids of the stored runs that the search has not asked for yet; NULL if there are none.  Free the text. */
static char *unwanted_runs(const Tuner *tuner, const Samples *samples)
{
    const Plan *plan = tuner->tuning->plan;
    g_autofree uint32_t *wanted = g_new0(uint32_t, (size_t)samples->variants->len * samples->points->len + 1);
    for (uint32_t i = 0; i < tuner->tuning->count; i++) {
        int v = samples_find(samples->variants, plan->variants[i / plan->point_count]);
        int p = samples_find(samples->points, plan->points[i % plan->point_count].json);
        if (v >= 0 && p >= 0)
            wanted[(guint)v * samples->points->len + (guint)p] = tuner->wanted[i];
    }

    g_autoptr(GString) ids = g_string_new("");
    g_autoptr(sqlite3_stmt) run =
        query_of_runs(samples, "SELECT variant, point, replication, id FROM run WHERE " QUERY_RUNS, NULL);
    while (sql_next(run)) {
        int v = samples_find(samples->variants, query_text(run, 0));
        int p = samples_find(samples->points, query_text(run, 1));
        int64_t number = sqlite3_column_int64(run, 2) - plan->first_replication;
        if (v >= 0 && p >= 0 && number >= wanted[(guint)v * samples->points->len + (guint)p])
            g_string_append_printf(ids, ",%lld", sqlite3_column_int64(run, 3));
    }
    return ids->len ? g_strdup(ids->str + 1) : NULL;
}

/* A resumed search finds the runs of its later rounds.  They would change the intervals of this one, which use all runs
 * of a setting to tell what can go wrong. */
static Samples *read_wanted_runs(const Tuner *tuner, const Outcome *outcome, GError **error)
{
    SampleRange range = { .first = outcome->first, .last = outcome->last, .finished = true };
    g_autoptr(Samples) stored = samples_read(tuner->experiment.directory, range, error);
    g_autofree char *unwanted = stored ? unwanted_runs(tuner, stored) : NULL;
    if (!unwanted)
        return g_steal_pointer(&stored);

    range.without = unwanted;
    return samples_read(tuner->experiment.directory, range, error);
}

static bool run_round(Tuner *tuner, GError **error)
{
    Tuning *tuning = tuner->tuning;
    g_auto(Outcome) outcome = { 0 };
    g_clear_pointer(&tuning->samples, samples_free);
    if (!experiment_run(&tuner->experiment, &outcome, error))
        return false;
    tuner->experiment.fresh = false;
    if (outcome.problem) {
        g_propagate_error(error, g_steal_pointer(&outcome.problem));
        return false;
    }

    tuning->samples = read_wanted_runs(tuner, &outcome, error);
    if (!tuning->samples)
        return false;

    expectation_look_up(tuning->plan, tuning->samples);
    samples_add_zeros(tuning->samples, tuning->metric);
    if (!has_costs(tuning, error))
        return false;

    for (uint32_t i = 0; i < tuning->count; i++)
        judge(tuner, &tuning->settings[i]);
    qsort(tuning->settings, tuning->count, sizeof(Candidate), by_cost);
    return true;
}

/* ---- the whole search ---- */

static bool is_swept(const Plan *plan, const char *key)
{
    for (uint32_t i = 0; i < plan->axis_count; i++)
        if (strcmp(plan->axes[i].key, key) == 0)
            return true;
    return false;
}

bool tuning_check_cost(const Plan *plan, const char *metric, GError **error)
{
    if (!metric_find(metric) && !is_swept(plan, metric)) {
        g_autoptr(GPtrArray) names = metrics_of_scenario(plan->layers);
        for (uint32_t i = 0; i < plan->axis_count; i++)
            g_ptr_array_add(names, plan->axes[i].key);
        g_autofree char *hint = metric_hint(metric, names);
        return error_set(error, SIM_ERROR_UNKNOWN, "--minimize: unknown metric '%s'%s%s", metric,
                         plan->axis_count ? ", and no key of [sweep]" : "", hint);
    }

    if (samples_measures_machine(metric))
        return error_set(error, SIM_ERROR_RANGE,
                         "--minimize: '%s' measures this machine, not the setting; use a "
                         "metric such as messages",
                         metric);
    return true;
}

static bool can_search(const Plan *plan, const char *metric, GError **error)
{
    if (!tuning_check_cost(plan, metric, error))
        return false;
    if (!plan->expects->len)
        return error_set(error, SIM_ERROR_RESULT,
                         "%s: there is no goal to meet; add one, for example\n"
                         "  [expect goal]\n  metric = delivery_ratio\n  op = ge\n  value = 99 %%",
                         plan->path);

    for (uint64_t i = 0; i < numbering_groups(plan); i++)
        if (plan->scenarios[i]->settings.run_on == RUN_ON_SOCKETS)
            return error_set(error, SIM_ERROR_RESULT,
                             "%s: runs on sockets take real time and do not repeat; tune in "
                             "the simulator, with --set scenario.run-on=simulator",
                             plan->path);
    return true;
}

static bool search(const Experiment *experiment, Plan *plan, Tuning *out, GError **error)
{
    enum { REPLICATIONS_MOST = 100000 };
    uint32_t count = plan->variant_count * plan->point_count;
    g_autofree uint32_t *wanted = g_new0(uint32_t, count);
    Tuner tuner = { .tuning = out, .experiment = *experiment, .wanted = wanted, .asked = plan->replications };
    tuner.most = CLAMP(plan->replications_max, FIRST_RUNS, REPLICATIONS_MOST);
    tuner.exact_runs = MIN(MAX(tuner.asked, EXACT_RUNS), tuner.most);
    tuner.experiment.wanted = wanted;
    plan->precision = NAN;

    out->settings = g_new0(Candidate, count);
    out->count = count;
    for (uint32_t i = 0; i < count; i++) {
        out->settings[i] =
            (Candidate){ .variant = i / plan->point_count, .point = i % plan->point_count, .most = tuner.most };
        want(&tuner, &out->settings[i], FIRST_RUNS);
    }

    do {
        out->runs = plan->replications = 0;
        for (uint32_t i = 0; i < count; i++) {
            out->runs += wanted[i];
            plan->replications = MAX(plan->replications, wanted[i]);
        }
        if (!run_round(&tuner, error))
            return false;
    } while (plan_round(&tuner));

    if (out->best)
        out->best_at = out->of_key ? tuning_key_value(out, out->best)->at : out->best->cost.value;
    return true;
}

/* True if a setting was held back because a goal on a p99 or a maximum needs more cases than other goals do. */
static bool lacks_only_tail(const Tuning *tuning)
{
    for (const Candidate *s = tuning->settings; s < tuning->settings + tuning->count; s++)
        if (s->cases.count && expectation_cases(s->goal->metric) > EXPECTATION_CASES &&
            !(s->cases.high < EXPECTATION_CASES))
            return true;
    return false;
}

/* True if a setting was held back only in favour of settings without overload. */
static bool has_last_resort(const Tuning *tuning)
{
    for (const Candidate *s = tuning->settings; s < tuning->settings + tuning->count; s++)
        if (s->state == CANDIDATE_OVERLOADED && !falls_behind(tuning, s))
            return true;
    return false;
}

/* Lowers the demands after a search without a winner.  Returns false if this cannot help. */
static bool relax(Tuning *tuning)
{
    if (!tuning->allows_bounds && tuning_open_cost(tuning)) {
        tuning->allows_bounds = true;
        return true;
    }
    if (!tuning->allows_overload && has_last_resort(tuning)) {
        tuning->allows_overload = true;
        return true;
    }
    if (tuning->lenient || !lacks_only_tail(tuning))
        return false;

    tuning->lenient = true;
    tuning->allows_overload = false;
    return true;
}

bool tuning_search(const Experiment *experiment, Plan *plan, const char *metric, Tuning *out, GError **error)
{
    uint32_t replications = plan->replications;
    *out = (Tuning){ .plan = plan, .metric = metric, .of_key = is_swept(plan, metric) };
    if (!can_search(plan, metric, error) || !search(experiment, plan, out, error))
        return false;

    Experiment again = *experiment;
    again.fresh = false;
    while (!out->best && relax(out)) {
        tuning_clear(out);
        plan->replications = replications;
        if (!search(&again, plan, out, error))
            return false;
    }
    return true;
}

void tuning_clear(Tuning *tuning)
{
    g_clear_pointer(&tuning->settings, g_free);
    g_clear_pointer(&tuning->samples, samples_free);
}
