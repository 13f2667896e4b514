/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs a plan: each variant, at each point of the sweep, in each replication.
 *
 * Runs that are already in results.db are not repeated.  So the same command continues after Ctrl-C, a
 * crash or a power failure.  If the number of replications is increased, only the new ones are run.  At the
 * end, the replication that is closest to the mean is repeated, to store the data for figures and replays.
 */
#pragma once
#include "scenario/plan.h"
#include "world/world.h"

typedef struct {
    const Plan *plan;
    const char *directory;              /* directory of results.db */
    const char *const *overrides;       /* values of the option --set, ended by NULL; NULL if there are none */
    const char *const *plugins;         /* files of the option --plugin, ended by NULL; NULL if there are none */
    unsigned workers;                   /* largest number of worker processes; 0: as many as the cores allow */
    unsigned threads;                   /* threads per run; 0: one */
    bool fresh;                         /* delete earlier results */
    const char *only;                   /* repeat one run, "VARIANT:POINT:REPLICATION"; NULL: all runs */
    bool adds_variants;                 /* true for `verify`, which adds variants to those of the scenario file */
    const char *trace;                  /* with `only`: file to which one line per event is written; or NULL */
    bool progress;                      /* show the progress on standard error */

    /* For tests: a function that replaces world_run(); NULL: none. */
    RunResult *(*work)(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error);
} Experiment;

typedef struct {
    uint32_t first, last;               /* numbers of the first and last replication with results */
    uint64_t runs;                      /* number of runs with results */
    uint64_t resumed;                   /* number of these runs that were already stored before this command */
    uint64_t events;                    /* number of events in all runs that were not already stored */
    double seconds;
    char *one_thread;                   /* why some runs used only one thread; NULL: all used `threads` */
    bool capped;                        /* `replications-max` was reached before `precision` */
    GError *problem;                    /* lists failed runs and how to repeat them; NULL: none */
} Outcome;

void outcome_clear(Outcome *outcome);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Outcome, outcome_clear)

/* Does all runs and sets *outcome.  Returns true even if some runs failed.  Returns false and sets *error in
 * these cases: store_open() fails; `only` is not a run of the plan (SIM_ERROR_UNKNOWN, RANGE or SYNTAX); there
 * is a problem with the disk, the memory or the processes (SIM_ERROR_MACHINE); or the user presses Ctrl-C
 * (SIM_ERROR_INTERRUPTED). */
bool experiment_run(const Experiment *experiment, Outcome *outcome, GError **error);

/* Called by all MPI ranks except 0 (ranks.h): does runs until rank 0 ends.  If this rank could not read the plan,
 * `failure` is the reason; else NULL. */
void experiment_serve(const Experiment *experiment, const GError *failure);
