/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether every seed gives a run the same deliveries, so that its delivery ratio is exact.  Random draws are counted
 * (core/chance.h), but the random order of simultaneous arrivals is not.  In doubt, a run is not deterministic. */
#pragma once
#include "world/world_private.h"

/* Call it at the end of the run.  `source` is that of all publications, or NODE_NONE. */
bool run_is_deterministic(const World *world, NodeId source);
