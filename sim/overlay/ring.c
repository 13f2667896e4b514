/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "core/facts.h"
#include "core/phrase.h"
#include "graph/edges.h"
#include "overlay/overlay.h"

static void fits(const void *config, uint32_t nodes, const Keys *keys)
{
    if (nodes < 3) keys_fault(keys, "nodes", "a ring of %u node%s is not possible; use at least 3", nodes,
                              nodes == 1 ? "" : "s");
}

static double degree(const void *config, double nodes)
{
    return 2;
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    Edges edges = { 0 };
    for (uint32_t i = 0; i < scope->nodes; i++) edges_add(&edges, i, i + 1 < scope->nodes ? i + 1 : 0);
    Topology *topology = topology_new(scope->nodes, edges_graph(&edges, scope->nodes));
    topology->x = g_new(double, scope->nodes);
    topology->y = g_new(double, scope->nodes);
    for (uint32_t i = 0; i < scope->nodes; i++) {
        double angle = 2 * G_PI * i / scope->nodes;
        topology->x[i] = sin(angle);
        topology->y[i] = cos(angle);
    }
    return topology;
}

const Overlay overlay_ring = {
    .variant = {
        .name = "ring",
        .summary = "0 - 1 - 2 - ... - 0: two paths to every node",
        .source = "smallest mesh that stays connected after one failure; no paper",
    },
    .fits = fits, .degree = degree, .build = build,
};

KIND_PHRASE(overlay_ring, "a ring" GLOSS(": each node has two neighbors"))

KIND_TRAITS(overlay_ring, { TRAIT_NOT_RANDOM, NULL }, { TRAIT_ONE_COMPONENT, NULL }, { TRAIT_COORDINATES, NULL })
