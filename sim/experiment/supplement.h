/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Completes the stored runs of an earlier version with what this version records in addition, such as new metrics.
 *
 * The results must not change before all runs have been repeated and compared, so the repeated runs wait in a temporary
 * file. */
#pragma once
#include "experiment/database/database.h"
#include "world/result.h"

typedef struct Supplement Supplement;

Supplement *supplement_new(GError **error);
void supplement_free(Supplement *supplement);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Supplement, supplement_free)

/* Keeps the result of repeating the stored run `id`.  It must not be packed. */
bool supplement_add(Supplement *supplement, uint64_t id, const RunResult *repeated, GError **error);

/* Adds the rows that the stored runs lack.  Renews the facts from which their intervals are computed, and the series
 * whose meaning has changed.  Call it in a transaction on results with the present schema. */
bool supplement_write(Supplement *supplement, sqlite3 *db, const char *path, GError **error);
