/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/silence.h"

#include "world/availability.h"
#include "world/modules.h"
#include "world/transport/pair_table.h"

/* The period in which a crashed node ignores one connection. */
typedef struct {
    SimTime begin, end;
    bool has_begun;
} Wait;

SimTime silence_before_reset(World *world, NodeId sender, NodeId down)
{
    const Outage *outage = world->silences ? outage_at(world, down, world->now) : NULL;
    if (!outage || outage->graceful)
        return 0;

    /* The table of a node has the latest Wait of each sender.  Only the node's thread uses it. */
    if (!world->silences[down])
        world->silences[down] = world_own(world, pair_table_new());

    /* Messages that were in flight when the sender gave up belong to the same connection. */
    SimTime round_trip = world_latency(world, sender, down) + world_latency(world, down, sender);
    Wait *wait = pair_table_get(world->silences[down], sender, down, sizeof *wait);
    bool continues = wait->has_begun && wait->begin >= MAX(outage->begin, 0) && world->now - round_trip < wait->end &&
                     up_during(world, sender, wait->begin, world->now);
    if (continues)
        return MAX(wait->end - world->now, 0);

    /* The sender's timeout includes the travel of the message and of the reset. */
    SimTime timeout = world_after(world, MAX(world->scenario->network.connection_timeout - round_trip, 0));
    *wait = (Wait){ world->now, MIN(timeout, outage->end), true };
    if (timeout < outage->end && timeout >= world->warmup && timeout <= world->end)
        world->seen.connections_broken += up_during(world, sender, world->now, timeout);
    return wait->end - world->now;
}

bool silence_ended_by_restart(const World *world, NodeId sender, NodeId other)
{
    if (!world->silences || !up_at(world, other, world->now))
        return false;

    SimTime round_trip = world_latency(world, sender, other) + world_latency(world, other, sender);
    return !up_during(world, other, world->now - round_trip - 1, world->now);
}

static void silence_prepare(World *world)
{
    if (world->scenario->network.crashed_nodes)
        world->silences = world_big_new(world, world->nodes, sizeof(GHashTable *));
}

const Module module_silence = { .prepare = silence_prepare };
