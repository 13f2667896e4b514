/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the stored runs that an edited scenario can reuse, and copies them.
 *
 * A row is a variant at a sweep point.  Its fingerprint covers all that its runs depend on, except for the version of
 * Banyan, the content of input files and the optional series, and does not include its name or position.  Input files
 * count for all rows, because rows share what is read from them.  A plug-in counts for the rows that use it. */
#pragma once
#include "experiment/database/database.h"
#include "scenario/plan.h"

/* The key in `meta` with the fingerprints of the stored rows.  It is missing if merged runs differ in them. */
#define META_FINGERPRINTS "fingerprints"

/* Returns the fingerprints of all rows of the plan, one per line.  Free the text. */
char *reusable_fingerprints(const Plan *plan);

typedef struct {
    uint64_t stored, planned; /* ids of a run in the stored results and in the plan */
} ReusedRun;

typedef struct {
    GArray *runs;   /* of ReusedRun, also for replications that the plan does not ask for */
    char *obstacle; /* why runs with unchanged settings cannot be reused, as a clause; NULL if they can */
} ReusableRuns;

bool reusable_find(ReusableRuns *reusable, sqlite3 *db, const char *path, const Plan *plan, GError **error);
void reusable_clear(ReusableRuns *reusable);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ReusableRuns, reusable_clear)

/* The key in `meta` that lists the optional series and the requested metrics which all stored runs were asked to record. */
#define META_SERIES "series"

/* Returns its value after runs of the plan are added to `db`, or to new results if that is NULL.  Free it. */
char *reusable_series(const Plan *plan, sqlite3 *db);

/* Returns the name of a series or requested metric that the plan needs, and that stored runs may not have recorded;
 * NULL if there is none.  Free it. */
char *reusable_missing_series(sqlite3 *db, const Plan *plan);

/* Adds runs (ReusedRun) from the database `file` to `db`, which has no open transaction; `path` names it in errors. */
bool reusable_copy(const GArray *runs, const Plan *plan, const char *file, sqlite3 *db, const char *path,
                   GError **error);
