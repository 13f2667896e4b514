/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of the summary for documents. */
#pragma once
#include "report/summary/summary.h"
#include "report/format/table.h"

/* Makes a table of the columns (SummaryColumn *) from `first` to `end` - 1. */
Table *summary_document_table(const Summary *summary, const SummaryTable *table, guint first, guint end);

#define DOCUMENT_LATEX_HEAD "% Include this file with \\input.  With graphicx, a wide table shrinks to fit.\n"

typedef struct {
    const char *title, *caption, *label; /* as LaTeX; the title is for the list of tables */
    const GPtrArray *footnotes;          /* ResultNotice * */
} FloatTexts;

/* Appends a LaTeX float for each page that the table needs, and frees the table. */
void document_write_float(GString *out, Table *table, const FloatTexts *texts);

/* Appends a paragraph for each footnote (ResultNotice *). */
void document_write_footnotes(GString *out, const GPtrArray *footnotes, TableStyle style);

/* Return the first table alone, with its caption and footnotes, for the user's own document.  Free the text. */
char *summary_latex(const Summary *summary);
char *summary_markdown(const Summary *summary);
