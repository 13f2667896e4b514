/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs a scenario once: connects nodes, network, overlay, protocol, workloads, failures and engine. */
#pragma once
#include "scenario/scenario.h"
#include "world/result.h"

/* Which deliveries a run records.  DELIVERIES_LAST records one publication: the last one made during a failure or,
 * without failures, the last one of the run. */
typedef enum { DELIVERIES_NONE, DELIVERIES_ALL, DELIVERIES_LAST } RecordedDeliveries;

/* Maximum number of threads.  Each pair of a sending and a receiving thread needs 0.1 MB for messages: 0.4 GB for 64
 * threads. */
#define THREADS_MOST 64

/* What a run records in addition to metrics and failure events. */
typedef struct {
    bool overlay;               /* record the nodes and links */
    int deliveries;             /* which deliveries to record; a value of RecordedDeliveries */
    bool series;                /* record some metrics 100 times during the run */
    uint32_t sequence;          /* maximum number of packets to record for a message-sequence chart; 0: none.  A run
                                 * with a failure records up to twice as many. */
    const char *trace;          /* write one line per event to this file; NULL: no trace */
    uint32_t threads;           /* number of threads to use if possible; 0 means one */
} Recording;

/* Returns which data this replication records, according to the section [record].  If `drawn` is true, adds the data
 * for figures and replays. */
Recording world_recording(const Scenario *scenario, uint32_t replication, bool drawn);

/* Runs a scenario with the seed of one replication.  Equal arguments give equal results, except for times
 * measured on this machine.  Returns NULL and sets *error if the run is not possible, for example because the
 * overlay is disconnected. */
RunResult *world_run(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error);

/* Returns the overlay that world_run() with this seed has at the start, with the latency of each link.  Returns NULL
 * and sets *error if it cannot be built. */
Topology *world_overlay(const Scenario *scenario, uint64_t seed, GError **error);

/* Estimates the memory that a run needs at most, in bytes, and the number of its messages. */
void world_estimate(const Scenario *scenario, uint64_t *bytes, double *messages);

/* Estimates the time of a run on one core, including the storage of its results, in seconds. */
double world_seconds(const Scenario *scenario);
