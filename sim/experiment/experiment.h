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

struct sqlite3;

typedef struct {
    const Plan *plan;
    const char *directory;              /* directory of results.db */
    const char *const *overrides;       /* values of the option --set, ended by NULL; NULL if there are none */
    const char *const *plugins;         /* files of the option --plugin, ended by NULL; NULL if there are none */
    unsigned workers;                   /* largest number of worker processes; 0: as many as the cores allow */
    unsigned threads;                   /* threads per run; 0: one */
    bool fresh;                         /* delete earlier results */
    bool update;                        /* also replace the results of another version or scenario file */
    const char *only;                   /* repeat one run, "VARIANT:POINT:REPLICATION"; NULL: all runs */
    bool adds_variants;                 /* true for `verify`, which adds variants to those of the scenario file */
    const char *trace;                  /* file to which the run `only` writes one line per event; NULL: none */
    bool trace_drops;                   /* traces have a header, and a line for each dropped message */
    bool draws_plan;                    /* figures will show only the plan's runs, even if more are stored */
    bool progress;                      /* show the progress on standard error */
    /* For each variant and point: the number of its replications to run; NULL: those of the plan.  If this is set, no
     * run is repeated for figures. */
    const uint32_t *wanted;

    /* For `precision`: returns the width of the printed interval as a multiple of the wanted one, for results that have
     * one variant and point.  NULL: the variation between the runs decides alone. */
    double (*imprecision)(struct sqlite3 *db, const Plan *plan);

    /* For tests: a function that replaces world_run(); NULL: none. */
    RunResult *(*work)(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error);
} Experiment;

typedef struct {
    uint32_t first, last;               /* numbers of the first and last replication with results */
    uint64_t runs;                      /* number of runs with results */
    uint64_t resumed;                   /* number of these runs that were already stored before this command */
    uint64_t unused;                    /* number of further finished runs, which the plan does not ask for */
    char *surplus;                      /* ids of the stored runs that `precision` does not need, separated by commas;
                                         * NULL if there are none */
    char *left_out;                     /* likewise for all stored runs that the plan does not ask for */
    uint64_t events;                    /* number of events in all runs that were not already stored */
    double seconds;
    char *one_thread;                   /* why some runs used only one thread; NULL if all runs used the requested
                                         * number */
    bool capped;                        /* true if the largest allowed number of replications did not give the wanted
                                         * precision */
    GError *problem;                    /* lists failed runs and how to repeat them; NULL: none */
} Outcome;

void outcome_clear(Outcome *outcome);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Outcome, outcome_clear)

/* Returns false, and moves the problem to *error, if runs have failed. */
bool outcome_check(Outcome *outcome, GError **error);

/* Does all runs and sets *outcome.  Failed runs are only reported in *outcome.  Returns false and sets *error if the
 * experiment cannot start or continue, for example because the disk is full or the user presses Ctrl-C. */
bool experiment_run(const Experiment *experiment, Outcome *outcome, GError **error);

/* Chooses the number of workers so that their runs fit into the free memory.  Fails if not even one run does. */
bool experiment_workers(const Experiment *experiment, unsigned *workers, GError **error);

/* Does runs for MPI rank 0 until it ends.  All other ranks call this function.  `failure` is the error from reading the
 * scenario, or NULL. */
void experiment_serve(const Experiment *experiment, const GError *failure);
