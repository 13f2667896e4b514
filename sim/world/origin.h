/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The two clocks of a run, and the conversion between them.
 *
 * Engine time is 0 when the nodes start.  Every instant in a World is an engine time, and so is the clock of protocols,
 * overlays and detectors.  Scenario time is 0 at the origin, which is [scenario] settle later.  Scenarios, workloads,
 * failures and all output use it.  Convert an instant where it enters the World, and where it is written into a row or
 * a text.  All times are in ns unless the name says otherwise. */
#pragma once
#include "world/world_private.h"

/* The engine time at which scenario time is 0. */
static inline SimTime world_origin(const World *world)
{
    return world->scenario->settings.settle;
}

static inline bool world_is_settling(const World *world)
{
    return world->now < world_origin(world);
}

/* Converts a scenario time.  The result is at most SIM_NEVER. */
static inline SimTime engine_time(const World *world, SimTime time)
{
    return time < SIM_NEVER - world_origin(world) ? time + world_origin(world) : SIM_NEVER;
}

/* Converts an engine time.  The result is negative before the origin. */
static inline SimTime scenario_time(const World *world, SimTime time)
{
    return time - world_origin(world);
}

/* For fields in which -1 means "none": returns -1 for this value, and for all times before the origin. */
static inline SimTime scenario_time_or_none(const World *world, SimTime time)
{
    return MAX(scenario_time(world, time), -1);
}

static inline double scenario_seconds(const World *world, SimTime time)
{
    return (double)scenario_time(world, time) / SIM_S;
}

/* The length of the run from the origin, which is also its end in scenario time. */
static inline SimTime world_duration(const World *world)
{
    return scenario_time(world, world->end);
}

/* Returns an engine time as a scenario time in ms or s, such as "1.5 s" or "-20 ms".  Free the text. */
char *scenario_time_text(const World *world, SimTime time);
