/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of the summary for documents. */
#pragma once
#include "report/summary/summary.h"
#include "report/document/document.h"

#define DOCUMENT_LATEX_HEAD "% Include this file with \\input.  With graphicx, a wide table shrinks to fit.\n"

typedef struct {
    const char *title, *caption, *label; /* as LaTeX; the title is for the list of tables */
    const GPtrArray *footnotes;          /* ResultNotice * */
} FloatTexts;

/* Appends a LaTeX float for each page that the table needs, and frees the table. */
void document_write_float(GString *out, Table *table, const FloatTexts *texts);

/* Appends a paragraph for each footnote (ResultNotice *). */
void document_write_footnotes(GString *out, const GPtrArray *footnotes, TableStyle style);

/* Returns the main table alone, with the set-up in its caption, for the user's own paper. */
Document *summary_main_table(const Summary *summary);
