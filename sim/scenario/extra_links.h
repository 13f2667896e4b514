/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `extra-links` of [overlay].  world/setup/extra_links.c draws the links. */
#pragma once
#include "scenario/scenario.h"

static inline bool scenario_has_extra_links(const Scenario *scenario)
{
    return scenario->overlay_settings.extra_links.value > 0;
}

/* Returns the number of extra links for an overlay of so many nodes. */
double scenario_extra_links(const Scenario *scenario, double nodes);

/* Refuses extra links that an overlay of so many nodes cannot have.  `keys` are those of [overlay]. */
void extra_links_check(const Scenario *scenario, uint32_t nodes, const Keys *keys);
