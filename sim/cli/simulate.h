/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Does the missing runs of an experiment, reads the runs that it asks for, and exports them. */
#pragma once
#include "experiment/drawing_lock.h"
#include "experiment/experiment.h"
#include "report/goal/goals.h"

typedef struct {
    Outcome outcome;
    Samples *samples;
    Goals *goals;
} Simulated;

/* Failed runs are no error; Outcome.problem lists them.  Afterwards, *lock keeps the results from being replaced. */
bool simulate(Simulated *simulated, const Experiment *experiment, DrawingLock *lock, GError **error);
void simulated_clear(Simulated *simulated);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Simulated, simulated_clear)

/* Prints the notes on threads and precision.  Returns false and sets *error if runs have failed. */
bool simulated_conclude(Simulated *simulated, const Plan *plan, GError **error);

/* For a command that stores no runs: replaces `auto` in the experiment's plan by the number that `run` would choose.
 * Does the first runs in a temporary directory, unless `results` have them. */
bool simulate_replace_auto(Plan *plan, const Experiment *experiment, const char *results, GError **error);

/* Returns only the samples.  If any run fails, returns NULL and sets *error. */
Samples *simulate_to_samples(const Experiment *experiment, GError **error);
