/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The order decides among equal parents, routes, leaders, gateways of a mesh, and candidates in a repair; which of
 * the nodes that start together joins first, also in random-tree, upload-tree and barabasi-albert; which of several
 * simultaneous messages a node handles first; and which neighbor gets the first copy if messages can queue, except
 * on regular trees. */
#include "world/features/ties.h"

#include "scenario/effect/effects.h"
#include "world/modules.h"

typedef struct SendOrder {
    uint32_t *of_links; /* the order of each node, at the places of its links; NULL if the overlay has no graph */
    GArray *latest;     /* without a graph: the order that this thread has computed last */
} SendOrder;

Ties scenario_ties(const Scenario *scenario, uint64_t seed)
{
    return scenario->settings.ties == TIE_RULE_RANDOM ? ties_draw(seed) : TIES_BY_NUMBER;
}

Ties overlay_ties(const World *world)
{
    return scenario_ties(world->scenario, seed_of(world, world->scenario->overlay_settings.seed));
}

Ties node_ties(const Node *self)
{
    return self->world->ties;
}

Ties node_send_ties(const Node *self)
{
    return self->world->send_order ? self->world->ties : TIES_BY_NUMBER;
}

const uint32_t *send_order_find(World *world, NodeId node)
{
    const SendOrder *order = world->send_order;
    if (order->of_links)
        return &order->of_links[world->graph->first[node]];

    const Node self = { world, node };
    uint32_t degree = node_degree(&self);
    uint32_t *list = (uint32_t *)(void *)g_array_set_size(order->latest, degree)->data;
    for (uint32_t i = 0; i < degree; i++)
        list[i] = node_neighbor(&self, i);

    ties_sort_indices(world->ties, list, degree);
    return list;
}

const uint32_t *node_send_order(const Node *self)
{
    return send_order_of(self->world, self->id);
}

NodeId *node_sorted_receivers(const Node *self, const NodeId *list, uint32_t count)
{
    Ties ties = node_send_ties(self);
    if (ties == TIES_BY_NUMBER)
        return NULL;
    if (!list)
        return ties_order(ties, count);

    NodeId *sorted = g_memdup2(list, count * sizeof *list);
    ties_sort(ties, sorted, count);
    return sorted;
}

void node_shuffle_receivers(Node *self, uint32_t *list, uint32_t count)
{
    if (node_send_ties(self) != TIES_BY_NUMBER)
        random_shuffle(node_random(self), list, count);
}

/* True for a tree such as kary-tree, in which the numbers are part of the definition. */
static bool is_regular_tree(const World *world)
{
    const Scenario *scenario = world->scenario;
    return world->topology->trees && !scenario->mesh.variant &&
           !part_has_trait(scenario, &scenario->overlay, TRAIT_GROWS_BY_NUMBER);
}

static uint32_t *links_sort(const World *world)
{
    const Graph *graph = world->graph;
    uint32_t links = graph->first[graph->nodes];
    uint32_t *order = world_new(world, uint32_t, (size_t)links + 1);
    for (uint32_t i = 0; i < links; i++)
        order[i] = graph->links[i].to;

    for (NodeId v = 0; v < graph->nodes; v++)
        ties_sort_indices(world->ties, &order[graph->first[v]], graph_degree(graph, v));
    return order;
}

static void send_order_open(World *world, uint32_t *of_links)
{
    world->send_order = world_new(world, SendOrder, 1);
    *world->send_order = (SendOrder){ of_links, world_array_new(world, uint32_t) };
}

static void send_order_prepare(World *world)
{
    if (world->ties != TIES_BY_NUMBER && world->access && !is_regular_tree(world))
        send_order_open(world, world->graph ? links_sort(world) : NULL);
}

static void send_order_divide(World *whole, World *shard)
{
    if (whole->send_order)
        send_order_open(shard, whole->send_order->of_links);
}

const Module module_send_order = { .prepare = send_order_prepare, .divide = send_order_divide };
