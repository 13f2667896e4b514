/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Assigns clients to their nearest hubs, such as brokers. */
#pragma once
#include "graph/graph.h"

/* The one-way latency between two different nodes, ns. */
typedef SimTime HubLatency(const void *network, NodeId from, NodeId to);

typedef struct {
    const NodeId *nodes;
    uint32_t *clients; /* the number of each hub's clients so far */
    uint32_t count;
    HubLatency *latency;
    const void *network;
} Hubs;

/* Sets chosen[0 .. wanted - 1] to the indices of the hubs with the shortest round trips from `client`.  Of equally near
 * hubs, it takes the one with the fewest clients so far. */
void hubs_assign(const Hubs *hubs, NodeId client, uint32_t wanted, uint32_t *chosen);
