/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/facts.h"
#include "core/phrase.h"
#include "overlay/overlay.h"

static NodeId parent(const void *config, NodeId node, Random *random) { return 0; }

static double depth(const void *config, double nodes) { return 1; }

const Overlay overlay_star = {
    .variant = {
        .name = "star",
        .summary = "every node is a child of node 0",
        .source = "client-server baseline; no paper",
    },
    .depth = depth, .parent = parent,
};

KIND_PHRASE(overlay_star, "a star" GLOSS(": all nodes are linked to one central node"))

KIND_TRAITS(overlay_star, { TRAIT_NOT_RANDOM, NULL }, { TRAIT_ONE_COMPONENT, NULL }, { TRAIT_NO_CHOICE_OF_TREE, NULL })
