/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/main_table.h"

#include "report/format/latex.h"
#include "report/format/prose.h"
#include "report/summary/setup.h"

/* The cell between the sweep point and the values: the variant and the marks of the row.  Free it. */
static char *row_name(const Summary *summary, const SummaryRow *row)
{
    const char *label = summary->samples->variants->len > 1 ? samples_label(summary->samples, row->variant) : "";
    const char *symbols = summary_symbols(row->marks);
    return g_strconcat(label, *label && *symbols ? " " : "", symbols, NULL);
}

static void add_values(Table *table, const SummaryColumn *column, guint row)
{
    const SummaryCell *cell = summary_cell(column, row);
    table_add_marked(table, cell->value, cell->mark);
    if (column->has_intervals)
        table_add(table, cell->interval ? cell->interval : "");
}

/* The first column of a group has the heading of the group, too.  Free the text. */
static char *document_heading(const GPtrArray *columns, guint index, guint first)
{
    const SummaryColumn *column = columns->pdata[index];
    if (column->full_heading)
        return g_strdup(column->full_heading);

    bool begins_group =
        column->group && (index == first || ((SummaryColumn *)columns->pdata[index - 1])->group != column->group);
    return begins_group ? g_strconcat(column->group, ": ", column->heading, NULL) : g_strdup(column->heading);
}

static Table *table_of_columns(const Summary *summary, const GPtrArray *columns, guint first, guint end)
{
    const Samples *samples = summary->samples;
    bool has_names = samples->variants->len > 1;
    for (guint i = 0; i < summary->rows->len; i++)
        has_names |= *summary_symbols(summary_row(summary, i)->marks) != '\0';

    Table *table = table_new("");
    for (guint k = 0; k < samples->keys->len; k++)
        table_column(table, 'l', sweep_key(samples, k)->heading, "");
    if (has_names)
        table_column(table, 'l', samples->variants->len > 1 ? "variant" : "", "");
    if (summary->section_heading)
        table_column(table, 'l', summary->section_heading, "");
    for (guint c = first; c < end; c++) {
        const SummaryColumn *column = columns->pdata[c];
        g_autofree char *heading = document_heading(columns, c, first);
        table_column(table, 'r', heading, "");
        if (column->has_intervals)
            table_column(table, 'r', SUMMARY_INTERVAL_HEADING, "");
    }

    for (guint i = 0; i < summary->rows->len; i++) {
        const SummaryRow *row = summary_row(summary, i);
        for (guint k = 0; k < samples->keys->len; k++)
            table_add(table, summary_key_text(summary, i, k));
        if (has_names)
            table_take(table, row_name(summary, row));
        if (summary->section_heading)
            table_add(table, row->section ? row->section : "none");
        for (guint c = first; c < end; c++)
            add_values(table, columns->pdata[c], i);
    }
    return table;
}

Table *summary_document_table(const Summary *summary, const SummaryTable *table, guint first, guint end)
{
    Summary view = summary_with_rows_of(summary, table);
    return table_of_columns(&view, table->columns, first, end);
}

/* ---- the first table alone ---- */

static const SummaryTable *first_table(const Summary *summary)
{
    g_assert(summary->tables->len > 0);
    for (guint i = 0; i < summary->tables->len; i++)
        if (((const SummaryTable *)summary->tables->pdata[i])->is_headline)
            return summary->tables->pdata[i];
    return summary->overview ? summary->overview : summary->tables->pdata[0];
}

static char *caption_of(const Summary *summary, TableStyle style)
{
    const SummaryTable *table = first_table(summary);
    bool has_intervals = false;
    for (guint i = 0; i < table->columns->len; i++)
        has_intervals |= ((const SummaryColumn *)table->columns->pdata[i])->has_intervals;

    g_autofree char *setup = setup_caption(summary->samples, NULL, NULL, NULL);
    g_autofree char *text = g_strdup_printf("%s (%s%s). %s%s%s", table->caption, summary->runs,
                                            has_intervals ? "; CI: confidence interval" : "", setup,
                                            table->method ? " " : "", table->method ? table->method : "");
    return prose_escape(text, style);
}

void document_write_footnotes(GString *out, const GPtrArray *footnotes, TableStyle style)
{
    for (guint i = 0; i < footnotes->len; i++) {
        g_autofree char *line = notice_line(footnotes->pdata[i]);
        g_autofree char *safe = prose_escape(line, style);
        g_string_append_printf(out, "\n%s\n", safe);
    }
}

void document_write_float(GString *out, Table *table, const FloatTexts *texts)
{
    g_autoptr(GPtrArray) pages = table_end_pages(table);
    for (guint i = 0; i < pages->len; i++) {
        g_string_append(out, "\\begin{table}[htbp]\\centering\n");
        if (i == 0)
            g_string_append_printf(out, "\\caption[%s]{%s}%s\n", texts->title, texts->caption, texts->label);
        else
            g_string_append_printf(out, "\\caption{%s (continued)}\n", texts->title);

        g_string_append_printf(out, "\\smallskip\\small\\setlength\\tabcolsep{4pt}\\sbox0{%%\n%s}\n",
                               (char *)pages->pdata[i]);
        g_string_append(out, "\\ifdefined\\resizebox\\ifdim\\wd0>\\linewidth"
                             "\\sbox0{\\resizebox{\\linewidth}{!}{\\usebox0}}\\fi\\fi\n"
                             "\\usebox0\\par\\smallskip\\footnotesize\n");
        document_write_footnotes(out, texts->footnotes, TABLE_LATEX);
        g_string_append(out, "\\end{table}\n");
    }
}

char *summary_latex(const Summary *summary)
{
    const SummaryTable *table = first_table(summary);
    g_autofree char *caption = caption_of(summary, TABLE_LATEX);
    g_autofree char *label = latex_table_label(summary->samples->stem, 0);

    GString *out = g_string_new(DOCUMENT_LATEX_HEAD);
    document_write_float(out, summary_document_table(summary, table, 0, table->columns->len),
                         &(FloatTexts){ table->caption, caption, label, table->footnotes });
    return g_string_free(out, FALSE);
}

char *summary_markdown(const Summary *summary)
{
    const SummaryTable *table = first_table(summary);
    g_autofree char *caption = caption_of(summary, TABLE_MARKDOWN);

    GString *out = g_string_new(caption);
    g_string_append(out, "\n\n");
    table_end(summary_document_table(summary, table, 0, table->columns->len), TABLE_MARKDOWN, out);
    document_write_footnotes(out, table->footnotes, TABLE_MARKDOWN);
    return g_string_free(out, FALSE);
}
