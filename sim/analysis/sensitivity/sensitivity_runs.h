/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The trials of `banyan sensitivity`, sorted by variant and variation.  They are stored in results.db, next to the
 * scenario's own runs.  A changed run has a budget, which comes from the first run of its variant as written. */
#pragma once
#include "experiment/experiment.h"
#include "scenario/effect/variation.h"

enum {
    WATCHED_MOST = 2, /* metrics */
    NEW_SEEDS_FEW = 5,
    NEW_SEEDS_MOST = 20,
    NEW_SEEDS_FROM = 1000, /* the first replication that confirms, counted from first-replication */
};

/* A metric in one run, or its mean. */
typedef struct {
    double value;
    bool is_bound;  /* the end of a run has cut off this time, so the true value can be higher */
    double omitted; /* the share of its cases that it leaves out, such as the missed deliveries of a latency */
} Reading;

/* The runs of one variant with one variation, or as written.  A time that never comes is infinite.  Any other missing
 * value is NaN, and is left out. */
typedef struct {
    Reading screened[WATCHED_MOST];                  /* in the first replication in which a delivery is due */
    Reading confirmed[WATCHED_MOST][NEW_SEEDS_MOST]; /* with the new seeds */
    char *problem;                                   /* why one of the runs failed or was too large; else NULL */
} ChangedRuns;

typedef struct Runs Runs;

/* Opens the results of the experiment, which must exist.  `watched` names metrics, and ends with NULL. */
Runs *runs_open(const Experiment *experiment, uint32_t point, const char *const *watched, GError **error);
void runs_close(Runs *runs);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Runs, runs_close)

/* For the progress: about this many runs will be needed in all. */
void runs_expect(Runs *runs, uint64_t count);

/* Switches to other metrics.  Runs that are asked for again are read from the results. */
void runs_watch(Runs *runs, const char *const *watched);

/* Returns the runs of a variant: the first replication, and `seeds` new ones.  If `variation` is NULL or does not apply
 * to the variant, these are the runs as written.  So they are if the variation has changed no
 * delivery and no watched metric with the first three seeds.  If some are missing, orders them and returns NULL. */
const ChangedRuns *runs_ask(Runs *runs, const Variation *variation, uint32_t variant, uint32_t seeds);

/* From now on, runs_ask() runs this variation with all seeds, even if it seems to change nothing.  Returns false if
 * that was required before. */
bool runs_require(Runs *runs, const Variation *variation, uint32_t variant);

/* Does the ordered runs on all workers, and stores them, also after Ctrl-C. */
bool runs_work(Runs *runs, GError **error);

bool runs_have_bounds(const Runs *runs); /* true if some Reading so far is a lower bound */
uint64_t runs_count(const Runs *runs);   /* the number of different runs that were asked for, stored or not */
