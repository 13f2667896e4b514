/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/goal_table.h"

#include <math.h>

#include "core/metric_text.h"
#include "core/strv.h"
#include "report/format/layout.h"
#include "report/judge/flaw.h"
#include "report/goal/sentences.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/sweep_mean.h"
#include "report/stored/sweep_scope.h"
#include "report/summary/blocks.h"
#include "report/summary/goal_sentence.h"
#include "report/summary/summary_private.h"
#include "scenario/own/time_metrics.h"

#define CHANCE_MARK "?"
#define WINDOW_MARK "#"

static const char *case_name(const Samples *samples, RowId row)
{
    return sweep_cell_text(samples, row.point, (guint)sweep_find(samples, sweep_cases(samples)->key));
}

/* ---- the list above the table ---- */

/* Returns the quoted names (char *) of the cases in which a goal covers some variant.  Free the array. */
static GPtrArray *covered_cases(const Goals *goals, const Goal *goal)
{
    const Samples *samples = goals->samples;
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    for (guint point = 0; sweep_cases(samples) && point < samples->points->len; point++) {
        bool is_covered = false;
        for (guint v = 0; v < samples->variants->len; v++)
            is_covered |= goal_verdict(goals, goal, (RowId){ v, point }) != NULL;
        if (is_covered)
            g_ptr_array_add(names, g_strdup_printf("\"%s\"", case_name(samples, (RowId){ 0, point })));
    }
    return names;
}

/* Such as `latency p99 at most 200 ms, in case "burst"`.  Free the text. */
static char *definition_of(const Goals *goals, const Goal *goal)
{
    const Samples *samples = goals->samples;
    const Expect *expect = goal->expect;
    g_autofree char *noun = measure_noun(expect->metric);
    g_autofree char *limit = goal_limit_text(samples, expect);

    /* The name of within() ends with a limit of its own. */
    const char *name = account_words(samples, noun), *basis = goal_difference_to_tables(samples, expect);
    GString *text = g_string_new("");
    if (isnan(time_metric_limit(expect->metric)))
        g_string_printf(text, "%s%s %s", name, basis, limit);
    else
        g_string_printf(text, "%s %s%s", limit, name, basis);

    int variant = expect->of ? samples_find(samples->variants, expect->of) : -1;
    if (variant >= 0)
        g_string_append_printf(text, ", for %s", samples_label(samples, (guint)variant));

    g_autoptr(GPtrArray) cases = covered_cases(goals, goal);
    g_autofree char *list = layout_list(cases);
    if (cases->len && cases->len < samples->points->len)
        g_string_append_printf(text, ", in case%s %s", cases->len > 1 ? "s" : "", list);
    return g_string_free(text, FALSE);
}

/* ---- cells ---- */

/* "Met in every case" must not hide that another case than the quoted one is overloaded, or omits publications. */
static guint caveats_of_cases(const Samples *samples, const Expect *goal, const GoalCell *cell)
{
    guint marks = 0;
    for (guint point = 0; cell->cases > 1 && !cell->missed_cases && point < samples->points->len; point++) {
        RowId row = { cell->worst.row.variant, point };
        marks |= marks_of_row(samples, row) & MARKS_OVERLOAD;
        if (goal_omits_publications(goal, samples, row))
            marks |= 1U << MARK_ABSENCE;
    }
    return marks;
}

/* Returns the marks of the value and of its rows. */
static guint add_value(Table *table, const Samples *samples, const Expect *goal, const GoalCell *cell)
{
    const GoalCondition *worst = &cell->worst;
    RowId row = worst->row;
    if (isnan(worst->observed.value)) {
        /* Without the colon, the cell would read "no receiver missed". */
        table_add(table, worst->lacks_receivers ? "no receiver:" : "no value:");
        return 0;
    }

    guint marks = cell_beside_goal(samples, row, worst->metric).marks & (MARKS_STARRED | MARKS_LOWER_BOUND);
    marks |= marks_of_row(samples, row) & MARKS_OVERLOAD;
    marks |= caveats_of_cases(samples, goal, cell);

    bool needs_share = condition_needs_share(goal, worst);
    if (needs_share)
        marks &= MARKS_OVERLOAD | 1U << MARK_ABSENCE;

    Scale scale = cell_scale(samples, goal->metric);
    g_autofree char *number = needs_share
                                  ? condition_share_cell(worst)
                                  : goal_value_text(goal, worst->observed.value, marks & MARKS_LOWER_BOUND, scale);
    g_autofree char *symbols = g_strconcat(summary_symbols(marks & (MARKS_STARRED | MARKS_OVERLOAD)),
                                           worst->is_of_window ? WINDOW_MARK : "", NULL);
    table_add_marked(table, number, symbols);
    if (worst->is_of_window)
        table_note(table, WINDOW_MARK, "The value is that of the %s, and not of the whole stream.",
                   headline_window_words(samples));
    return marks;
}

/* Returns " in burst" or " in 2 cases" if only some cases miss the goal, and else "".  Free the text. */
static char *missed_cases_text(const Samples *samples, const GoalCell *cell)
{
    if (!cell->missed_cases || cell->missed_cases == cell->cases)
        return g_strdup("");
    if (cell->missed_cases == 1)
        return g_strdup_printf(" in %s", case_name(samples, cell->worst.row));
    return g_strdup_printf(" in %u cases", cell->missed_cases);
}

static void add_verdict(Table *table, const Samples *samples, const GoalCell *cell, bool names_cases)
{
    g_autofree char *cases = missed_cases_text(samples, cell);
    g_autofree char *text = g_strconcat(goal_verdict_names[cell->verdict], names_cases ? cases : "", NULL);

    bool may_be_chance = cell->missed_cases && !cell->is_miss_proven;
    table_add_marked(table, text, may_be_chance ? CHANCE_MARK : "");
    if (may_be_chance)
        table_note(table, CHANCE_MARK, "More or longer runs could turn this miss.");
}

/* True if more or longer runs could turn each of the misses of a variant. */
static bool misses_only_by_chance(const Goals *goals, guint variant)
{
    bool has_miss = false;
    for (guint i = 0; i < goals->all->len; i++) {
        GoalCell cell = goal_cell(goals, goals->all->pdata[i], variant);
        if (cell.missed_cases && cell.is_miss_proven)
            return false;
        has_miss |= cell.missed_cases > 0;
    }
    return has_miss;
}

/* Returns the marks of its values. */
static guint add_row(Table *table, const Goals *goals, guint variant, bool names_cases)
{
    const Samples *samples = goals->samples;
    if (samples->variants->len > 1)
        table_take(table, layout_variant(samples_label(samples, variant), variant));

    guint marks = 0;
    FOR_POINTERS (const Goal, goal, goals->shown) {
        GoalCell cell = goal_cell(goals, goal, variant);
        if (!cell.is_covered) {
            table_row(table, "", "", NULL);
            continue;
        }

        marks |= add_value(table, samples, goal->expect, &cell);
        add_verdict(table, samples, &cell, names_cases);
    }

    GoalVerdict verdict = goals_of_variant(goals, variant);
    if (goals->all->len > 1)
        table_add_marked(table, goal_verdict_names[verdict],
                         verdict == GOAL_MISSED && misses_only_by_chance(goals, variant) ? CHANCE_MARK : "");
    return marks;
}

/* ---- notes ---- */

/* Says why variants miss a goal although their value is within its limit. */
static void explain_misses(Table *table, const Goals *goals, const Goal *goal)
{
    const Samples *samples = goals->samples;
    g_autoptr(GPtrArray) reasons = g_ptr_array_new_with_free_func(g_free);
    for (guint v = 0; v < samples->variants->len; v++) {
        GoalCell cell = goal_cell(goals, goal, v);
        const GoalCondition *worst = &cell.worst;
        if (!expectation_holds(goal->expect, worst->observed.value))
            continue;

        g_autofree char *reason = expectation_unended_text(goal->expect, samples, worst);
        const char *name = samples->variants->len > 1 ? samples_label(samples, v) : NULL;
        if (reason)
            g_ptr_array_add(reasons, name ? g_strdup_printf("with %s, %s", name, reason) : g_strdup(reason));
    }
    if (!reasons->len)
        return;

    g_autofree char *list = strings_join(reasons, "; ", "; ");
    table_note(table, "", "\"%s\" is missed: %s.", goal->expect->name, list);
}

/* Returns " by tree and mesh only in burst", for the variants from `first` on that have its text in `cases`.  Empties these
 * texts.  Free the result. */
static char *take_same_cases(const Samples *samples, GPtrArray *cases, guint first)
{
    g_autofree char *own = g_strdup(cases->pdata[first]);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint v = first; v < cases->len; v++) {
        if (!g_str_equal(cases->pdata[v], own))
            continue;
        g_ptr_array_add(names, (gpointer)samples_label(samples, v));
        *(char *)cases->pdata[v] = '\0';
    }

    g_autofree char *list = layout_list(names);
    return cases->len > 1 ? g_strconcat(" by ", list, own, NULL) : g_steal_pointer(&own);
}

/* Returns what a cell does not say about its cases, as " only in burst" or " in each case (worst: burst)"; or "".
 * Free the text. */
static char *unnamed_cases_text(const Samples *samples, const GoalCell *cell, bool names_cases)
{
    g_autofree char *some = missed_cases_text(samples, cell);
    if (*some)
        return names_cases ? g_strdup("") : g_strconcat(" only", some, NULL);

    RowId worst = cell->worst.row;
    double value = samples_value(samples, worst, cell->worst.metric);
    for (guint point = 0; cell->missed_cases > 1 && point < samples->points->len; point++)
        if (cell->worst.lacks_receivers ||
            fabs(samples_value(samples, (RowId){ worst.variant, point }, cell->worst.metric) - value) > 0)
            return g_strdup_printf(" in each case (worst: %s)", case_name(samples, worst));
    return g_strdup("");
}

static void explain_cases(Table *table, const Goals *goals, const Goal *goal, bool names_cases)
{
    g_autoptr(GPtrArray) cases = g_ptr_array_new_with_free_func(g_free);
    for (guint v = 0; v < goals->samples->variants->len; v++) {
        GoalCell cell = goal_cell(goals, goal, v);
        g_ptr_array_add(cases, unnamed_cases_text(goals->samples, &cell, names_cases));
    }

    g_autoptr(GPtrArray) clauses = g_ptr_array_new_with_free_func(g_free);
    for (guint v = 0; v < cases->len; v++)
        if (*(const char *)cases->pdata[v])
            g_ptr_array_add(clauses, take_same_cases(goals->samples, cases, v));

    g_autofree char *list = strings_join(clauses, ";", ";");
    if (clauses->len)
        table_note(table, "", "\"%s\" is missed%s.", goal->expect->name, list);
}

static void explain_metric(Table *table, const char *metric)
{
    const char *definition = metric_text(measure_find(metric), METRIC_FOOTNOTE);
    if (definition)
        table_note(table, "", "%s", definition);
}

static void explain_lack_of_winner(Table *table, const Goals *goals)
{
    for (guint v = 0; v < goals->samples->variants->len; v++)
        if (goals_of_variant(goals, v) != GOAL_MISSED)
            return;
    if (goals->samples->variants->len > 1)
        table_note(table, "", "No variant meets %s.", goals->all->len > 1 ? "all goals" : "the goal");
}

static void explain_doubts(Table *table, const Goals *goals)
{
    const Samples *samples = goals->samples;
    bool has_doubt = false;
    for (guint i = 0; i < goals->shown->len; i++)
        for (guint v = 0; v < samples->variants->len; v++)
            has_doubt |= goal_cell(goals, goal_shown(goals, i), v).verdict == GOAL_NOT_PROVEN;
    if (has_doubt)
        table_note(table, "", "\"Not proven\": the value meets the goal, but more or longer runs could turn that.");

    g_autofree char *unseen = goal_unseen_miss(goals);
    if (unseen)
        table_note(table, "", "%s", unseen);
}

/* ---- the table ---- */

static void add_headings(Table *table, const Samples *samples, const Expect *goal)
{
    const char *unit = cell_scale(samples, goal->metric).unit;
    g_autofree char *heading = *unit ? g_strdup_printf("%s (%s)", goal->name, unit) : g_strdup(goal->name);
    table_column(table, 'r', heading, "value");
    table_annex_column(table, ANNEX_WORDS, "verdict");
}

static Table *table_of(const Goals *goals, bool names_cases)
{
    const Samples *samples = goals->samples;
    Table *table = table_new("");
    table_join_annexes(table, NULL);
    table_set_labels(table, samples->variants->len > 1);
    if (samples->variants->len > 1)
        table_column(table, 'l', "variant", "");
    for (guint i = 0; i < goals->shown->len; i++)
        add_headings(table, samples, goal_shown(goals, i)->expect);
    if (goals->all->len > 1)
        table_column(table, 'l', "all goals", "");

    guint marks = 0;
    for (GoalVerdict verdict = GOAL_MET; verdict <= GOAL_MISSED; verdict++)
        for (guint v = 0; v < samples->variants->len; v++)
            if (goals_of_variant(goals, v) == verdict)
                marks |= add_row(table, goals, v, names_cases);

    g_autoptr(GPtrArray) notes = notices_new();
    marks_explain(samples, marks, notes);
    table_add_notes(table, notes);
    explain_lack_of_winner(table, goals);
    FOR_POINTERS (const Goal, goal, goals->shown)
        explain_cases(table, goals, goal, names_cases);
    FOR_POINTERS (const Goal, goal, goals->shown)
        explain_misses(table, goals, goal);
    FOR_POINTERS (const Goal, goal, goals->shown)
        explain_metric(table, goal->expect->metric);
    explain_doubts(table, goals);
    return table;
}

/* What fits on a screen also fits on paper. */
static Table *fitting_table(const Goals *goals)
{
    g_autoptr(Table) table = table_of(goals, true);
    if (table_fits(table, SCREEN_WIDTH))
        return g_steal_pointer(&table);

    Table *brief = table_of(goals, false);
    if (table_is_divided(brief, SCREEN_WIDTH))
        table_stack_annexes(brief);
    return brief;
}

void goal_table_add(Document *document, const Goals *goals)
{
    bool has_worst_case = false;
    for (guint i = 0; i < goals->shown->len; i++) {
        g_autoptr(GPtrArray) cases = covered_cases(goals, goal_shown(goals, i));
        has_worst_case |= cases->len > 1;
    }

    document_table(document, has_worst_case ? "Goals, each with the value of its worst case" : "Goals",
                   fitting_table(goals));
    document_table_label(document, "goals");
    for (guint i = 0; i < goals->shown->len; i++) {
        g_autofree char *definition = definition_of(goals, goal_shown(goals, i));
        document_table_legend(document, goal_shown(goals, i)->expect->name, definition);
    }
}

Document *goal_table_alone(const Goals *goals)
{
    if (!goals || !goals->form_table)
        return NULL;

    Document *document = document_new();
    goal_table_add(document, goals);
    summary_add_caption(document, goals->samples);
    return document;
}
