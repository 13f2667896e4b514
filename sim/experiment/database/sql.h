/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one way to prepare and run SQL statements.
 *
 * The first failure is kept until sql_check() or database_fail() reports it.  So a loop needs one check, at its end:
 *
 *     g_autoptr(sqlite3_stmt) row = sql_prepare(db, "SELECT id FROM run");
 *     while (sql_next(row))
 *         ...
 *     return sql_check(path, error);
 *
 * main() checks after every command, so a function that cannot return an error does not hide one. */
#pragma once
#include <glib.h>
#include <sqlite3.h>
#include <stdbool.h>

G_DEFINE_AUTOPTR_CLEANUP_FUNC(sqlite3, sqlite3_close)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sqlite3_stmt, sqlite3_finalize)

typedef char SqlText; /* from sqlite3_mprintf() */
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SqlText, sqlite3_free)

/* The path with which SQLite opens a database that has no file. */
#define IN_MEMORY ":memory:"

/* Returns NULL after a failure.  The functions below, and those of SQLite that bind values, accept NULL. */
sqlite3_stmt *sql_prepare(sqlite3 *db, const char *sql);

/* The same, but it is no failure if the database lacks a table or column. */
sqlite3_stmt *sql_prepare_optional(sqlite3 *db, const char *sql);

/* Reads the next row.  Returns false after the last one, and after a failure. */
bool sql_next(sqlite3_stmt *row);

/* The text of a column, valid until the next row; "" if it is NULL. */
const char *query_text(sqlite3_stmt *row, int column);

/* The number in a column; NaN if it holds anything else. */
double query_number(sqlite3_stmt *row, int column);

/* Runs a statement that returns no rows, and resets it for its next use. */
bool sql_execute(sqlite3_stmt *statement);

/* True if a failure has not been reported yet. */
bool sql_failed(void);

/* Reports this failure and returns false, if there is one.  `path` names the database; NULL: as SQLite does. */
bool sql_check(const char *path, GError **error);

/* Discards it, because the caller reports it in another way or tries something else. */
void sql_forget(void);
