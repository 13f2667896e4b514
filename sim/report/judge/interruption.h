/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What qualifies the interruption per receiver: runs in which it still grows, and unequal limits of lateness. */
#pragma once
#include "report/format/notice.h"
#include "report/stored/row_pair.h"
#include "report/stored/samples.h"

/* True for the built-in metric, and false for a user's own of that name. */
bool is_interruption(const char *metric);

/* Returns the footnote of its mark `>`, which counts the runs of each variant.  Free it. */
char *interruption_growing_text(const Samples *samples);

/* True if a row counts so much later deliveries as on time than its rival that it must not win. */
bool interruption_is_lenient(const Samples *samples, RowId row, RowId rival);

/* Appends the footnote that defines it, and one if a user's metric hides whether it is still growing. */
void interruption_explain(const Samples *samples, GPtrArray *footnotes);

/* Appends the footnote on a lenient limit, with the deadline that suits all rows. */
void interruption_explain_limits(const Samples *samples, GPtrArray *footnotes);
