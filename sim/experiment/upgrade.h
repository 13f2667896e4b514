/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Opens results of earlier schemas.
 *
 * A column or a table that an earlier schema lacks is read as NULL or as empty, so a new one needs no code here.  If
 * its values can be computed from the old rows, add one row to `steps` in upgrade.c. */
#pragma once
#include "experiment/database.h"

/* The first schema that was released. */
enum { SCHEMA_OLDEST = 3 };

/* Lets queries on `db` see the present tables and columns.  Does not change the file. */
bool upgrade_view(sqlite3 *db, const char *path, GError **error);

/* Converts the tables in the file to the present schema.  Call it inside a transaction. */
bool upgrade_file(sqlite3 *db, const char *path, GError **error);

/* Returns a query for the rows of the table `table` in the present form.  The rows come from the attached database
 * `source`, which may have an earlier schema.  The query calls the stored table `stored`.  Free it. */
char *upgrade_query(sqlite3 *db, const char *source, const char *table);
