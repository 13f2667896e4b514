/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/checkpoints.h"

#include "world/host/models.h"
#include "world/modules.h"
#include "world/observers.h"
#include "world/origin.h"

void checkpoint_handle(World *world, Checkpoint checkpoint)
{
    observe_checkpoint(world, checkpoint);
    if (checkpoint == CHECKPOINT_ORIGIN)
        models_origin(world);
}

static void checkpoints_schedule(World *world)
{
    SimTime origin = world_origin(world);
    g_assert(world->warmup >= origin && world->end >= origin);

    if (origin > 0)
        engine_at(world->engine, origin, EVENT_MARK, 0, 0, CHECKPOINT_ORIGIN);
    if (world->warmup > origin)
        engine_at(world->engine, MIN(world->warmup, world->end), EVENT_MARK, 0, 0, CHECKPOINT_WARMUP);
}

const Module module_checkpoints = { .prepare = checkpoints_schedule };
