/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How often lost heartbeats would make the nodes of a tree leave their parents in a longer run. */
#pragma once
#include "world/world_private.h"

/* Estimates the false suspicions per ns, of all nodes together.  Call it after a run of `tree` with repair. */
double false_suspicions_rate(World *world);
