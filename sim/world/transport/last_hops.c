/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/last_hops.h"

#include "core/plain.h"
#include "world/availability.h"
#include "world/modules.h"

enum { NODES_MOST = 1 << 15 }; /* a larger table misses the caches, whereas the links are prefetched */

/* Each thread has its own table.  Without crashes, few hops leave the links. */
static void last_hops_prepare(World *world)
{
    bool pays = world->graph && world->protocol->detects && availability_changes(world) && world->nodes <= NODES_MOST;
    world->last_hops = pays && !plain_path ? world_new(world, LastHop, world->nodes) : NULL;
}

const Module module_last_hops = { .prepare = last_hops_prepare, .prepare_shard = last_hops_prepare };
