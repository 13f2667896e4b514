/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/main_table.h"

#include "report/format/latex.h"
#include "report/format/prose.h"
#include "report/summary/blocks.h"
#include "report/summary/setup.h"

static const SummaryTable *first_table(const Summary *summary)
{
    g_assert(summary->tables->len > 0);
    for (guint i = 0; i < summary->tables->len; i++)
        if (((const SummaryTable *)summary->tables->pdata[i])->is_headline)
            return summary->tables->pdata[i];
    return summary->tables->pdata[0];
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

Document *summary_main_table(const Summary *summary)
{
    g_autofree char *setup = setup_caption(summary->samples, NULL, NULL, NULL);
    g_autofree char *caption = g_strdup_printf("%c%s. %s", g_ascii_toupper(*summary->runs), summary->runs + 1, setup);

    Document *document = document_new();
    summary_add_table(document, summary, first_table(summary), true);
    document_table_caption(document, caption);
    document_table_label(document, "");
    return document;
}
