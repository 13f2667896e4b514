/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The search from both ends, against the Floyd-Warshall algorithm. */
#include "fixture.h"
#include "graph/pair_search.h"
#include "graph/paths.h"

enum { NODES = 30, LINKS = 45 };

typedef struct {
    SimTime ns[NODES][NODES];
} Distances;

static Distances all_distances(const Graph *graph)
{
    Distances all;
    for (NodeId a = 0; a < NODES; a++)
        for (NodeId b = 0; b < NODES; b++) {
            uint32_t link = graph_find(graph, a, b);
            all.ns[a][b] = link == UINT32_MAX ? PATHS_NONE : graph_latency(graph, link);
        }

    for (NodeId via = 0; via < NODES; via++)
        for (NodeId a = 0; a < NODES; a++)
            for (NodeId b = 0; b < NODES; b++)
                all.ns[a][b] = MIN(all.ns[a][b], all.ns[a][via] + all.ns[via][b]);
    return all;
}

/* Follows the links from the destination to the source, and returns the sum of their latencies. */
static SimTime walk_back(const Graph *graph, const PairRoute *route, NodeId from, NodeId to)
{
    SimTime sum = 0;
    NodeId node = to;
    for (uint32_t i = 0; i < route->count; i++) {
        uint32_t link = route->links[i];
        NodeId higher = graph->links[link].to, lower = 0;
        while (graph->first[lower + 1] <= link)
            lower++;

        g_assert_true(node == lower || node == higher);
        node = node == lower ? higher : lower;
        sum += graph_latency(graph, link);
    }
    return node == from ? sum : PATHS_NONE;
}

/* Few different latencies give many ties, and few links leave some nodes apart. */
static void compare(uint64_t seed)
{
    g_autoptr(Graph) graph = random_graph(NODES, LINKS, seed);
    draw_latencies(graph, 1 + seed % 5, seed);
    Distances shortest = all_distances(graph);

    SimTime ns[2 * LINKS];
    for (uint32_t i = 0; i < graph->first[NODES]; i++)
        ns[i] = graph_latency(graph, i);

    PairSearch *search = pair_search_new(graph, ns);
    uint32_t visited = 0;
    for (NodeId from = 0; from < NODES; from++)
        for (NodeId step = 1; step < NODES; step++) {
            NodeId to = (from + step) % NODES;
            g_autofree PairRoute *route = pair_search(search, from, to, &visited);
            g_assert_cmpint(route->ns, ==, shortest.ns[from][to]);
            g_assert_cmpint(walk_back(graph, route, from, to), ==, shortest.ns[from][to]);
        }
    pair_search_free(search);
}

static void the_links_of_a_route_form_a_shortest_path(void)
{
    for (uint64_t seed = 0; seed < 10; seed++)
        compare(seed);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/pair_search/the_links_of_a_route_form_a_shortest_path",
                    the_links_of_a_route_form_a_shortest_path);
    return g_test_run();
}
