/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one-way links of a topology (Topology.against). */
#pragma once
#include "graph/topology.h"

uint32_t topology_one_way_links(const Topology *topology);

/* Sets reached[v] for each node v: true if a path along the arrows leads to it from `source`.  Returns the number of
 * these nodes, which include the source. */
uint32_t topology_follow_arrows(const Topology *topology, NodeId source, bool *reached);
