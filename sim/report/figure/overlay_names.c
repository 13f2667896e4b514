/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot_parts.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "report/figure/font.h"

#define SIZE 8.0                /* font size in px (6 pt) */
#define NEAR 30.0               /* px; if two nodes are closer than this, there may not be enough room for both names */

enum { DIRECTIONS = 16, SAMPLES = 40 };

typedef struct { double left, top, right, bottom; } Box;

double overlay_names_widest(const Picture *picture)
{
    double widest = 0;
    for (guint i = 0; i < picture->nodes; i++)
        if (picture->node[i].name) widest = fmax(widest, font_width(picture->node[i].name, SIZE, false));
    return widest;
}

static double common_area(const Box *a, const Box *b)
{
    double width = fmin(a->right, b->right) - fmax(a->left, b->left);
    double height = fmin(a->bottom, b->bottom) - fmax(a->top, b->top);
    return fmax(width, 0) * fmax(height, 0);
}

/* Takes sample points on the line from node `a` to node `b`, and returns how many of them the box would cover. */
static guint covered(const OverlayPanel *panel, const Box *box, NodeId a, NodeId b)
{
    guint hits = 0;
    for (int k = 1; k < SAMPLES; k++) {
        double x = panel->x[a] + (panel->x[b] - panel->x[a]) * k / SAMPLES;
        double y = panel->y[a] + (panel->y[b] - panel->y[a]) * k / SAMPLES;
        hits += x > box->left && x < box->right && y > box->top && y < box->bottom;
    }
    return hits;
}

/* Counts how many sample points on links the box would cover.  Links on the path of the publication count twice. */
static guint crossed(const OverlayPanel *panel, const Box *box)
{
    const Picture *picture = panel->picture;
    guint hits = 0;
    for (guint i = 0; i < picture->nodes; i++)
        if (picture->node[i].sender != NODE_NONE) hits += covered(panel, box, i, picture->node[i].sender);
    for (guint i = 0; i < picture->links->len; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        hits += covered(panel, box, link->a, link->b);
    }
    return hits;
}

static double cost_of(const OverlayPanel *panel, const GArray *taken, const Box *box)
{
    double cost = 1.2 * crossed(panel, box);
    for (guint i = 0; i < taken->len; i++) cost += 60 * common_area(box, &g_array_index(taken, Box, i));
    double outside = fmax(0, panel->left - box->left) + fmax(0, box->right - panel->left - panel->side) +
                     fmax(0, panel->top - box->top) + fmax(0, box->bottom - panel->top - panel->side);
    return cost + 500 * outside;
}

/* Finds the position at which the name hides as little as possible.  Tries 16 directions and 3 distances.  Prefers the
 * side of the node that faces away from the middle of the panel. */
static Box best_box(const OverlayPanel *panel, const GArray *taken, NodeId node, double width)
{
    static const double distances[] = { 1.5, 5, 9 };
    double height = 0.95 * SIZE, least = INFINITY, middle = panel->side / 2;
    Box best = { 0 };
    for (size_t d = 0; d < G_N_ELEMENTS(distances); d++)
        for (int k = 0; k < DIRECTIONS; k++) {
            double dx = cos(k * 2 * G_PI / DIRECTIONS), dy = sin(k * 2 * G_PI / DIRECTIONS);
            double x = panel->x[node] + CLAMP(1.5 * dx, -1, 1) * (panel->dot + distances[d] + width / 2);
            double y = panel->y[node] + dy * (panel->dot + distances[d] + height / 2);
            Box box = { x - width / 2, y - height / 2, x + width / 2, y + height / 2 };
            double from_x = panel->x[node] - panel->left - middle, from_y = panel->y[node] - panel->top - middle;
            bool inwards = dx * from_x + dy * from_y < 0;
            double cost = cost_of(panel, taken, &box) + 2.5 * distances[d] + (inwards ? 3 : 0) + 3 * fabs(dy);
            if (cost < least) least = cost, best = box;
        }
    return best;
}

typedef struct { NodeId node; guint neighbors; } Crowd;

static int most_crowded_first(const void *a, const void *b)
{
    const Crowd *x = a, *y = b;
    return x->neighbors != y->neighbors ? compare_u32(&y->neighbors, &x->neighbors) : compare_u32(&x->node, &y->node);
}

/* Returns the order in which the names are placed.  Nodes with many nodes around them are first, because they have the
 * fewest free places for a name. */
static Crowd *order_of(const OverlayPanel *panel)
{
    guint nodes = panel->picture->nodes;
    Crowd *order = g_new0(Crowd, nodes);
    for (guint i = 0; i < nodes; i++) {
        order[i].node = i;
        for (guint k = 0; k < nodes; k++)
            order[i].neighbors += hypot(panel->x[i] - panel->x[k], panel->y[i] - panel->y[k]) < NEAR;
    }
    qsort(order, nodes, sizeof *order, most_crowded_first);
    return order;
}

void overlay_names(const OverlayPanel *panel)
{
    static const char *const colours[] = {
        [PICTURE_REACHED] = "#14181d", [PICTURE_DOWN] = "#bf230a", [PICTURE_CUT_OFF] = "#a05a00",
        [PICTURE_SOURCE] = "#14181d", [PICTURE_ASIDE] = "#59626d",
    };
    const Picture *picture = panel->picture;
    g_autoptr(GArray) taken = g_array_new(FALSE, FALSE, sizeof(Box));
    for (guint i = 0; i < picture->nodes; i++) {
        double r = 1.3 * panel->dot;
        Box mark = { panel->x[i] - r, panel->y[i] - r, panel->x[i] + r, panel->y[i] + r };
        g_array_append_val(taken, mark);
    }
    g_autofree Crowd *order = order_of(panel);
    for (guint i = 0; i < picture->nodes; i++) {
        NodeId node = order[i].node;
        g_autofree char *text = picture->node[node].name ? g_strdup(picture->node[node].name)
                                : g_strdup_printf("%u", picture->node[node].id);
        Box box = best_box(panel, taken, node, font_width(text, SIZE, false));
        g_array_append_val(taken, box);
        CanvasFont font = { .size = SIZE, .colour = colours[picture->node[node].state], .anchor = CANVAS_CENTER,
                            .halo = true };
        canvas_text(panel->canvas, (box.left + box.right) / 2, (box.top + box.bottom) / 2 + 0.35 * SIZE, &font, text);
    }
}
