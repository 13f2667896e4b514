/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/phrase.h"
#include "graph/tree.h"
#include "overlay/overlay.h"

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    NodeId *parents = g_new(NodeId, scope->nodes);
    graph_shortest_tree(scope->mesh, 0, parents, NULL);
    return topology_new_trees(scope->nodes, &parents, 1);
}

const Overlay overlay_shortest_path_tree = {
    .variant = {
        .name = "shortest-path-tree",
        .summary = "tree of the lowest-latency paths from node 0 over a mesh",
        .source = "E. W. Dijkstra, \"A note on two problems in connexion with graphs\", Numerische Mathematik 1, 1959",
        .note = "it uses only links of `mesh`, which is random-regular by default; mesh = complete allows all links",
    },
    .from_mesh = true, .build = build,
};

KIND_PHRASE(overlay_shortest_path_tree, "the tree of the fastest paths from its root")
