/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The beginning of the answer of `why`, for a report.  It has no advice. */
#pragma once
#include "analysis/why/miss_table.h"

/* Adds the table of causes with its notes, or a sentence if nothing is missed. */
void why_add_causes(Document *document, const MissTable *table);

/* Adds one miss of the worst variant, which takes about two runs.  Adds nothing if there is no miss, or if the run cannot
 * be repeated.  `samples` are the results whose runs the table has. */
void why_add_example(Document *document, const MissTable *table, Samples *samples, Trials *trials, WhyMemo *memo);
