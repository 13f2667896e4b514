/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Leaves: nodes with `relay = no`, and the clients of `two-tier`.  They send no publications but their own.
 *
 * On a mesh, the spanning trees avoid them.  During repair they have no room for children, and all nodes search for
 * room as they do with `max-degree = upload` (tree_room.c). */
#include "core/error.h"
#include "core/name_list.h"
#include "protocol/tree/tree.h"

void tree_graph_open(Graph *copy, const Topology *overlay, NodeId node, bool is_open)
{
    for (uint32_t i = copy->first[node]; i < copy->first[node + 1]; i++) {
        bool leads_on = is_open && !(overlay->against && overlay->against[i]) && !(overlay->extra && overlay->extra[i]);
        copy->links[i].to = leads_on ? overlay->graph->links[i].to : node;
    }
}

Graph *tree_graph_without_transit(const Topology *overlay, const bool *is_leaf, bool unit_latency)
{
    Graph *copy = graph_copy(overlay->graph);
    for (NodeId v = 0; v < copy->nodes; v++)
        tree_graph_open(copy, overlay, v, !(is_leaf && is_leaf[v]));
    for (uint32_t i = 0; unit_latency && i < copy->first[copy->nodes]; i++)
        graph_set_latency(copy, i, 1);
    return copy;
}

static char *node_text(const ProtocolScope *scope, NodeId node)
{
    uint32_t named = 0;
    char *const *names = scope->names ? names_list(scope->names, &named) : NULL;
    return node < named ? g_strdup_printf("'%s'", names[node]) : g_strdup_printf("node %u", node);
}

/* Returns the leaf through which a node would have to receive; NODE_NONE if there is none. */
static NodeId leaf_above(const TreeShared *shared, const Topology *overlay, uint32_t tree, NodeId node)
{
    const Graph *graph = overlay->graph;
    const NodeId *parents = shared->parents[tree];
    if (parents[node] != NODE_NONE)
        return shared->is_leaf[parents[node]] && parents[node] != shared->roots[tree] ? parents[node] : NODE_NONE;
    if (node == shared->roots[tree] || !shared->by_source || !graph)
        return NODE_NONE;

    /* The spanning tree has stopped at a neighbor. */
    for (uint32_t i = graph->first[node]; i < graph->first[node + 1]; i++)
        if (parents[graph->links[i].to] != NODE_NONE &&
            !(overlay->against && overlay->against[graph_reverse(graph, node, i)]))
            return graph->links[i].to;
    return NODE_NONE;
}

bool tree_leaves_check(const TreeConfig *config, const TreeShared *shared, const ProtocolScope *scope, GError **error)
{
    for (uint32_t tree = 0; tree < shared->trees; tree++) {
        g_autofree char *root = node_text(scope, shared->roots[tree]);
        if (shared->is_leaf[shared->roots[tree]] && !shared->by_source)
            return error_set(error, SIM_ERROR_TOPOLOGY, "%s has relay = no, but is the root of the tree; let it relay",
                             root);

        for (NodeId v = 0; config->join == TREE_JOIN_GIVEN && v < scope->overlay->nodes; v++) {
            NodeId above = leaf_above(shared, scope->overlay, tree, v);
            if (above == NODE_NONE)
                continue;

            g_autofree char *leaf = node_text(scope, above);
            g_autofree char *child = node_text(scope, v);
            return error_set(error, SIM_ERROR_TOPOLOGY,
                             "%s has relay = no, but the overlay makes it the parent of %s; let it relay, or use "
                             "upload-tree or another overlay in which it is a leaf",
                             leaf, child);
        }
    }
    return true;
}
