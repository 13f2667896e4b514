/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Inserts, reads and deletes the rows of runs, with prepared statements.  The caller begins and ends the transactions. */
#pragma once
#include "experiment/database/database.h"
#include "experiment/store.h"

typedef struct Rows Rows;

/* `path` is for messages, and is not copied.  On failure, returns NULL and sets *error. */
Rows *rows_new(sqlite3 *db, const char *path, GError **error);
void rows_free(Rows *rows);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Rows, rows_free)

/* Replaces all rows of a run.  `result` is NULL if the run has failed. */
bool rows_put(Rows *rows, const RunKey *key, const RunResult *result, GError **error);

/* Deletes all rows of a run. */
bool rows_forget(Rows *rows, uint64_t id, GError **error);

/* Returns a result with the name, value and denominator of each metric of a run.  sql_check() reports a failure. */
RunResult *rows_read_metrics(sqlite3 *db, uint64_t id);
