/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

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
    /* The number of links is random; allow ten standard deviations above the mean. */
    double links = nodes * c->degree / 2;
    overlay_fits_links(keys, "nodes degree", links + 10 * sqrt(links));
}

/* Draws a random graph.  The number of pairs (v, w) between two links has a geometric distribution, so the loop jumps
 * from link to link and does not visit every pair. */
static Graph *draw(uint32_t nodes, double chance, Random *random)
{
    Edges edges = { 0 };
    double scale = chance < 1 ? 1 / log1p(-chance) : 0;
    uint64_t v = 1, w = 0, most = (uint64_t)nodes * nodes;
    double expected = chance * nodes / 2 * (nodes - 1.0);
    edges_reserve(&edges, (size_t)(expected + 4 * sqrt(expected)) + 1);
    while (chance > 0) {
        double leap = floor(log(random_open(random)) * scale);
        w += leap < (double)most ? (uint64_t)leap : most;
        while (v < nodes && w >= v) w -= v++;
        if (v >= nodes) break;
        edges_add(&edges, (NodeId)v, (NodeId)w++);
    }
    return edges_graph(&edges, nodes);
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    const Config *c = config;
    Random random = random_stream(scope->seed, "overlay/erdos-renyi", 0);
    double chance = scope->nodes > 1 ? c->degree / (scope->nodes - 1.0) : 0;
    return topology_new(scope->nodes, draw(scope->nodes, chance, &random));
}

static double degree(const void *config, double nodes) { return ((const Config *)config)->degree; }

const Overlay overlay_erdos_renyi = {
    .variant = {
        .name = "erdos-renyi",
        .summary = "every pair of nodes is linked with the same probability, degree / (nodes - 1)",
        .source = "E. N. Gilbert, \"Random graphs\", Annals of Mathematical Statistics 30, 1959; drawn as in V. "
                  "Batagelj and U. Brandes, \"Efficient generation of large random networks\", "
                  "Physical Review E 71, 2005",
        .params = params, .config_size = sizeof(Config),
    },
    .fits = fits, .degree = degree, .build = build,
};

KIND_PHRASE(overlay_erdos_renyi,
    TERSELY("a random graph with {degree} [neighbor/neighbors] per node", "{degree} random [neighbor/neighbors]")
    " on average"
    "|a random graph in which all links are equally likely")
