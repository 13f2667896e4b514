/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A connection to a crashed node fills up at any load.  This file keeps its bytes out of the test for overload. */
#include "world/availability.h"
#include "world/transport/access.h"
#include "world/transport/connection_state.h"

/* Returns when a node last went down, if it was down at some time since the flow opened; else -1. */
static SimTime crash_during(const World *world, const Flow *flow, NodeId node)
{
    const Outage *outage = outage_at(world, node, world->now);
    if (outage)
        return MAX(outage->begin, flow->opened);

    SimTime start = up_since(world, node, world->now);
    outage = start > flow->opened ? outage_at(world, node, start - 1) : NULL;
    return outage ? MAX(outage->begin, flow->opened) : -1;
}

void flow_count_held_by_crash(World *world, const World *shard, const Flow *flow)
{
    if (!flow->waiting || !availability_changes(world))
        return;

    /* A crash after the last publication does not explain the backlog until then. */
    LoadAccount *account = &world->access->account;
    NodeId node = flow->hop.from;
    SimTime crash = MAX(crash_during(world, flow, node), crash_during(world, flow, flow->hop.to));
    if (crash < 0 || crash > account->period.marks[QUARTERS])
        return;

    if (flow->left)
        account_add(account, crash, HELD_BY_CRASH, node, wire_bytes(world, flow->left));
    for (int p = 0; p < PRIORITIES; p++)
        for (const LinkQueued *queued = flow->queues[p].head; queued; queued = queued->next)
            if (queued->body != BODY_GONE)
                account_add(account, queued->since, HELD_BY_CRASH, node,
                            wire_bytes(world, link_bytes(shard, queued->body)));
}
