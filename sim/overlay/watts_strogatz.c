/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/phrase.h"
#include "graph/edges.h"
#include "overlay/overlay.h"

typedef struct {
    uint32_t degree;
    double rewiring;
} Config;

static const Param params[] = {
    { "degree", PARAM_COUNT, FIELD(degree), NULL, 2, 1e9,
      "even number of neighbors on the ring before rewiring, half on each side", NULL },
    { "rewiring", PARAM_SHARE, FIELD(rewiring), NULL, 0, 1,
      "probability that one end of a link is replaced by a random node", NULL },
    PARAM_END
};

KEY_FACTS(params, { "degree", KEY_REDUNDANCY, NULL })

static void check(void *config, const Keys *keys)
{
    const Config *c = config;
    if (c->degree % 2)
        keys_fault(keys, "degree", "%u is odd, but half of the neighbors are on each side; use an even number",
                   c->degree);
}

static void fits(const void *config, uint32_t nodes, const Keys *keys)
{
    const Config *c = config;
    if (c->degree >= nodes)
        overlay_fault(keys, "nodes degree",
                      "%u neighbors per node are not possible with %u nodes; use a degree below the number of nodes",
                      c->degree, nodes);
    overlay_fits_links(keys, "nodes degree", (double)nodes * c->degree / 2);
}

/* The links of a ring lattice.  Each link belongs to one of its two nodes, and `half` links belong to each node.
 * Link i of node v leads to edges.b[v * half + i]. */
typedef struct { uint32_t nodes, half; Edges edges; } Ring;

static bool owns(const Ring *ring, NodeId v, NodeId u)
{
    return node_find(ring->edges.b + (size_t)v * ring->half, ring->half, u) < ring->half;
}

/* Returns a random node that is not linked to v.  After many failed draws, v is probably linked
 * to all nodes; then returns `keep`. */
static NodeId draw_end(const Ring *ring, NodeId v, NodeId keep, Random *random)
{
    for (uint64_t tries = 0; tries < 100 + 2 * (uint64_t)ring->nodes; tries++) {
        NodeId u = (NodeId)random_below(random, ring->nodes);
        if (u != v && !owns(ring, v, u) && !owns(ring, u, v)) return u;
    }
    return keep;
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    const Config *c = config;
    Random random = random_stream(scope->seed, "overlay/watts-strogatz", 0);
    Ring ring = { .nodes = scope->nodes, .half = c->degree / 2 };
    edges_reserve(&ring.edges, (size_t)ring.nodes * ring.half);
    for (uint32_t v = 0; v < ring.nodes; v++)
        for (uint32_t i = 0; i < ring.half; i++)
            edges_add(&ring.edges, v, (NodeId)(((uint64_t)v + i + 1) % ring.nodes));
    for (uint32_t i = 0; i < ring.half && c->rewiring > 0 && c->degree + 1 < ring.nodes; i++)
        for (uint32_t v = 0; v < ring.nodes; v++) {
            NodeId *end = &ring.edges.b[(size_t)v * ring.half + i];
            if (random_unit(&random) < c->rewiring) *end = draw_end(&ring, v, *end, &random);
        }
    return topology_new(ring.nodes, edges_graph(&ring.edges, ring.nodes));
}

static double degree(const void *config, double nodes) { return ((const Config *)config)->degree; }

const Overlay overlay_watts_strogatz = {
    .variant = {
        .name = "watts-strogatz",
        .summary = "small-world graph: a ring lattice with some links rewired at random",
        .source = "D. J. Watts and S. H. Strogatz, \"Collective dynamics of small-world networks\", Nature 393, 1998",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .fits = fits, .degree = degree, .build = build,
};

KIND_PHRASE(overlay_watts_strogatz,
    "a small-world graph" GLOSS(": a ring") " with {degree} neighbors per node"
    "|a small-world graph: a ring with random shortcuts")

KEY_PHRASES(params, { "rewiring", "{rewiring} of the links lead to a random node instead", NULL })
