/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds the tree of the first copies of a picture. */
#include <math.h>

#include "core/compare.h"
#include "figure/spread/spread_private.h"

bool delivery_tree_has_copy(const DeliveryTree *tree, NodeId node)
{
    return node == tree->picture->source || !isnan(tree->picture->node[node].arrival);
}

double delivery_tree_time(const DeliveryTree *tree, NodeId node)
{
    return node == tree->picture->source ? 0 : tree->picture->node[node].arrival / 1000;
}

bool delivery_tree_follows_links(const DeliveryTree *tree)
{
    for (guint i = 1; i < tree->with_copy; i++)
        if (!plot_picture_link(tree->picture, tree->order[i], tree->above[tree->order[i]]))
            return false;
    return true;
}

static gint by_arrival(gconstpointer a, gconstpointer b, gpointer nodes)
{
    const PictureNode *x = (const PictureNode *)nodes + *(const NodeId *)a;
    const PictureNode *y = (const PictureNode *)nodes + *(const NodeId *)b;
    return x->arrival != y->arrival ? compare_doubles(&x->arrival, &y->arrival) : compare_u32(&x->hops, &y->hops);
}

static bool is_attached(const DeliveryTree *tree, NodeId node)
{
    return node == tree->picture->source || tree->above[node] != NODE_NONE;
}

static void attach(DeliveryTree *tree, NodeId node, NodeId parent)
{
    g_assert(tree->count < tree->picture->nodes);

    tree->order[tree->count++] = node;
    tree->above[node] = parent;
    tree->depth[node] = parent == NODE_NONE ? 0 : tree->depth[parent] + 1;
    tree->deepest = MAX(tree->deepest, tree->depth[node]);
}

static void attach_copies(DeliveryTree *tree)
{
    const Picture *picture = tree->picture;
    g_autoptr(GArray) reached = g_array_new(FALSE, FALSE, sizeof(NodeId));
    for (NodeId v = 0; v < picture->nodes; v++)
        if (v != picture->source && delivery_tree_has_copy(tree, v))
            g_array_append_val(reached, v);
    g_array_sort_with_data(reached, by_arrival, picture->node);

    for (guint i = 0; i < reached->len; i++) {
        NodeId v = g_array_index(reached, NodeId, i);
        const PictureNode *node = &picture->node[v];
        bool known = node->sender != NODE_NONE && is_attached(tree, node->sender);
        attach(tree, v, known ? node->sender : picture->source);
        tree->sender_unknown |= !known;
        tree->in_time += node->state == PICTURE_REACHED;
        tree->late += node->state == PICTURE_CUT_OFF;
    }
}

/* Breadth-first search from the nodes with a copy; DeliveryTree.order is its queue.  With `through_down`, a path must
 * begin with a node that is down. */
static void attach_others(DeliveryTree *tree, const Graph *graph, bool through_down)
{
    for (guint i = 0; i < tree->count; i++) {
        NodeId v = tree->order[i];
        for (uint32_t k = graph->first[v]; k < graph->first[v + 1]; k++) {
            NodeId next = graph->links[k].to;
            bool allowed = !through_down || i >= tree->with_copy || tree->picture->node[next].state == PICTURE_DOWN;
            if (allowed && !is_attached(tree, next))
                attach(tree, next, v);
        }
    }
}

DeliveryTree *delivery_tree_new(Owner *owner, const Picture *picture)
{
    DeliveryTree *tree = owner_alloc(owner, DeliveryTree, 1);
    *tree = (DeliveryTree){ .picture = picture,
                            .order = owner_alloc(owner, NodeId, picture->nodes),
                            .above = owner_alloc(owner, NodeId, picture->nodes),
                            .depth = owner_alloc(owner, guint, picture->nodes) };
    for (NodeId v = 0; v < picture->nodes; v++)
        tree->above[v] = NODE_NONE;
    if (picture->source == NODE_NONE)
        return tree;

    attach(tree, picture->source, NODE_NONE);
    attach_copies(tree);
    tree->with_copy = tree->count;

    /* A missed node belongs below the crashed node that cut it off, not below a reached neighbor. */
    g_autoptr(Graph) graph = plot_picture_graph(picture);
    attach_others(tree, graph, true);
    attach_others(tree, graph, false);
    return tree;
}
