/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "core/facts.h"
#include "core/memory.h"
#include "core/phrase.h"
#include "graph/edges.h"
#include "overlay/overlay.h"

typedef struct { double degree; } Config;

static const Param params[] = {
    { "degree", PARAM_NUMBER, FIELD(degree), NULL, 0, 1e9, "mean number of neighbors; may be fractional", NULL },
    PARAM_END
};

KEY_FACTS(params, { "degree", KEY_REDUNDANCY, NULL })

static void fits(const void *config, uint32_t nodes, const Keys *keys)
{
    const Config *c = config;
    g_autofree char *degree = format_number(c->degree);
    if (c->degree > nodes - 1.0)
        overlay_fault(keys, "nodes degree", "a mean of %s neighbors is not possible with %u nodes; use at most %u",
                      degree, nodes, nodes - 1);
    /* The number of links is random.  Check that its mean plus ten standard deviations is possible.  The variance grows
     * with the degree, because links that share a node are correlated. */
    double links = nodes * c->degree / 2;
    overlay_fits_links(keys, "nodes degree", links + 10 * sqrt(links * (1 + c->degree)));
}

/* Probability that two random points of the unit square are closer than r.  It is less than
 * pi r^2, because part of the circle around a point near the border lies outside. */
static double chance_nearer(double r)
{
    double square = r * r;
    if (r >= G_SQRT2) return 1;
    if (r <= 1) return square * (G_PI - 8 * r / 3 + square / 2);
    return 4.0 / 3 * sqrt(square - 1) * (2 * square + 1) - (square * square / 2 + 2 * square - 1.0 / 3)
         + 2 * square * (asin(1 / r) - acos(1 / r));
}

static double radius_for(double chance)
{
    double low = 0, high = G_SQRT2;
    if (chance >= 1) return high;
    for (int i = 0; i < 60; i++) {
        double middle = (low + high) / 2;
        if (chance_nearer(middle) < chance) low = middle;
        else high = middle;
    }
    return chance > 0 ? high : 0;
}

/* Two points are neighbors if they are closer than the radius.  The square is divided into cells that are at least as
 * wide as the radius.  So neighbors are in the same cell or in adjacent cells.  The points are sorted by cell. */
typedef struct { double x, y; NodeId id; } Point;
typedef struct {
    uint32_t side;              /* cells per row */
    uint32_t *first;            /* index of the first point of each cell */
    Point *points;
} Cells;

static uint32_t cell_of(uint32_t side, double x, double y)
{
    return (uint32_t)(y * side) * side + (uint32_t)(x * side);
}

static Cells sort_points(uint32_t nodes, const double *x, const double *y, double radius)
{
    double most = MAX(1, floor(sqrt(nodes)));
    Cells cells = { .side = radius * most > 1 ? (uint32_t)floor(1 / radius) : (uint32_t)most };
    cells.side = MAX(cells.side, 1);
    size_t count = (size_t)cells.side * cells.side;
    cells.first = big_new(count + 2, sizeof *cells.first);
    cells.points = big_new(nodes, sizeof *cells.points);
    /* Counting sort by cell: counts the points per cell, sums up the counts, then copies each point to its cell. */
    uint32_t *start = cells.first + 1;
    for (uint32_t v = 0; v < nodes; v++) start[cell_of(cells.side, x[v], y[v]) + 1]++;
    for (size_t i = 0; i < count; i++) start[i + 1] += start[i];
    for (uint32_t v = 0; v < nodes; v++)
        cells.points[start[cell_of(cells.side, x[v], y[v])]++] = (Point){ x[v], y[v], v };
    return cells;
}

static void link_points(const Point *a, const Point *from, const Point *end, double radius, Edges *edges)
{
    for (const Point *b = from; b < end; b++) {
        double dx = a->x - b->x, dy = a->y - b->y;
        if (dx * dx + dy * dy < radius * radius) edges_add(edges, a->id, b->id);
    }
}

/* Links points that are closer than the radius.  Compares each point with later points in its
 * cell, and with the points in the cell to the right and in the three cells below. */
static void link_cells(const Cells *cells, double radius, Edges *edges)
{
    for (uint32_t row = 0; row < cells->side; row++)
        for (uint32_t column = 0; column < cells->side; column++) {
            uint32_t cell = row * cells->side + column;
            uint32_t right = column + 1 < cells->side, left = column > 0, below = cell + cells->side;
            const Point *end = cells->points + cells->first[cell + 1];
            for (const Point *a = cells->points + cells->first[cell]; a < end; a++) {
                link_points(a, a + 1, cells->points + cells->first[cell + right + 1], radius, edges);
                if (row + 1 == cells->side) continue;
                link_points(a, cells->points + cells->first[below - left],
                            cells->points + cells->first[below + right + 1], radius, edges);
            }
        }
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    const Config *c = config;
    uint32_t nodes = scope->nodes;
    Random random = random_stream(scope->seed, "overlay/geometric", 0);
    double *x = g_new(double, nodes), *y = g_new(double, nodes);
    for (uint32_t v = 0; v < nodes; v++) x[v] = random_unit(&random), y[v] = random_unit(&random);
    double radius = radius_for(nodes > 1 ? c->degree / (nodes - 1.0) : 0);
    Cells cells = sort_points(nodes, x, y, radius);
    Edges edges = { 0 };
    link_cells(&cells, radius, &edges);
    big_free(cells.first, (size_t)cells.side * cells.side + 2, sizeof *cells.first);
    big_free(cells.points, nodes, sizeof *cells.points);
    Topology *topology = topology_new(nodes, edges_graph(&edges, nodes));
    topology->x = x;
    topology->y = y;
    return topology;
}

static double degree(const void *config, double nodes) { return ((const Config *)config)->degree; }

const Overlay overlay_geometric = {
    .variant = {
        .name = "geometric",
        .summary = "nodes at random positions in a square; nodes that are close to each other are linked",
        .source = "M. Penrose, Random Geometric Graphs, Oxford 2003; distribution of the distances: J. "
                  "Philip, \"The probability distribution of the distance between two random points in a box\", 2007",
        .params = params, .config_size = sizeof(Config),
    },
    .fits = fits, .degree = degree, .build = build,
};

KIND_PHRASE(overlay_geometric,
    TERSELY("nodes at random positions are linked to those nearby, {degree}", "{degree} nearby neighbors") " on average"
    "|nodes at random positions are linked to those nearby")

KIND_TRAITS(overlay_geometric, { TRAIT_COORDINATES, NULL })
