/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/phrase.h"
#include "graph/tree.h"
#include "overlay/overlay.h"

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    NodeId *parents = g_new(NodeId, scope->nodes);
    graph_spanning_tree(scope->mesh, 0, parents);
    return topology_new_trees(scope->nodes, &parents, 1);
}

const Overlay overlay_minimum_spanning_tree = {
    .variant = {
        .name = "minimum-spanning-tree",
        .summary = "the links of a mesh that connect all nodes with minimum total latency; node 0 is the root",
        .source = "R. C. Prim, \"Shortest connection networks and some generalizations\", "
                  "Bell System Technical Journal 36, 1957",
        .note = "it uses only links of `mesh`, which is random-regular by default; mesh = complete allows all links",
    },
    .from_mesh = true, .build = build,
};

KIND_PHRASE(overlay_minimum_spanning_tree, "the spanning tree with the lowest total latency")
