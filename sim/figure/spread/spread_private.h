/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the files of figure/spread/ share.  Lengths are in mm. */
#pragma once
#include "core/owner.h"
#include "figure/spread/pen.h"
#include "figure/spread/spread.h"

#define SPREAD_PAGE 170.0 /* the height of all panels together */
#define SPREAD_MARGIN 1.5

/* ---- the paths of the first copies (delivery_tree.c) ---- */

/* The tree of the first copies.  A node without a copy is attached to a neighbor, if it has a path to the source. */
typedef struct {
    const Picture *picture;
    NodeId *order;          /* the nodes of the tree, each after its parent: first those with a copy, by time */
    guint count, with_copy; /* length of `order`, and of its first part, which begins with the source */
    NodeId *above;          /* the parent of each node; NODE_NONE for the source and for nodes without a path */
    guint *depth;
    guint deepest;
    guint in_time, late; /* expected members with a copy before the deadline, and after it */
    bool sender_unknown; /* some node is attached to the source, because its sender had no complete copy yet */
} DeliveryTree;

DeliveryTree *delivery_tree_new(Owner *owner, const Picture *picture);

bool delivery_tree_has_copy(const DeliveryTree *tree, NodeId node);

/* The time of the first copy of a node that has one, s. */
double delivery_tree_time(const DeliveryTree *tree, NodeId node);

/* True if all first copies came over links of the overlay. */
bool delivery_tree_follows_links(const DeliveryTree *tree);

/* ---- the nodes that were not reached (losses.c) ---- */

typedef enum { LOSS_OTHER, LOSS_NODE, LOSS_LINK, LOSS_PARTITION } LossCause;

typedef struct {
    guint nodes;
    double time; /* s; when the last node on the path to them had the publication */
    LossCause cause;
} LossBlock;

/* Returns an array of LossBlock, the smallest first.  A tree has a block for each subtree that was lost. */
GArray *losses_of(const DeliveryTree *tree);

/* Describes `count` blocks, such as "19 behind 6 crashed nodes"; "" unless they have one known cause.  Free it. */
char *losses_text(const LossBlock *blocks, guint count);

/* ---- one drawing ---- */

typedef struct {
    const SpreadOrder *order;
    DeliveryTree *trees[SPREAD_PANELS_MOST];
    Pen *pen;
    GString *key;
    Owner *owner; /* of the trees, and of what a map computes for its nodes */
} Drawing;

/* Draws the name of a panel and its reach, below `at`.  Returns their height.  Without a pen, only
 * measures. */
double spread_heading(const Drawing *spread, Pen *pen, guint panel, Place at, double room);

/* Both return where the drawing ends. */
double cascade_draw(const Drawing *spread);
double map_draw(const Drawing *spread);

/* ---- the places of the nodes on a map (map_layout.c) ---- */

enum { MAP_SMALL_NODES = 64 }; /* a static overlay up to this size is always a map */

/* True if all panels can be read as maps: they are sparse or small. */
bool map_is_readable(const Drawing *spread);

/* True if the panel can be drawn with a row for each hop. */
bool map_fits_rows(const Drawing *spread, guint panel);

typedef struct {
    Place *at;                /* from 0 to 1, y downwards */
    double aspect;            /* height divided by width; only with coordinates */
    const DeliveryTree *rows; /* the tree that has a row for each hop; NULL: the nodes are at their coordinates */
    guint last_row, columns;  /* only with `rows`; the first row has the number 0 */
} MapLayout;

/* Panels that share a graph and a source get the same layout, unless it would hide where their paths broke. */
MapLayout map_layout(const Drawing *spread, guint panel);

/* ---- maps with a box for each site (map_sites.c) ---- */

/* True if the picture has sites, and few enough sites and nodes for such a map.  Layout and boxes need this. */
bool map_groups_sites(const Picture *picture);

/* True if the name of a site is only a number. */
bool map_site_is_numbered(const char *name);

/* Sets MapLayout.at, and returns MapLayout.aspect. */
double map_sites_layout(const Picture *picture, Place *at);

/* Draws the boxes and their names.  The layout was scaled to `size`, and begins at `origin`. */
void map_sites_draw(Pen *pen, const Picture *picture, Place origin, Place size);

/* ---- the links of a map (map_links.c) ---- */

/* A cubic Bézier curve.  Its control points lie so far beside the thirds of the straight line; 0 and 0 is straight. */
typedef struct {
    Place from, to;
    double bends[2];
} Route;

/* A panel whose nodes have their places on the paper. */
typedef struct {
    const Picture *picture;
    const Place *at;
    double radius;          /* of the largest mark of a node */
    Place corner, opposite; /* links and names stay in this box */
    const Route *routes;    /* only for the names */
} PlacedMap;

/* Returns a Route for each link of the picture, bent so that it passes through no other node if possible.  Free it. */
Route *map_routes(const PlacedMap *map);

/* The point of a route at `t`, from 0 to 1. */
Place route_point(const Route *route, double t);

void route_draw(Pen *pen, Stroke stroke, const char *colour, const Route *route);

/* ---- the names of the nodes on a map (map_names.c) ---- */

/* Draws each name where it hides as little as possible.  The places depend only on the nodes and links.
 * Returns the number of names without a free place, which are left out. */
guint map_names_draw(Pen *pen, const PlacedMap *map, TextSize size);
