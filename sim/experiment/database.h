/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Opens SQLite databases and converts their errors to GError. */
#pragma once
#include <glib.h>
#include <sqlite3.h>
#include <stdbool.h>

#include "experiment/version.h"

G_DEFINE_AUTOPTR_CLEANUP_FUNC(sqlite3_stmt, sqlite3_finalize)

/* The application id that marks an SQLite file as results of banyan: the letters "BANY". */
#define DATABASE_APPLICATION 0x42414e59

/* Sets *error to the last error of `db`, and returns false.  The code is SIM_ERROR_MACHINE (disk or memory),
 * SIM_ERROR_FILE (no permission) or SIM_ERROR_RESULT (all others). */
bool database_fail(sqlite3 *db, const char *path, GError **error);

/* Runs SQL statements that return no rows. */
bool database_exec(sqlite3 *db, const char *path, const char *sql, GError **error);

/* Sets *out to the first column of the first row that `sql` returns, a whole number. */
bool database_number(sqlite3 *db, const char *path, const char *sql, int64_t *out, GError **error);

/* Returns the value of `key` in table `meta`, or NULL.  Free it. */
char *database_meta(sqlite3 *db, const char *key);

/* Opens results for reading; `path` is results.db or its directory.  Results of an earlier schema look like
 * present ones.  On failure, returns NULL and sets *error.  Close the database with sqlite3_close(). */
sqlite3 *database_read(const char *path, GError **error);

/* Checks that the database has a released schema, and that no table was replaced by a view.  If not, returns false and
 * sets *error (SIM_ERROR_RESULT). */
bool database_is_known(sqlite3 *db, const char *path, GError **error);

/* Returns a URI for `path` with which SQLite can read the database even if the directory is read-only.  Free it. */
char *database_uri(const char *path);

/* Creates a directory for results, and its parents if necessary. */
bool database_make_directory(const char *directory, GError **error);

/* Returns PATH/results.db if `path` is a directory; else a copy of `path`.  Free it. */
char *database_path(const char *path);
