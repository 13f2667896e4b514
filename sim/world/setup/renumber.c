/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds a static overlay so that its nodes join in the order of their ranks (core/ties.h).  A kind with
 * TRAIT_GROWS_BY_NUMBER builds it for positions in this order, which are then replaced by the nodes. */
#include "graph/edges.h"
#include "graph/tree.h"
#include "scenario/effect/effects.h"
#include "world/features/ties.h"
#include "world/setup/start.h"

/* Returns the node at each position.  Free the array. */
static NodeId *join_order(Ties ties, uint32_t count, bool keeps_root)
{
    NodeId *nodes = ties_order(TIES_BY_NUMBER, count);
    uint32_t fixed = keeps_root ? 1 : 0;
    ties_sort(ties, nodes + fixed, count - fixed);
    return nodes;
}

static Topology *trees_renumbered(const Topology *built, const NodeId *node_at)
{
    g_autofree NodeId **parents = g_new(NodeId *, built->trees);
    for (uint32_t t = 0; t < built->trees; t++) {
        parents[t] = g_new(NodeId, built->nodes);
        for (uint32_t position = 0; position < built->nodes; position++) {
            NodeId parent = built->parents[t][position];
            parents[t][node_at[position]] = parent == NODE_NONE ? NODE_NONE : node_at[parent];
        }
    }
    return topology_new_trees(built->nodes, parents, built->trees);
}

static Topology *mesh_renumbered(const Graph *graph, const NodeId *node_at)
{
    Edges edges = { 0 };
    edges_reserve(&edges, graph_links(graph));
    edges_add_graph(&edges, graph, node_at);
    return topology_new(graph->nodes, edges_graph(&edges, graph->nodes));
}

static Topology *kind_build(const World *world, const Part *part, const OverlayScope *scope, const double *uploads,
                            GError **error)
{
    const Overlay *overlay = (const Overlay *)part->variant;
    if (overlay->build_by_upload && uploads)
        return overlay->build_by_upload(part->config, scope, uploads, world->scenario->upload_per_child);

    /* Each site has another seed, so the cache would keep nothing. */
    if (world->scenario->overlay_settings.by_site)
        return overlay_new(overlay, part->config, scope, error);
    return reuse_overlay(part, scope, error);
}

typedef struct {
    const World *world;
    const NodeId *in_run;
} Underlay;

static SimTime underlay_latency(const void *data, NodeId from, NodeId to)
{
    const Underlay *underlay = data;
    return world_latency(underlay->world, underlay->in_run[from], underlay->in_run[to]);
}

Topology *overlay_part_build(const World *world, const Part *part, const OverlayScope *scope, OverlayNodes nodes,
                             GError **error)
{
    /* Such links belong to their nodes and to this network, so they are not renumbered. */
    const Overlay *overlay = (const Overlay *)part->variant;
    if (overlay->build_by_latency && world->network_state &&
        part_has_trait(world->scenario, part, TRAIT_LINKS_BY_LATENCY)) {
        if (!nodes.in_run)
            return reuse_overlay_by_latency(world, part, scope);
        return overlay->build_by_latency(part->config, scope, underlay_latency, &(Underlay){ world, nodes.in_run });
    }

    const double *uploads = nodes.uploads;
    Ties ties = scenario_ties(world->scenario, scope->seed);
    if (ties == TIES_BY_NUMBER || scope->mesh || !part_has_trait(world->scenario, part, TRAIT_GROWS_BY_NUMBER))
        return kind_build(world, part, scope, uploads, error);

    g_autofree NodeId *node_at = NULL;
    g_autofree double *upload_at = NULL;
    if (uploads && overlay->build_by_upload) {
        node_at = join_order(ties, scope->nodes, true);
        upload_at = g_new(double, scope->nodes);
        for (uint32_t position = 0; position < scope->nodes; position++)
            upload_at[position] = uploads[node_at[position]];
    }

    g_autoptr(Topology) built = kind_build(world, part, scope, upload_at, error);
    if (!built || !built->graph)
        return g_steal_pointer(&built);

    if (!node_at)
        node_at = join_order(ties, built->nodes, built->trees > 0);
    return built->trees ? trees_renumbered(built, node_at) : mesh_renumbered(built->graph, node_at);
}
