/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/each.h"
#include "graph/analyse.h"
#include "graph/edges.h"
#include "graph/numbers.h"

/* Copies a part of `graph`. number[v] is the new number of node v, or NODE_NONE if v is left out.  The copy has `nodes`
 * nodes.  Sets element i of `places` to the old index of its link i. */
static Graph *graph_part(const Graph *graph, const NodeId *number, uint32_t nodes, GArray *places)
{
    Edges edges = { 0 };
    edges_add_graph(&edges, graph, number);
    Graph *part = edges_graph(&edges, nodes);
    g_array_set_size(places, part->first[nodes]);
    for (NodeId v = 0; v < graph->nodes; v++)
        for (uint32_t i = graph->first[v]; number[v] != NODE_NONE && i < graph->first[v + 1]; i++)
            if (number[graph->links[i].to] != NODE_NONE)
                g_array_index(places, uint32_t, graph_find(part, number[v], number[graph->links[i].to])) = i;
    return part;
}

static void columns_part(const Topology *from, const GArray *kept, Topology *to)
{
    const uint32_t *places = (const uint32_t *)(const void *)kept->data, count = kept->len;
    FOR_POINTERS (const LinkColumn, old, from->columns) {
        LinkColumn *new = g_new0(LinkColumn, 1);
        new->name = g_strdup(old->name);
        if (old->values) new->values = g_new(double, count + 1);
        if (old->texts) new->texts = g_new0(char *, count + 1), new->owner = g_string_chunk_new(256);
        for (uint32_t i = 0; i < count; i++) {
            if (old->values) new->values[i] = old->values[places[i]];
            const char *text = old->texts ? old->texts[places[i]] : NULL;
            if (text) new->texts[i] = g_string_chunk_insert_const(new->owner, text);
        }
        g_ptr_array_add(to->columns, new);
    }
}

/* Returns the flags of the links that are kept; NULL if `flags` is. */
static bool *flags_part(const bool *flags, const GArray *kept)
{
    bool *part = flags ? g_new(bool, kept->len + 1) : NULL;
    for (guint i = 0; part && i < kept->len; i++)
        part[i] = flags[g_array_index(kept, uint32_t, i)];
    return part;
}

Topology *topology_part(const Topology *topology, const NodeId *number, uint32_t nodes)
{
    g_autoptr(GArray) places = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    Topology *part = topology_new(nodes, graph_part(topology->graph, number, nodes, places));
    columns_part(topology, places, part);
    part->against = flags_part(topology->against, places);
    part->extra = flags_part(topology->extra, places);
    if (topology->names) part->names = g_new0(char *, nodes);
    if (topology->x) part->x = g_new(double, nodes), part->y = g_new(double, nodes);
    if (topology->ids) g_ptr_array_set_size(part->ids = g_ptr_array_new_with_free_func(g_free), (gint)nodes);
    part->geographic = topology->geographic;
    for (uint32_t t = 0; t < topology->trees; t++) topology_add_tree(part, g_new(NodeId, nodes));
    for (NodeId v = 0; v < topology->nodes; v++) {
        if (number[v] == NODE_NONE) continue;
        if (part->names) part->names[number[v]] = g_strdup(topology->names[v]);
        if (part->ids) part->ids->pdata[number[v]] = g_strdup(topology->ids->pdata[v]);
        if (part->x) part->x[number[v]] = topology->x[v], part->y[number[v]] = topology->y[v];
        for (uint32_t t = 0; t < topology->trees; t++) {
            NodeId parent = topology->parents[t][v];
            part->parents[t][number[v]] = parent == NODE_NONE ? NODE_NONE : number[parent];
        }
    }
    g_string_assign(part->notes, topology->notes->str);
    part->found = topology->found;
    return part;
}

Topology *topology_induced(const Topology *topology, const uint64_t *kept)
{
    g_autofree NodeId *number = g_new(NodeId, topology->nodes);
    for (NodeId v = 0; v < topology->nodes; v++)
        number[v] = kept[v / 64] >> v % 64 & 1 ? v : NODE_NONE;
    Topology *part = topology_part(topology, number, topology->nodes);

    for (NodeId v = 0; v < topology->nodes; v++) {
        if (number[v] != NODE_NONE) continue;
        if (part->names) part->names[v] = g_strdup(topology->names[v]);
        if (part->ids) part->ids->pdata[v] = g_strdup(topology->ids->pdata[v]);
        if (part->x) part->x[v] = topology->x[v], part->y[v] = topology->y[v];
        for (uint32_t t = 0; t < part->trees; t++) part->parents[t][v] = NODE_NONE;
    }
    return part;
}

Topology *topology_largest(const Topology *topology)
{
    /* `number` first holds the component of each node.  Later it holds the new number of each node, or NODE_NONE. */
    g_autofree NodeId *number = g_new(NodeId, topology->nodes);
    uint32_t components = graph_components(topology->graph, number), size, nodes = 0;
    uint32_t largest = graph_largest(number, topology->nodes, components, &size);
    for (NodeId v = 0; v < topology->nodes; v++) number[v] = number[v] == largest ? nodes++ : NODE_NONE;
    return topology_part(topology, number, nodes);
}
