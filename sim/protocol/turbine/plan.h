/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The order of the nodes in a packet's tree.  Every node computes it from the weights and a shared seed. */
#pragma once
#include "protocol/packets.h"

/* The members of a publication's group in some order.  The arrays are valid until the protocol returns. */
typedef struct {
    uint32_t count;
    NodeId *nodes;
    uint32_t *places; /* plan_shuffle(): the index in `nodes` of each node for which plan_is_early() is true */
    double *up_to;    /* plan_roster(): the sum of the weights of nodes[0] to nodes[i] */
} Order;

/* The members without the source, shuffled for this packet.  The next place goes to one of the remaining nodes, with a
 * probability in proportion to its weight.  Nodes without weight come last.  `early` is the number of first places
 * whose nodes need to know their place; it must be the same in all calls. */
const Order *plan_shuffle(Node *self, uint32_t packet, uint64_t key, uint32_t early);

/* One bit per node follows the struct.  These bits stay in the cache, unlike the places of all nodes for all packets. */
static inline bool plan_is_early(const Order *shuffle, NodeId node)
{
    return ((const uint64_t *)(shuffle + 1))[node / 64] >> node % 64 & 1;
}

/* The members by descending weight, the same for all packets of the publication `whole`.  If none of them has a weight,
 * each counts as 1. */
const Order *plan_roster(Node *self, uint32_t whole, bool with_source);

/* Lays the weights of a roster end to end, and returns the node at `share` (0 to 1) of the way. */
NodeId plan_node_at(const Order *roster, double share);
