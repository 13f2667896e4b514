/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The random k-out graph: each node picks its own peers.  Some of them can be its nearest neighbors. */
#include <stdlib.h>

#include "core/compare.h"
#include "core/phrase.h"
#include "core/ties.h"
#include "graph/edges.h"
#include "graph/heap.h"
#include "overlay/built_in.h"

/* Latencies need not be a metric, so the search measures all pairs. */
#define NEAREST_NODES_MAX 20000

typedef struct {
    uint32_t degree, nearest;
} Config;

static const Param params[] = {
    { "degree", PARAM_COUNT, FIELD(degree), NULL, 1, 1e9,
      "number of peers that each node picks; others pick it too, so it has about twice as many neighbors", NULL },
    { "nearest", PARAM_COUNT, FIELD(nearest), "0", 0, 1e9,
      "number of peers that a node picks by lowest latency; the others are random; "
      "for up to " G_STRINGIFY(NEAREST_NODES_MAX) " nodes",
      NULL },
    PARAM_END
};

static void check(void *data, const Keys *keys)
{
    const Config *config = data;
    if (config->nearest > config->degree)
        overlay_fault(keys, "nearest degree", "'nearest' (%u) is a part of 'degree' (%u); use at most nearest = %u",
                      config->nearest, config->degree, config->degree);
}

/* Two nodes that pick each other share one link.  Nearest peers do so more often than this assumes. */
static double degree(const void *data, double nodes)
{
    const Config *config = data;
    return config->degree * (2 - config->degree / MAX(nodes - 1, config->degree));
}

static void fits(const void *data, uint32_t nodes, const Keys *keys)
{
    const Config *config = data;
    if (config->degree >= nodes)
        overlay_fault(keys, "nodes degree",
                      "a node cannot pick %u of %u others; use more nodes, or a degree below their number",
                      config->degree, nodes - 1);
    else if (config->nearest && nodes > NEAREST_NODES_MAX)
        overlay_fault(keys, "nodes nearest",
                      "'nearest' compares all pairs, and %u nodes are too many; use at most %d nodes, or nearest = 0",
                      nodes, NEAREST_NODES_MAX);
    else
        overlay_fits_links(keys, "nodes degree", (double)nodes * config->degree);
}

typedef SimTime Latency(const void *network, NodeId from, NodeId to);

typedef struct {
    const Config *config;
    uint32_t nodes;
    Latency *latency;
    const void *network;
    Random random;
    NodeId *excluded; /* the present node and its nearest peers */
    NodeId *drawn;    /* its random peers, as positions among the other nodes */
    Edges edges;
} Builder;

/* Keeps the best candidates in a heap with the worst on top.  Each node breaks ties in its own random order, because a
 * common order would turn the first nodes into hubs. */
static void pick_nearest(Builder *builder, NodeId node)
{
    uint32_t wanted = builder->config->nearest;
    Ties ties = ties_draw(random_bits(&builder->random));
    g_auto(Heap) best = { 0 };
    HeapItem worst;

    for (NodeId other = 0; other < builder->nodes; other++) {
        if (other == node)
            continue;

        SimTime closeness = -builder->latency(builder->network, node, other);
        if (best.count == wanted && best.items && closeness < best.items[0].key)
            continue;

        heap_push(&best, (HeapItem){ .key = closeness, .low = ties_rank(ties, other), .node = other });
        if (best.count > wanted)
            (void)heap_pop(&best, &worst);
    }

    for (uint32_t i = 0; heap_pop(&best, &worst); i++) {
        builder->excluded[i] = worst.node;
        edges_add(&builder->edges, node, worst.node);
    }
}

static void pick_random(Builder *builder, NodeId node)
{
    uint32_t excluded = builder->config->nearest + 1;
    builder->excluded[excluded - 1] = node;
    qsort(builder->excluded, excluded, sizeof(NodeId), compare_u32);

    uint32_t wanted = builder->config->degree - builder->config->nearest;
    random_sample(&builder->random, builder->nodes - excluded, wanted, builder->drawn);

    /* Both lists are ascending. */
    uint32_t skipped = 0;
    for (uint32_t i = 0; i < wanted; i++) {
        while (skipped < excluded && builder->excluded[skipped] <= builder->drawn[i] + skipped)
            skipped++;
        edges_add(&builder->edges, node, builder->drawn[i] + skipped);
    }
}

static Topology *build_by_latency(const void *data, const OverlayScope *scope, Latency *latency, const void *network)
{
    const Config *config = data;
    g_autofree NodeId *excluded = g_new(NodeId, config->nearest + 1);
    g_autofree NodeId *drawn = g_new(NodeId, config->degree);
    Builder builder = { .config = config,
                        .nodes = scope->nodes,
                        .latency = latency,
                        .network = network,
                        .random = random_stream(scope->seed, "overlay/k-out", 0),
                        .excluded = excluded,
                        .drawn = drawn };
    edges_reserve(&builder.edges, (size_t)scope->nodes * config->degree);

    for (NodeId node = 0; node < scope->nodes; node++) {
        if (config->nearest)
            pick_nearest(&builder, node);
        pick_random(&builder, node);
    }
    return topology_new(scope->nodes, edges_graph(&builder.edges, scope->nodes));
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    return build_by_latency(config, scope, equal_latency, NULL);
}

const Overlay overlay_k_out = {
    .variant = {
        .name = "k-out",
        .summary = "each node picks its own peers, as in Bitcoin; a link works in both directions",
        .source = "T. I. Fenner and A. M. Frieze, \"On the connectivity of random m-orientable graphs and digraphs\", "
                  "Combinatorica 2, 1982",
        .omits = "replacing a peer that has failed, as Bitcoin Core does; the links never change",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .fits = fits, .degree = degree, .build = build, .build_by_latency = build_by_latency,
};

KIND_PHRASE(
    overlay_k_out,
    "each node picks {degree} [neighbor/neighbors]" GLOSS(
        ", and links work in both directions") "|each node picks some neighbors, and links work in both directions")
KEY_PHRASES(params, { "degree", "the overlay does not replace a failed neighbor", "the scenario has failures" },
            { "nearest", "it picks the nearest {nearest} by latency, and any others at random", "nearest is set" },
            { "nearest", "the choice is random", NULL })
KEY_FACTS(params, { "degree", KEY_REDUNDANCY, NULL }, { "nearest", KEY_VARIED_IF_WRITTEN, NULL })
KEY_FACTS(params, { "degree", KEY_HEADING, "peers picked" }, { "nearest", KEY_HEADING, "nearest peers" })
KIND_TRAITS(overlay_k_out, { TRAIT_LINKS_BY_LATENCY, "nearest is set" })
