/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The description of a plan in the table `meta`.  `path` is for messages.  `overrides` has the values of --set, one
 * per line. */
#pragma once
#include "experiment/database/database.h"
#include "scenario/plan.h"

/* Sets one key; removes it if `value` is NULL. */
bool meta_set(sqlite3 *db, const char *path, const char *key, const char *value, GError **error);

/* `value` is NULL for a key that is missing. */
bool meta_has_value(sqlite3 *db, const char *key, const char *value);

bool meta_is_of_this_version(sqlite3 *db);

/* Records the scenario, its input files and the versions. */
bool meta_write(sqlite3 *db, const char *path, const Plan *plan, const char *overrides, GError **error);

/* Records the fingerprints and optional series of the plan, and compares the former (update/reusable.h). */
bool meta_write_fingerprints(sqlite3 *db, const char *path, const Plan *plan, GError **error);
bool meta_has_fingerprints(sqlite3 *db, const Plan *plan);

/* False if a key is missing that the version of the results has written. */
bool meta_is_complete(sqlite3 *db);

/* Lists the stored input files whose content the plan has replaced (settings_replaced_files()).  Free the text.
 * `inputs` has all or some lines of Plan.inputs. */
char *meta_replaced_files(sqlite3 *db, const Plan *plan, const char *inputs);

/* Also lists the plan's new input files (settings_changed_files()).  Free the text. */
char *meta_changed_files(sqlite3 *db, const Plan *plan);

/* True if the stored runs have the settings and input files of the plan. */
bool meta_matches(sqlite3 *db, const Plan *plan);

/* The same, without looking at the files that plug-ins read during a run. */
bool meta_has_hash(sqlite3 *db, const Plan *plan);

/* Lists what differs between the stored scenario and that of a plan that does not match, one per line.  Free the text. */
char *meta_difference(sqlite3 *db, const Plan *plan);

/* Returns the stored values of --set.  Free them with g_strfreev(). */
char **meta_overrides(sqlite3 *db);

/* Returns the stored scenario with its options, read in the place of `plan`; NULL if its input files or plug-ins have
 * changed. */
Plan *meta_stored_plan(sqlite3 *db, const Plan *plan);
