/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds the tree of the first copies of a picture. */
#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "figure/spread/spread_private.h"

bool skeleton_has_copy(const Skeleton *skeleton, NodeId node)
{
    return node == skeleton->picture->source || !isnan(skeleton->picture->node[node].arrival);
}

double skeleton_time(const Skeleton *skeleton, NodeId node)
{
    return node == skeleton->picture->source ? 0 : skeleton->picture->node[node].arrival / 1000;
}

const PictureLink *skeleton_link(const Skeleton *skeleton, NodeId a, NodeId b)
{
    const GArray *links = skeleton->picture->links;
    const PictureLink wanted = { .a = MIN(a, b), .b = MAX(a, b) };
    return links->len ? bsearch(&wanted, links->data, links->len, sizeof wanted, picture_links_compare) : NULL;
}

static gint by_arrival(gconstpointer a, gconstpointer b, gpointer nodes)
{
    const PictureNode *x = (const PictureNode *)nodes + *(const NodeId *)a;
    const PictureNode *y = (const PictureNode *)nodes + *(const NodeId *)b;
    return x->arrival != y->arrival ? compare_doubles(&x->arrival, &y->arrival) : compare_u32(&x->hops, &y->hops);
}

static bool is_attached(const Skeleton *skeleton, NodeId node)
{
    return node == skeleton->picture->source || skeleton->above[node] != NODE_NONE;
}

static void attach(Skeleton *skeleton, NodeId node, NodeId parent)
{
    g_assert(skeleton->count < skeleton->picture->nodes);

    skeleton->order[skeleton->count++] = node;
    skeleton->above[node] = parent;
    skeleton->depth[node] = parent == NODE_NONE ? 0 : skeleton->depth[parent] + 1;
    skeleton->deepest = MAX(skeleton->deepest, skeleton->depth[node]);
}

static void attach_copies(Skeleton *skeleton)
{
    const Picture *picture = skeleton->picture;
    g_autoptr(GArray) reached = g_array_new(FALSE, FALSE, sizeof(NodeId));
    for (NodeId v = 0; v < picture->nodes; v++)
        if (v != picture->source && skeleton_has_copy(skeleton, v))
            g_array_append_val(reached, v);
    g_array_sort_with_data(reached, by_arrival, picture->node);

    for (guint i = 0; i < reached->len; i++) {
        NodeId v = g_array_index(reached, NodeId, i);
        const PictureNode *node = &picture->node[v];
        bool known = node->sender != NODE_NONE && is_attached(skeleton, node->sender);
        attach(skeleton, v, known ? node->sender : picture->source);
        skeleton->sender_unknown |= !known;
        skeleton->in_time += node->state == PICTURE_REACHED;
        skeleton->late += node->state == PICTURE_CUT_OFF;
    }
}

/* Breadth-first search from the nodes with a copy; Skeleton.order is its queue. */
static void attach_others(Skeleton *skeleton)
{
    g_autoptr(Graph) graph = plot_picture_graph(skeleton->picture);
    for (guint i = 0; i < skeleton->count; i++) {
        NodeId v = skeleton->order[i];
        for (uint32_t k = graph->first[v]; k < graph->first[v + 1]; k++)
            if (!is_attached(skeleton, graph->links[k].to))
                attach(skeleton, graph->links[k].to, v);
    }
}

Skeleton *skeleton_new(const Picture *picture)
{
    Skeleton *skeleton = g_new(Skeleton, 1);
    *skeleton = (Skeleton){ .picture = picture,
                            .order = g_new0(NodeId, picture->nodes),
                            .above = g_new0(NodeId, picture->nodes),
                            .depth = g_new0(guint, picture->nodes) };
    for (NodeId v = 0; v < picture->nodes; v++)
        skeleton->above[v] = NODE_NONE;
    if (picture->source == NODE_NONE)
        return skeleton;

    attach(skeleton, picture->source, NODE_NONE);
    attach_copies(skeleton);
    skeleton->with_copy = skeleton->count;
    attach_others(skeleton);
    return skeleton;
}

void skeleton_free(Skeleton *skeleton)
{
    g_free(skeleton->order);
    g_free(skeleton->above);
    g_free(skeleton->depth);
    g_free(skeleton);
}
