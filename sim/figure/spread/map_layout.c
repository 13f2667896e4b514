/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides whether overlays can be read as maps, and where their nodes stand. */
#include <math.h>

#include "core/compare.h"
#include "figure/frame/axis.h"
#include "figure/spread/spread_private.h"

enum {
    PANELS_MOST = 4,
    PLACED_NODES_MOST = 150,
    DIAGONALS_MOST = 60, /* with coordinates; all links together are at most so long */
    ROW_NODES_MOST = 64,
    ROWS_MOST = 10,
    STRAY_COPIES_MOST = 8, /* with a row for each hop */
};
#define ROW_LINKS_PER_NODE_MOST 2.5

static bool share_graph(const Picture *a, const Picture *b)
{
    bool same = a->nodes == b->nodes && a->source == b->source && a->links->len == b->links->len;
    for (guint i = 0; same && i < a->links->len; i++) {
        const PictureLink *x = &g_array_index(a->links, PictureLink, i), *y = &g_array_index(b->links, PictureLink, i);
        same = x->a == y->a && x->b == y->b;
    }
    return same;
}

/* True if the rows of `model` would move a node that `own` has missed away from the place where its path broke. */
static bool moves_missed_node(const DeliveryTree *own, const DeliveryTree *model)
{
    for (guint i = own->with_copy; i < own->count; i++) {
        NodeId v = own->order[i];
        if (own->picture->node[v].state == PICTURE_CUT_OFF && own->depth[v] != model->depth[v])
            return true;
    }
    return false;
}

/* Returns the delivery tree that determines the rows of a panel: of the panels with the same graph and source, the
 * first in which the most nodes have a copy. */
static const DeliveryTree *model_of(const Drawing *spread, guint panel)
{
    const DeliveryTree *own = spread->trees[panel], *model = NULL;
    for (guint i = 0; i < spread->order->count; i++) {
        const DeliveryTree *other = spread->trees[i];
        if ((!model || other->with_copy > model->with_copy) && share_graph(own->picture, other->picture))
            model = other;
    }
    return model && !moves_missed_node(own, model) ? model : own;
}

bool map_fits_rows(const Drawing *spread, guint panel)
{
    const DeliveryTree *own = spread->trees[panel], *model = model_of(spread, panel);
    const Picture *picture = own->picture;
    guint stray = 0; /* first copies that the tree of the model does not have */
    for (guint i = 1; i < own->with_copy; i++)
        stray += own->above[own->order[i]] != model->above[own->order[i]];

    return picture->nodes <= ROW_NODES_MOST && picture->links->len <= ROW_LINKS_PER_NODE_MOST * picture->nodes &&
           model->count == picture->nodes && model->deepest <= ROWS_MOST && stray <= STRAY_COPIES_MOST;
}

static bool links_are_short(const Picture *picture)
{
    Extent across = EXTENT_EMPTY, up = EXTENT_EMPTY;
    for (guint i = 0; i < picture->nodes; i++) {
        extent_add(&across, picture->node[i].x);
        extent_add(&up, picture->node[i].y);
    }

    double length = 0, diagonal = hypot(across.most - across.least, up.most - up.least);
    for (guint i = 0; i < picture->links->len; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        const PictureNode *a = &picture->node[link->a], *b = &picture->node[link->b];
        length += hypot(a->x - b->x, a->y - b->y);
    }
    return diagonal > 0 && length <= DIAGONALS_MOST * diagonal;
}

static bool copies_follow_links(const DeliveryTree *tree)
{
    for (guint i = 1; i < tree->with_copy; i++)
        if (!delivery_tree_link(tree, tree->order[i], tree->above[tree->order[i]]))
            return false;
    return true;
}

static bool has_clear_layout(const Drawing *spread, guint panel)
{
    const Picture *picture = spread->trees[panel]->picture;
    if (map_groups_sites(picture))
        return picture->nodes <= PLACED_NODES_MOST;
    if (picture->placed)
        return picture->nodes <= PLACED_NODES_MOST && links_are_short(picture);
    return map_fits_rows(spread, panel);
}

bool map_is_readable(const Drawing *spread)
{
    bool readable = spread->order->count <= PANELS_MOST;
    for (guint i = 0; readable && i < spread->order->count; i++) {
        const Picture *picture = spread->trees[i]->picture;
        readable = picture->links->len && !picture->live && !picture->members_unknown &&
                   copies_follow_links(spread->trees[i]) && has_clear_layout(spread, i);
    }
    return readable;
}

/* Siblings stand in the order of their numbers, but an adopted node follows its old neighbor that is down. */
static double sibling_rank(const DeliveryTree *tree, NodeId node)
{
    const PictureLink *uplink = delivery_tree_link(tree, node, tree->above[node]);
    for (NodeId v = 0; uplink && uplink->is_new && v < tree->picture->nodes; v++)
        if (tree->picture->node[v].state == PICTURE_DOWN && delivery_tree_link(tree, node, v))
            return v + 0.5;
    return node;
}

static int by_sibling_rank(gconstpointer a, gconstpointer b, gpointer tree)
{
    double x = sibling_rank(tree, *(const NodeId *)a);
    double y = sibling_rank(tree, *(const NodeId *)b);
    return compare_doubles(&x, &y);
}

/* Puts the leaves below `node` side by side, from place *leaves on, and each other node above the middle of its
 * children.  The depth is at most ROWS_MOST. */
static void tree_layout(const DeliveryTree *tree, NodeId node, Place *at, guint *leaves)
{
    g_autoptr(GArray) children = g_array_new(FALSE, FALSE, sizeof(NodeId));
    for (NodeId v = 0; v < tree->picture->nodes; v++)
        if (tree->above[v] == node)
            g_array_append_val(children, v);
    g_array_sort_with_data(children, by_sibling_rank, (gpointer)tree);

    double first = NAN, last = NAN;
    for (guint i = 0; i < children->len; i++) {
        NodeId child = g_array_index(children, NodeId, i);
        tree_layout(tree, child, at, leaves);
        last = at[child].x;
        if (isnan(first))
            first = last;
    }

    at[node].x = isnan(first) ? (*leaves)++ : (first + last) / 2;
    at[node].y = (double)tree->depth[node] / MAX(tree->deepest, 1);
}

MapLayout map_layout(const Drawing *spread, guint panel)
{
    const Picture *picture = spread->trees[panel]->picture;
    MapLayout layout = { .at = g_new0(Place, picture->nodes) };
    if (map_groups_sites(picture)) {
        layout.aspect = map_sites_layout(picture, layout.at);
        return layout;
    }

    if (picture->placed) {
        g_autofree double *x = g_new0(double, picture->nodes), *y = g_new0(double, picture->nodes);
        layout.aspect = plot_picture_frame(picture, x, y);
        for (NodeId v = 0; v < picture->nodes; v++)
            layout.at[v] = (Place){ x[v], y[v] };
        return layout;
    }

    guint leaves = 0;
    layout.rows = model_of(spread, panel);
    tree_layout(layout.rows, picture->source, layout.at, &leaves);
    for (NodeId v = 0; v < picture->nodes; v++)
        layout.at[v].x = (layout.at[v].x + 0.5) / leaves;
    return layout;
}
