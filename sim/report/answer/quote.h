/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `compare` and the report.  It quotes the overview: the subject with one line for each series, and the
 * other columns at one point.  It has no words of judgement, such as "faster", because these hide the size of a
 * difference. */
#pragma once
#include "report/summary/overview.h"

/* Returns the indices (guint) of the metrics of choice_answer(), or else those of the goals.  If there are none, it
 * returns those that the first [plot] draws, after the measures of recovery if it runs over time.  Free the array. */
GArray *subject_metrics(const Samples *samples, const Goals *goals);

/* With `lists_all_doubts`, it names the orders that are not proven even if they are many. */
void answer_add(Document *document, const Overview *overview, bool lists_all_doubts);
