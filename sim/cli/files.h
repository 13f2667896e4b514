/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The scenario files of a command line.  Several files are one scenario (scenario/join/join.h).  All lists of paths end
 * with NULL. */
#pragma once
#include "experiment/experiment.h"
#include "report/stored/samples.h"

/* For the help of a command that accepts several files. */
#define FILES_HELP \
    "Several scenario files are one experiment, in which each file is a variant; the first is the baseline."

/* Returns the scenario files of results, as seen from the current directory; NULL if none is stored.  Free them with
 * g_strfreev(). */
char **files_of_results(sqlite3 *db);

/* Fails if results are among several arguments, and names the command for their scenario files. */
bool files_check(char *const *arguments, const char *command, GError **error);

/* Like plan_read().  Prints the notes on joining, and keeps outputs from replacing a file. */
Plan *files_plan(char *const *paths, const char *const *overrides, GError **error);

/* Returns the paths for a command to try next.  Free the text. */
char *files_arguments(char *const *paths);

/* Does the missing runs of the plan for another command than `run`, and reads all results.  `wanted` has the directory,
 * the overrides, and what to do after an edit. */
Samples *files_simulate(char *const *paths, Plan *plan, Experiment wanted, GError **error);
