/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Where the scenario places a node or a publication.  All nodes know this. */
#pragma once
#include "core/node.h"

/* False for a client of the overlay `two-tier`; without a core, true for all nodes.  Nothing keeps the clients of a
 * plug-in from relaying.  If it does so itself, declare TRAIT_SPARES_LEAVES. */
bool node_in_core(const Node *self, NodeId node);

/* Returns the position of a publication's [workload] in the scenario, from 0.  Those of node_publish() come last. */
uint32_t node_workload_of(const Node *self, uint32_t publication);
