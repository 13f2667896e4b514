/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Trees among the nodes, such as that of the first copies.  senders[v] is 1 + the parent of node v; 0: it has none. */
#pragma once
#include "core/units.h"

/* Returns for each node the number of its descendants.  Free the array. */
uint32_t *nodes_below(const NodeId *senders, uint32_t nodes);

/* Returns the nodes of the trees in preorder, without those that have neither parent nor child.  Free the array. */
GArray *depth_first_order(const NodeId *senders, const uint32_t *below, uint32_t nodes);
