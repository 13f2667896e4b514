/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Joins results of one scenario from several machines. */
#pragma once
#include <glib.h>
#include <sqlite3.h>
#include <stdbool.h>

#include "experiment/experiment.h"

/* Adds what follows from the merged runs to `db`, the open file at `path`, before that becomes results.db. */
typedef bool MergeFinisher(sqlite3 *db, const char *path, GError **error);

/* Writes the results of all `sources` (directories or files, ended by NULL) to a new
 * DIRECTORY/results.db.  On failure, writes nothing, returns false and sets *error.  The error is
 * SIM_ERROR_RESULT if the directory already has other results, if the sources differ in scenario or version, or
 * if two of them contain the same run.  Other errors are those of database_read() and store_open(). */
bool merge_results(const char *const *sources, const char *directory, MergeFinisher *finish, GError **error);

/* Merged results usually have more replications than the scenario asks of one machine.  Gives the plan all of them,
 * unless the command line sets their number. */
void merge_keep_replications(Plan *plan, const Experiment *experiment);
