/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Opens SQLite databases and converts their errors to GError. */
#pragma once
#include <glib.h>
#include <sqlite3.h>
#include <stdbool.h>

#include "experiment/version.h"

G_DEFINE_AUTOPTR_CLEANUP_FUNC(sqlite3_stmt, sqlite3_finalize)

/* This number in a database file marks it as results of banyan.  Its bytes are the letters "BANY". */
#define DATABASE_APPLICATION 0x42414e59

/* Sets *error to the last failure of `db`, and returns false.  If `db` is NULL, the failure is "out of memory".
 * The codes are SIM_ERROR_MACHINE (disk full or broken, out of memory), SIM_ERROR_RESULT (in use, damaged, not
 * a database) and SIM_ERROR_FILE (no permission). */
bool database_fail(sqlite3 *db, const char *path, GError **error);

/* Runs SQL statements that return no rows. */
bool database_exec(sqlite3 *db, const char *path, const char *sql, GError **error);

/* Sets *out to the first column of the first row that `sql` returns, a whole number. */
bool database_number(sqlite3 *db, const char *path, const char *sql, int64_t *out, GError **error);

/* Returns the value of `key` in table `meta`, or NULL.  Free it. */
char *database_meta(sqlite3 *db, const char *key);

/* Opens results for reading; `path` is results.db or its directory.  If there are no results, or if they have
 * another schema, returns NULL and sets *error.  Close the database with sqlite3_close(). */
sqlite3 *database_read(const char *path, GError **error);

/* Checks that the database has the current schema, and that no table was replaced by a view.  If not, returns false and
 * sets *error (SIM_ERROR_RESULT). */
bool database_is_current(sqlite3 *db, const char *path, GError **error);

/* Returns the URI with which SQLite can read a database in a read-only directory.  SQLite normally creates files next
 * to a database, but it does not need them if there is no write-ahead log.  Free the URI. */
char *database_uri(const char *path);

/* Returns PATH/results.db if `path` is a directory; else a copy of `path`.  Free it. */
char *database_path(const char *path);
