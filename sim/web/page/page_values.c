/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "web/page/page_values.h"

#include <string.h>

#include "figure/view/view.h"
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/sweep_scope.h"
#include "scenario/plot_functions.h"

enum { MAX_VALUES = 6 }; /* more make a sentence hard to read */

typedef struct {
    ValueText *text;
    Wording wording;
    guint table;  /* its index in the summary */
    Summary view; /* with the rows of that table */
    const SummaryColumn *column;
    GArray *cells;  /* the indices (guint) of the cells to restate */
    bool has_blank; /* a selected row has neither a value nor a reason */
} Statement;

static void statement_clear(Statement *statement)
{
    g_clear_pointer(&statement->cells, g_array_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Statement, statement_clear)

/* Its column is NULL if no table has the metric. */
static Statement statement_new(ValueText *text, Wording wording)
{
    const Summary *summary = text->page->summary;
    Statement statement = { .text = text, .wording = wording, .cells = g_array_new(FALSE, FALSE, sizeof(guint)) };
    statement.column = page_find_column(summary, wording.metric, &statement.table);
    if (statement.column)
        statement.view = summary_with_rows_of(summary, summary->tables->pdata[statement.table]);
    return statement;
}

static const SummaryRow *row_at(const Statement *statement, guint i)
{
    return summary_row(&statement->view, g_array_index(statement->cells, guint, i));
}

static const SummaryCell *cell_at(const Statement *statement, guint i)
{
    return summary_cell(statement->column, g_array_index(statement->cells, guint, i));
}

/* ---- the cells ---- */

/* Selects the cells of a row, one for each sender.  Returns false if the table leaves the row out. */
static bool select_row(Statement *statement, RowId wanted)
{
    bool is_shown = false;
    for (guint i = 0; i < statement->view.rows->len; i++) {
        const SummaryRow *row = summary_row(&statement->view, i);
        if (row->variant != wanted.variant || row->point != wanted.point)
            continue;

        is_shown = true;
        if (*summary_cell(statement->column, i)->value)
            g_array_append_val(statement->cells, i);
        else
            statement->has_blank = true;
    }
    return is_shown;
}

/* Returns false unless the table has all rows of the text, and something to state. */
static bool select_rows(Statement *statement)
{
    const GArray *rows = statement->text->rows;
    for (guint i = 0; statement->column && i < rows->len; i++)
        if (!select_row(statement, g_array_index(rows, RowId, i)))
            return false;
    return statement->cells->len > 0;
}

/* Records the cells as stated.  Returns false if all of them were. */
static bool claim_cells(const Statement *statement)
{
    bool has_new = false;
    for (guint i = 0; i < statement->cells->len; i++)
        has_new |= g_hash_table_add(statement->text->page->text->stated, (gpointer)cell_at(statement, i));
    return has_new;
}

static guint count_stated(const Page *page, const SummaryColumn *column)
{
    guint count = 0;
    for (guint i = 0; i < column->cells->len; i++)
        count += g_hash_table_contains(page->text->stated, summary_cell(column, i));
    return count;
}

bool values_are_stated(const Page *page, const char *metric)
{
    const SummaryColumn *column = page_find_column(page->summary, metric, NULL);
    return column && count_stated(page, column) > 0;
}

bool values_are_all_stated(const Page *page, const char *metric)
{
    const SummaryColumn *column = page_find_column(page->summary, metric, NULL);
    return column && count_stated(page, column) == column->cells->len;
}

static bool cells_are_equal(const Statement *statement)
{
    for (guint i = 1; i < statement->cells->len; i++) {
        bool has_same_marks =
            g_str_equal(cell_at(statement, i)->mark, cell_at(statement, 0)->mark) &&
            summary_symbols(row_at(statement, i)->marks) == summary_symbols(row_at(statement, 0)->marks);
        if (!has_same_marks || !g_str_equal(cell_at(statement, i)->value, cell_at(statement, 0)->value))
            return false;
    }
    return true;
}

static Estimate estimate_at(const Statement *statement, guint i)
{
    const SummaryRow *row = row_at(statement, i);
    const char *metric = account_metric(statement->wording.metric, row->section);
    return cell_judge(statement->view.samples, row->variant, row->point, metric).estimate;
}

/* Returns the place of the smallest value, or of the largest if `sign` is -1.  Returns -1 if no cell has a number. */
static int find_extreme(const Statement *statement, int sign)
{
    int found = -1;
    for (guint i = 0; i < statement->cells->len; i++) {
        if (cell_at(statement, i)->is_empty)
            continue;
        if (found < 0 || sign * estimate_at(statement, i).value < sign * estimate_at(statement, (guint)found).value)
            found = (int)i;
    }
    return found;
}

/* ---- the swept values ---- */

/* Returns a sweep point with the value that a key has in all rows which it concerns; -1 if it has none, or several. */
static int shared_point(const ValueText *text, guint key)
{
    const Samples *samples = text->page->samples;
    int point = -1;
    for (guint i = 0; i < text->rows->len; i++) {
        RowId row = g_array_index(text->rows, RowId, i);
        if (!sweep_concerns_row(samples, row.variant, row.point, key))
            continue;
        if (point >= 0 && sweep_value(samples, row.point, key) != sweep_value(samples, (guint)point, key))
            return -1;
        point = (int)row.point;
    }
    return point;
}

/* Describes the swept values that all rows share, or else those by which `row` differs from the others.  Free it. */
static char *setting_of(const ValueText *text, const SummaryRow *row)
{
    const Samples *samples = text->page->samples;
    g_autoptr(GPtrArray) phrases = g_ptr_array_new_with_free_func(g_free);
    for (guint key = 0; key < samples->keys->len; key++) {
        int shared = shared_point(text, key);
        if (!row && shared >= 0)
            g_ptr_array_add(phrases, sweep_phrase_of(samples, (guint)shared, key));
        else if (row && shared < 0 && sweep_concerns_row(samples, row->variant, row->point, key))
            g_ptr_array_add(phrases, sweep_phrase_of(samples, row->point, key));
    }
    return phrases->len ? layout_list(phrases) : g_strdup("");
}

/* ---- the parts of a sentence ---- */

static void begin_sentence(const Statement *statement, const char *verb)
{
    ValueText *text = statement->text;
    g_autofree char *setting = text->names_setting ? g_strdup("") : setting_of(text, NULL);
    passage_next_sentence(text->passage);
    if (*setting)
        passage_text(text->passage, "With %s, the %s %s ", setting, statement->wording.subject, verb);
    else
        passage_text(text->passage, "The %s %s ", statement->wording.subject, verb);
    text->names_setting = true;
}

static void end_sentence(const Statement *statement)
{
    ValueText *text = statement->text;
    page_cite_table(text->page, text->passage, statement->table);
    passage_text(text->passage, ".");
    text->sentences++;
}

static void keep_reasons(const Statement *statement, const char *symbols)
{
    const SummaryTable *table = statement->view.tables->pdata[statement->table];
    GPtrArray *reasons = statement->text->reasons;
    for (guint i = 0; i < table->footnotes->len; i++) {
        ResultNotice *note = table->footnotes->pdata[i];
        if (*note->mark && strstr(symbols, note->mark) && !notices_find(reasons, note->mark, note->text))
            g_ptr_array_add(reasons, note);
    }
}

/* Adds the number that a figure of misses() has for this cell, if the metric has misses. */
static void write_misses(const Statement *statement, guint i)
{
    const char *metric = statement->wording.metric;
    if (!plot_allows_misses(measure_find(metric)))
        return;

    PlotAxis axis = axis_of_metric(metric, 1, &(AxisWish){ .is_complement = true });
    Estimate misses = axis_estimate(&axis, estimate_at(statement, i));
    g_autofree char *number = view_number_on(&axis, &misses);
    passage_text(statement->text->passage, " (%s" NO_BREAK "%% missed)", number);
}

/* Such as "299 ms*". */
static void write_value(const Statement *statement, guint i, bool is_first)
{
    Passage *passage = statement->text->passage;
    const SummaryCell *cell = cell_at(statement, i);
    if (cell->is_empty) {
        passage_text(passage, "not available (%s)", cell->value);
        return;
    }

    const char *unit = statement->wording.unit;
    Scale scale = cell_scale(statement->view.samples, statement->wording.metric);
    g_autofree char *value = unit ? g_strdup(cell->value) : value_with_unit(cell->value, scale);
    passage_text(passage, "%s%s", value, cell->mark);
    if (unit && is_first)
        passage_text(passage, NO_BREAK "%s", unit);
    if (statement->text->adds_misses)
        write_misses(statement, i);

    const char *of_row = summary_symbols(row_at(statement, i)->marks);
    if (*of_row)
        passage_text(passage, NO_BREAK "(%s)", of_row);

    g_autofree char *symbols = g_strconcat(cell->value, cell->mark, of_row, NULL); /* ">" is a part of the value */
    keep_reasons(statement, symbols);
}

/* Such as "58.1 % for tree with 20 % of the nodes crashed". */
static void write_named_value(const Statement *statement, guint i, bool is_first)
{
    Passage *passage = statement->text->passage;
    const Samples *samples = statement->view.samples;
    const SummaryRow *row = row_at(statement, i);
    write_value(statement, i, is_first);

    bool has_sender = statement->view.section_heading && row->section;
    if (has_sender) {
        passage_text(passage, " for ");
        passage_emphasis(passage, row->section);
    }
    if (samples->variants->len > 1) {
        passage_text(passage, has_sender ? " in " : " for ");
        passage_emphasis(passage, samples_label(samples, row->variant));
    }

    g_autofree char *setting = setting_of(statement->text, row);
    if (*setting)
        passage_text(passage, " with %s", setting);
}

/* ---- sentences ---- */

static void state_each(const Statement *statement, const char *verb)
{
    guint count = statement->cells->len;
    begin_sentence(statement, verb);
    for (guint i = 0; i < count; i++) {
        if (i > 0)
            passage_text(statement->text->passage, i + 1 < count ? ", " : " and ");
        write_named_value(statement, i, i == 0);
    }
    end_sentence(statement);
}

static void state_extremes(const Statement *statement)
{
    int least = find_extreme(statement, 1);
    int most = find_extreme(statement, -1);
    if (least == most)
        return;

    begin_sentence(statement, "ranges from");
    write_named_value(statement, (guint)least, true);
    passage_text(statement->text->passage, " to ");
    write_named_value(statement, (guint)most, false);
    end_sentence(statement);
}

static bool has_each_variant_once(const Statement *statement)
{
    for (guint i = 0; i < statement->cells->len; i++)
        if (row_at(statement, i)->variant != i)
            return false;
    return statement->cells->len == statement->view.samples->variants->len;
}

static const char *words_for_all(const Statement *statement)
{
    bool are_two = statement->cells->len == 2;
    if (has_each_variant_once(statement))
        return are_two ? "for both variants" : "for all variants";
    return are_two ? "in both cases" : "in every case";
}

static void state_common(const Statement *statement, const char *where)
{
    begin_sentence(statement, "is");
    write_value(statement, 0, true);
    passage_text(statement->text->passage, " %s", where);
    end_sentence(statement);
}

void values_state(ValueText *text, Wording wording)
{
    g_auto(Statement) statement = statement_new(text, wording);
    if (!select_rows(&statement) || !claim_cells(&statement))
        return;

    if (statement.cells->len > 1 && !statement.has_blank && cells_are_equal(&statement))
        state_common(&statement, words_for_all(&statement));
    else if (statement.cells->len <= MAX_VALUES)
        state_each(&statement, "is");
    else
        state_extremes(&statement);
}

void values_state_as(ValueText *text, Wording wording, const char *verb)
{
    g_auto(Statement) statement = statement_new(text, wording);
    if (select_rows(&statement) && !statement.view.section_heading && statement.cells->len <= MAX_VALUES)
        state_each(&statement, verb);
}

void values_state_if_equal(ValueText *text, Wording wording)
{
    const Samples *samples = text->page->samples;
    g_auto(Statement) statement = statement_new(text, wording);
    guint rows = summary_distinct_rows(samples);
    if (!statement.column || rows < 2 || statement.view.rows->len != rows || statement.view.section_heading)
        return;

    for (guint i = 0; i < rows; i++)
        g_array_append_val(statement.cells, i);
    if (!*cell_at(&statement, 0)->value || !cells_are_equal(&statement) || !claim_cells(&statement))
        return;

    text->names_setting = true;
    state_common(&statement, summary_all_rows(samples));
}

void values_give_reasons(ValueText *text)
{
    for (; text->known_reasons < text->reasons->len; text->known_reasons++) {
        const ResultNotice *note = text->reasons->pdata[text->known_reasons];
        passage_text(text->passage, " (%s" NO_BREAK "%s)", note->mark, note->text);
    }
}
