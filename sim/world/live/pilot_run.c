/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/live/pilot_run.h"

#include "graph/edges.h"
#include "registry/quiet.h"
#include "world/host/models.h"
#include "world/live/live_overlay.h"

GHashTable *pilot_run_snapshots(const World *world)
{
    if (world->pilot_run)
        return g_hash_table_ref(world->pilot_run->snapshots);
    return g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)topology_free);
}

/* Two nodes have a link if at least one of them has the other as its neighbor. */
static Topology *overlay_now(const World *world)
{
    Edges edges = { 0 };
    for (NodeId v = 0; v < world->nodes; v++) {
        const View *view = &world->live_nodes->views[v];
        for (uint32_t i = 0; i < view->count; i++) {
            NodeId to = view->links[i].to;
            if (!bit_get(world->up, to) || (to < v && live_is_neighbor(world, to, v)))
                continue;
            edges_add(&edges, v, to);
        }
    }

    return topology_new(world->nodes, edges_graph(&edges, world->nodes));
}

static Topology *pilot_run_simulate(const World *real, PilotRun *pilot_run)
{
    g_autoptr(RunResult) result = result_new();
    g_autofree World *world = g_new(World, 1);
    g_auto(Quiet) quiet = quiet_begin(true);
    Topology *overlay = NULL;

    *world = world_prepared(real->scenario, real->seed, &(Recording){ 0 });
    world->result = result;
    world->pilot_run = pilot_run;

    bool ready = world_set_up(world, NULL);
    if (ready) {
        world_start_all(world);
        models_settle(world);
        if (pilot_run->stop > 0)
            world_advance(world, pilot_run->stop - 1);
        overlay = overlay_now(world);
    }

    world_clear(world, ready);
    return overlay;
}

const Topology *pilot_run_overlay(const World *world, GHashTable *snapshots, SimTime at)
{
    if (at > world->end || (world->pilot_run && at >= world->pilot_run->stop))
        return NULL;

    gpointer time = GSIZE_TO_POINTER(at);
    if (!g_hash_table_contains(snapshots, time))
        g_hash_table_insert(snapshots, time, pilot_run_simulate(world, &(PilotRun){ at, snapshots }));
    return g_hash_table_lookup(snapshots, time);
}
