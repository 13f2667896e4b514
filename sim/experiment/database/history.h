/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compatibility notes about runs that an earlier version computed. */
#pragma once
#include "experiment/database/database.h"

/* A line `key = value` in a section of the kind `section`.  NULL stands for any section, or any value. */
typedef struct {
    const char *section, *key, *value;
} HistorySetting;

/* True if a run of the results has this setting, written or supplied. */
typedef bool HistoryUses(const void *results, HistorySetting setting);

/* Returns notes of a few sentences: which versions computed the runs, what they did not record, and which metrics they
 * defined in another way.  The list is empty if this version computed all runs.  Free it with g_strfreev(). */
char **history_notes(sqlite3 *db, HistoryUses *uses, const void *results);
