/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The name, unit and text of a stored result, which are the same wherever Banyan shows it. */
#pragma once
#include "report/format/value.h"
#include "report/judge/cell.h"

/* The unit of a metric in all tables of these results.  It reads all rows, so call it once per column. */
Scale cell_scale(const Samples *samples, const char *metric);

/* The metric in words, followed by the unit of `scale`, if it has one.  Free the text. */
char *cell_heading(const Samples *samples, const char *metric, Scale scale);

/* Returns "whole stream" for a metric or cost that needs these words beside the columns of a window; else NULL. */
const char *cell_period(const Samples *samples, const char *metric);

/* The value with its interval and its own marks, or the reason why there is none.  The marks of the row
 * (marks_of_row()) are left out. */
CellText cell_text(const Samples *samples, RowId row, const char *metric, Scale scale);

/* Adds a note for each of these marks that has a symbol. */
void table_explain_symbols(Table *table, guint marks);

/* The heading of the intervals of cell_text(), which are ranges with few runs. */
const char *cell_interval_heading(const Samples *samples);
