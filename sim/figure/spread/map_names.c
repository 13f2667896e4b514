/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Greedy label placement for the names of the nodes on a map, the most crowded node first. */
#include <math.h>

#include "core/compare.h"
#include "figure/spread/spread_private.h"

#define NEAR 8.0 /* if two nodes are closer than this, there may not be enough room for both names */

enum { DIRECTIONS = 16, SAMPLES = 40 };

#define SIDEWAYS_BIAS 1.5  /* moves a diagonal label fully beside its node */
#define OBSTACLE_SCALE 0.9 /* the square that stands for a node, relative to its radius */

#define COST_COVERED 1.2 /* weights in the cost of a position */
#define COST_DISTANCE 9
#define COST_INWARDS 3
#define COST_VERTICAL 3
#define COST_AMBIGUOUS 40

#define CLEARLY_FARTHER 0.8 /* other nodes should be so much farther from a name than its own, mm */

typedef struct {
    double left, top, right, bottom;
} Box;

static double common_area(const Box *a, const Box *b)
{
    double width = fmin(a->right, b->right) - fmax(a->left, b->left);
    double height = fmin(a->bottom, b->bottom) - fmax(a->top, b->top);
    return fmax(width, 0) * fmax(height, 0);
}

/* Takes sample points on all links, and returns how many of them the box would cover. */
static guint covered(const PlacedMap *map, const Box *box)
{
    guint hits = 0;
    for (guint i = 0; i < map->picture->links->len; i++)
        for (int k = 1; k < SAMPLES; k++) {
            Place at = route_point(&map->routes[i], (double)k / SAMPLES);
            hits += at.x > box->left && at.x < box->right && at.y > box->top && at.y < box->bottom;
        }
    return hits;
}

/* The area of other names and nodes that the box would hide, and how far it would leave the map. */
static double clash_of(const PlacedMap *map, const GArray *taken, const Box *box)
{
    double clash = fmax(0, map->corner.x - box->left) + fmax(0, box->right - map->opposite.x) +
                   fmax(0, map->corner.y - box->top) + fmax(0, box->bottom - map->opposite.y);
    for (guint i = 0; i < taken->len; i++)
        clash += common_area(box, &g_array_index(taken, Box, i));
    return clash;
}

static double distance_to(const Box *box, Place at)
{
    return hypot(at.x - CLAMP(at.x, box->left, box->right), at.y - CLAMP(at.y, box->top, box->bottom));
}

/* True if a reader could take the name in the box for that of another node. */
static bool is_ambiguous(const PlacedMap *map, NodeId node, const Box *box)
{
    for (NodeId other = 0; other < map->picture->nodes; other++)
        if (other != node && distance_to(box, map->at[other]) < distance_to(box, map->at[node]) + CLEARLY_FARTHER)
            return true;
    return false;
}

/* Tries 16 directions and 3 distances, and prefers the side of the node that faces away from the middle of the map.
 * Returns false if the name has no free place. */
static bool best_box(const PlacedMap *map, const GArray *taken, NodeId node, double width, double height, Box *best)
{
    static const double distances[] = { 0.4, 1.3, 2.4 };
    double least = INFINITY;
    Place at = map->at[node], middle = { (map->corner.x + map->opposite.x) / 2, (map->corner.y + map->opposite.y) / 2 };

    for (size_t d = 0; d < G_N_ELEMENTS(distances); d++)
        for (int k = 0; k < DIRECTIONS; k++) {
            double dx = cos(k * 2 * G_PI / DIRECTIONS), dy = sin(k * 2 * G_PI / DIRECTIONS);
            double x = at.x + CLAMP(SIDEWAYS_BIAS * dx, -1, 1) * (map->radius + distances[d] + width / 2);
            double y = at.y + dy * (map->radius + distances[d] + height / 2);
            Box box = { x - width / 2, y - height / 2, x + width / 2, y + height / 2 };
            if (clash_of(map, taken, &box) > 0)
                continue;

            bool inwards = dx * (at.x - middle.x) + dy * (at.y - middle.y) < 0;
            double cost = COST_COVERED * covered(map, &box) + COST_DISTANCE * distances[d] +
                          (inwards ? COST_INWARDS : 0) + COST_VERTICAL * fabs(dy) +
                          (is_ambiguous(map, node, &box) ? COST_AMBIGUOUS : 0);
            if (cost < least) {
                least = cost;
                *best = box;
            }
        }
    return isfinite(least);
}

static int most_crowded_first(gconstpointer a, gconstpointer b, gpointer data)
{
    const guint *crowds = data;
    return COMPARE(crowds[*(const NodeId *)b], crowds[*(const NodeId *)a]);
}

/* Returns the order in which the names are placed.  Nodes with many nodes around them are first, because they have the
 * fewest free places for a name. */
static GArray *order_of(const PlacedMap *map)
{
    GArray *order = g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_autofree guint *crowds = g_new0(guint, map->picture->nodes);
    for (NodeId v = 0; v < map->picture->nodes; v++) {
        g_array_append_val(order, v);
        for (NodeId other = 0; other < map->picture->nodes; other++)
            crowds[v] += hypot(map->at[v].x - map->at[other].x, map->at[v].y - map->at[other].y) < NEAR;
    }

    g_array_sort_with_data(order, most_crowded_first, crowds);
    return order;
}

guint map_names_draw(Pen *pen, const PlacedMap *map, TextSize size)
{
    static const char *const colours[] = {
        [PICTURE_REACHED] = PEN_INK, [PICTURE_DOWN] = "#bf230a", [PICTURE_CUT_OFF] = PEN_ORANGE_INK,
        [PICTURE_SOURCE] = PEN_INK,  [PICTURE_ASIDE] = PEN_SOFT,
    };

    const Picture *picture = map->picture;
    g_autoptr(GArray) taken = g_array_new(FALSE, FALSE, sizeof(Box));
    for (guint i = 0; i < picture->nodes; i++) {
        double r = OBSTACLE_SCALE * map->radius;
        Box mark = { map->at[i].x - r, map->at[i].y - r, map->at[i].x + r, map->at[i].y + r };
        g_array_append_val(taken, mark);
    }

    g_autoptr(GArray) order = order_of(map);
    guint left_out = 0;
    for (guint i = 0; i < picture->nodes; i++) {
        NodeId v = g_array_index(order, NodeId, i);
        const PictureNode *node = &picture->node[v];
        if (!node->name)
            continue;

        g_autofree char *name = pen_fit(node->name, size, (map->opposite.x - map->corner.x) / 2);
        Box box = { 0 };
        if (!best_box(map, taken, v, pen_width(name, size), size * PEN_MM_PER_PT, &box)) {
            left_out++;
            continue;
        }

        g_array_append_val(taken, box);
        pen_text(pen, &(PenFont){ size, colours[node->state], CANVAS_CENTER, .halo = true },
                 (Place){ (box.left + box.right) / 2, (box.top + box.bottom) / 2 }, name);
    }
    return left_out;
}
