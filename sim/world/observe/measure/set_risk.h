/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The risk from crashes that are drawn from a set of nodes.  Only the nodes of the set have that risk. */
#pragma once
#include "world/world_private.h"

/* Returns for each node the chance that such a crash hits it until `until`, as this run estimates it.  Free the array. */
double *set_risk_of_nodes(const World *world, SimTime until);

/* Returns the mean of `below`, the number of dependent nodes, over the relays of a set; of several sets, the largest.
 * 0: no failure draws from a set with a relay.  `senders` is that of risk.h. */
double set_risk_behind(const World *world, const NodeId *senders, const uint32_t *below);

/* Returns the chance that such crashes hit all neighbors of a node until then. */
double set_risk_of_isolation(const World *world, NodeId node, SimTime until);
