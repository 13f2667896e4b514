/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The permutations of a run that break ties (core/ties.h), and the order of receivers (core/send_order.h). */
#pragma once
#include "core/send_order.h"
#include "world/world_private.h"

/* Returns the permutation of this seed, or TIES_BY_NUMBER if the scenario asks for that. */
Ties scenario_ties(const Scenario *scenario, uint64_t seed);

/* The permutation that shapes the overlay.  It is that of the run, unless [overlay] seed fixes the overlay. */
Ties overlay_ties(const World *world);

const uint32_t *send_order_find(World *world, NodeId node); /* needs World.send_order */

/* Like node_send_order(). */
static inline const uint32_t *send_order_of(World *world, NodeId node)
{
    return world->send_order ? send_order_find(world, node) : NULL;
}
