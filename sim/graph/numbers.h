/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The numbers that a file gives its nodes.  They can begin at 1, have gaps, or stand in any order. */
#pragma once
#include "graph/topology.h"

/* Returns the file's number of each node; free it.  These are the names if they are different whole numbers, else the
 * ids if these are.  Returns NULL if neither are. */
uint64_t *topology_numbers(const Topology *topology);

/* Returns a copy whose nodes are in the order of their `numbers`.  Its nodes have names. */
Topology *topology_sorted(const Topology *topology, const uint64_t *numbers);

/* Returns a copy with `nodes` nodes.  number[v] is the new number of node v, or NODE_NONE to leave it out. */
Topology *topology_part(const Topology *topology, const NodeId *number, uint32_t nodes);

/* Returns a copy in which only the nodes of `kept` (one bit per node) have links and parents.  All nodes keep their
 * numbers.  A node whose parent is not kept becomes a root. */
Topology *topology_induced(const Topology *topology, const uint64_t *kept);
