/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/settle/marks.h"

#include "world/host/models.h"
#include "world/modules.h"
#include "world/recorder.h"
#include "world/recording.h"
#include "world/settle/origin.h"

void mark_handle(World *world, MarkKind mark)
{
    switch (mark) {
    case MARK_ORIGIN:
        recorder_origin(world);
        recorder_warmup(world);
        models_origin(world);
        break;
    case MARK_WARMUP:
        recorder_warmup(world);
        break;
    case MARK_OVERLAY:
        recording_overlay(world);
        break;
    }
}

static void marks_schedule(World *world)
{
    SimTime origin = world_origin(world);
    g_assert(world->warmup >= origin && world->end >= origin);

    if (origin > 0)
        engine_at(world->engine, origin, EVENT_MARK, 0, 0, MARK_ORIGIN);
    if (world->warmup > origin)
        engine_at(world->engine, MIN(world->warmup, world->end), EVENT_MARK, 0, 0, MARK_WARMUP);
}

const Module module_marks = { .prepare = marks_schedule };
