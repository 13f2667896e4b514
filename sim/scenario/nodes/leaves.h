/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes whose protocol has TRAIT_LEAF. */
#pragma once
#include "scenario/plan.h"

/* Returns for each node whether it is a leaf; NULL if none is.  Free it.  `sets_of` has one bit per node set. */
bool *scenario_leaves(const Scenario *scenario, const uint64_t *sets_of, uint32_t nodes);

/* False if the node relays in every run.  NODE_NONE stands for any node. */
bool scenario_may_be_leaf(const Scenario *scenario, NodeId node);

/* True if the overlay is a tree that may link any two nodes, so that a run can rearrange it around the leaves. */
bool scenario_arranges_leaves(const Scenario *scenario);

/* Returns the first scenario in which a node set has leaves; NULL if there is none. */
const Scenario *plan_first_with_leaves(const Plan *plan);

/* Adds a note if one protocol has leaves, and is compared with another in which these nodes forward. */
void note_unequal_leaves(Plan *plan);

/* Adds a note if only a run can tell whether the overlay needs a leaf as a parent. */
void note_unchecked_leaves(Plan *plan);
