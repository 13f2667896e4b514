/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides whether overlays can be read as maps, and where their nodes stand. */
#include <math.h>

#include "core/compare.h"
#include "core/each.h"
#include "figure/frame/axis.h"
#include "figure/spread/spread_private.h"

enum {
    PANELS_MOST = 4,
    PLACED_NODES_MOST = 150,
    DIAGONALS_MOST = 60, /* with coordinates; all links together are at most so long */
    ROWS_MOST = 10,
    STRAY_COPIES_MOST = 8, /* with a row for each hop */
};
#define ROW_LINKS_PER_NODE_MOST 2.5

static bool share_graph(const Picture *a, const Picture *b)
{
    bool same = a->nodes == b->nodes && a->source == b->source && a->links->len == b->links->len;
    for (guint i = 0; same && i < a->links->len; i++)
        same = picture_links_compare(&g_array_index(a->links, PictureLink, i),
                                     &g_array_index(b->links, PictureLink, i)) == 0;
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

/* Of the panels with the same graph and source, returns the delivery tree of the first in which the most nodes have a
 * copy. */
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

/* Returns the delivery tree that determines the rows of a panel: its model, unless their first copies differ much. */
static const DeliveryTree *rows_of(const Drawing *spread, guint panel)
{
    const DeliveryTree *own = spread->trees[panel], *model = model_of(spread, panel);
    guint stray = 0;
    for (guint i = 1; i < own->with_copy; i++)
        stray += own->above[own->order[i]] != model->above[own->order[i]];
    return stray <= STRAY_COPIES_MOST ? model : own;
}

bool map_fits_rows(const Drawing *spread, guint panel)
{
    const DeliveryTree *rows = rows_of(spread, panel);
    return rows->count && rows->picture->nodes <= MAP_SMALL_NODES && rows->deepest <= ROWS_MOST;
}

static bool links_are_short(const Picture *picture)
{
    Extent across = EXTENT_EMPTY, up = EXTENT_EMPTY;
    for (guint i = 0; i < picture->nodes; i++) {
        extent_add(&across, picture->node[i].x);
        extent_add(&up, picture->node[i].y);
    }

    double length = 0, diagonal = hypot(across.most - across.least, up.most - up.least);
    FOR_ITEMS (const PictureLink, link, picture->links) {
        const PictureNode *a = &picture->node[link->a], *b = &picture->node[link->b];
        length += hypot(a->x - b->x, a->y - b->y);
    }
    return diagonal > 0 && length <= DIAGONALS_MOST * diagonal;
}

static bool has_clear_layout(const Drawing *spread, guint panel)
{
    const Picture *picture = spread->trees[panel]->picture;
    if (map_groups_sites(picture))
        return picture->nodes <= PLACED_NODES_MOST;
    if (picture->placed)
        return picture->nodes <= PLACED_NODES_MOST && links_are_short(picture);

    const DeliveryTree *rows = rows_of(spread, panel);
    return map_fits_rows(spread, panel) && rows == model_of(spread, panel) && rows->count == picture->nodes &&
           picture->links->len <= ROW_LINKS_PER_NODE_MOST * picture->nodes;
}

/* True if there are few panels, and all have few or short links. */
static bool is_sparse(const Drawing *spread)
{
    bool readable = spread->order->count <= PANELS_MOST;
    for (guint i = 0; readable && i < spread->order->count; i++) {
        const Picture *picture = spread->trees[i]->picture;
        readable = picture->links->len && !picture->live && !picture->members_unknown &&
                   delivery_tree_follows_links(spread->trees[i]) && has_clear_layout(spread, i);
    }
    return readable;
}

bool map_is_readable(const Drawing *spread)
{
    bool is_small = true;
    for (guint i = 0; i < spread->order->count; i++)
        is_small &= spread->trees[i]->picture->nodes <= MAP_SMALL_NODES && !spread->trees[i]->picture->live;
    return is_small || is_sparse(spread);
}

/* Siblings stand in the order of their numbers, but an adopted node follows its old neighbor that is down. */
static double sibling_rank(const DeliveryTree *tree, NodeId node)
{
    const PictureLink *uplink = plot_picture_link(tree->picture, node, tree->above[node]);
    for (NodeId v = 0; uplink && uplink->is_new && v < tree->picture->nodes; v++)
        if (tree->picture->node[v].state == PICTURE_DOWN && plot_picture_link(tree->picture, node, v))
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

    const NodeId *below = (const NodeId *)(void *)children->data;
    for (guint i = 0; i < children->len; i++)
        tree_layout(tree, below[i], at, leaves);

    at[node].x = children->len ? (at[below[0]].x + at[below[children->len - 1]].x) / 2 : (*leaves)++;
    at[node].y = tree->depth[node];
}

/* The nodes without a path from the source stand in a row below the tree. */
static void rows_layout(MapLayout *layout)
{
    const DeliveryTree *tree = layout->rows;
    const Picture *picture = tree->picture;
    guint leaves = 0;
    tree_layout(tree, picture->source, layout->at, &leaves);

    guint apart = picture->nodes - tree->count;
    layout->last_row = tree->deepest + (apart > 0);
    layout->columns = MAX(leaves, apart);
    for (NodeId v = 0, placed = 0; v < picture->nodes; v++) {
        Place *at = &layout->at[v];
        if (v == picture->source || tree->above[v] != NODE_NONE)
            *at = (Place){ (at->x + 0.5) / leaves, at->y / MAX(layout->last_row, 1) };
        else
            *at = (Place){ (placed++ + 0.5) / apart, 1 };
    }
}

MapLayout map_layout(const Drawing *spread, guint panel)
{
    const Picture *picture = spread->trees[panel]->picture;
    MapLayout layout = { .at = owner_alloc(spread->owner, Place, picture->nodes) };
    if (map_groups_sites(picture)) {
        layout.aspect = map_sites_layout(picture, layout.at);
    } else if (picture->placed) {
        g_autofree double *x = g_new0(double, picture->nodes), *y = g_new0(double, picture->nodes);
        layout.aspect = plot_picture_frame(picture, x, y);
        for (NodeId v = 0; v < picture->nodes; v++)
            layout.at[v] = (Place){ x[v], y[v] };
    } else {
        layout.rows = rows_of(spread, panel);
        rows_layout(&layout);
    }
    return layout;
}
