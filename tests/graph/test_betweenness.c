/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/betweenness.h"

static void assert_scores(uint32_t nodes, const NodeId *a, const NodeId *b, uint64_t links, const double *expected)
{
    g_autoptr(Graph) graph = graph_new(nodes, a, b, links);
    g_autofree double *score = g_new(double, nodes);
    Random random = random_stream(1, "test/betweenness", 0);
    graph_betweenness(graph, &random, score);
    for (uint32_t v = 0; v < nodes; v++) g_assert_cmpfloat_with_epsilon(score[v], expected[v], 1e-12);
}

/* Node i of a chain of n nodes is on the path of 2 i (n - 1 - i) ordered pairs. */
static void nodes_of_a_chain(void)
{
    const NodeId a[] = { 0, 1, 2, 3 }, b[] = { 1, 2, 3, 4 };
    assert_scores(5, a, b, 4, (const double[]){ 0, 6, 8, 6, 0 });
}

/* Both chains have the same degrees, and the first one comes twice. */
static void kept_scores_serve_only_their_graph(void)
{
    const NodeId a[] = { 0, 2, 1, 3 }, b[] = { 2, 1, 3, 4 };
    nodes_of_a_chain();
    assert_scores(5, a, b, 4, (const double[]){ 0, 8, 6, 6, 0 });
    nodes_of_a_chain();
}

static void centre_of_a_star(void)
{
    const NodeId a[] = { 0, 0, 0, 0 }, b[] = { 1, 2, 3, 4 };
    assert_scores(5, a, b, 4, (const double[]){ 12, 0, 0, 0, 0 });
}

/* In a ring of four nodes opposite nodes have two shortest paths. */
static void two_shortest_paths_share_the_score(void)
{
    const NodeId a[] = { 0, 1, 2, 3 }, b[] = { 1, 2, 3, 0 };
    assert_scores(4, a, b, 4, (const double[]){ 1, 1, 1, 1 });
}

static void separate_components(void)
{
    const NodeId a[] = { 0, 1, 3 }, b[] = { 1, 2, 4 };
    assert_scores(6, a, b, 3, (const double[]){ 0, 2, 0, 0, 0, 0 });
}

/* A chain of 1,100 diamonds has 2^1100 shortest paths.  Its middle joint separates two halves of 1,650 nodes, and is on
 * half of the paths across each of its two diamonds. */
static void more_paths_than_a_double_holds(void)
{
    enum { DIAMONDS = 1100, NODES = 3 * DIAMONDS + 1, LINKS = 4 * DIAMONDS, HALF = NODES / 2 };
    NodeId joints[LINKS], sides[LINKS];
    for (uint32_t i = 0; i < LINKS; i++) {
        joints[i] = 3 * (i / 4 + i % 2);
        sides[i] = 3 * (i / 4) + 1 + i / 2 % 2;
    }

    g_autoptr(Graph) graph = graph_new(NODES, joints, sides, LINKS);
    double score[NODES];
    Random random = random_stream(1, "test/betweenness", 0);
    graph_betweenness(graph, &random, score);
    g_assert_cmpfloat_with_epsilon(score[HALF], 2.0 * HALF * HALF + 2, 1e-3);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/betweenness/nodes_of_a_chain", nodes_of_a_chain);
    g_test_add_func("/betweenness/centre_of_a_star", centre_of_a_star);
    g_test_add_func("/betweenness/two_shortest_paths_share_the_score", two_shortest_paths_share_the_score);
    g_test_add_func("/betweenness/separate_components", separate_components);
    g_test_add_func("/betweenness/more_paths_than_a_double_holds", more_paths_than_a_double_holds);
    g_test_add_func("/betweenness/kept_scores_serve_only_their_graph", kept_scores_serve_only_their_graph);
    return g_test_run();
}
