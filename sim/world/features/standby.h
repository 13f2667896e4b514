/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Standby nodes, which continue the stream of a source that has failed. */
#pragma once
#include "world/world_private.h"

/* Gives each planned publication the node that holds the role of its source at that time, and adds the takeovers to the
 * table `event`.  Call it when the failures are planned, and the publications are sorted by time. */
void standbys_take_over(World *world);

/* `workload` is as in PublicationState. */
bool workload_has_standby(const World *world, uint32_t workload);
