/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the deliveries from the first failure on (metric/window.c). */
#pragma once
#include "world/observe/deliveries.h"
#include "world/origin.h"

/* True if a publication counts, and is due at Scenario.window_start or later. */
static inline bool window_contains(const World *world, const PublicationState *publication)
{
    return publication->counted && scenario_time(world, publication->public.published) >= world->scenario->window_start;
}

/* Adds a counted publication to the windows of `part` that contain it. */
void window_count(World *world, Deliveries *part, const PublicationState *publication,
                  const PublicationOutcome *outcome);

/* Adds the windows of one part to those of another. */
void window_sum(Deliveries *to, const Deliveries *from);
