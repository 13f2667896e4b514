/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/sentences.h"

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "core/error.h"
#include "core/intern.h"
#include "core/metric_text.h"
#include "report/format/layout.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/causes.h"
#include "report/judge/flaw.h"
#include "report/judge/more_runs.h"
#include "report/stored/absence.h"
#include "report/stored/headline.h"
#include "report/stored/lower_bound.h"
#include "report/stored/row_facts.h"
#include "report/stored/sweep.h"
#include "scenario/failure_times.h"
#include "scenario/own/own.h"
#include "scenario/place.h"

enum { MOST_REASONS = 3 }; /* the note only names an expectation with a further or a repeated one */

/* ---- one condition ---- */

const char *condition_scope(const Samples *samples, const GoalCondition *condition)
{
    if (!condition->is_of_window)
        return headline_has_window(samples) ? " in the whole stream" : "";

    return intern_taken(g_strconcat(" in the ", headline_window_words(samples), NULL));
}

/* 98.97 % must not be printed as the 99 % that it misses. */
static char *percent_text(const GoalCondition *condition)
{
    return digits_format("%.12g", 100 * expectation_rounded(&condition->goal, condition->judged.value, 3));
}

char *goal_share_text(const Expect *goal, const GoalCondition *condition)
{
    if (!(condition->is_of_share || condition->is_of_cases) || isnan(condition->judged.value))
        return NULL;

    g_autofree char *percent = percent_text(condition);
    if (condition->is_of_cases)
        return g_strdup_printf("%s %% %s", percent,
                               is_delivery_ratio(condition->goal.metric) ? "arrive" : "of the observations count");

    g_autofree char *limit = digits_format("%.12g", goal_most(goal));
    return g_strdup_printf("%s %% arrive %s %s ms", percent, goal->op == EXPECT_LT ? "in less than" : "within", limit);
}

char *condition_share_cell(const GoalCondition *condition)
{
    const char *of_cases = is_delivery_ratio(condition->goal.metric) ? "arrive" : "count";
    g_autofree char *percent = percent_text(condition);
    return g_strdup_printf("%s" NO_BREAK "%% %s", percent, condition->is_of_cases ? of_cases : "in time");
}

char *expectation_unended_text(const Expect *expect, const Samples *samples, const GoalCondition *condition)
{
    if (!condition->lacks_end)
        return NULL;

    RowId row = condition->row;
    Unended unended = expectation_unended(expect, samples, row);
    if (!unended.runs)
        return g_strdup("the mean was still growing when the stream ended");

    return g_strdup_printf("%u of %u runs %s", unended.runs, row_facts(samples, row)->runs,
                           metric_text(measure_find(expect->metric), METRIC_UNENDED));
}

/* ---- missed goals ---- */

char *verdict_window_text(const Verdict *verdict, const Samples *samples, const char *setting)
{
    const Expect *expect = verdict->expect;
    const GoalCondition *whole = &verdict->whole;
    g_autofree char *value = condition_needs_share(expect, whole)
                                 ? goal_share_text(expect, whole)
                                 : measure_value(expect->metric, whole->observed.value);
    return g_strdup_printf(
        "\"%s\" is missed only in the %s%s (whole stream: %s). To judge only the whole stream, write "
        "period" NO_BREAK "=" NO_BREAK "whole-stream.",
        expect->name, headline_window_words(samples), setting, value);
}

/* The expected value in a form for users: "< 0.9" or "0.2 to 0.4". */
static char *expectation_text(const Expect *expect)
{
    g_autofree char *low = format_number(expect->value), *high = format_number(expect->high);
    return g_strconcat(expectation_sign(expect), low, expect->op == EXPECT_WITHIN ? " to " : NULL, high, NULL);
}

/* True if the expectation is about a cost that lacks rounds, in this variant or in that of `against`. */
static bool has_cut_cost(const Expect *expect, const Samples *samples, RowId row)
{
    int against = expect->against ? samples_find(samples->variants, expect->against) : -1;
    return row_bound(samples, row, expect->metric) == BOUND_ROUNDS_LEFT ||
           (against >= 0 &&
            row_bound(samples, (RowId){ (guint)against, row.point }, expect->metric) == BOUND_ROUNDS_LEFT);
}

/* Appends the variant and the sweep point of a verdict.  Keys are shortened: "fraction = 0.2". */
static void append_setting(GString *text, const Samples *samples, const Goal *goal)
{
    int point = samples_find(samples->points, goal->point);
    g_string_append_printf(text, " (variant %s", goal->variant);
    for (guint i = 0; point >= 0 && i < samples->keys->len; i++) {
        const char *key = sweep_unique_name(samples, i);
        g_string_append_printf(text, ", %s = %s", key, sweep_value(samples, (guint)point, i)->raw);
    }
    g_string_append_c(text, ')');
}

/* Returns the confidence interval of a difference between variants as text; "" for other expectations. */
static char *interval_text(const Goal *goal)
{
    const Estimate *difference = &goal->quoted.observed;
    if (!goal->expect->against || difference->low == difference->high)
        return g_strdup("");
    if (isnan(difference->low))
        return g_strdup(" (one run gives no confidence interval)");
    g_autofree char *low = digits_format("%.3g", difference->low), *high = digits_format("%.3g", difference->high);
    return g_strdup_printf(" (95 %% confidence interval %s to %s)", low, high);
}

/* Returns NULL unless the name stands for the metrics of several sections.  Free the text. */
static char *ambiguity_text(const Samples *samples, const Expect *expect)
{
    g_autoptr(GArray) found = g_array_new(FALSE, FALSE, sizeof(guint));
    if (!expectation_find_metrics(expect, samples, found) || found->len == 1)
        return NULL;

    return g_strdup_printf("has a value for each of %u sections (name one, as in %s)", found->len,
                           samples_metric(samples, g_array_index(found, guint, 0)));
}

/* Says why a verdict has no value, such as "has no value (no receiver)".  Free the text. */
static char *absence_text(const Samples *samples, const Goal *goal)
{
    const Expect *expect = goal->expect;
    if (goal->quoted.lacks_receivers)
        return g_strdup("has no value (the failures leave no receiver)");

    char *ambiguity = ambiguity_text(samples, expect);
    if (ambiguity)
        return ambiguity;

    const char *variants[] = { goal->variant, expect->against };
    for (size_t i = 0; i < G_N_ELEMENTS(variants) && variants[i]; i++) {
        RowId row;
        if (!samples_find_row(samples, variants[i], goal->point, &row))
            continue;
        if (!i && expectation_subtracts_bound(expect, samples, row))
            return g_strdup("has no value, because the end of the run makes one time a lower bound");

        const char *ratio = is_delivery_ratio(expect->metric) ? goal->quoted.metric : headline_metric(samples);
        const char *reason = absence_reason(samples, row, ratio);
        if (reason)
            return g_strdup_printf("has no value (%s%s%s)", reason, i ? " in " : "", i ? variants[i] : "");
    }
    return g_strdup("has no data");
}

GError *goals_error(const Goals *goals, bool follows_table)
{
    const Plan *plan = goals->plan;
    const Samples *samples = goals->samples;
    g_autoptr(GString) text = g_string_new("");
    g_autoptr(GPtrArray) missed = g_ptr_array_new();
    FOR_POINTERS (const Goal, goal, goals->all) {
        if (goal->holds)
            continue;
        double value = goal->quoted.observed.value;
        if (follows_table && goal->is_criterion && goals->form_table && !isnan(value)) {
            g_ptr_array_add(missed, goal->expect->name);
            continue;
        }

        g_autofree char *observed = digits_format("%.15g", expectation_rounded(goal->expect, value, 6));
        g_autofree char *expected = expectation_text(goal->expect), *interval = interval_text(goal);
        g_autofree char *place = plan_goal_place(plan, goal->expect);
        g_string_append_printf(text, "%s%s %s ", text->len ? "\n" : "", place, goal->expect->metric);
        if (expectation_has_mean_cost(goal->expect, samples))
            g_string_append(text, "(mean of the runs) ");
        if (expectation_limits_maximum(goal->expect))
            g_string_append(text, "(all runs) ");
        if (goal->quoted.is_of_window)
            g_string_append_printf(text, "%s ", condition_scope(samples, &goal->quoted) + 1);
        if (goal->expect->against)
            g_string_append_printf(text, "difference to %s ", goal->expect->against);
        g_autofree char *absence = isnan(value) ? absence_text(samples, goal) : NULL;
        g_autofree char *unended = expectation_unended_text(goal->expect, samples, &goal->quoted);
        g_autofree char *late = goal_share_text(goal->expect, &goal->quoted);
        double minimum = goal->quoted.goal.value;
        if (unended)
            g_string_append_printf(text, "has no upper limit, because %s; expected %s", unended, expected);
        else if (absence)
            g_string_append_printf(text, "%s, expected %s", absence, expected);
        else if (late)
            g_string_append_printf(text, "is not met: %s; expected %.12g %%", late, 100 * minimum);
        else
            g_string_append_printf(text, "is %s%s, expected %s", observed, interval, expected);
        if (goal->variant)
            append_setting(text, samples, goal);
        if (goal->quoted.is_of_cases)
            g_string_append_printf(text, "; to accept fewer, add an [expect] for %s",
                                   expectation_share(goal->expect, samples, goal->quoted.row));
        if (!absence && has_cut_cost(goal->expect, samples, goal->quoted.row))
            g_string_append_printf(text, "; %s cost " ONLY_LOWER_BOUND, goal->expect->against ? "at least one" : "the");
    }

    if (missed->len) {
        g_autofree char *files = plan_files_text(plan), *names = layout_list(missed);
        g_string_append_printf(text, "%s%s: %s the goal%s %s", text->len ? "\n" : "", files,
                               samples->variants->len > 1 ? "not all variants meet" : "the results miss",
                               missed->len > 1 ? "s" : "", names);
    }
    return text->len ? g_error_new_literal(SIM_ERROR, SIM_ERROR_EXPECTATION, text->str) : NULL;
}

/* ---- doubts ---- */

char *verdict_reason(const Verdict *verdict, bool names_runs_needed)
{
    const Expect *expect = verdict->expect;
    const Estimate *observed = &verdict->deciding.judged;
    const Expect *goal = &verdict->deciding.goal;
    if (verdict->doubt == DOUBT_NO_WINDOWS)
        return g_strdup("runs of an earlier release lack what the goal needs; to repeat them, use `run --update`");
    if (verdict->doubt == DOUBT_BOUND)
        return g_strdup_printf("%s%s " ONLY_LOWER_BOUND, expect->metric, expect->against ? " of one variant" : "");
    if (verdict->doubt == DOUBT_PENDING)
        return g_strdup("deliveries were still pending at the end; use a longer run");
    if (verdict->doubt == DOUBT_EQUAL_PAIRS)
        return g_strdup_printf("%zu equal differences may be chance", observed->count);
    if (verdict->doubt == DOUBT_SLOW_RUN)
        return g_strdup("a rare run can be far slower than the interval shows");
    if (verdict->doubt == DOUBT_RARE_FAILURE)
        return g_strdup("so few runs may lack a rare failure");
    if (observed->count < 2)
        return g_strdup("a single run gives no proof");
    if (verdict->doubt == DOUBT_MOVE || isnan(observed->low))
        return g_strdup("so few runs may lack the timeout that moves a client to another server");
    if (verdict->runs_needed > 0)
        return delivery_support_text(observed, goal->value, names_runs_needed ? verdict->runs_needed : 0);
    if (expectation_limits_maximum(goal))
        return g_strdup("another run may well have a higher maximum");

    /* As in the tables, the interval ends at 0 if no run is negative, unless its part below 0 causes the doubt. */
    double lowest = goal_lowest_possible(goal, observed);
    bool ends_at_zero =
        lowest < 0 && observed->least >= 0 && expectation_holds(goal, 0) == expectation_holds(goal, lowest);
    g_autofree char *low = digits_format("%.15g", ends_at_zero ? 0 : expectation_rounded(goal, lowest, 4));
    g_autofree char *high = digits_format("%.15g", expectation_rounded(goal, observed->high, 4));
    return g_strdup_printf("the 95 %% confidence interval of %s is %s to %s",
                           verdict->deciding.is_of_share ? "the share in time" : goal->metric, low, high);
}

/* Returns the one note on all goals that are "met, but not proven", or NULL. */
static char *proof_note(const Goals *goals)
{
    const Plan *plan = goals->plan;
    const Samples *samples = goals->samples;
    g_autoptr(GString) text = g_string_new("");
    g_autoptr(GPtrArray) reasons = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) others = g_ptr_array_new_with_free_func(g_free);
    FOR_POINTERS (const Goal, goal, goals->all) {
        if (!goal->doubtful)
            continue;

        g_autofree char *reason = verdict_reason(goal->doubtful, false);
        g_autofree char *title = plan_goal_title(plan, goal->expect);
        if (reasons->len == MOST_REASONS || g_ptr_array_find_with_equal_func(reasons, reason, g_str_equal, NULL)) {
            g_ptr_array_add(others, g_strdup_printf("[%s]", title));
            continue;
        }

        g_autofree char *place = plan_goal_place(plan, goal->expect);
        if (reasons->len)
            g_string_append_printf(text, ".  Nor is [%s]", title);
        else
            g_string_printf(text, "%s is met, but not proven", place);

        RowId row = goal->doubtful->worst.row;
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

/* ---- metrics that count only some cases ---- */

/* Returns the note for the setting that meets the expectation with the fewest cases; NULL if all have enough.  Only an
 * expectation that is no limit can be met so. */
static char *cases_note(const Goals *goals, const Goal *goal)
{
    const Expect *expect = goal->expect;
    const Plan *plan = goals->plan;
    const Samples *samples = goals->samples;
    Goal fewest = { 0 };
    double least = 1;
    const char *name = NULL;
    for (uint32_t i = 0; i < plan->variant_count * plan->point_count; i++) {
        uint32_t v = i / plan->point_count, p = i % plan->point_count;
        RowId row;
        const char *share =
            expectation_finds_row(expect, plan, samples, i, &row) ? expectation_share(expect, samples, row) : NULL;
        double cases = share ? samples_named(samples, row, share).value : NAN;
        if (!(cases < expectation_cases(expect->metric) - 1e-9) || cases >= least ||
            !goal_verdict(goals, goal, row)->worst.holds)
            continue;

        fewest = (Goal){ .variant = plan->variants[v], .point = plan->points[p].json };
        least = cases;
        name = share;
    }
    if (!name)
        return NULL;
    g_autofree char *percent = digits_format("%.3g", floor(1000 * least + 1e-6) / 10);
    g_autoptr(GString) text = g_string_new("");
    g_autofree char *place = plan_goal_place(plan, expect);
    g_string_printf(text, "%s is met, but %s counts only %s %% of the observations", place, expect->metric, percent);
    if (plan->variant_count * plan->point_count > 1)
        append_setting(text, samples, &fewest);
    g_string_append_printf(text, "; add an [expect] for %s", name);
    return error_text(text->str);
}

/* ---- windows with few publications ---- */

static double expected_by(const Samples *samples, RowId row, const char *ratio, const Expect *goal)
{
    return samples_sums(samples, row, measure_of_same_part(ratio, goal->metric)).denominator;
}

/* Returns the note on a workload or group that publishes rarely; NULL if there is none.  That on the whole stream needs no
 * results (scenario/events.c). */
static char *rate_note(const Goals *goals, const Goal *goal)
{
    const Samples *samples = goals->samples;
    const Expect *expect = goal->expect;
    FOR_ROWS (row, samples) {
        if (!goal_verdict(goals, goal, row) || !goal_uses_windows(expect, samples, row))
            continue;

        double own = samples_value(samples, row, measure_of_same_part("publications", expect->metric));
        double in_window = own * expected_by(samples, row, HEADLINE_WORST, expect) /
                           expected_by(samples, row, "delivery_ratio", expect);
        if (own == samples_value(samples, row, "publications") ||
            !(round(in_window) < MIN(WINDOW_PUBLICATIONS, round(own))))
            continue;

        g_autofree char *place = plan_goal_place(goals->plan, expect);
        g_autofree char *text = g_strdup_printf(
            "%s has fewer than %d publications in a window, so single ones decide the %s; write period = whole-stream, or a "
            "longer worst-window in [scenario]",
            place, WINDOW_PUBLICATIONS, headline_window_words(samples));
        return error_text(text);
    }
    return NULL;
}

/* ---- metrics without a value ---- */

/* Returns the note for a section that names a metric which no run has, with the forms of it that the runs have. */
static char *absence_note(const Plan *plan, const Samples *samples, const char *kind, const char *name,
                          const char *metric)
{
    enum { MOST_FORMS = 6 };
    g_autoptr(GString) text = g_string_new("");
    g_autofree char *files = plan_files_text(plan);
    g_string_printf(text, "%s: [%s %s] has no value, because no run has one for %s", files, kind, name, metric);
    size_t length = strcspn(metric, "[");
    for (guint m = 0, forms = 0; m < samples->metrics->len && forms <= MOST_FORMS; m++) {
        const char *other = samples_metric(samples, m);
        if (strcspn(other, "[") != length || strncmp(other, metric, length) != 0 || !samples_has_value(samples, other))
            continue;
        g_string_append_printf(text, "%s%s", forms ? ", " : "; the runs have ", forms < MOST_FORMS ? other : "…");
        forms++;
    }
    return error_text(text->str);
}

static void add_absences(const Plan *plan, const Samples *samples, GPtrArray *notes)
{
    const GPtrArray *ratios = plan->scenarios[0]->ratios;
    for (guint i = 0; ratios && i < ratios->len; i++) {
        const Ratio *ratio = ratios->pdata[i];
        const char *operand = samples_has_value(samples, ratio->of) && !ratio->per_second ? ratio->per : ratio->of;
        if (!samples_has_value(samples, operand))
            g_ptr_array_add(notes, absence_note(plan, samples, "metric", ratio->name, operand));
    }
    FOR_POINTERS (const Expect, expect, plan->expects)
        if (strchr(expect->metric, '[') && !samples_has_value(samples, expect->metric))
            g_ptr_array_add(notes, absence_note(plan, samples, "expect", expect->name, expect->metric));
}

GPtrArray *goals_notes(const Goals *goals)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < goals->all->len; i++) {
        char *note = cases_note(goals, goals->all->pdata[i]) ?: rate_note(goals, goals->all->pdata[i]);
        if (note)
            g_ptr_array_add(notes, note);
    }

    char *note = proof_note(goals);
    if (note)
        g_ptr_array_add(notes, note);
    if (goals->samples->metrics->len)
        add_absences(goals->plan, goals->samples, notes);
    return notes;
}
