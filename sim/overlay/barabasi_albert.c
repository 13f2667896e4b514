/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/facts.h"
#include "core/memory.h"
#include "core/phrase.h"
#include "graph/edges.h"
#include "overlay/overlay.h"

typedef struct { uint32_t edges; } Config;

static const Param params[] = {
    { "edges", PARAM_COUNT, FIELD(edges), NULL, 1, 1e9, "links that each joining node creates", NULL },
    PARAM_END
};

KEY_FACTS(params, { "edges", KEY_REDUNDANCY, NULL })

static void fits(const void *config, uint32_t nodes, const Keys *keys)
{
    const Config *c = config;
    if (c->edges >= nodes)
        overlay_fault(keys, "nodes edges",
                      "%u nodes, but each joining node creates %u links; use fewer edges than nodes", nodes, c->edges);
    overlay_fits_links(keys, "nodes edges", (double)nodes * c->edges);
}

/* Returns the node at one end of a link; link i has the ends 2i and 2i + 1.  If `end` is random, nodes with many links
 * are returned more often. */
static inline const NodeId *end_at(const Edges *edges, uint64_t end)
{
    return &(end & 1 ? edges->b : edges->a)[end >> 1];
}

/* The neighbors of this many joining nodes are drawn together, so that their memory can be prefetched. */
enum { TOGETHER = 32 };

typedef struct {
    Edges edges;
    uint32_t most;              /* links per joining node */
    uint64_t *picks;            /* random arguments for end_at(), drawn for the next joining nodes */
    NodeId *joined;             /* joined[v]: last joining node that linked to node v */
    Random random;
} Growth;

static void draw(Growth *growth, uint32_t joiners)
{
    uint64_t *pick = growth->picks, known = 2 * (uint64_t)growth->edges.count, ends = known;
    for (uint32_t j = 0; j < joiners; j++, ends += 2 * (uint64_t)growth->most)
        for (uint32_t i = 0; i < growth->most; i++, pick++) {
            *pick = random_below(&growth->random, ends);
            if (*pick < known) __builtin_prefetch(end_at(&growth->edges, *pick));
        }
    for (uint64_t *p = growth->picks; p < pick; p++)
        if (*p < known) __builtin_prefetch(&growth->joined[*end_at(&growth->edges, *p)], 1);
}

/* Links the joining node to the nodes that were drawn for it.  If one of them is already its neighbor, draws again. */
static void join(Growth *growth, NodeId joiner, const uint64_t *picks)
{
    uint64_t ends = 2 * (uint64_t)growth->edges.count;
    for (uint32_t i = 0; i < growth->most; i++) {
        NodeId node = *end_at(&growth->edges, picks[i]);
        while (growth->joined[node] == joiner) node = *end_at(&growth->edges, random_below(&growth->random, ends));
        growth->joined[node] = joiner;
        edges_add(&growth->edges, joiner, node);
    }
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    uint32_t most = ((const Config *)config)->edges, v;
    Growth growth = { .most = most, .random = random_stream(scope->seed, "overlay/barabasi-albert", 0) };
    growth.picks = g_new(uint64_t, (size_t)TOGETHER * most);
    growth.joined = big_new(scope->nodes, sizeof *growth.joined);
    edges_reserve(&growth.edges, (size_t)scope->nodes * most);
    for (v = 1; v <= most && v < scope->nodes; v++)
        for (uint32_t u = 0; u < v; u++) edges_add(&growth.edges, v, u);
    while (v < scope->nodes) {
        uint32_t joiners = MIN(TOGETHER, scope->nodes - v);
        draw(&growth, joiners);
        for (uint32_t j = 0; j < joiners; j++, v++) join(&growth, v, growth.picks + (size_t)j * most);
    }
    big_free(growth.joined, scope->nodes, sizeof *growth.joined);
    g_free(growth.picks);
    return topology_new(scope->nodes, edges_graph(&growth.edges, scope->nodes));
}

static double degree(const void *config, double nodes) { return 2.0 * ((const Config *)config)->edges; }

const Overlay overlay_barabasi_albert = {
    .variant = {
        .name = "barabasi-albert",
        .summary = "preferential attachment: each joining node links to earlier nodes, preferring those of high degree",
        .source = "A.-L. Barabasi and R. Albert, \"Emergence of scaling in random networks\", Science 286, 1999",
        .params = params, .config_size = sizeof(Config),
    },
    .fits = fits, .degree = degree, .build = build,
};

KIND_PHRASE(overlay_barabasi_albert,
    "a scale-free graph" DETAIL(", in which a few hubs have many neighbors") " (links per new node: {edges})"
    "|a scale-free graph" DETAIL(", in which a few hubs have many neighbors"))

KIND_TRAITS(overlay_barabasi_albert, { TRAIT_ONE_COMPONENT, NULL }, { TRAIT_GROWS_BY_NUMBER, NULL })
