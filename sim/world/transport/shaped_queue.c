/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/shaped_queue.h"

#include "world/transport/connection_state.h"
#include "world/transport/pair_table.h"

static bool is_limited(const World *world, const Waiting *waiting)
{
    bool is_connected = world->bodies.list[waiting->body].message.flags & MESSAGE_CONNECTED;
    return is_connected && world->scenario->protocol_settings.queue != PARAM_NO_COUNT;
}

bool shaped_queue_is_full(const World *world, NodeId node, const Waiting *waiting)
{
    if (!is_limited(world, waiting) || !world->access->shaped)
        return false;

    /* If no message waits for tokens, the connection applies the limit itself. */
    const uint32_t *counts = pair_table_find(world->access->shaped, node, waiting->other);
    uint32_t queued = counts ? counts[waiting->priority] : 0;
    if (!queued)
        return false;

    const Flow *flow = flow_find(world, node, waiting->other, 0);
    if (flow)
        queued += flow->counts[waiting->priority];
    return queued >= world->scenario->protocol_settings.queue;
}

void shaped_queue_count(World *world, NodeId node, const Waiting *waiting, int change)
{
    if (!is_limited(world, waiting))
        return;

    Access *access = world->access;
    if (!access->shaped)
        access->shaped = world_own(world, pair_table_new());

    uint32_t *counts = pair_table_get(access->shaped, node, waiting->other, PRIORITIES * sizeof *counts);
    counts[waiting->priority] += (uint32_t)change;
}
