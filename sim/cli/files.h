/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The scenario files of a command line.  Several files are one scenario (scenario/join/join.h).  All lists of paths end
 * with NULL. */
#pragma once
#include "scenario/plan.h"

/* For the help of a command that accepts several files. */
#define FILES_HELP \
    "Several scenario files are one experiment, in which each file is a variant; the first is the baseline."

/* Tells a scenario from results.  A missing .ini file counts as a scenario, so that it is reported as one. */
bool files_is_scenario(const char *path);

/* False if a file is missing, or is a pipe, which can be read only once. */
bool files_are_regular(char *const *paths);

/* Returns results/NAME.  Free it. */
char *files_default_results(char *const *paths);

/* Fails if results are among several arguments, and names the command for their scenario files. */
bool files_check(char *const *arguments, const char *command, GError **error);

/* Fails if this value of -o is a directory that can be neither written nor created. */
bool files_check_output(const char *directory, GError **error);

/* Calls join_plan(), prints its notes, and keeps outputs from replacing a file. */
Plan *files_plan(char *const *paths, const char *const *overrides, GError **error);

/* Returns the paths and the values of --set, for a command to try next.  Both may be NULL.  Free the text. */
char *files_arguments(char *const *paths, const char *const *overrides);

/* The same, followed by the plug-ins of this command. */
char *files_command_line(char *const *paths, const char *const *overrides);
