/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How long a message can travel between two nodes, without queues and failures. */
#pragma once
#include "world/world_private.h"

/* Returns the longest latency plus the mean jitter, ns.  It covers all links of a static overlay.  The latencies from
 * node 0 stand for those of all other pairs. */
SimTime longest_latency(const World *world);
