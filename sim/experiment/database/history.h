/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compatibility notes about runs that an earlier version computed. */
#pragma once
#include "experiment/database/database.h"
#include "scenario/ini.h"

typedef bool HistoryTest(const Ini *settings, const void *data);

/* True if the written and supplied settings of some run pass the test. */
typedef bool HistoryUses(const void *results, HistoryTest *test, const void *data);

/* Returns notes of a few sentences: which versions computed the runs, what they did not record, and which metrics they
 * defined in another way.  The list is empty if this version computed all runs.  Free it with g_strfreev(). */
char **history_notes(sqlite3 *db, HistoryUses *uses, const void *results);
