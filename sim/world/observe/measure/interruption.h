/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures the time of the stream that a receiver misses, or gets late, because of a failure. */
#pragma once
#include "world/world_private.h"

/* Sets World.seen.interruption.  Call it after the publications have been sorted and evaluated. */
void interruption_measure(World *world);
