/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Caveats for means with survivorship bias, such as a latency that covers only the few successful deliveries.
 *
 * Cases are the events that a metric could cover; for the latency, these are all expected deliveries. */
#pragma once
#include "report/stored/samples.h"

/* Returns the index of the metric that gives the share of the cases that `metric` counts: for the same section, or else
 * for the whole run.  Returns -1 if it counts all cases, or if the share was not measured. */
int caveat_share(const Samples *samples, const char *metric);

/* Returns a sentence on what the metric leaves out, or NULL if it leaves out little or nothing in these results. */
const char *caveat_of(const Samples *samples, const char *metric);

/* Returns the caveats of the metrics in `chosen` (a GArray of guint), each once, with the worst case of the results:
 * "Latency counts only the nodes that were reached: 11 % for tree."  Free the list with g_strfreev(). */
char **caveat_list(const Samples *samples, const GArray *chosen);

/* Returns the caveat of one metric with its worst case, also if it leaves out little.  Free the text. */
char *caveat_with_share(const Samples *samples, const char *metric);

/* The largest part of a row's delivery ratio that is lost to nodes which go down while a publication is in flight. */
double late_crash_effect(const Samples *samples);

/* Names a variant and a sweep point after `preposition`: " for tree with 20 % of the nodes crashed".  Leaves out what
 * the results have only one of.  Free the text. */
char *caveat_setting(const Samples *samples, RowId row, const char *preposition);

#define CAVEAT_FULL_COVERAGE 0.99 /* with fewer cases, a p99 says nothing about all of them */

/* The share of its cases that a metric covers in a row, without the misses of departures.h; NaN if it is unknown. */
double caveat_coverage(const Samples *samples, RowId row, const char *metric);

/* True if a share of the cases is below CAVEAT_FULL_COVERAGE. */
bool caveat_share_is_low(double share);

/* True if the metric is the greatest value among its cases in a run. */
bool metric_is_maximum(const char *metric);

/* Like caveat_share_is_low(), but a maximum needs all its cases. */
bool caveat_share_earns_mark(double share, const char *metric);

/* True if caveat_coverage() earns a mark.  Tables and figures show it. */
bool caveat_is_partial(const Samples *samples, RowId row, const char *metric);

/* Says why caveat_is_partial() holds in a row, such as "delivery ratio below 99 %".  The text is never freed. */
const char *caveat_condition(const Samples *samples, RowId row, const char *metric);

/* Returns the sentence on which cases a metric covers, whatever the results are; NULL if it declares none. */
const char *caveat_sentence(const char *metric);
