/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The headline of calls and messages: the share of the planned work that gets done, and its time from due to done. */
#pragma once
#include "report/stored/samples.h"

#define WORK_COMPLETED "completed_ratio"
#define WORK_RECEIVED "received_ratio"
#define WORK_TIME "due_to_done_mean_ms"

#define WORK_NO_RATIO "no ratio" /* stands in place of these metrics, for example in a row of plain sockets */

#define WORK_CONNECTIONS "socket_completed"
#define WORK_PLANNED_CONNECTIONS "socket_planned"

/* True if some row has one of the two ratios. */
bool work_is_measured(const Samples *samples);

/* Returns the ratio and then the time, ended by NULL.  The ratio is WORK_RECEIVED if a row has only that one; if another
 * row has only WORK_COMPLETED, there are both. */
const char *const *work_metrics(const Samples *samples);

/* True if `metric` is one of work_metrics(), and the row has neither ratio. */
bool work_lacks_ratio(const Samples *samples, guint variant, guint point, const char *metric);

/* True if some row has WORK_COMPLETED of both calls and messages. */
bool work_mixes_kinds(const Samples *samples);

/* True if the runs are from a release in which a blocked caller planned fewer calls. */
bool work_predates_plan(const Samples *samples);

/* True if the ratios of some rows have different denominators. */
bool work_plans_differ(const Samples *samples);

/* Returns the mean counts behind the ratio of a row, such as "14 of 15"; NULL if it has none.  Free the text. */
char *work_counts(const Samples *samples, guint variant, guint point);

/* True if some row completes fewer connections than it plans.  Sockets have no ratio, so these counts then lead. */
bool work_lacks_connections(const Samples *samples);
