/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs a scenario once: connects nodes, network, overlay, protocol, workloads, failures and engine. */
#pragma once
#include "scenario/scenario.h"
#include "world/result.h"

/* Which deliveries a run records.  DELIVERIES_LAST: only those of the last publication during a failure.  If there is
 * no such publication, those of the last publication of the run. */
typedef enum { DELIVERIES_NONE, DELIVERIES_ALL, DELIVERIES_LAST } RecordedDeliveries;

/* Maximum number of threads.  The memory for messages between threads grows quadratically: 64 threads need 0.4 GB. */
#define THREADS_MOST 64

/* What a run records in addition to metrics and failure events. */
typedef struct {
    bool overlay;               /* record the nodes and links */
    int deliveries;             /* which deliveries to record; a value of RecordedDeliveries */
    uint32_t sample;            /* with DELIVERIES_LAST: so many earlier publications are recorded too */
    bool series;                /* record some metrics 100 times during the run */
    uint32_t sequence;          /* number of packets to record for a message-sequence chart; 0: none.  A run with a
                                 * failure records up to twice as many. */
    const char *trace;          /* write one line per event to this file; NULL: no trace */
    bool trace_drops;           /* the trace has a header, and a line for each dropped message */
    uint32_t threads;           /* number of threads to use if possible; 0 means one */
    /* If not 0, the protocol and the loss and jitter of messages draw from this seed.  Overlay, network, sources and
     * failures stay those of the run's seed. */
    uint64_t protocol_seed;
    RunBudget budget;           /* a run that exceeds it fails with SIM_ERROR_TOO_LARGE; only with one thread */
    uint64_t event_limit;       /* the same for all events, settling included, and also with threads; 0: no limit */
} Recording;

/* Returns which data a replication records, according to the section [record].  If `drawn` is true, the replication
 * also records the data for figures and replays. */
Recording world_recording(const Scenario *scenario, uint32_t replication, bool drawn);

/* Runs a scenario with the seed of one replication.  Equal arguments give equal results, except for times
 * measured on this machine.  Returns NULL and sets *error if the run is not possible, for example because the
 * overlay is disconnected. */
RunResult *world_run(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error);

/* Builds the initial overlay of a run, with the latency of each link, but does not simulate anything.  After an error,
 * returns NULL and sets *error. */
Topology *world_overlay(const Scenario *scenario, uint64_t seed, GError **error);

/* Estimates the memory that a run needs at most, in bytes, and the number of its messages. */
void world_estimate(const Scenario *scenario, uint64_t *bytes, double *messages);

/* Estimates the time of a run on one core, including the storage of its results, in seconds. */
double world_seconds(const Scenario *scenario);
