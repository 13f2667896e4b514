/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "core/facts.h"
#include "core/phrase.h"
#include "graph/tree.h"
#include "overlay/overlay.h"

typedef struct { uint32_t trees, arity; } Config;

static const Param params[] = {
    { "trees", PARAM_COUNT, FIELD(trees), NULL, 1, 10000, "number of trees; each contains every node", NULL },
    { "arity", PARAM_COUNT, FIELD(arity), NULL, 1, 1e9, "maximum children per node; at least `trees`", NULL },
    PARAM_END
};

KEY_FACTS(params, { "arity", KEY_ARITY, NULL })

static void check(void *config, const Keys *keys)
{
    const Config *c = config;
    if (c->trees > c->arity)
        overlay_fault(keys, "trees arity",
                      "%u trees with %u children per node need more parents than there are nodes; use at most %u trees",
                      c->trees, c->arity, c->arity);
}

static void fits(const void *config, uint32_t nodes, const Keys *keys)
{
    overlay_fits_links(keys, "nodes trees", (double)nodes * ((const Config *)config)->trees);
}

/* Lists all nodes except the root, node 0.  The nodes that may have children in tree number `tree` come first; returns
 * their number. */
static uint32_t list_nodes(uint32_t nodes, uint32_t trees, uint32_t tree, NodeId *list)
{
    uint32_t inner = 0, at;
    for (uint64_t v = 1 + (uint64_t)tree; v < nodes; v += trees) list[inner++] = (NodeId)v;
    at = inner;
    for (uint32_t v = 1; v < nodes; v++)
        if ((v - 1) % trees != tree) list[at++] = v;
    return inner;
}

/* Builds a tree level by level, and returns the parent of each node.  The root usually has one child.  It gets more
 * children only if the other inner nodes are full. */
static NodeId *make_tree(uint32_t nodes, const Config *c, uint32_t tree, NodeId *list)
{
    NodeId *parents = g_new(NodeId, nodes);
    uint64_t inner = list_nodes(nodes, c->trees, tree, list), capacity = inner * c->arity;
    uint32_t own = nodes - 1 > capacity ? (uint32_t)(nodes - 1 - capacity) : 1;
    g_assert(own <= c->arity);
    parents[0] = NODE_NONE;
    for (uint32_t i = 0; i + 1 < nodes; i++) parents[list[i]] = i < own ? 0 : list[(i - own) / c->arity];
    return parents;
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    const Config *c = config;
    g_autofree NodeId *list = g_new(NodeId, scope->nodes);
    g_autofree NodeId **parents = g_new(NodeId *, c->trees);
    for (uint32_t t = 0; t < c->trees; t++) parents[t] = make_tree(scope->nodes, c, t, list);
    return topology_new_trees(scope->nodes, parents, c->trees);
}

static double degree(const void *config, double nodes) { return 2.0 * ((const Config *)config)->trees; }

static double depth(const void *config, double nodes)
{
    double arity = ((const Config *)config)->arity;
    return arity < 2 ? nodes / 2 : log(nodes * (arity - 1)) / log(arity);
}

const Overlay overlay_multi_tree = {
    .variant = {
        .name = "multi-tree",
        .summary = "several trees with node 0 as root; every other node has children in at most one tree",
        .source = "M. Castro et al., \"SplitStream: high-bandwidth multicast in cooperative environments\", SOSP 2003",
        .note = "in each tree, the root has one child, and more only if the other nodes have no room; so with trees = 1, "
                "the tree is deeper than a kary-tree, and depends on that child",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .fits = fits, .degree = degree, .depth = depth, .build = build,
};

KIND_PHRASE(overlay_multi_tree,
    "{trees} [tree/trees] with up to {arity} [child/children] per node"
    GLOSS(": the root usually has one child per tree, and only the root has children in more than one tree")
    "|trees in which the root usually has one child each, and only the root has children in more than one")

KIND_TRAITS(overlay_multi_tree,
    { TRAIT_ONE_COMPONENT, NULL },
    { TRAIT_NO_CHOICE_OF_TREE, NULL },
    { TRAIT_SEVERAL_TREES, "trees != 1" })
