/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Nodes that stand still.  Whatever would call the protocol, the live overlay or the failure detector of such a node
 * waits in one list, and is handled in this order when the pause ends.  The node's kernel goes on: its queues send, and
 * its connections acknowledge. */
#pragma once
#include "world/transport/disturbance.h"

typedef enum {
    WAITS_PROCESSING,  /* a message that has not been processed yet; `word` is its body */
    WAITS_MESSAGE,     /* `word` is its body */
    WAITS_TIMER,       /* `word` is that of its event */
    WAITS_PUBLICATION, /* `word` is its index */
    WAITS_NEIGHBOR,    /* a call of neighbor_down() if `word` is 1, else of neighbor_up() */
} PausedWork;

#define PAUSE_KIND "pause" /* Disturbance.kind of a pause */

bool pause_take(World *world, NodeId node, PausedWork work, NodeId other, uint32_t word);

/* Returns true if the work now waits, or is dealt with in another way; false if the caller must handle it. */
static inline bool pause_holds(World *world, NodeId node, PausedWork work, NodeId other, uint32_t word)
{
    return G_UNLIKELY(world->pauses != NULL) && pause_take(world, node, work, other, word);
}

/* Returns for how long a node stands still between these two times. */
SimTime pause_overlap(const World *world, NodeId node, SimTime from, SimTime until);

void pause_node_down(World *world, NodeId node); /* drops what waits; call it when the node is down */
void pause_timer(World *world, NodeId node);     /* handles a timer of TIMER_PAUSE */
