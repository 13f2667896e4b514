/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The packed tables in results.db (pack.h).  A packed table NAME consists of
 *   NAME_block   a table with one row per block;
 *   NAME_row     a view that unpacks the blocks with the table `layout`; its column `place` gives the order of storing;
 *   NAME         a view with the columns of the table, and triggers for INSERT, UPDATE and DELETE. */
#pragma once
#include "experiment/database/pack.h"

/* Appends the SQL that creates the table `layout` and all packed tables. */
void blocks_schema(GString *sql);

/* Returns a query for the distinct values of the column `name` of a table, in ascending order.  If the table is
 * stored in blocks, the query does not unpack them. */
char *blocks_names_query(sqlite3 *db, const char *table);

/* Inserts blocks into a database.  It remembers their layouts, so it must not be used after a rollback. */
typedef struct Blocks Blocks;

/* Returns NULL if the database lacks the tables; database_fail() then gives the reason. */
Blocks *blocks_new(sqlite3 *db);
void blocks_free(Blocks *blocks);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Blocks, blocks_free)

/* Inserts the blocks of one run.  `path` is for the message in *error. */
bool blocks_put(Blocks *blocks, int64_t run, const GByteArray *bytes, const char *path, GError **error);

/* Sets a parameter of a statement.  A text is not copied. */
void blocks_bind(sqlite3_stmt *statement, int position, const Cell *cell);
