/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The text around tables, in any style but HTML: a title, paragraphs, and the end of the document. */
#pragma once
#include "report/format/table.h"

void prose_begin(const char *title, TableStyle style, GString *out);
void prose_paragraph(const char *text, TableStyle style, GString *out);
void prose_table(Table *table, TableStyle style, GString *out); /* fits it to the page in LaTeX, and frees it */
void prose_end(TableStyle style, GString *out);

/* Like table_escape(), for sentences: in LaTeX, a pair of straight quotes becomes typographic.  Free the text. */
char *prose_escape(const char *text, TableStyle style);
