/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The risk from crashes that are drawn from a set of nodes.  Only the nodes of the set have that risk. */
#pragma once
#include "world/world_private.h"

/* Returns for each node the chance that such a crash hits it until `until`, as this run estimates it.  Free the array. */
double *set_risk_of_nodes(const World *world, SimTime until);

/* Returns the chance that such crashes hit all neighbors of a node until then. */
double set_risk_of_isolation(const World *world, NodeId node, SimTime until);
