/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Hosts on routers at random points in a square.  The probability of a link between two routers is proportional to
 * exp(-distance / (beta * diagonal of the square)).  If the routers are not connected afterwards, each smaller
 * component gets the shortest possible link to the largest component. */
#include <math.h>

#include "core/phrase.h"
#include "graph/analyse.h"
#include "graph/routers.h"
#include "network/network.h"

typedef struct {
    uint32_t routers;
    SimTime width;
    double degree, beta;
} Config;

/* The position of a router.  The distance of two routers is the latency between them, in ns. */
typedef struct { double x, y; } Point;

static const Param params[] = {
    { "routers", PARAM_COUNT, FIELD(routers), NULL, 2, 20000, "number of routers", NULL },
    { "width", PARAM_DURATION, FIELD(width), NULL, 1, 1.2e15,
      "side length of the square that contains the routers, as one-way latency", NULL },
    { "degree", PARAM_NUMBER, FIELD(degree), "4", 0.1, 1000, "mean number of links per router", NULL },
    { "beta", PARAM_NUMBER, FIELD(beta), "0.2", 0.001, 1000,
      "typical length of a link, as a share of the diagonal of the square", NULL },
    PARAM_END
};

static double distance(const Point *at, NodeId a, NodeId b)
{
    double x = at[a].x - at[b].x, y = at[a].y - at[b].y;
    return sqrt(x * x + y * y);                 /* not hypot(), whose last digit differs between machines */
}

static void draw_links(const Config *config, const Point *at, Random *random, GArray *links)
{
    double reach = config->beta * sqrt(2) * (double)config->width, sum = 0;
    uint32_t n = config->routers;
    for (NodeId a = 0; a < n; a++)
        for (NodeId b = a + 1; b < n; b++) sum += exp(-distance(at, a, b) / reach);
    double scale = config->degree * n / 2 / sum;
    for (NodeId a = 0; a < n; a++)
        for (NodeId b = a + 1; b < n; b++) {
            double draw = random_unit(random);
            if (!(draw < scale && draw < scale * exp(-distance(at, a, b) / reach))) continue;    /* exp() is slow */
            RouterLink link = { a, b, (SimTime)llround(distance(at, a, b)) };
            g_array_append_val(links, link);
        }
}

/* Connects each smaller component to the largest by the shortest possible link. */
static void join_parts(const Point *at, uint32_t n, GArray *links)
{
    Routers *routers = routers_new(n, links);
    g_autofree uint32_t *label = g_new(uint32_t, n);
    uint32_t parts = graph_components(routers->graph, label), size, largest = graph_largest(label, n, parts, &size);
    routers_free(routers);
    g_autofree RouterLink *nearest = g_new(RouterLink, parts);
    for (uint32_t p = 0; p < parts; p++) nearest[p].ns = PATHS_NONE;
    for (NodeId a = 0; a < n; a++)
        for (NodeId b = 0; label[a] != largest && b < n; b++) {
            if (label[b] != largest) continue;
            SimTime ns = (SimTime)llround(distance(at, a, b));
            if (ns < nearest[label[a]].ns) nearest[label[a]] = (RouterLink){ a, b, ns };
        }
    for (uint32_t p = 0; p < parts; p++)
        if (p != largest) g_array_append_val(links, nearest[p]);
}

static void *build(const void *data, const NetworkScope *scope, GError **error)
{
    const Config *config = data;
    uint32_t n = config->routers;
    g_autofree Point *at = g_new(Point, n);
    uint64_t key = random_key(scope->seed, "network/waxman/place");
    for (NodeId v = 0; v < n; v++) {
        Random random = random_keyed(key, v);
        at[v].x = (double)config->width * random_unit(&random);
        at[v].y = (double)config->width * random_unit(&random);
    }
    Random random = random_stream(scope->seed, "network/waxman/link", 0);
    g_autoptr(GArray) links = g_array_new(FALSE, FALSE, sizeof(RouterLink));
    draw_links(config, at, &random, links);
    join_parts(at, n, links);
    Routers *routers = routers_new(n, links);
    routers->x = g_new(double, n);
    routers->y = g_new(double, n);
    for (NodeId v = 0; v < n; v++) routers->x[v] = at[v].x / (double)SIM_MS, routers->y[v] = at[v].y / (double)SIM_MS;
    return routers;
}

static double degree(const void *config) { return ((const Config *)config)->degree; }
static uint32_t places(const void *config) { return ((const Config *)config)->routers; }

const Network network_waxman = {
    .variant = {
        .name = "waxman",
        .summary = "random routers in a square; short links are more likely: `latency = waxman(1000, 50 ms)`",
        .source = "B. M. Waxman, \"Routing of multipoint connections\", IEEE JSAC 6(9), 1988",
        .params = params, .config_size = sizeof(Config),
    },
    .build = build, .free = routers_free, .latency = routers_latency, .position = routers_position,
    .places = places, .path = routers_path, .links = routers_links, .degree = degree,
};

KIND_PHRASE(network_waxman, "along the paths through {routers} random routers in a square of side {width}")
