/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Adds the links of the key `extra-links` by rejection sampling.  The sequence of pairs does not depend on their number,
 * so a larger number keeps the links of a smaller one.  The overlay keeps its trees. */
#include "scenario/extra_links.h"

#include "core/container/map.h"
#include "graph/edges.h"
#include "world/features/notes.h"
#include "world/setup/start.h"

/* Adds `count` different pairs of these nodes that are not neighbors. */
static void pairs_draw(const World *world, const Members *nodes, uint64_t count, Edges *edges)
{
    uint64_t seed = seed_of(world, world->scenario->overlay_settings.seed);
    Random random = random_stream(seed, "overlay/" EXTRA_LINKS_KEY, 0);
    Map drawn = { 0 };
    while (drawn.count < count) {
        NodeId a = (NodeId)random_below(&random, nodes->count);
        NodeId b = (NodeId)random_below(&random, nodes->count);
        if (nodes->members) {
            a = nodes->members[a];
            b = nodes->members[b];
        }

        uint64_t pair = (uint64_t)MIN(a, b) << 32 | MAX(a, b);
        if (a == b || graph_find(world->graph, a, b) != LINK_NONE || map_find(&drawn, pair))
            continue;

        map_set(&drawn, pair, GINT_TO_POINTER(true));
        edges_add(edges, a, b);
    }
    map_clear(&drawn);
}

static void graph_replace(World *world, Graph *graph)
{
    Topology *topology = world->topology;
    world->without_extra = topology->graph;
    world->graph = topology->graph = graph;

    topology->extra = g_new(bool, graph->first[graph->nodes]);
    for (NodeId v = 0; v < graph->nodes; v++)
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++)
            topology->extra[i] = graph_find(world->without_extra, v, graph->links[i].to) == LINK_NONE;

    /* The columns of a file follow the old order of the links.  The network has read them by now. */
    g_ptr_array_unref(topology->columns);
    topology->columns = g_ptr_array_new();
}

void extra_links_add(World *world, const Members *members_only)
{
    const Members *nodes = members_only ? members_only : &(Members){ .count = world->nodes };
    double count = scenario_extra_links(world->scenario, nodes->count);
    if (!count)
        return;

    double pairs = nodes->count * (nodes->count - 1.0) / 2;
    double unlinked = world->graph ? pairs - (double)graph_links(world->graph) : 0;
    if (count > unlinked)
        run_remark(world, EXTRA_LINKS_KEY,
                   "the overlay has only %.0f unlinked pairs, so it got that many extra links instead of %.0f, and is "
                   "complete.  Lower " EXTRA_LINKS_KEY " in [overlay].",
                   unlinked, count);
    if (!unlinked)
        return;

    Edges edges = { 0 };
    edges_add_graph(&edges, world->graph, NULL);
    pairs_draw(world, nodes, (uint64_t)fmin(count, unlinked), &edges);
    graph_replace(world, edges_graph(&edges, world->nodes));
    if (world->seen.components > 1)
        components_recount(world, nodes->count);
}
