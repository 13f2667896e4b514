/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How long a message can travel between two nodes, without queues and failures. */
#pragma once
#include "world/world_private.h"

/* Returns the longest latency plus the mean jitter, ns.  It covers the links of the overlay's graph, if there is one,
 * and the pairs with their own latency.  The latencies from node 0 stand for those of all other pairs. */
SimTime longest_latency(const World *world);
