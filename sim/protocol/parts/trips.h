/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Timers that follow the round trip to the neighbor concerned, so that a distant node slows down no other. */
#pragma once
#include <math.h>

#include "protocol/connection.h"

/* Returns `fixed` plus so many round trips to `other`, ns.  A link without a path adds a time that no run reaches. */
static inline SimTime wait_with_trips(const Node *self, NodeId other, SimTime fixed, double trips)
{
    double added = trips > 0 ? trips * (double)node_round_trip(self, other) : 0;
    return fixed + (SimTime)fmin(added, (double)(SIM_NEVER - MIN(fixed, SIM_NEVER)) / 4);
}
