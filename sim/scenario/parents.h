/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tree overlays in which a node has several parents (KEY_PARENTS).  world/setup/parents.c builds their links. */
#pragma once
#include "scenario/scenario.h"

/* Returns the key of an overlay or mesh that asks for several parents; NULL if none does. */
const Param *several_parents_key(const Part *overlay);

/* Returns the number of parents per node in a run.  It is 1 if the overlay has no such key, or if that has no effect. */
uint32_t scenario_parents(const Scenario *scenario);

/* True if the overlay asks for one-way links: by several parents, or in its file. */
bool scenario_is_directed(const Scenario *scenario);

/* Refuses several parents in a mesh, and with a source other than the root.  `keys` are those of [overlay]. */
void parents_check(const Scenario *scenario, const Keys *keys);
