/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Opens SQLite databases and converts their errors to GError. */
#pragma once
#include <glib.h>
#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

#include "experiment/database/sql.h"
#include "experiment/version.h"

/* The application id that marks an SQLite file as results of banyan: the letters "BANY". */
#define DATABASE_APPLICATION 0x42414e59

/* The longest time that a reader waits for a lock, ms. */
enum { DATABASE_WAIT_MS = 10000 };

/* An error of SQLite. */
typedef struct {
    int code;           /* its primary result code */
    int cause;          /* errno */
    const char *reason;
} DatabaseFault;

/* Returns the last error of `db`.  Its reason is valid until the next use of `db`. */
DatabaseFault database_fault(sqlite3 *db);

/* Like database_fail(), for an earlier error. */
bool database_report(DatabaseFault fault, const char *path, GError **error);

/* Sets *error to the last error of `db`, and returns false.  The code is SIM_ERROR_MACHINE (disk or memory),
 * SIM_ERROR_FILE (no permission) or SIM_ERROR_RESULT (all others). */
bool database_fail(sqlite3 *db, const char *path, GError **error);

/* Sets *error to say that another program has locked the results, and returns false. */
bool database_in_use(const char *path, GError **error);

/* Runs SQL statements that return no rows. */
bool database_exec(sqlite3 *db, const char *path, const char *sql, GError **error);

/* Sets *out to the first column of the first row that `sql` returns, a whole number. */
bool database_number(sqlite3 *db, const char *path, const char *sql, int64_t *out, GError **error);

/* Returns the value of `key` in table `meta`, or NULL.  Free it. */
char *database_meta(sqlite3 *db, const char *key);

/* Returns the version that wrote the results, in a form that is safe to print; NULL if it is missing.  Free it. */
char *database_version(sqlite3 *db);

/* Opens results for reading; `path` is results.db or its directory.  Results of an earlier schema look like
 * present ones.  On failure, returns NULL and sets *error.  Close the database with sqlite3_close(). */
sqlite3 *database_read(const char *path, GError **error);

/* Fails unless the database and its logs are regular files or absent.  SQLite would wait for a pipe forever, and create
 * the target of a dangling link. */
bool database_is_file(const char *file, GError **error);

/* Opens the file `path` with the parameters of an SQLite URI, such as "mode=ro", and returns SQLite's code.  Close *db
 * also after a failure. */
int database_open(const char *path, const char *parameters, sqlite3 **db);

/* Returns that URI.  Free it. */
char *database_uri(const char *path, const char *parameters);

/* Replaces the whole content of `to` by that of `from`, in one transaction. */
bool database_copy(sqlite3 *from, sqlite3 *to, const char *to_path, GError **error);

/* False if the file system of an open database refuses file locks. */
bool database_has_locks(sqlite3 *db);

/* True if the file of an open database is in WAL mode: new rows first go to the log, results.db-wal. */
bool database_uses_log(sqlite3 *db);

/* Returns the file that a symbolic link leads to; else a copy of `file`.  Free it. */
char *database_target(const char *file);

/* Returns the path of a file such as the log ("-wal"), which SQLite keeps next to that target.  Free it. */
char *database_companion(const char *file, const char *ending);

/* A killed program leaves its logs, and SQLite would apply them to the next file of that name.  This removes them. */
bool database_remove_logs(const char *name, GError **error);

/* Creates a directory for results, and its parents if necessary. */
bool database_make_directory(const char *directory, GError **error);

/* Returns PATH/results.db if `path` is a directory; else a copy of `path`.  Free it. */
char *database_path(const char *path);
