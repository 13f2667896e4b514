/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Trials: runs of one scenario and seed that differ in which nodes crash, or which links are cut. */
#pragma once
#include "experiment/progress.h"
#include "graph/weak_spots.h"
#include "world/world.h"

enum { TRIAL_CARRIERS = 16 };

typedef struct {
    const Scenario *scenario;
    uint64_t seed;
    SimTime at;                 /* time of the failures */
    bool links;                 /* links are cut; otherwise nodes crash */
    uint32_t size;              /* number of failures in a trial */
    unsigned workers;
    Progress *progress;
} Trials;

typedef struct {
    Spot *spots;                /* what fails, in ascending order */
    uint64_t luck;              /* for Recording.luck; 0 in the search */
    double ratio;               /* delivery_ratio; NaN if no node was expected to receive anything */
    double latency;             /* latency_mean_ms; 0 if no node was reached */
    /* The nodes or links through which the most first copies passed in this run, the busiest first. */
    Spot carriers[TRIAL_CARRIERS];
    uint32_t carrier_count;
} Trial;

/* Does the runs of `count` trials on all workers.  Each trial must have its `spots`. */
bool trials_run(const Trials *trials, Trial *list, uint32_t count, GError **error);

/* Does one run in a worker, and returns it with its overlay and deliveries.  `spots` is NULL for no added failures. */
RunResult *trial_record(const Trials *trials, const Spot *spots, GError **error);
