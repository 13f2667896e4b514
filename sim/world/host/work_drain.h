/* SPDX-License-Identifier: GPL-3.0-or-later */
/* No call or message is due after World.end, but the communication models may finish the work that was due before.
 * Meanwhile no failure begins or ends, and the series have no samples.  The multicast protocol, the overlay and the
 * failure detector stand still. */
#pragma once
#include "world/world_private.h"

/* The latest time until which work_drain() can go on. */
SimTime work_drain_limit(const World *world);

/* Call it at World.end.  Sets Models.stopped. */
void work_drain(World *world);
