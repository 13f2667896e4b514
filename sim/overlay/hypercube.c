/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/facts.h"
#include "core/phrase.h"
#include "graph/edges.h"
#include "overlay/overlay.h"

typedef struct { uint32_t dimension; } Config;

/* The largest dimension is 26: the index of a link has 32 bits, enough for 2^26 nodes with 26 links each. */
static const Param params[] = {
    { "dimension", PARAM_COUNT, FIELD(dimension), NULL, 0, 26,
      "neighbors of each node; the overlay has 2^dimension nodes", NULL },
    PARAM_END
};

static uint32_t nodes(const void *config) { return (uint32_t)1 << ((const Config *)config)->dimension; }

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    const Config *c = config;
    Edges edges = { 0 };
    for (uint32_t i = 0; i < scope->nodes; i++)
        for (uint32_t bit = 0; bit < c->dimension; bit++)
            if (!(i >> bit & 1)) edges_add(&edges, i, i | (uint32_t)1 << bit);
    return topology_new(scope->nodes, edges_graph(&edges, scope->nodes));
}

static double degree(const void *config, double nodes) { return ((const Config *)config)->dimension; }

const Overlay overlay_hypercube = {
    .variant = {
        .name = "hypercube",
        .summary = "nodes whose numbers differ in one bit are neighbors",
        .source = "C. L. Seitz, \"The cosmic cube\", CACM 28(1), 1985",
        .params = params, .config_size = sizeof(Config),
    },
    .nodes = nodes, .degree = degree, .build = build,
};

KIND_PHRASE(overlay_hypercube,
    "a hypercube" TERSELY(": each node has", " with") " {dimension} neighbors"
    GLOSS(", whose numbers differ from its own in one bit")
    "|a hypercube: nodes are neighbors if their numbers differ in one bit")

KIND_TRAITS(overlay_hypercube, { TRAIT_NOT_RANDOM, NULL }, { TRAIT_ONE_COMPONENT, NULL })
