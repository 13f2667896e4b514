/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What commands ask of stored results before they read them. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Like affordable_replications(); also 0 if the results are missing, or have other settings than the plan. */
uint32_t stored_replications(const char *results, const Plan *plan);

/* Returns the ids of the runs beyond those that `auto` has chosen, for SampleRange.without; NULL if there are none. */
char *stored_unchosen_runs(const char *results);

/* Reads the runs that a command means if it names the results: those that `auto` has chosen, or else all. */
Samples *stored_samples(const char *results, GError **error);

/* Fails if a value of --metric names a metric that neither a run can report nor the results have.  These need not
 * exist, and `lists` may be NULL. */
bool stored_check_metrics(const char *results, const Plan *plan, char *const *lists, GError **error);
