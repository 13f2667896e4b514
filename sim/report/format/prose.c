/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/prose.h"

#include "report/format/layout.h"

char *prose_escape(const char *text, TableStyle style)
{
    if (style != TABLE_LATEX)
        return table_escape(text, style);

    g_autoptr(GRegex) quotation = g_regex_new("(^|[ (])\"([^\"]+)\"", 0, 0, NULL);
    g_autofree char *clean = table_clean(text);
    g_autofree char *quoted = g_regex_replace(quotation, clean, -1, 0, "\\1“\\2”", 0, NULL);
    return table_escape(quoted, style);
}

void prose_paragraph(const char *text, TableStyle style, GString *out)
{
    enum { WIDTH = 80 };
    g_autofree char *safe = prose_escape(text, style);
    if (style == TABLE_PLAIN)
        layout_paragraph(out, safe, WIDTH);
    else
        g_string_append_printf(out, "%s\n", safe);
    g_string_append_c(out, '\n');
}

void prose_table(Table *table, TableStyle style, GString *out)
{
    if (style != TABLE_LATEX) {
        table_end(table, style, out);
        g_string_append_c(out, '\n');
        return;
    }

    g_autoptr(GPtrArray) pages = table_end_pages(table);
    for (guint i = 0; i < pages->len; i++)
        g_string_append_printf(out,
                               "\\sbox0{%%\n%s}\n\\ifdefined\\resizebox\\ifdim\\wd0>\\linewidth"
                               "\\sbox0{\\resizebox{\\linewidth}{!}{\\usebox0}}\\fi\\fi\\noindent\\usebox0\n\n",
                               (char *)pages->pdata[i]);
}

/* LaTeX code that begins a document, unless another document includes this text.  In that case, LaTeX has already set
 * \@nodocument to \relax. */
static const char latex_head[] =
    "% Compile this file, or include it with \\input; wide tables then need \\usepackage{graphicx}.\n"
    "\\expandafter\\ifx\\csname @nodocument\\endcsname\\relax\\let\\banyanend\\relax\\else\n"
    "\\documentclass{article}\\usepackage[T1]{fontenc}\\usepackage[utf8]{inputenc}\\usepackage{textcomp}\n"
    "\\usepackage{graphicx}\\setlength\\textwidth{176mm}\\setlength\\oddsidemargin{-8mm}\n"
    "\\IfFileExists{lmodern.sty}{\\usepackage{lmodern}}{}\\setlength\\parindent{0pt}\\setlength\\parskip{2ex}\n"
    "\\begin{document}\\def\\banyanend{\\end{document}}\\fi\n";

void prose_begin(const char *title, TableStyle style, GString *out)
{
    g_autofree char *safe = table_escape(title, style);
    if (style == TABLE_LATEX)
        g_string_append_printf(out, "%s\\section*{%s}\n\n", latex_head, safe);
    else
        g_string_append_printf(out, "%s%s\n\n", style == TABLE_MARKDOWN ? "## " : "", safe);
}

void prose_end(TableStyle style, GString *out)
{
    if (style == TABLE_LATEX)
        g_string_append(out, "\\banyanend\n");
}
