/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Assigns clients to their nearest hubs, such as brokers. */
#pragma once
#include "graph/graph.h"

/* The one-way latency between two different nodes, ns. */
typedef SimTime HubLatency(const void *network, NodeId from, NodeId to);

typedef struct Hubs Hubs;

/* `nodes` must outlive the result. */
Hubs *hubs_new(const NodeId *nodes, uint32_t count, HubLatency *latency, const void *network);
void hubs_free(Hubs *hubs);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Hubs, hubs_free)

/* Sets chosen[0 .. wanted - 1] to the indices of the hubs with the shortest round trips from `client`.  Of equally near
 * hubs, it takes the one with the fewest clients so far. */
void hubs_assign(Hubs *hubs, NodeId client, uint32_t wanted, uint32_t *chosen);
