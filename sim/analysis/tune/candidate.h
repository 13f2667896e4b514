/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Judges one setting of a search by the runs that it has had so far. */
#pragma once
#include "analysis/tune/tuning.h"

typedef struct {
    Tuning *tuning;
    Experiment experiment;
    uint32_t *wanted;    /* for each variant and point: number of replications to run */
    uint32_t most;       /* largest number of replications for the search, and again for the confirmation */
    uint32_t asked;      /* `replications`; no confirmation has fewer runs */
    uint32_t exact_runs; /* number of runs in which a goal of exactly 0 or 100 % must not be missed */
} Tuner;

/* Sets the state, the cost and the values of a setting. */
void candidate_judge(const Tuner *tuner, Candidate *setting);

bool candidate_may_meet(const Candidate *setting);

/* True if deliveries fall behind in most runs.  Such a setting is not even the last resort. */
bool candidate_falls_behind(const Tuning *tuning, const Candidate *setting);
