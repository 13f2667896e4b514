/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The core of one run, and its clients (scenario/sets/tiers.h). */
#pragma once
#include "scenario/sets/sets.h"
#include "world/world_private.h"

/* Adds the nodes of a tier to the bit set `is_member`. */
void tier_choose(const World *world, Tier tier, uint64_t *is_member);

/* Fills World.is_client, when the nodes have their sites.  Fails if the core is empty. */
bool tiers_draw(World *world, GError **error);

/* Builds an overlay with KEY_SELECTS_CORE around the core of this run.  The caller owns the result. */
Topology *tiers_overlay_build(const World *world, const Part *part, const OverlayScope *scope, GError **error);
