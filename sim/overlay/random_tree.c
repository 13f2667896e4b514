/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "core/facts.h"
#include "core/phrase.h"
#include "overlay/overlay.h"

static NodeId parent(const void *config, NodeId node, Random *random) { return (NodeId)random_below(random, node); }

static double depth(const void *config, double nodes) { return log(nodes); }

const Overlay overlay_random_tree = {
    .variant = {
        .name = "random-tree",
        .summary = "random recursive tree: the parent of each node is a random earlier node",
        .source = "R. T. Smythe and H. M. Mahmoud, \"A survey of recursive trees\", "
                  "Theory of Probability and Mathematical Statistics 51, 1995",
    },
    .depth = depth, .parent = parent,
};

KIND_PHRASE(overlay_random_tree, "a " TERSELY("tree in which each node has a random parent", "random tree"))

KIND_TRAITS(overlay_random_tree,
    { TRAIT_ONE_COMPONENT, NULL },
    { TRAIT_NO_CHOICE_OF_TREE, NULL },
    { TRAIT_GROWS_BY_NUMBER, NULL })
