/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/goal_table.h"

#include <math.h>

#include "report/format/layout.h"
#include "report/judge/flaw.h"
#include "report/goal/sentences.h"
#include "report/stored/headline.h"
#include "report/stored/sweep_mean.h"
#include "report/stored/sweep_scope.h"
#include "report/summary/blocks.h"
#include "report/summary/goal_sentence.h"
#include "report/summary/summary_private.h"

#define CHANCE_MARK "?"
#define WINDOW_MARK "#"
#define NEXT_LINE " " LINE_BREAK " "

static const char *case_name(const Samples *samples, RowId row)
{
    return sweep_cell_text(samples, row.point, (guint)sweep_find(samples, sweep_cases(samples)->key));
}

/* ---- headings ---- */

static void add_headings(Table *table, const Goals *goals, const Goal *goal)
{
    const Samples *samples = goals->samples;
    const Expect *expect = goal->expect;
    g_autofree char *metric = column_heading(samples, expect->metric);
    g_autofree char *limit = goal_limit_text(samples, expect);
    g_autoptr(GString) heading = g_string_new("");
    g_string_printf(heading, "%s" NEXT_LINE "%s%s" NEXT_LINE "%s", expect->name, metric,
                    goal_difference_to_tables(samples, expect), limit);

    GoalCell first = goal_cell(goals, goal, 0);
    if (first.cases > 1)
        g_string_append(heading, NEXT_LINE "in every case");
    else if (first.cases && samples->points->len > 1)
        g_string_append_printf(heading, NEXT_LINE "in case %s", case_name(samples, first.worst.row));

    const char *unit = cell_scale(samples, expect->metric).unit;
    table_column(table, 'r', heading->str, *unit ? unit : "value");
    table_column(table, 'l', heading->str, "verdict");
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
        table_add(table, worst->lacks_receivers ? "no receiver" : "no value");
        return 0;
    }

    guint marks = cell_beside_goal(samples, row, worst->metric).marks & (MARKS_STARRED | MARKS_LOWER_BOUND);
    marks |= marks_of_row(samples, row) & MARKS_OVERLOAD;
    marks |= caveats_of_cases(samples, goal, cell);

    g_autofree char *number =
        goal_value_text(goal, worst->observed.value, marks & MARKS_LOWER_BOUND, cell_scale(samples, goal->metric));
    g_autofree char *symbols = g_strconcat(summary_symbols(marks & (MARKS_STARRED | MARKS_OVERLOAD)),
                                           worst->is_of_window ? WINDOW_MARK : "", NULL);
    table_add_marked(table, number, symbols);
    if (worst->is_of_window)
        table_note(table, WINDOW_MARK, "The value is that of the %s, and not of the whole stream.",
                   headline_window_words(samples));
    return marks;
}

static void add_verdict(Table *table, const Samples *samples, const GoalCell *cell)
{
    g_autoptr(GString) text = g_string_new(goal_verdict_names[cell->verdict]);
    if (cell->missed_cases == 1 && cell->cases > 1)
        g_string_append_printf(text, " in %s", case_name(samples, cell->worst.row));
    else if (cell->missed_cases && cell->missed_cases < cell->cases)
        g_string_append_printf(text, " in %u cases", cell->missed_cases);

    bool may_be_chance = cell->missed_cases && !cell->is_miss_proven;
    table_add_marked(table, text->str, may_be_chance ? CHANCE_MARK : "");
    if (may_be_chance)
        table_note(table, CHANCE_MARK, "More or longer runs could turn this miss.");
}

/* Returns the marks of its values. */
static guint add_row(Table *table, const Goals *goals, guint variant)
{
    const Samples *samples = goals->samples;
    if (samples->variants->len > 1)
        table_take(table, layout_variant(samples_label(samples, variant), variant));

    guint marks = 0;
    for (guint i = 0; i < goals->shown->len; i++) {
        const Goal *goal = goal_shown(goals, i);
        GoalCell cell = goal_cell(goals, goal, variant);
        marks |= add_value(table, samples, goal->expect, &cell);
        add_verdict(table, samples, &cell);
    }

    if (goals->shown->len > 1)
        table_add(table, goal_verdict_names[goals_of_variant(goals, variant)]);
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
        if (worst->holds || !expectation_holds(goal->expect, worst->observed.value))
            continue;

        g_autofree char *late = goal_share_text(goal->expect, worst);
        g_autofree char *reason =
            late ? g_strconcat("only ", late, NULL) : expectation_unended_text(goal->expect, samples, worst);
        const char *name = samples->variants->len > 1 ? samples_label(samples, v) : NULL;
        if (reason)
            g_ptr_array_add(reasons, name ? g_strdup_printf("with %s, %s", name, reason) : g_strdup(reason));
    }
    if (!reasons->len)
        return;

    g_autofree char *list = layout_join(reasons, "; ", "; ");
    table_note(table, "", "\"%s\" is missed: %s.", goal->expect->name, list);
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

void goal_table_add(Document *document, const Goals *goals)
{
    const Samples *samples = goals->samples;
    Table *table = table_new("");
    table_set_labels(table, samples->variants->len > 1);
    if (samples->variants->len > 1)
        table_column(table, 'l', "variant", "");
    for (guint i = 0; i < goals->shown->len; i++)
        add_headings(table, goals, goal_shown(goals, i));
    if (goals->shown->len > 1)
        table_column(table, 'l', "all goals", "");

    guint marks = 0;
    for (GoalVerdict verdict = GOAL_MET; verdict <= GOAL_MISSED; verdict++)
        for (guint v = 0; v < samples->variants->len; v++)
            if (goals_of_variant(goals, v) == verdict)
                marks |= add_row(table, goals, v);

    g_autoptr(GPtrArray) notes = notices_new();
    marks_explain(samples, marks, notes);
    table_add_notes(table, notes);
    for (guint i = 0; i < goals->shown->len; i++)
        explain_misses(table, goals, goal_shown(goals, i));
    explain_doubts(table, goals);

    bool has_worst_case = false;
    for (guint i = 0; i < goals->shown->len; i++)
        has_worst_case |= goal_cell(goals, goal_shown(goals, i), 0).cases > 1;
    document_table(document, has_worst_case ? "Goals, each with the value of its worst case" : "Goals", table);
    document_table_label(document, "goals");
}

Document *goal_table_alone(const Goals *goals)
{
    if (!goals_are_shown(goals) || !goals_form_table(goals->samples))
        return NULL;

    Document *document = document_new();
    goal_table_add(document, goals);
    summary_add_caption(document, goals->samples);
    return document;
}
