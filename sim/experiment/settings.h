/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compares the settings of two scenarios. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* Lists up to 40 settings that differ between the scenario texts `then` and `now`, one per line; free the result.  Old
 * settings are marked with "-", new ones with "+".  `set_then` and `set_now` are the values of --set, one per line.
 * Ignores settings that do not affect results. */
char *settings_difference(const char *then, const char *set_then, const char *now, const char *set_now);

/* Lists the input files that are new or have changed, one per line; free the result.  `then` and `now` are the old and the
 * new value of Plan.inputs. */
char *settings_changed_files(const char *then, const char *now);

/* The same, without files that are new, or have only moved to another directory.  `then` may be NULL.  Equal hashes of
 * two plans do not make this list empty: two files can have exchanged their content. */
char *settings_replaced_files(const char *then, const char *now);

/* Returns a table from the path of each file in a value of Plan.inputs to its checksum. */
GHashTable *settings_checksums(const char *inputs);

/* True if two scenarios differ in their [expect] sections. */
bool settings_goals_differ(const char *then, const char *now);

/* True if one of these values of --set (may be NULL) names this key of [scenario]. */
bool settings_override_key(const char *const *overrides, const char *key);
