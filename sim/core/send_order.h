/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The order in which a node sends copies to several receivers.
 *
 * If messages can queue, the first receiver has an advantage, so the order is a tie (core/ties.h).  It stays ascending
 * if nothing queues, and on regular trees, whose numbering puts the larger subtrees first.  node_send_neighbors() and
 * node_send_either() follow this order by themselves.
 *
 * This is not part of the contract for plug-ins. */
#pragma once
#include "core/ties.h"

/* The permutation that orders receivers. */
Ties node_send_ties(const Node *self);

/* Returns the indices of the node's neighbors in that order, for send_order_at(); NULL if it is ascending.  The array
 * is valid until the neighbors change, or the node returns to the simulator. */
const uint32_t *node_send_order(const Node *self);

/* Returns the index of the neighbor that gets copy number `turn`. */
static inline uint32_t send_order_at(const uint32_t *order, uint32_t turn)
{
    return order ? order[turn] : turn;
}

/* Returns a sorted copy of an ascending list; NULL if the order is ascending.  The list NULL stands for the nodes 0 to
 * `count` - 1.  Free the result. */
NodeId *node_sorted_receivers(const Node *self, const NodeId *list, uint32_t count);

/* For a protocol's random choice of receivers, which keeps the order of the candidates if it takes most of them:
 * shuffles the choice with node_random(), unless the order is ascending. */
void node_shuffle_receivers(Node *self, uint32_t *list, uint32_t count);
