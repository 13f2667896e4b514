/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether an overlay offers a protocol more links than a spanning tree needs. */
#pragma once
#include "graph/topology.h"

/* False if the links form a tree, or a forest.  A dynamic overlay can always add links. */
bool topology_has_spare_links(const Topology *topology);
