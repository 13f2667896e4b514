/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the failures of a run ask of the stores for recovery. */
#pragma once
#include "scenario/effect/store_size.h"
#include "world/world_private.h"

/* Call it after the last event. */
StoreDemand stores_demand(const World *world);
