/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes behind a cut vertex are those that its removal makes unreachable. */
#include "graph/cut_vertices.h"

enum { NODES = 12, MOST_EDGES = 24, GRAPHS = 500 };

static uint32_t reachable_without(const Graph *graph, NodeId source, NodeId removed)
{
    bool seen[NODES] = { false };
    NodeId queue[NODES] = { source };
    uint32_t count = 1;
    seen[source] = true;

    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t link = graph->first[queue[i]]; link < graph->first[queue[i] + 1]; link++) {
            NodeId neighbor = graph->links[link].to;
            if (!seen[neighbor] && neighbor != removed)
                queue[count++] = neighbor;
            seen[neighbor] = true;
        }
    }
    return count;
}

static void agrees_with_removal(void)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    for (uint32_t i = 0; i < GRAPHS; i++) {
        NodeId a[MOST_EDGES];
        NodeId b[MOST_EDGES];
        for (int edge = 0; edge < MOST_EDGES; edge++) {
            a[edge] = g_rand_int(random) % NODES;
            b[edge] = g_rand_int(random) % NODES;
        }

        g_autoptr(Graph) graph = graph_new(NODES, a, b, i % MOST_EDGES);
        NodeId source = g_rand_int(random) % NODES;
        g_autofree uint32_t *behind = graph_nodes_behind(graph, source);
        for (NodeId v = 0; v < NODES; v++) {
            uint32_t lost = reachable_without(graph, source, NODE_NONE) - reachable_without(graph, source, v);
            g_assert_cmpuint(behind[v], ==, lost ? lost - 1 : 0);
        }
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/cut-vertices/removal", agrees_with_removal);
    return g_test_run();
}
