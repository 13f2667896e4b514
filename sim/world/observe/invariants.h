/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What must add up at the end of every run.  Each check compares counts that the run keeps anyway, and in different
 * places, so it costs nothing per message. */
#pragma once
#include "world/world_private.h"

/* Adds a note if an invariant is broken; with BANYAN_INVARIANTS=fatal in the environment, aborts instead.  Call it after
 * deliveries_end(). */
void invariants_check(World *world);
