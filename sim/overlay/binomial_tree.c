/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "core/facts.h"
#include "core/phrase.h"
#include "overlay/overlay.h"

typedef struct { uint32_t order; } Config;

static const Param params[] = {
    { "order", PARAM_COUNT, FIELD(order), NULL, 0, 29, "depth of the tree, which has 2^order nodes", NULL },
    PARAM_END
};

static uint32_t nodes(const void *config) { return (uint32_t)1 << ((const Config *)config)->order; }

/* The parent of a node has the same number without the highest bit.  So among the children of a node, those with lower
 * numbers have larger subtrees. */
static NodeId parent(const void *config, NodeId node, Random *random)
{
    return node ^ (uint32_t)1 << (31 - __builtin_clz(node));
}

static double depth(const void *config, double nodes) { return log2(nodes) / 2; }

const Overlay overlay_binomial_tree = {
    .variant = {
        .name = "binomial-tree",
        .summary = "optimal broadcast tree: the number of nodes that have a publication doubles in each round",
        .source = "J. Vuillemin, \"A data structure for manipulating priority queues\", CACM 21(4), 1978",
        .note = "`order` is always required, and only powers of two are possible; for other sizes, use kary-tree",
        .params = params, .config_size = sizeof(Config),
    },
    .nodes = nodes, .depth = depth, .parent = parent,
};

KIND_PHRASE(overlay_binomial_tree,
    "a binomial tree of depth {order}" GLOSS(": nodes near the root have the most children")
    "|a binomial tree: nodes near the root have the most children")

KIND_TRAITS(overlay_binomial_tree,
    { TRAIT_NOT_RANDOM, NULL },
    { TRAIT_ONE_COMPONENT, NULL },
    { TRAIT_NO_CHOICE_OF_TREE, NULL })
