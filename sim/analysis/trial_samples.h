/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns trials into results, in which each change is a variant.  So their values, units and marks are those of `run`. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/edit.h"
#include "world/trial.h"

/* A scenario with some changed lines, and its runs. */
typedef struct {
    GArray *lines; /* array of Edit, each with a key and a value */
    Scenario *scenario;
    GPtrArray *results; /* array of RunResult *, one for each replication; NULL where it was not run */
} TrialVariant;

/* The runs that all changes have repeated. */
typedef struct {
    const Plan *plan;
    uint32_t variant, point;
    const uint32_t *replications;
    guint count;
} TrialRuns;

/* Returns results in memory, with these variants in their order, and one sweep point.  On failure, returns NULL. */
Samples *trial_samples_new(const TrialRuns *runs, const TrialVariant *variants, guint count, GError **error);

/* The same with each trial as a variant, whose only replication is 0.  Use only their values: the rows do not know
 * their settings. */
Samples *trial_samples_apart(const Plan *plan, const Trial *list, guint count, GError **error);
