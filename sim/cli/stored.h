/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compares stored results with a command line.  `overrides` are the values of --set with which `plan` was read. */
#pragma once
#include <sqlite3.h>

#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Returns the stored values of --set, with or without those that select replications.  Free them with g_strfreev(). */
char **stored_overrides(sqlite3 *db, bool with_selection);

/* True if this version has made the results from these files, and may write to them. */
bool stored_can_go_on(const char *results, char *const *paths);

/* True if the plan's text, read with the stored options, has the settings of the stored runs, which match the plan. */
bool stored_fits_text(sqlite3 *db, const Plan *plan, char *const *overrides);

/* False if there is no run at all. */
bool stored_runs_all_failed(sqlite3 *db);

/* True if results of the plan lack runs, exports or the present options.  Failed runs are not missing.  The
 * results of a search count as complete.  So do those of another version, unless an option asks for more runs. */
bool stored_is_incomplete(sqlite3 *db, const char *results, const Plan *plan, char *const *overrides);

/* True if there are runs of other replications than those of a plan with a fixed number. */
bool stored_has_further_runs(sqlite3 *db, const Plan *plan);

/* Returns the number of the replications to draw, if the data for figures is not of their typical run and can be recorded
 * again; else 0.  These are the plan's, or with `draws_all` those that all rows have. */
uint32_t stored_needs_other_drawn(sqlite3 *db, const char *results, const Plan *plan, bool draws_all);

/* Like affordable_replications(); also 0 if the results are missing, or have other settings than the plan. */
uint32_t stored_replications(const char *results, const Plan *plan);

/* Returns the ids of the runs beyond those that `auto` has chosen, for SampleRange.without; NULL if there are none. */
char *stored_unchosen_runs(const char *results);

/* Reads the runs that a command means if it names the results: those that `auto` has chosen, or else all. */
Samples *stored_samples(const char *results, GError **error);

/* Returns the ids of the runs that are not in the range, for SampleRange.without, and counts the finished ones. */
char *stored_runs_outside(const char *results, SampleRange range, uint64_t *finished);

/* The same for the replications after `last` that only some variants and sweep points have, as after an edit. */
char *stored_uneven_runs(const char *results, uint32_t last, uint64_t *finished);

/* Fails if a value of --metric names a metric that neither a run can report nor the results have.  These need not
 * exist, and `lists` may be NULL. */
bool stored_check_metrics(const char *results, const Plan *plan, char *const *lists, GError **error);

/* For `why`, which simulates the files as they are: prints a note if their stored results have other settings. */
void stored_note_difference(char *const *paths, const Plan *plan, char *const *overrides);
