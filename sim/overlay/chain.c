/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/facts.h"
#include "core/phrase.h"
#include "overlay/overlay.h"

static NodeId parent(const void *config, NodeId node, Random *random) { return node - 1; }

static double depth(const void *config, double nodes) { return nodes / 2; }

const Overlay overlay_chain = {
    .variant = {
        .name = "chain",
        .summary = "0 - 1 - 2 - ...: every node has one child",
        .source = "the deepest possible tree; no paper",
    },
    .depth = depth, .parent = parent,
};

KIND_PHRASE(overlay_chain, "a chain" GLOSS(": each node is linked to the next"))

KIND_TRAITS(overlay_chain, { TRAIT_NOT_RANDOM, NULL }, { TRAIT_ONE_COMPONENT, NULL }, { TRAIT_NO_CHOICE_OF_TREE, NULL })
