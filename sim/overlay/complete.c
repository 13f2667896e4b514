/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/facts.h"
#include "core/phrase.h"
#include "overlay/overlay.h"

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    return topology_new(scope->nodes, NULL);
}

static double degree(const void *config, double nodes) { return nodes - 1; }

const Overlay overlay_complete = {
    .variant = {
        .name = "complete",
        .summary = "every node is a neighbor of every other node; links need no memory",
        .source = "full membership, the usual assumption in the analysis of gossip",
    },
    .degree = degree, .build = build,
};

KIND_PHRASE(overlay_complete, "all nodes are neighbors" DETAIL(" of each other"))

KIND_TRAITS(overlay_complete, { TRAIT_ALL_LINKED, "overlay.by-site = no" },
    { TRAIT_NOT_RANDOM, NULL },
    { TRAIT_ONE_COMPONENT, NULL },
    { TRAIT_NO_CHOICE_OF_TREE, "overlay.by-site = no" })
