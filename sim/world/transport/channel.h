/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The path of a message between two nodes: upload queue of the sender, failures, loss, latency, jitter. */
#pragma once
#include "world/world_private.h"

typedef struct Channel {
    bool is_random;             /* true if the network has loss or jitter */
    NodeStreams randoms;        /* random streams for loss and jitter, one for each sending node */
    uint8_t *losses;            /* state (good or bad) of the burst-loss model per directed link, or NULL */
    GHashTable *other_losses;   /* state of the burst-loss model per pair of nodes that have no link */
    SimTime *arrivals;          /* time of the last arrival per directed link, to keep messages in order; may be NULL */
    GHashTable *other_arrivals; /* like `arrivals`, but for pairs of nodes that have no link */
} Channel;

Random *channel_random(World *world, NodeId from);

/* Sends one copy of a message.  `body` is the index of the message in World.bodies. */
void channel_send(World *world, const Hop *hop, uint32_t body);

/* Sends one copy through the network, after it has left the queues of the sender. */
void network_send(World *world, const Hop *hop, uint32_t body);

/* Returns a lower bound for the latency of all messages, ns.  Returns 0 if none is known.  Within this time, nodes
 * cannot affect each other. */
SimTime least_latency(const World *world);

/* Counts a dropped message. */
void drop_count(World *world, const Message *message, DropReason reason);
