/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/memory.h"
#include "core/phrase.h"
#include "core/ties.h"
#include "graph/analyse.h"
#include "graph/heap.h"
#include "graph/tree.h"
#include "overlay/overlay.h"

typedef struct { uint32_t degree; } Config;

static const Param params[] = {
    { "degree", PARAM_COUNT, FIELD(degree), NULL, 2, 1e9,
      "maximum number of tree links per node, including the link to its parent", NULL },
    PARAM_END
};

/* Nodes attach to the tree in rounds.  In each round, nodes with lower ranks come first.  Each node chooses the
 * nearest neighbor that is in the tree and has a free link.  If there is none, the node waits for a later round.  If no
 * waiting node has such a neighbor, the waiting node with the lowest rank attaches to a node that is not its
 * neighbor: of all nodes with a free link, it chooses the one with the shortest path over the mesh. */
typedef struct {
    const Graph *mesh;
    NodeId *parents;
    uint32_t *links;            /* number of tree links of each node; 0: not attached */
    uint32_t degree;
    Heap turns;                 /* nodes that may attach, ordered by round, then by rank (core/ties.h) */
    NodeId *visited_for;        /* visited_for[u]: last node whose search in nearest_by_path() has visited u */
} Tree;

static bool has_free_link(const Tree *tree, NodeId v)
{
    return v == 0 ? tree->links[0] <= tree->degree : tree->links[v] && tree->links[v] < tree->degree;
}

static NodeId nearest_neighbor(const Tree *tree, NodeId v)
{
    const Graph *mesh = tree->mesh;
    NodeId best = NODE_NONE;
    SimTime least = SIM_NEVER;
    for (uint32_t i = mesh->first[v]; i < mesh->first[v + 1]; i++) {
        if (!has_free_link(tree, mesh->links[i].to) || graph_latency(mesh, i) > least) continue;
        if (graph_latency(mesh, i) == least && ties_before(mesh->ties, best, mesh->links[i].to)) continue;
        least = graph_latency(mesh, i);
        best = mesh->links[i].to;
    }
    return best;
}

/* Among the nodes of the tree that can accept another child, returns the one with the shortest path to v.  Such a node
 * always exists, because `degree` is at least 2. */
static NodeId nearest_by_path(Tree *tree, NodeId v)
{
    const Graph *mesh = tree->mesh;
    g_auto(Heap) heap = { 0 };
    HeapItem item = { .node = v };
    while (!has_free_link(tree, item.node)) {
        tree->visited_for[item.node] = v;
        for (uint32_t i = mesh->first[item.node]; i < mesh->first[item.node + 1]; i++) {
            NodeId u = mesh->links[i].to;
            if (tree->visited_for[u] == v) continue;
            SimTime way = item.key + graph_latency(mesh, i);
            heap_push(&heap, (HeapItem){ .key = way, .low = ties_rank(mesh->ties, u), .node = u });
        }
        while (tree->visited_for[item.node] == v)
            if (!heap_pop(&heap, &item)) g_assert_not_reached();
    }
    return item.node;
}

/* Attaches v to `parent`.  Then queues the neighbors of v that are not in the tree, because they may now attach to
 * v. */
static void attach(Tree *tree, NodeId v, NodeId parent, SimTime round)
{
    const Graph *mesh = tree->mesh;
    tree->parents[v] = parent;
    tree->links[v] = 1;
    if (parent != NODE_NONE) tree->links[parent]++;
    for (uint32_t i = mesh->first[v]; i < mesh->first[v + 1]; i++) {
        NodeId u = mesh->links[i].to;
        if (tree->links[u]) continue;
        bool had_turn = parent != NODE_NONE && ties_before(mesh->ties, u, v);
        heap_push(&tree->turns, (HeapItem){ .key = round + had_turn, .low = ties_rank(mesh->ties, u), .node = u });
    }
}

static void take_turns(Tree *tree, SimTime *round)
{
    HeapItem turn;
    while (heap_pop(&tree->turns, &turn)) {
        *round = turn.key;
        if (tree->links[turn.node]) continue;
        NodeId parent = nearest_neighbor(tree, turn.node);
        if (parent != NODE_NONE) attach(tree, turn.node, parent, turn.key);
    }
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    const Config *c = config;
    uint32_t nodes = scope->nodes;
    Tree tree = { .mesh = scope->mesh, .degree = c->degree, .parents = g_new(NodeId, nodes) };
    tree.links = big_new(nodes, sizeof *tree.links);
    tree.visited_for = big_new(nodes, sizeof *tree.visited_for);
    for (uint32_t v = 0; v < nodes; v++) tree.parents[v] = NODE_NONE;
    SimTime round = 0;
    attach(&tree, 0, NODE_NONE, round);
    take_turns(&tree, &round);
    uint32_t *component = big_new(nodes, sizeof *component);
    graph_components(scope->mesh, component);
    g_autofree NodeId *order = ties_order(scope->mesh->ties, nodes);
    for (uint32_t i = 0; i < nodes; i++) {
        NodeId v = order[i];
        if (tree.links[v] || component[v] != component[0]) continue;
        attach(&tree, v, nearest_by_path(&tree, v), ++round);
        take_turns(&tree, &round);
    }
    big_free(component, nodes, sizeof *component);
    heap_clear(&tree.turns);
    big_free(tree.visited_for, nodes, sizeof *tree.visited_for);
    big_free(tree.links, nodes, sizeof *tree.links);
    return topology_new_trees(nodes, &tree.parents, 1);
}

const Overlay overlay_degree_bounded_tree = {
    .variant = {
        .name = "degree-bounded-tree",
        .summary = "tree of bounded degree: each node in turn attaches to the nearest node with a free slot",
        .source = "greedy heuristic for spanning trees of bounded degree; M. R. Garey and D. S. Johnson, Computers and "
                  "Intractability, 1979, ND1",
        .note = "it uses only links of `mesh`, which is random-regular by default; mesh = complete allows all links",
        .params = params, .config_size = sizeof(Config),
    },
    .from_mesh = true, .build = build,
};

KIND_PHRASE(overlay_degree_bounded_tree,
    "a tree " TERSELY("in which each node attaches to the nearest node with fewer than", "of near nodes with up to")
    " {degree} links"
    "|a tree in which each node attaches to the nearest node with a free link")
