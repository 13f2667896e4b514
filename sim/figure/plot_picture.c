/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_picture.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "core/each.h"
#include "graph/edges.h"
#include "graph/layout.h"
#include "figure/frame/axis.h"

Picture *plot_picture_new(guint nodes)
{
    Picture *picture = g_new(Picture, 1);
    *picture = (Picture){ .nodes = nodes, .node = g_new(PictureNode, nodes), .source = NODE_NONE, .number = -1,
                          .copies = NAN, .mean = NAN, .deadline = NAN, .failure_left = NAN,
                          .links = g_array_new(FALSE, TRUE, sizeof(PictureLink)) };
    for (guint i = 0; i < nodes; i++)
        picture->node[i] = (PictureNode){ .id = i, .latency = NAN, .arrival = NAN, .sender = NODE_NONE };
    return picture;
}

void plot_picture_free(Picture *picture)
{
    for (guint i = 0; i < picture->nodes; i++) g_free(picture->node[i].name);
    g_free(picture->node);
    g_array_unref(picture->links);
    g_free(picture);
}

int picture_links_compare(const void *x, const void *y)
{
    const PictureLink *a = x, *b = y;
    return a->a != b->a ? compare_u32(&a->a, &b->a) : compare_u32(&a->b, &b->b);
}

PictureLink *plot_picture_link(const Picture *picture, NodeId a, NodeId b)
{
    const GArray *links = picture->links;
    const PictureLink wanted = { .a = MIN(a, b), .b = MAX(a, b) };
    return links->len ? bsearch(&wanted, links->data, links->len, sizeof wanted, picture_links_compare) : NULL;
}

Graph *plot_picture_graph(const Picture *picture)
{
    Edges edges = { 0 };
    FOR_ITEMS (const PictureLink, link, picture->links)
        edges_add(&edges, link->a, link->b);

    for (guint i = 0; i < picture->nodes && !picture->links->len; i++)
        if (picture->node[i].sender != NODE_NONE) edges_add(&edges, i, picture->node[i].sender);
    return edges_graph(&edges, picture->nodes);
}

static bool add_first_copies(Picture *picture)
{
    guint known = picture->links->len;
    for (NodeId v = 0; v < picture->nodes; v++) {
        NodeId sender = picture->node[v].sender;
        if (sender == NODE_NONE || sender == v || v == picture->source)
            continue;

        PictureLink link = { .a = MIN(v, sender), .b = MAX(v, sender), .is_new = known > 0 };
        if (!known || !bsearch(&link, picture->links->data, known, sizeof link, picture_links_compare))
            g_array_append_val(picture->links, link);
    }

    g_array_sort(picture->links, picture_links_compare);
    return picture->links->len > known;
}

void plot_picture_add_new_links(Picture *picture)
{
    if (picture->links->len && !picture->live)
        add_first_copies(picture);
}

void plot_picture_add_paths(Picture *picture)
{
    picture->has_only_paths = !picture->links->len && add_first_copies(picture) && picture->nodes > 2;
}

/* ---- positions of the nodes ---- */

void plot_picture_place(Picture *picture)
{
    if (picture->placed) return;
    g_autoptr(Graph) graph = plot_picture_graph(picture);
    g_autofree double *x = g_new0(double, picture->nodes), *y = g_new0(double, picture->nodes);
    bool in_circle = !graph_links(graph) || !graph_layout(graph, 1, x, y, NULL);
    for (guint i = 0; i < picture->nodes; i++) {
        picture->node[i].x = in_circle ? sin(2 * G_PI * i / picture->nodes) : x[i];
        picture->node[i].y = in_circle ? cos(2 * G_PI * i / picture->nodes) : y[i];
    }
    picture->placed = true;
}

double plot_picture_frame(const Picture *picture, double *x, double *y)
{
    Extent across = EXTENT_EMPTY, up = EXTENT_EMPTY;
    bool named = false;
    for (guint i = 0; i < picture->nodes; i++) {
        extent_add(&across, picture->node[i].x);
        extent_add(&up, picture->node[i].y);
        named |= picture->node[i].name != NULL;
    }
    double width = across.most - across.least, height = up.most - up.least;
    for (guint i = 0; i < picture->nodes; i++) {
        x[i] = width > 0 ? (picture->node[i].x - across.least) / width : 0.5;
        y[i] = height > 0 ? (up.most - picture->node[i].y) / height : 0.5;
    }
    /* Named nodes within the range of latitudes are places on the Earth, where a degree of longitude is shorter. */
    if (named && up.least >= -90 && up.most <= 90) width *= cos((up.least + up.most) / 2 * G_PI / 180);
    return width > 0 ? CLAMP(height / width, 0.2, 2) : 1;
}

/* ---- a part of a large overlay ---- */

/* Returns all nodes in the order of a breadth-first search from the source.  Separate parts follow each other. */
static NodeId *nearest_first(const Picture *picture)
{
    guint nodes = picture->nodes, count = 0;
    NodeId *order = g_new0(NodeId, nodes), source = picture->source == NODE_NONE ? 0 : picture->source;
    g_autoptr(Graph) graph = plot_picture_graph(picture);
    g_autofree bool *seen = g_new0(bool, nodes);
    for (guint i = 0, next = 0; i < nodes; i++) {
        NodeId root = (source + i) % nodes;
        if (!seen[root]) order[count++] = root;
        seen[root] = true;
        for (; next < count; next++)
            for (uint32_t k = graph->first[order[next]]; k < graph->first[order[next] + 1]; k++) {
                NodeId to = graph->links[k].to;
                if (!seen[to]) order[count++] = to;
                seen[to] = true;
            }
    }
    return order;
}

void plot_picture_remove(Picture *picture, const bool *removed)
{
    guint kept = 0;
    g_autofree NodeId *number = g_new(NodeId, picture->nodes);        /* new number of each node; NODE_NONE: removed */
    for (guint i = 0; i < picture->nodes; i++) number[i] = removed[i] ? NODE_NONE : kept++;
    for (NodeId i = 0; i < picture->nodes; i++) {
        PictureNode *node = &picture->node[i];
        if (node->sender != NODE_NONE) node->sender = number[node->sender];
        if (number[i] == NODE_NONE) g_free(node->name);
        else picture->node[number[i]] = *node;
    }
    guint links = 0;
    for (guint i = 0; i < picture->links->len; i++) {
        PictureLink link = g_array_index(picture->links, PictureLink, i);
        link.a = number[link.a];
        link.b = number[link.b];
        if (link.a != NODE_NONE && link.b != NODE_NONE) g_array_index(picture->links, PictureLink, links++) = link;
    }
    g_array_set_size(picture->links, links);
    if (picture->source != NODE_NONE) picture->source = number[picture->source];
    picture->nodes = kept;
}

void plot_picture_sample(Picture *picture, guint most)
{
    if (picture->nodes <= most) return;
    g_autofree NodeId *order = nearest_first(picture);
    g_autofree bool *removed = g_new0(bool, picture->nodes);
    for (guint i = most; i < picture->nodes; i++) removed[order[i]] = true;
    plot_picture_remove(picture, removed);
}
