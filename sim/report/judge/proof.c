/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/proof.h"

#include <math.h>

#include "core/error.h"
#include "core/metric_text.h"
#include "report/format/layout.h"
#include "report/stored/validity.h"
#include "report/judge/causes.h"
#include "report/judge/comparison.h"
#include "report/judge/goal_parts.h"
#include "report/judge/more_runs.h"
#include "report/stored/estimator.h"
#include "scenario/metrics.h"
#include "scenario/place.h"

enum { MOST_REASONS = 3 }; /* the note only names an expectation with a further or a repeated one */

bool goal_is_exact(const Expect *goal)
{
    bool share = measure_is_share(goal->metric), all = share && goal->value == 1;
    if (goal->against || !(share || measure_better(goal->metric) == BETTER_LOWER))
        return false;

    if (goal->op == EXPECT_EQ)
        return goal->value == 0 || all;
    if (goal->op == EXPECT_WITHIN)
        return all || goal->high == 0;
    return (goal->op == EXPECT_GE && all) || (goal->op == EXPECT_LE && goal->value == 0);
}

double goal_miss_bound(size_t runs)
{
    return 1 - pow(1 - SAMPLES_CONFIDENCE, 1.0 / (double)runs);
}

/* Student's interval can reach below 0, although the metric cannot.  That of a share has no such excess. */
static double lowest_possible(const Expect *goal, const Estimate *estimate)
{
    bool may_be_negative = goal->against || estimate->least < 0 || !measure_is_built_in(goal->metric) ||
                           metric_text(measure_find(goal->metric), METRIC_SIGNED);
    return estimate->low < 0 && !may_be_negative ? 0 : estimate->low;
}

/* True if all values of the confidence interval meet the goal, except negative ones that the metric cannot have. */
static bool goal_interval_meets(const Expect *goal, const Estimate *estimate)
{
    double low = lowest_possible(goal, estimate);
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

static Doubt doubt_of(const Expect *expect, const Samples *samples, const RowVerdict *verdict)
{
    RowId row = verdict->row;
    if (goal_lacks_windows(expect, samples, row))
        return DOUBT_NO_WINDOWS;
    if (expectation_rests_on_bound(expect, samples, row))
        return DOUBT_BOUND;
    if (expect->against)
        return doubt_of_difference(expect, samples, row);

    bool needs_proof = expect->op != EXPECT_EQ;
    if (needs_proof && !chance_is_excluded(&verdict->goal, &verdict->judged, is_deterministic(expect, samples, row)))
        return DOUBT_CHANCE;
    if (runs_for_rare_failure(expect, samples, row) > 0)
        return DOUBT_RARE_FAILURE;
    return runs_for_time(expect, samples, row) > 0 ? DOUBT_SLOW_RUN : DOUBT_NONE;
}

/* Only the miss of a limit on one side can be proven. */
static void judge_miss(Judgement *judgement, const Samples *samples)
{
    static const int opposites[] = {
        [EXPECT_LT] = EXPECT_GE, [EXPECT_LE] = EXPECT_GT, [EXPECT_GT] = EXPECT_LE, [EXPECT_GE] = EXPECT_LT
    };
    const Expect *limit = judgement->expect, *goal = &judgement->verdict.goal;
    if (limit->op < EXPECT_LT || limit->op > EXPECT_GE || limit->against)
        return;

    Expect miss = *goal;
    miss.op = opposites[goal->op];
    RowId row = judgement->verdict.row;
    const Estimate *observed = &judgement->verdict.judged;

    /* One run with a miss refutes an exact goal, and one period without an end any upper limit. */
    bool is_refuted =
        goal_is_exact(goal) || expectation_holds(goal, observed->value) || goal_interval_meets(&miss, observed);
    if (observed->count < 2)
        is_refuted = observed->exact || is_deterministic(limit, samples, row);

    judgement->rests_on_bound = expectation_rests_on_bound(&miss, samples, row);
    judgement->is_proven = is_refuted && !judgement->rests_on_bound;
}

/* Counts the runs that would prove a minimum share of trials. */
static void count_runs_for_share(Judgement *judgement, const Samples *samples, const GArray *runs)
{
    const Expect *goal = &judgement->verdict.goal;
    const Estimate *share = &judgement->verdict.judged;
    double trials = runs_trials(goal->metric, runs);
    bool has_minimum = goal->op == EXPECT_GE || goal->op == EXPECT_GT || goal->op == EXPECT_WITHIN;
    if (!(trials > 0) || !has_minimum || goal->value >= 1 || !(share->low < goal->value))
        return;

    Exposure exposure = verdict_exposure(samples, &judgement->verdict);
    double needed = runs_needed_for(goal->metric, share, trials, &exposure, goal->value);
    judgement->runs_needed = fmax(needed, (double)share->count + 1);

    /* Runs with a few misses have sampled their cost, and can prove more than perfect ones. */
    Estimate perfect = { .count = share->count, .value = 1 };
    judgement->runs_least =
        fmin(runs_needed_for(goal->metric, &perfect, trials, &exposure, goal->value), judgement->runs_needed);
}

/* For an interval that reaches beyond the limit. */
static void weigh_chance(Judgement *judgement, const Samples *samples)
{
    const RowVerdict *verdict = &judgement->verdict;
    const Expect *goal = &verdict->goal;
    g_autoptr(GArray) runs = verdict_runs(judgement->expect, samples, verdict);
    count_runs_for_share(judgement, samples, runs);

    Estimate seen = runs_estimate(goal->metric, runs, goal->pooled, NULL, samples->confidence);
    if (measure_is_share(goal->metric))
        seen = estimate_of_share(seen, samples->confidence);

    bool are_too_few = seen.count < 2 || judgement->runs_least > (double)seen.count;
    judgement->is_too_close = verdict->holds && !are_too_few && !goal_interval_meets(goal, &seen);
}

static Judgement judge_part(const Expect *goal, const Samples *samples, const RowVerdict *verdict)
{
    const Expect *expect = verdict->is_of_cases ? &verdict->goal : goal;
    RowId row = verdict->row;
    Judgement judgement = { .expect = expect, .verdict = *verdict };
    if (!verdict->judged.count)
        return judgement;

    Doubt doubt = judgement.doubt = verdict->holds ? doubt_of(expect, samples, verdict) : DOUBT_NONE;
    judgement.is_proven = verdict->holds && doubt == DOUBT_NONE;
    judgement.rests_on_bound = doubt == DOUBT_BOUND;
    if (!verdict->holds)
        judge_miss(&judgement, samples);

    if (doubt == DOUBT_CHANCE || (!verdict->holds && !expect->against))
        weigh_chance(&judgement, samples);
    else if (doubt == DOUBT_SLOW_RUN)
        judgement.runs_least = judgement.runs_needed = runs_for_time(expect, samples, row);
    else if (doubt == DOUBT_RARE_FAILURE)
        judgement.runs_least = judgement.runs_needed = runs_for_rare_failure(expect, samples, row);
    else if (doubt == DOUBT_EQUAL_PAIRS)
        judgement.runs_least = judgement.runs_needed = MIN_CONSTANT_PAIRS;
    return judgement;
}

static bool is_graver(const Judgement *one, const Judgement *other)
{
    return one->doubt > other->doubt || (one->doubt == other->doubt && one->runs_needed > other->runs_needed);
}

/* One proven miss of a part is enough, but meeting the goal needs a proof of each. */
Judgement goal_judge(const Expect *expect, const Samples *samples, RowId row)
{
    GoalParts parts = goal_parts(expect, samples, row);
    const RowVerdict *worst = goal_parts_worst(expect, &parts);
    Judgement deciding = judge_part(expect, samples, worst);

    for (const RowVerdict *part = parts.list; part < parts.list + parts.count; part++) {
        if (part == worst || part->holds != worst->holds)
            continue;

        Judgement own = judge_part(expect, samples, part);
        if (worst->holds && is_graver(&own, &deciding))
            deciding = own;
        if (!worst->holds && own.is_proven) {
            deciding.is_proven = true;
            deciding.rests_on_bound = false;
        }
    }

    /* The doubt can be about another part than the value that is quoted. */
    deciding.expect = expect;
    deciding.verdict.metric = worst->metric;
    deciding.verdict.observed = worst->observed;
    deciding.verdict.is_of_window = worst->is_of_window;
    return deciding;
}

bool judgement_lacks_runs(const Judgement *judgement)
{
    return judgement->doubt != DOUBT_NONE && judgement->doubt < DOUBT_PENDING;
}

/* ---- all rows ---- */

size_t proof_random_runs(const Expect *goal, const Samples *samples, RowId row)
{
    if (!goal_is_exact(goal) || is_deterministic(goal, samples, row))
        return 0;

    Estimate observed = expectation_in_row(goal, samples, row).observed;
    return observed.exact || observed.count < 2 ? 0 : observed.count;
}

void proof_judge(const Plan *plan, Samples *samples, GArray *verdicts)
{
    g_free(samples->goal_needs);
    samples->goal_needs = g_new0(GoalNeed, row_count(samples));

    for (guint k = 0; k < verdicts->len; k++) {
        Verdict *verdict = &g_array_index(verdicts, Verdict, k);
        Judgement gravest = { .doubt = DOUBT_NONE };
        for (uint32_t i = 0; i < plan->variant_count * plan->point_count; i++) {
            RowId row;
            if (!expectation_finds_row(verdict->expect, plan, samples, i, &row))
                continue;

            Judgement judgement = goal_judge(verdict->expect, samples, row);
            GoalNeed *need = &samples->goal_needs[row_index(samples, row)];
            need->is_met |= judgement.verdict.holds;
            if (is_graver(&judgement, &gravest))
                gravest = judgement;
            if (!verdict->holds || !judgement_lacks_runs(&judgement))
                continue;

            need->lacks_runs = true;
            if (isfinite(judgement.runs_needed))
                need->runs = fmax(need->runs, judgement.runs_needed);
        }
        verdict->is_proven = verdict->holds && gravest.doubt == DOUBT_NONE;
        verdict->most_doubtful = gravest.verdict.row;
    }
}

/* ---- the note; free all texts ---- */

char *judgement_reason(const Judgement *judgement, bool names_runs_needed)
{
    const Expect *expect = judgement->expect;
    const Estimate *observed = &judgement->verdict.judged;
    const Expect *goal = &judgement->verdict.goal;
    if (judgement->doubt == DOUBT_NO_WINDOWS)
        return g_strdup("runs from before 2.2.0 lack the worst window; to repeat them, use `run --update`");
    if (judgement->doubt == DOUBT_BOUND)
        return g_strdup_printf("%s%s " ONLY_LOWER_BOUND, expect->metric, expect->against ? " of one variant" : "");
    if (judgement->doubt == DOUBT_PENDING)
        return g_strdup("deliveries were still pending at the end; use a longer run");
    if (judgement->doubt == DOUBT_EQUAL_PAIRS)
        return g_strdup_printf("%zu equal differences may be chance", observed->count);
    if (judgement->doubt == DOUBT_SLOW_RUN)
        return g_strdup("a rare run can be far slower than the interval shows");
    if (judgement->doubt == DOUBT_RARE_FAILURE)
        return g_strdup("so few runs may lack a rare failure");
    if (observed->count < 2)
        return g_strdup("a single run gives no proof");
    if (judgement->doubt == DOUBT_MOVE || isnan(observed->low))
        return g_strdup("so few runs may lack the timeout that moves a client to another server");
    if (judgement->runs_needed > 0)
        return delivery_support_text(observed, goal->value, names_runs_needed ? judgement->runs_needed : 0);
    if (expectation_limits_maximum(goal))
        return g_strdup("another run may well have a higher maximum");

    /* As in the tables, the interval ends at 0 if no run is negative, unless its part below 0 causes the doubt. */
    double lowest = lowest_possible(goal, observed);
    bool ends_at_zero =
        lowest < 0 && observed->least >= 0 && expectation_holds(goal, 0) == expectation_holds(goal, lowest);
    g_autofree char *low = digits_format("%.15g", ends_at_zero ? 0 : expectation_rounded(goal, lowest, 4));
    g_autofree char *high = digits_format("%.15g", expectation_rounded(goal, observed->high, 4));
    return g_strdup_printf("the 95 %% confidence interval of %s is %s to %s",
                           judgement->verdict.is_of_share ? "the share in time" : goal->metric, low, high);
}

char *proof_note(const Plan *plan, const Samples *samples, const GArray *verdicts)
{
    g_autoptr(GString) text = g_string_new("");
    g_autoptr(GPtrArray) reasons = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) others = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < verdicts->len; i++) {
        const Verdict *verdict = &g_array_index(verdicts, Verdict, i);
        if (!verdict->holds || verdict->is_proven)
            continue;

        Judgement gravest = goal_judge(verdict->expect, samples, verdict->most_doubtful);
        g_autofree char *reason = judgement_reason(&gravest, false);
        g_autofree char *title = plan_goal_title(plan, verdict->expect);
        if (reasons->len == MOST_REASONS || g_ptr_array_find_with_equal_func(reasons, reason, g_str_equal, NULL)) {
            g_ptr_array_add(others, g_strdup_printf("[%s]", title));
            continue;
        }

        g_autofree char *place = plan_goal_place(plan, verdict->expect);
        if (reasons->len)
            g_string_append_printf(text, ".  Nor is [%s]", title);
        else
            g_string_printf(text, "%s is met, but not proven", place);

        RowId row = gravest.verdict.row;
        g_autofree char *setting = cause_setting_text(samples, (int)row.variant, (int)row.point);
        g_string_append_printf(text, "%s%s: %s", *setting ? " for " : "", setting, reason);
        g_ptr_array_add(reasons, g_steal_pointer(&reason));
    }

    g_autofree char *rest = layout_list(others);
    if (others->len)
        g_string_append_printf(text, ".  Nor %s %s", others->len > 1 ? "are" : "is", rest);

    bool asks = goals_lack_runs(samples) && outage_runs_needed(samples) == 0;
    g_autofree char *request = text->len && asks ? more_runs_request(samples, 0) : NULL;
    if (request)
        g_string_append_printf(text, "; %s", request);
    return text->len ? error_text(text->str) : NULL;
}
