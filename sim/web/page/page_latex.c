/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The frame of a report in LaTeX, and its figures and tables with captions and labels. */
#include <string.h>

#include "web/page/page_private.h"

enum {
    PAGE_ROWS = 36, /* number of rows of a table that fit on a page */
    WAITING = 12,   /* LaTeX can keep only a few figures and tables until it has room for them */
};

/* If another document includes this text, LaTeX has already set \@nodocument to \relax. */
const char page_latex_begin[] =
    "% Compile this file with pdflatex, or include it with \\input; then it needs \\usepackage{graphicx}.\n"
    "\\expandafter\\ifx\\csname @nodocument\\endcsname\\relax\\let\\banyanend\\relax\\else\n"
    "\\documentclass[a4paper]{article}\\usepackage[utf8]{inputenc}\\usepackage{graphicx}\n"
    "\\IfFileExists{lmodern.sty}{\\usepackage[T1]{fontenc}\\usepackage{lmodern}}{}\n"
    "\\IfFileExists{float.sty}{\\usepackage{float}\\floatplacement{figure}{H}\\floatplacement{table}{H}}{}\n"
    "\\setlength\\textwidth{176mm}\\setlength\\oddsidemargin{-8mm}\\setlength\\textheight{240mm}"
    "\\setlength\\topmargin{-12mm}\n"
    "\\setlength\\parindent{0pt}\\setlength\\parskip{1.5ex}\n"
    "\\begin{document}\\def\\banyanend{\\end{document}}\\fi\n"
    "% Makes a figure or table smaller if it does not fit on the page.\n"
    "\\def\\banyanfit#1{\\sbox0{#1}\\ifdim\\wd0>\\linewidth\\sbox0{\\resizebox{\\linewidth}{!}{\\usebox0}}\\fi\n"
    "\\ifdim\\dimexpr\\ht0+\\dp0>.8\\textheight\\resizebox*{!}{.8\\textheight}{\\usebox0}\\else\\usebox0\\fi}\n\n";

const char page_latex_end[] = "\\banyanend\n";

static void end_float(Page *page, const char *kind)
{
    g_string_append_printf(page->out, "\\end{%s}\n%s\n", kind, ++page->floats % WAITING ? "" : "\\clearpage\n");
}

void page_latex_figure(Page *page, const char *name, const char *caption)
{
    g_autofree char *safe = table_escape(caption, TABLE_LATEX);
    g_string_append_printf(page->out,
                           "\\begin{figure}\\centering\n\\banyanfit{\\includegraphics{plots/%s.pdf}}\n"
                           "\\caption{%s}\\label{fig:%s}\n",
                           name, safe, name);
    end_float(page, "figure");
}

/* A long table becomes several, each with the headings. */
void page_latex_table(Page *page, Table *table, const char *caption)
{
    enum { HEAD = 4 }; /* number of lines before the first row */
    guint rows = table_rows(table);
    g_autoptr(GString) whole = g_string_new("");
    table_end(table, TABLE_LATEX, whole);
    g_auto(GStrv) lines = g_strsplit(whole->str, "\n", -1);

    g_autofree char *safe = table_escape(caption, TABLE_LATEX), *stem = g_strdup(page->samples->stem);
    g_strcanon(stem, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS, '-');
    *safe = g_ascii_toupper(*safe);

    for (guint first = 0; first < rows; first += PAGE_ROWS) {
        g_string_append_printf(page->out,
                               "\\begin{table}\\centering\n\\caption{%s%s}\\label{tab:%s-%u}\n"
                               "\\smallskip\\banyanfit{%%\n",
                               safe, first ? " (continued)" : "", stem, ++page->tables);
        for (guint i = 0; lines[i] && *lines[i]; i++) {
            bool is_row = i >= HEAD && i < HEAD + rows;
            if (is_row && (i < HEAD + first || i >= HEAD + first + PAGE_ROWS))
                continue;
            g_string_append_printf(page->out, "%s%s", i ? "\n" : "", lines[i]);
        }
        g_string_append(page->out, "}\n");
        end_float(page, "table");
    }
}
