/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compatibility notes about runs that an earlier version computed. */
#pragma once
#include "experiment/database/database.h"

/* Returns a sentence for each other version that has computed runs.  The list is empty if this version computed all runs.
 * Free it with g_strfreev(). */
char **history_notes(sqlite3 *db);
