/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What results hold: finished, failed and missing runs.  A row is a variant at a sweep point. */
#pragma once
#include "experiment/database/database.h"

/* Keys of `meta` that the last command has written. */
#define META_PLANNED "planned"                     /* see inventory_plan_text() */
#define META_PRECISE_RUNS "precise_runs"           /* number of runs with which `precision` ended */
#define META_AUTO_REPLICATIONS "auto_replications" /* chosen by `auto`; readers leave out further stored runs */
#define META_SYSTEM_ERROR "system_error"           /* present if the machine, not the scenario, made a run fail */
#define META_LEFT_OUT "left_out"                   /* Outcome.left_out, for the Python package */
#define META_MERGED "merged"                       /* the replication after the last one that `merge` has joined */

typedef struct {
    uint64_t rows;
    uint64_t planned_first, planned_end; /* each row should have the replications from first to end - 1 */
    uint64_t first, end;                 /* all stored runs are in this range of replications */
    uint64_t finished, failed, missing;  /* numbers of runs */
    char *gaps;                          /* the replications with missing runs, as in "6 to 8, 12" */
} Inventory;

/* The value of META_PLANNED.  For a search, whose rows get different numbers of runs, `end` equals `first`.  Free it. */
char *inventory_plan_text(uint64_t rows, uint64_t first, uint64_t end);

/* True if the last command was a search, which runs only the rows that it needs. */
bool inventory_is_of_search(sqlite3 *db);

/* Unreadable results count as empty. */
Inventory inventory_read(sqlite3 *db);

/* The same without the runs that SampleRange.without has hidden. */
Inventory inventory_read_shown(sqlite3 *db);
void inventory_clear(Inventory *inventory);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Inventory, inventory_clear)

/* True if each row has a finished or failed run for each replication from `first` to `end` - 1. */
bool inventory_is_even(const Inventory *inventory);

/* Returns the ids of the runs whose replication is not between `first` and `last`, and of those in `also`, which may be
 * NULL.  Both lists are separated by commas.  Returns NULL if there are none; else free the text. */
char *inventory_runs_outside(sqlite3 *db, uint32_t first, uint32_t last, const char *also);

/* Returns a sentence about the failed runs that are not hidden, and one about missing runs, if there are any.  Free them
 * with g_strfreev(). */
char **inventory_notes(sqlite3 *db);

/* Returns a sentence for each other version that has computed runs.  Free them with g_strfreev(). */
char **history_notes(sqlite3 *db);
