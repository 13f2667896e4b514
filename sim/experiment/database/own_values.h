/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Knows which stored runs have rows with values in the user's columns.  A run that is repeated, or no longer drawn,
 * loses these rows.  Only its row in the table `run` stays. */
#pragma once
#include "experiment/database/database.h"

typedef struct OwnValues OwnValues;

/* sql_check() reports a failure. */
OwnValues *own_values_find(sqlite3 *db);
void own_values_free(OwnValues *values);

/* Returns the descriptions of the columns that lose values with the rows of a run in `table`; NULL: in all tables.  Each
 * column is returned only once.  Free the array. */
GPtrArray *own_values_take(OwnValues *values, const char *table, uint64_t run);
