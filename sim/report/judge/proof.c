/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/proof.h"

#include <math.h>

#include "core/error.h"
#include "core/metric_text.h"
#include "report/format/layout.h"
#include "report/interval/validity.h"
#include "report/judge/causes.h"
#include "report/judge/comparison.h"
#include "report/judge/more_runs.h"
#include "report/judge/time_goal.h"
#include "report/stored/estimator.h"
#include "report/stored/row_facts.h"
#include "scenario/metrics.h"
#include "scenario/place.h"

enum { MOST_REASONS = 3 }; /* the note only names an expectation with a further or a repeated one */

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

bool goal_interval_meets(const Expect *goal, const Estimate *estimate)
{
    double low = lowest_possible(goal, estimate);
    bool straddles = goal->op == EXPECT_NE && low <= goal->value && goal->value <= estimate->high;
    return expectation_holds(goal, low) && expectation_holds(goal, estimate->high) && !straddles;
}

bool goal_is_proven(const Expect *goal, const Estimate *estimate, bool is_deterministic)
{
    if (!expectation_holds(goal, estimate->value))
        return false;
    if (estimate->count < 2)
        return estimate->exact || (is_deterministic && !goal->against);
    return goal_is_exact(goal) || goal_interval_meets(goal, estimate);
}

/* ---- stored results ---- */

/* Why a row meets an expectation without proving it.  The note prefers the later reasons. */
typedef enum {
    DOUBT_NONE,
    DOUBT_SLOW_RUN,
    DOUBT_CHANCE,
    DOUBT_MOVE,
    DOUBT_EQUAL_PAIRS,
    DOUBT_PENDING,
    DOUBT_BOUND
} DoubtKind;

typedef struct {
    DoubtKind kind;
    RowVerdict verdict;
    double runs_needed; /* to prove a minimum share of trials, or for DOUBT_SLOW_RUN; else 0 */
} Doubt;

static bool is_deterministic(const Expect *expect, const Samples *samples, RowId row)
{
    return row_is_deterministic(samples, row.variant, row.point) && !metric_is_of_machine(expect->metric) &&
           samples_exposure(samples, row.variant, row.point, expect->metric).is_deterministic;
}

/* A difference holds only with its whole interval.  But that of equal differences has no width, however few they are. */
static DoubtKind doubt_of_difference(const Expect *expect, const Samples *samples, RowId row)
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
    bool has_maximum = expect->op == EXPECT_LT || expect->op == EXPECT_LE || expect->op == EXPECT_WITHIN;
    if (!has_maximum || !measure_is_time(expect->metric) || goal_is_exact(expect))
        return 0;

    double limit = expect->op == EXPECT_WITHIN ? expect->high : expect->value;
    return validity_runs_for_time(samples, row.variant, row.point, expect->metric, limit);
}

static DoubtKind doubt_kind(const Expect *expect, const Samples *samples, const RowVerdict *verdict)
{
    RowId row = verdict->row;
    if (expectation_rests_on_bound(expect, samples, row.variant, row.point))
        return DOUBT_BOUND;
    if (expect->against)
        return doubt_of_difference(expect, samples, row);

    bool needs_proof = expect->op != EXPECT_EQ;
    bool is_proven = goal_is_proven(&verdict->goal, &verdict->judged, is_deterministic(expect, samples, row));
    if (needs_proof && !is_proven)
        return DOUBT_CHANCE;
    return runs_for_time(expect, samples, row) > 0 ? DOUBT_SLOW_RUN : DOUBT_NONE;
}

bool proof_in_row(const Expect *limit, const Samples *samples, const RowVerdict *verdict)
{
    static const int opposites[] = {
        [EXPECT_LT] = EXPECT_GE, [EXPECT_LE] = EXPECT_GT, [EXPECT_GT] = EXPECT_LE, [EXPECT_GE] = EXPECT_LT
    };
    g_assert(limit->op >= EXPECT_LT && limit->op <= EXPECT_GE && !limit->against);
    if (verdict->holds)
        return doubt_kind(limit, samples, verdict) == DOUBT_NONE;

    const Expect *goal = &verdict->goal;
    Expect miss = *goal;
    miss.op = opposites[goal->op];
    RowId row = verdict->row;
    const Estimate *observed = &verdict->judged;
    if (expectation_rests_on_bound(&miss, samples, row.variant, row.point))
        return false;
    if (observed->count < 2)
        return observed->exact || is_deterministic(limit, samples, row);

    /* One run with a miss refutes an exact goal, and one period without an end any upper limit. */
    bool lacks_end = expectation_holds(goal, observed->value);
    return goal_is_exact(goal) || lacks_end || goal_interval_meets(&miss, observed);
}

size_t proof_random_runs(const Expect *goal, const Samples *samples, RowId row)
{
    if (!goal_is_exact(goal) || is_deterministic(goal, samples, row))
        return 0;

    Estimate observed = expectation_in_row(goal, samples, row).observed;
    return observed.exact || observed.count < 2 ? 0 : observed.count;
}

static double runs_to_prove(const Expect *expect, const Samples *samples, const RowVerdict *verdict)
{
    RowId row = verdict->row;
    const Expect *goal = &verdict->goal;
    g_autoptr(GArray) runs = verdict->is_of_share ? goal_shares(expect, samples, row)
                                                  : samples_runs(samples, row.variant, row.point,
                                                                 (guint)samples_find(samples->metrics, goal->metric));

    double trials = runs_trials(goal->metric, runs);
    bool has_minimum = goal->op == EXPECT_GE || goal->op == EXPECT_GT || goal->op == EXPECT_WITHIN;
    if (!(trials > 0) || !has_minimum || goal->value >= 1 || !(verdict->judged.low < goal->value))
        return 0;

    Exposure exposure = samples_exposure(samples, row.variant, row.point, goal->metric);
    double needed = runs_needed_for(goal->metric, &verdict->judged, trials, &exposure, goal->value);
    return fmax(needed, (double)verdict->judged.count + 1);
}

/* Judges the row with this index in the plan.  Returns false if the expectation does not apply to it. */
static bool doubt_of_row(const Expect *expect, const Plan *plan, const Samples *samples, uint32_t index, Doubt *doubt)
{
    RowId row;
    if (!expectation_finds_row(expect, plan, samples, index, &row))
        return false;

    *doubt = (Doubt){ .verdict = expectation_in_row(expect, samples, row) };
    if (doubt->verdict.holds) /* a search has rows without runs */
        doubt->kind = doubt_kind(expect, samples, &doubt->verdict);
    if (doubt->kind == DOUBT_CHANCE)
        doubt->runs_needed = runs_to_prove(expect, samples, &doubt->verdict);
    if (doubt->kind == DOUBT_SLOW_RUN)
        doubt->runs_needed = runs_for_time(expect, samples, doubt->verdict.row);
    if (doubt->kind == DOUBT_EQUAL_PAIRS)
        doubt->runs_needed = MIN_CONSTANT_PAIRS;
    return true;
}

/* Returns the gravest doubt of all rows, and among equal ones that which needs the most runs. */
static Doubt gravest_doubt(const Expect *expect, const Plan *plan, const Samples *samples)
{
    Doubt gravest = { .kind = DOUBT_NONE };
    for (uint32_t i = 0; i < plan->variant_count * plan->point_count; i++) {
        Doubt doubt;
        if (!doubt_of_row(expect, plan, samples, i, &doubt))
            continue;
        if (doubt.kind > gravest.kind || (doubt.kind == gravest.kind && doubt.runs_needed > gravest.runs_needed))
            gravest = doubt;
    }
    return gravest;
}

static bool runs_can_remove(const Doubt *doubt)
{
    return doubt->kind != DOUBT_NONE && doubt->kind != DOUBT_PENDING && doubt->kind != DOUBT_BOUND;
}

void proof_judge(const Plan *plan, Samples *samples, GArray *verdicts)
{
    g_free(samples->goal_needs);
    samples->goal_needs = g_new0(GoalNeed, row_count(samples));

    for (guint k = 0; k < verdicts->len; k++) {
        Verdict *verdict = &g_array_index(verdicts, Verdict, k);
        verdict->is_proven = verdict->holds;
        for (uint32_t i = 0; i < plan->variant_count * plan->point_count; i++) {
            Doubt doubt;
            if (!doubt_of_row(verdict->expect, plan, samples, i, &doubt))
                continue;

            GoalNeed *need = &samples->goal_needs[row_index(samples, doubt.verdict.row)];
            need->is_met |= doubt.verdict.holds;
            verdict->is_proven &= doubt.kind == DOUBT_NONE;
            if (!verdict->holds || !runs_can_remove(&doubt))
                continue;

            need->lacks_runs = true;
            if (isfinite(doubt.runs_needed))
                need->runs = fmax(need->runs, doubt.runs_needed);
        }
    }
}

/* ---- the note; free all texts ---- */

static char *reason_text(const Expect *expect, const Doubt *doubt)
{
    const Estimate *observed = &doubt->verdict.judged;
    const Expect *goal = &doubt->verdict.goal;
    if (doubt->kind == DOUBT_BOUND)
        return g_strdup_printf("%s%s " ONLY_LOWER_BOUND, expect->metric, expect->against ? " of one variant" : "");
    if (doubt->kind == DOUBT_PENDING)
        return g_strdup("deliveries were still pending at the end; use a longer run");
    if (doubt->kind == DOUBT_EQUAL_PAIRS)
        return g_strdup_printf("%zu equal differences may be chance", observed->count);
    if (doubt->kind == DOUBT_SLOW_RUN)
        return g_strdup("a rare run can be far slower than the interval shows");
    if (observed->count < 2)
        return g_strdup("a single run gives no proof");
    if (doubt->kind == DOUBT_MOVE || isnan(observed->low))
        return g_strdup("so few runs may lack the timeout that moves a client to another server");
    if (doubt->runs_needed > 0)
        return delivery_support_text(observed, goal->value, 0);

    /* As in the tables, the interval ends at 0 if no run is negative, unless its part below 0 causes the doubt. */
    double lowest = lowest_possible(goal, observed);
    bool ends_at_zero =
        lowest < 0 && observed->least >= 0 && expectation_holds(goal, 0) == expectation_holds(goal, lowest);
    g_autofree char *low = digits_format("%.15g", ends_at_zero ? 0 : expectation_rounded(goal, lowest, 4));
    g_autofree char *high = digits_format("%.15g", expectation_rounded(goal, observed->high, 4));
    return g_strdup_printf("the 95 %% confidence interval of %s is %s to %s",
                           doubt->verdict.is_of_share ? "the share in time" : expect->metric, low, high);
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

        Doubt doubt = gravest_doubt(verdict->expect, plan, samples);
        g_autofree char *reason = reason_text(verdict->expect, &doubt);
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

        RowId row = doubt.verdict.row;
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
