/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/checkpoints.h"

#include "world/changes.h"
#include "world/host/models.h"
#include "world/modules.h"
#include "world/observers.h"
#include "world/origin.h"

bool checkpoint_handle(World *world, Checkpoint checkpoint)
{
    bool goes_on = observe_checkpoint(world, checkpoint);
    if (checkpoint == CHECKPOINT_ORIGIN)
        models_origin(world);
    return goes_on;
}

/* A short failure that does not recur can fall between two samples of the series. */
static void repairs_schedule(World *world)
{
    enum { MAX_SECTIONS = 100 };
    bool awaited[MAX_SECTIONS] = { false };
    for (guint i = 0; i < MIN(world->scenario->failures->len, MAX_SECTIONS); i++)
        awaited[i] = failure_record(world, i)->counts && !failure_record(world, i)->recurs;

    FOR_CHANGES (change, world) {
        bool connects = change->type == CHANGE_NODE || change->type == CHANGE_LINK || change->type == CHANGE_PARTITION;
        bool is_awaited = change->section < MAX_SECTIONS && awaited[change->section];
        if (!change->up || !connects || change->time <= world->warmup || !is_awaited)
            continue;

        engine_at(world->engine, change->time, EVENT_MARK, 0, 0, CHECKPOINT_REPAIR);
        awaited[change->section] = false;
    }
}

static void checkpoints_schedule(World *world)
{
    SimTime origin = world_origin(world);
    g_assert(world->warmup >= origin && world->end >= origin);

    if (origin > 0)
        engine_at(world->engine, origin, EVENT_MARK, 0, 0, CHECKPOINT_ORIGIN);
    if (world->warmup > origin)
        engine_at(world->engine, MIN(world->warmup, world->end), EVENT_MARK, 0, 0, CHECKPOINT_WARMUP);
    if (world->recording.series && !world->real)
        repairs_schedule(world);
}

const Module module_checkpoints = { .prepare = checkpoints_schedule };
