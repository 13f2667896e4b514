/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of `run` in a report.  They are its first ones.  A further table without any difference becomes text. */
#include "report/summary/blocks.h"
#include "web/page/page_values.h"

enum { MAX_REPLACED_COLUMNS = 3 }; /* more sentences would be longer than their table */

const SummaryColumn *page_find_column(const Summary *summary, const char *metric, guint *table)
{
    for (guint t = 0; t < summary->tables->len; t++) {
        const GPtrArray *columns = ((const SummaryTable *)summary->tables->pdata[t])->columns;
        for (guint c = 0; c < columns->len; c++) {
            const SummaryColumn *column = columns->pdata[c];
            if (g_strcmp0(column->metric, metric) != 0)
                continue;

            if (table)
                *table = t;
            return column;
        }
    }
    return NULL;
}

/* An interval adds nothing only if all runs are equal. */
static bool is_one_number(const Summary *summary, const SummaryColumn *column)
{
    for (guint i = 0; i < column->cells->len; i++) {
        const SummaryCell *cell = summary_cell(column, i);
        bool has_interval = column->has_intervals && g_strcmp0(cell->interval, INTERVAL_EQUAL_RUNS) != 0 &&
                            g_strcmp0(cell->interval, INTERVAL_EXACT) != 0;
        bool has_mark = *cell->mark || *summary_symbols(summary_row(summary, i)->marks);
        if (cell->is_empty || has_interval || has_mark || !g_str_equal(cell->value, summary_cell(column, 0)->value))
            return false;
    }
    return column->metric && !*summary_symbols(column->marks);
}

static bool is_replaced(const Summary *summary, guint index)
{
    const SummaryTable *table = summary->tables->pdata[index];
    bool has_all_rows = !table->rows && summary->rows->len == summary_distinct_rows(summary->samples);
    if (index == 0 || table->is_headline || !has_all_rows || summary->rows->len < 2 ||
        table->columns->len > MAX_REPLACED_COLUMNS)
        return false;

    for (guint c = 0; c < table->columns->len; c++)
        if (!is_one_number(summary, table->columns->pdata[c]))
            return false;
    return true;
}

void page_cite_table(const Page *page, Passage *passage, guint index)
{
    guint number = 0;
    for (guint i = 0; i <= index; i++)
        number += !is_replaced(page->summary, i);
    if (is_replaced(page->summary, index) || number == page->text->last_cited)
        return;

    page->text->last_cited = number;
    page->text->covered += page->text->covered + 1 == number;
    passage_text(passage, " (");
    passage_cite(passage, FLOAT_TABLE, number, number);
    passage_text(passage, ")");
}

static void replace_table(const Page *page, const SummaryTable *table)
{
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(RowId));
    g_autoptr(GPtrArray) reasons = g_ptr_array_new();
    ValueText text = { .page = page, .passage = document_passage(page->document), .rows = rows, .reasons = reasons };
    for (guint c = 0; c < table->columns->len; c++)
        values_state_if_equal(&text, wording_of(&text, ((const SummaryColumn *)table->columns->pdata[c])->metric));

    for (guint i = 0; i < table->footnotes->len; i++) {
        passage_next_sentence(text.passage);
        passage_text(text.passage, "%s", ((const ResultNotice *)table->footnotes->pdata[i])->text);
    }
    if (table->subject)
        document_keep_label(page->document, FLOAT_TABLE, table->subject);
}

void page_add_tables(const Page *page)
{
    const Summary *summary = page->summary;
    g_assert(document_count(page->document, FLOAT_TABLE) == 0);

    for (guint i = 0; i < summary->tables->len; i++) {
        if (is_replaced(summary, i))
            replace_table(page, summary->tables->pdata[i]);
        else
            summary_add_table(page->document, summary, summary->tables->pdata[i], true);
    }
    document_add_notes(page->document, summary->footnotes);
}
