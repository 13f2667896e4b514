/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables and views of results.db; the columns of most tables are those of world/result.h.
 *
 * For figures and replays: row `drawn` of table `meta` has the number of the replication to show.  The
 * runs of this replication have rows in the tables node, link, publication, delivery (only the last publication,
 * unless the scenario sets deliveries = yes), packet and step.  The command `run` writes these tables; `plot` and
 * `report` only read them. */
#pragma once
#include "experiment/database.h"

/* Creates all tables and views in an empty database, and marks it as results of banyan.  On failure, returns false and
 * sets *error. */
bool schema_create(sqlite3 *db, const char *path, GError **error);

/* Names of the tables, except `run`, in which each row belongs to a run.  The last element is NULL. */
extern const char *const schema_run_tables[];

/* Names of the tables that only figures and replays need.  The last element is NULL.  If they have rows for only one
 * replication, the table `meta` has the row details = "figures". */
extern const char *const schema_detail_tables[];
