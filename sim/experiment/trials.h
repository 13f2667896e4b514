/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The runner of trials (world/trial.h).  All analysis commands use it.
 *
 * It runs them on the workers, and shows the progress.  Named trials are cached, with only their metrics,
 * node_results, remarks and facts.  No result depends on the number of workers. */
#pragma once
#include "world/trial.h"

typedef struct Trials Trials;

/* `workers` is the number of processes, from experiment_workers(); with 0, this process does the trials itself. */
Trials *trials_new(unsigned workers, bool shows_progress);
void trials_free(Trials *trials);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Trials, trials_free)

/* Uses DIRECTORY/results.db as the cache of named trials.  Call it before the first trial.
 * The results must belong to this plan, which store_open() checks, and no Store may have them open. */
bool trials_store(Trials *trials, const char *directory, GError **error);

/* Runs the trials in order, and sets their outcomes.  Those with one seed should follow each other, because
 * they share their set-up.  A trial that fails or is too large is no error.  Returns false and sets *error after Ctrl-C
 * or if nothing can be stored; finished trials are stored even then.  Call trial_clear() for each in any case. */
bool trials_run(Trials *trials, Trial *list, size_t count, GError **error);

/* Like trials_run(), but this process first calls own_work(data) in place of one worker.  The trials do not see its effects
 * for certain.  It needs at least one worker. */
bool trials_run_beside(Trials *trials, Trial *list, size_t count, void (*own_work)(void *data), void *data,
                       GError **error);

/* For the progress: about this many trials will follow.  Otherwise it counts only those of the present list. */
void trials_expect(Trials *trials, uint64_t count);

/* Starts the progress anew, for a step with this short name and about `count` runs; 0: their number is not known.
 * Until trials_wipe(), the progress also follows the runs that this process does outside trials_run(). */
void trials_step(Trials *trials, const char *name, uint64_t count);

/* Removes the progress from the terminal until the next trial, so that a message can be printed. */
void trials_wipe(Trials *trials);
