/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The lines on goals over a sweep, for `run`, `compare` and the report:
 *
 *     The goal is a delivery ratio of at least 99 %. By fanout from 2 to 8:
 *       push  not met up to fanout 4 (98.5 %); met from 5 on (99.4 %; not proven at 5)
 *       pull  met throughout (100.0 %) */
#pragma once
#include "report/document/document.h"
#include "report/goal/goals.h"

/* Some goals must be shown. */
void goal_add_lines(Document *document, const Goals *goals);

/* Returns the limit with its unit, such as "at least 99 %".  Free it. */
char *goal_limit_text(const Samples *samples, const Expect *goal);

/* Says how the judged value differs from that of the tables, as in " (mean of the runs)"; "" if it does not. */
const char *goal_difference_to_tables(const Samples *samples, const Expect *goal);

/* Returns a sentence if one of the shown goals allows no miss, and is met by random runs; else NULL.  Free it. */
char *goal_unseen_miss(const Goals *goals);

/* Returns a limit with all its digits, without the unit of `scale`.  Free it. */
char *goal_digits(double value, Scale scale);

/* Returns a judged value with the symbols of these marks, without its unit.  It has more digits than usual if those
 * would contradict the verdict.  Free it. */
char *goal_value_text(const Expect *expect, double value, guint marks, Scale scale);
