/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Joins results of one scenario from several machines. */
#pragma once
#include <glib.h>
#include <stdbool.h>

#include "scenario/plan.h"

/* Writes the results of all `sources` (directories or files, ended by NULL) to a new
 * DIRECTORY/results.db.  On failure, writes nothing, returns false and sets *error.  The error is
 * SIM_ERROR_RESULT if the directory already has other results, if the sources differ in scenario or version, or
 * if two of them contain the same run.  Other errors are those of database_read() and store_open(). */
bool merge_results(const char *const *sources, const char *directory, GError **error);

/* Returns how many replications the plan needs to cover all that were merged into this directory; 0 if it has no such
 * results of the plan. */
uint32_t merge_replications(const char *directory, const Plan *plan);
