/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of the summary for documents. */
#pragma once
#include "report/summary/summary.h"
#include "report/format/table.h"

/* Makes a table of the columns (SummaryColumn *) from `first` to `end` - 1. */
Table *summary_document_table(const Summary *summary, const SummaryTable *table, guint first, guint end);

/* Return the first table alone, with its caption and footnotes, for the user's own document.  Free the text. */
char *summary_latex(const Summary *summary);
char *summary_markdown(const Summary *summary);
