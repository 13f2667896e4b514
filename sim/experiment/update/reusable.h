/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the stored runs that an edited scenario can reuse, and copies them.
 *
 * A row is a variant at a sweep point.  Its fingerprint covers all that its runs depend on, except for the version of
 * Banyan and the content of input files, and does not include its name or position.  Input files count for all rows,
 * because rows share what is read from them. */
#pragma once
#include "experiment/database/database.h"
#include "scenario/plan.h"

/* The key in `meta` with the fingerprints of the stored rows.  It is missing if runs of one row differ in them. */
#define META_FINGERPRINTS "fingerprints"

/* Returns the fingerprints of all rows of the plan, one per line.  Free the text. */
char *reusable_fingerprints(const Plan *plan);

typedef struct {
    uint64_t stored, planned; /* ids of a run in the stored results and in the plan */
} ReusedRun;

typedef struct {
    GArray *runs;    /* of ReusedRun, also for replications that the plan does not ask for */
    uint64_t needed; /* number of those that it asks for */
    char *obstacle;  /* why runs with unchanged settings cannot be reused, as a clause; NULL if they can */
} ReusableRuns;

bool reusable_find(ReusableRuns *reusable, sqlite3 *db, const char *path, const Plan *plan, GError **error);
void reusable_clear(ReusableRuns *reusable);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ReusableRuns, reusable_clear)

/* Returns a text such as "40 of 80 runs".  Free it. */
char *reusable_count_text(const ReusableRuns *reusable, const Plan *plan);

/* Copies the runs from the database that is attached to `db` as `earlier` into the empty tables of `db`. */
bool reusable_copy(const ReusableRuns *reusable, const Plan *plan, sqlite3 *db, const char *path, GError **error);
