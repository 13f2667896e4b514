/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Nodes at random points in a square; the latency between two nodes is their distance.  The
 * point of a node depends only on its number and on the seed of the run. */
#include <math.h>

#include "core/cache.h"
#include "core/phrase.h"
#include "network/network.h"

typedef struct { SimTime width; } Config;
typedef struct { double x, y; } Point;

static const Param params[] = {
    { "width", PARAM_DURATION, FIELD(width), NULL, 0, 0,
      "side length of the square, as one-way latency; the mean latency between nodes is 0.52 * width", NULL },
    PARAM_END
};

static void *build(const void *config, const NetworkScope *scope, GError **error)
{
    double width = (double)((const Config *)config)->width;
    uint64_t key = random_key(scope->seed, "network/euclidean");
    Point *points = g_new(Point, scope->nodes);
    for (NodeId v = 0; v < scope->nodes; v++) {
        Random random = random_keyed(key, v);
        points[v].x = width * random_unit(&random);
        points[v].y = width * random_unit(&random);
    }
    return points;
}

static double square_of_distance(Point a, Point b)
{
    return (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y);
}

/* Converts the square of a distance to a latency in ns.  Uses sqrt(), because hypot() differs between machines. */
static SimTime distance(double square) { return time_rounded(MIN(sqrt(square), 0x1p60)); }

static SimTime latency(const void *network, NodeId a, NodeId b)
{
    const Point *points = network;
    return distance(square_of_distance(points[a], points[b]));
}

/* Returns the index of the nearest node in `others`.  Compares squared distances to avoid most calls of sqrt(). */
static uint32_t nearest(const void *network, NodeId from, const NodeId *others, uint32_t count)
{
    const Point *points = network, here = points[from];
    double lowest = INFINITY;
    uint32_t best = 0;
    SimTime least = SIM_NEVER;
    for (uint32_t i = 0; i < count; i++) {
        double square = square_of_distance(here, points[others[i]]);
        if (square >= lowest) continue;
        lowest = square;
        SimTime ns = distance(square);
        if (ns < least) best = i, least = ns;
    }
    return best;
}

static void fetch(const void *network, NodeId node) { line_fetch(&((const Point *)network)[node]); }

static bool position(const void *network, NodeId node, double *x, double *y)
{
    const Point *points = network;
    *x = points[node].x / (double)SIM_MS;
    *y = points[node].y / (double)SIM_MS;
    return true;
}

const Network network_euclidean = {
    .variant = {
        .name = "euclidean",
        .summary = "distance between random points in a square: `latency = euclidean(100 ms)`",
        .source = "B. M. Waxman, \"Routing of multipoint connections\", IEEE JSAC 6(9), 1988 (placement of nodes)",
        .params = params, .config_size = sizeof(Config),
    },
    .build = build, .free = g_free, .latency = latency, .nearest = nearest, .fetch = fetch, .position = position,
};

KIND_PHRASE(network_euclidean, "by the distance between random points in a square of side {width}")
