/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `run --update`: replaces stored results by the runs of an edited scenario that they or their copies have.
 *
 * The results are archived first, and then replaced in one transaction.  So a crash or a full disk loses no run, and
 * programs that have results.db open see either the old or the new content. */
#pragma once
#include "experiment/database/writer.h"
#include "experiment/decision.h"
#include "scenario/plan.h"

/* True if the results were taken over, and still have runs of an earlier version. */
bool update_has_earlier_runs(sqlite3 *db);

/* Compares the results in `db` (NULL: there are none) with the plan, which was read with `overrides` (may be NULL).
 * Leaves ResultsFacts.is_complete false. */
ResultsFacts update_facts(sqlite3 *db, const Plan *plan, const char *const *overrides, ResultsWish wish);

/* Returns why the results are not updated without --update, as a clause.  Free it. */
#define UPDATE_OBSTACLE "replacing these results needs --update, because %s"
char *update_obstacle(sqlite3 *db, const Plan *plan, ResultsReason reason);

/* For results without a finished run: true if they must be updated, not deleted, because a copy has runs of the plan, or
 * because the verdict on an upgrade is due. */
bool update_continues(const Writer *writer, const Plan *plan);

/* For results that are not updated: prints a note if they lack a series, or have another order of models. */
void update_note_kept_runs(sqlite3 *db, const Plan *plan);

/* Names the options of the stored results whose keys `overrides` (may be NULL) does not set again. */
void update_note_dropped_options(sqlite3 *db, const char *const *overrides);

/* `overrides` has the values of --set, one per line.  Starts the writer, and prints a note. */
bool update_results(Writer *writer, const Plan *plan, const char *overrides, GError **error);

/* For results that keep their runs, but are about to change: moves their outputs to earlier/, and prints a note.
 * Exports alone are only removed.  After an edit, `current_traces` is the set of the traces that stay; it is NULL if
 * runs are only added.  With `copies`, the outputs get a copy of the results.  `hash` is for outputs_find(). */
bool update_outputs(const Writer *writer, const char *hash, GHashTable *current_traces, bool copies, GError **error);

/* The same for a directory that is about to get a new results.db, and still has the outputs of a removed one. */
bool update_orphaned_outputs(const char *directory, GError **error);

/* If an earlier release has written the results.db at `path`, records its traces and exports as Banyan's own. */
void update_adopt_outputs(sqlite3 *db, const char *path);
