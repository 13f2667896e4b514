/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Knows which stored rows have values in the user's columns.  A run that is repeated, or no longer drawn, loses its rows,
 * except that in the table `run`. */
#pragma once
#include "experiment/database/database.h"

typedef struct OwnValues OwnValues;

/* sql_check() reports a failure. */
OwnValues *own_values_find(sqlite3 *db);
void own_values_free(OwnValues *values);

/* Returns the descriptions of the columns that lose values if rows of `table` are deleted; NULL: of schema_run_tables.
 * `key` is the id of their run, or the key in `meta`.  Each column is returned only once.  Free the array. */
GPtrArray *own_values_take(OwnValues *values, const char *table, const char *key);
