/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Opens results of earlier schemas.
 *
 * A column or a table that an earlier schema lacks is read as NULL or as empty, so a new column needs no code here.
 * If its values can be computed from the old rows, add it to computed() in upgrade.c.  Add a new table to
 * `introduced`. */
#pragma once
#include "experiment/database/database.h"

/* The first schema that was released. */
enum { SCHEMA_OLDEST = 3 };

/* Checks that the schema is a released one, and that no table was replaced by another view than that of this schema,
 * because reading it could take forever.  If not, returns false and sets *error (SIM_ERROR_RESULT). */
bool upgrade_check(sqlite3 *db, const char *path, GError **error);

/* Lets queries on `db` see the present tables and columns, and `rowid` in each table with a column `run`.  Hides the
 * columns that a user has added, so that no name is ambiguous.  SELECT * can also give `rowid`.  Does not change the file. */
bool upgrade_view(sqlite3 *db, const char *path, GError **error);

/* True if the file has the present schema. */
bool upgrade_is_done(sqlite3 *db);

/* True if a later schema than that of the file has introduced this table. */
bool upgrade_is_later_table(sqlite3 *db, const char *table);

/* Adds all rows of the table `name` in `from`, which may have an earlier schema, to `to`. */
bool upgrade_copy(sqlite3 *from, const char *from_path, sqlite3 *to, const char *to_path, const char *name,
                  GError **error);
