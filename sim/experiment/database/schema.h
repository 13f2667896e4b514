/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables and views of results.db.  world/result.h defines the columns of most tables; blocks.h says how
 * the large ones are stored.
 *
 * Figures and replays show one replication.  Its number is stored in the table `meta` under the key `drawn`.  Its runs
 * also fill the tables in schema_detail_tables.  The table `delivery` has only the last publication, unless the
 * scenario sets deliveries = yes.
 *
 * The key `version` of `meta` names the version of Banyan that computed the runs.  In results before 2.0.0, the table
 * `origin` lists the runs that a still earlier version computed. */
#pragma once
#include "experiment/database/database.h"
#include "world/result.h"

/* Creates all tables and views in an empty database, and marks it as results of banyan.  On failure, returns false and
 * sets *error. */
bool schema_create(sqlite3 *db, const char *path, GError **error);

/* Names of the tables that have a column `run`.  The last element is NULL. */
extern const char *const schema_run_tables[];

/* Names of the tables that only figures and replays need.  The last element is NULL. */
extern const char *const schema_detail_tables[];

/* Those of them that Recording.sequence fills. */
extern const char *const schema_sequence_tables[];

/* Creates the further tables of a search (experiment/trial_store.h), unless they exist. */
extern const char schema_trial_sql[];

/* Names of all tables, and of the views that answer common questions.  The last element is NULL. */
extern const char *const schema_tables[], *const schema_views[];

/* Returns the names of the columns of one of schema_tables.  Free them with g_strfreev(). */
char **schema_columns(const char *name);

/* True if the table has a last column `number`, which counts the rows of each run from 1. */
bool schema_numbers_rows(const ResultTable *table);

/* Returns the one of result_tables with this name, or NULL.  The second function returns only a packed table. */
const ResultTable *schema_result_table(const char *name);
const ResultTable *schema_packed_table(const char *name);

/* Returns the SQL name of a type. */
const char *schema_type(ColumnType type);

/* The columns of the table `run`, for SQL.  SELECT * would include those that a user has added. */
#define SCHEMA_RUN_COLUMNS "id, variant, point, replication, seed, status, events, wall_s"

/* Returns a name of the rowid that no added column of this table hides. */
const char *schema_rowid(sqlite3 *db, const char *database, const char *table);
