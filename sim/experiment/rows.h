/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Inserts and deletes the rows of runs, with prepared statements.  The caller begins and ends the transactions. */
#pragma once
#include "experiment/database.h"
#include "experiment/store.h"

typedef struct Rows Rows;

/* `path` is for messages, and is not copied.  On failure, returns NULL and sets *error. */
Rows *rows_new(sqlite3 *db, const char *path, GError **error);
void rows_free(Rows *rows);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Rows, rows_free)

/* Replaces all rows of a run.  `result` is NULL if the run has failed. */
bool rows_put(Rows *rows, const RunKey *key, const RunResult *result, GError **error);

/* Deletes the runs after the replication `last` that have the variant and the sweep point of `key`. */
bool rows_forget_after(Rows *rows, const RunKey *key, uint32_t last, GError **error);
