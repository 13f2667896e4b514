/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Rows and columns of nodes: the overlays `grid` and `torus`. */
#include "core/facts.h"
#include "core/phrase.h"
#include "graph/edges.h"
#include "overlay/overlay.h"

typedef struct { uint32_t width, height; } Config;

#define PARAMS(least) \
    { "width", PARAM_COUNT, FIELD(width), NULL, least, 1e9, "nodes per row", NULL }, \
    { "height", PARAM_COUNT, FIELD(height), NULL, least, 1e9, "nodes per column", NULL }, \
    PARAM_END

static const Param grid_params[] = { PARAMS(1) }, torus_params[] = { PARAMS(3) };

static void check(void *config, const Keys *keys)
{
    const Config *c = config;
    if ((uint64_t)c->width * c->height > 1000000000)
        overlay_fault(keys, "width height", "%u x %u nodes are too many; use at most 1000000000 nodes",
                      c->width, c->height);
}

static uint32_t nodes(const void *config) { return ((const Config *)config)->width * ((const Config *)config)->height; }
static double torus_degree(const void *config, double nodes) { return 4; }

/* Each row and each column has one link less than in a torus. */
static double grid_degree(const void *config, double nodes)
{
    const Config *c = config;
    return 4 - 2.0 / c->width - 2.0 / c->height;
}

/* Links node y*width+x to the next node in its row and in its column.  If `closed` is true, the last node of each row
 * and column is linked to the first. */
static Topology *make(const Config *c, uint32_t nodes, bool closed)
{
    Edges edges = { 0 };
    edges_reserve(&edges, 2 * (size_t)nodes);
    double *across = g_new(double, nodes), *down = g_new(double, nodes);
    for (uint32_t i = 0; i < nodes; i++) {
        uint32_t x = i % c->width, y = i / c->width;
        if (closed || x + 1 < c->width) edges_add(&edges, i, y * c->width + (x + 1) % c->width);
        if (closed || y + 1 < c->height) edges_add(&edges, i, (y + 1) % c->height * c->width + x);
        across[i] = x;
        down[i] = y;
    }
    Topology *topology = topology_new(nodes, edges_graph(&edges, nodes));
    topology->x = across;
    topology->y = down;
    return topology;
}

static Topology *grid(const void *config, const OverlayScope *scope, GError **error)
{
    return make(config, scope->nodes, false);
}

static Topology *torus(const void *config, const OverlayScope *scope, GError **error)
{
    return make(config, scope->nodes, true);
}

const Overlay overlay_grid = {
    .variant = {
        .name = "grid",
        .summary = "rows and columns of nodes; node y*width+x is linked to the next one in its row and column",
        .source = "the mesh interconnect of parallel computers; no paper",
        .params = grid_params, .config_size = sizeof(Config), .check = check,
    },
    .nodes = nodes, .degree = grid_degree, .build = grid,
};

KIND_PHRASE(overlay_grid, "a grid of {width} by {height} nodes|a grid")

const Overlay overlay_torus = {
    .variant = {
        .name = "torus",
        .summary = "a grid whose rows and columns wrap around: every node has four neighbors",
        .source = "the mesh interconnect of parallel computers; no paper",
        .params = torus_params, .config_size = sizeof(Config), .check = check,
    },
    .nodes = nodes, .degree = torus_degree, .build = torus,
};

KIND_PHRASE(overlay_torus,
    "a grid of {width} by {height} nodes whose rows and columns wrap around"
    "|a grid whose rows and columns wrap around")

KIND_TRAITS(overlay_grid, { TRAIT_NOT_RANDOM, NULL }, { TRAIT_ONE_COMPONENT, NULL }, { TRAIT_COORDINATES, NULL })
KIND_TRAITS(overlay_torus, { TRAIT_NOT_RANDOM, NULL }, { TRAIT_ONE_COMPONENT, NULL }, { TRAIT_COORDINATES, NULL })
