/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds a node among the neighbors, which are in ascending order. */
#pragma once
#include "core/binary_search.h"
#include "protocol/protocol.h"

/* Sets *index to the index that `node` has as a neighbor, or would have.  Returns true if it is a neighbor. */
static inline bool neighbor_find(const Node *self, NodeId node, uint32_t *index)
{
    uint32_t degree = node_degree(self);
    *index = binary_search(i, 0, degree, node_neighbor(self, i) < node);
    return *index < degree && node_neighbor(self, *index) == node;
}

static inline bool node_has_neighbor(const Node *self, NodeId node)
{
    uint32_t index;
    return neighbor_find(self, node, &index);
}
