/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The frame of a report in LaTeX, and its figures and tables with captions and labels. */
#include "report/format/latex.h"
#include "report/format/prose.h"
#include "web/page/page_private.h"

enum { WAITING = 12 }; /* LaTeX can keep only a few figures and tables until it has room for them */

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
    "\\begin{document}\\def\\banyanend{\\end{document}}\\fi\n" LATEX_DEFINE_DIRECTORY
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
    g_autofree char *safe = prose_escape(caption, TABLE_LATEX);
    g_autofree char *labels = latex_figure_labels(page->samples->stem, name);
    g_string_append_printf(page->out,
                           "\\begin{figure}\\centering\n\\banyanfit{\\includegraphics{\\banyandir plots/%s.pdf}}\n"
                           "\\caption{%s}%s\n",
                           name, safe, labels);
    end_float(page, "figure");
}

/* A long table becomes several, each with the headings. */
void page_latex_table(Page *page, Table *table, const char *caption)
{
    g_autoptr(GPtrArray) parts = table_end_pages(table);
    g_autofree char *safe = prose_escape(caption, TABLE_LATEX);
    *safe = g_ascii_toupper(*safe);

    for (guint i = 0; i < parts->len; i++) {
        g_autofree char *label = latex_table_label(page->samples->stem, ++page->tables);
        g_string_append_printf(page->out,
                               "\\begin{table}\\centering\n\\caption{%s%s}%s\n"
                               "\\smallskip\\banyanfit{%%\n%s}\n",
                               safe, i ? " (continued)" : "", label, (char *)parts->pdata[i]);
        end_float(page, "table");
    }
}
