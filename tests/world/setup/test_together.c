/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What threads set up together is what one thread sets up. */
#include "core/parallel.h"
#include "graph/tree.h"
#include "run_text.h"
#include "world/changes.h"
#include "world/setup/start.h"

/* Also from the middle of a pair of random numbers, and with several batches for each thread. */
static void equal_shuffles(void)
{
    static const uint32_t sizes[] = { 0, 1, 79, 80, 81, 1000, 40001 };
    for (uint32_t s = 0; s < 4 * G_N_ELEMENTS(sizes); s++) {
        uint32_t count = sizes[s / 4];
        g_autofree uint32_t *alone = g_new(uint32_t, count + 1);
        for (uint32_t i = 0; i <= count; i++)
            alone[i] = i;
        g_autofree uint32_t *together = g_memdup2(alone, (count + 1) * sizeof *alone);

        Random first = random_stream(1, "test", s);
        if (s % 2)
            (void)random_bits(&first);
        Random second = first;

        random_shuffle(&first, alone, count);
        (void)parallel_allow(s % 4 < 2 ? 2 : 3);
        parallel_shuffle(&second, together, count);
        (void)parallel_allow(1);
        g_assert_cmpmem(alone, (count + 1) * sizeof *alone, together, (count + 1) * sizeof *together);
        g_assert_cmpuint(random_bits(&first), ==, random_bits(&second));
    }
}

/* Loops, repeated edges, and fewer nodes than threads. */
static void equal_graphs(void)
{
    enum { EDGES = 2500 };
    static const uint32_t sizes[] = { 1, 2, 50, 3000 };
    Random random = random_stream(1, "test", 0);
    for (size_t s = 0; s < G_N_ELEMENTS(sizes); s++) {
        uint32_t nodes = sizes[s];
        NodeId a[EDGES], b[EDGES];
        for (int i = 0; i < EDGES; i++) {
            a[i] = (NodeId)random_below(&random, nodes);
            b[i] = (NodeId)random_below(&random, nodes);
        }
        g_autoptr(Graph) one = graph_new_loose(nodes, a, b, EDGES);
        (void)parallel_allow(3);
        g_assert_cmpuint(parallel_threads(EDGES), ==, 3);
        g_autoptr(Graph) three = graph_new_loose(nodes, a, b, EDGES);
        (void)parallel_allow(1);
        g_assert_cmpmem(one->first, (nodes + 1) * sizeof(uint32_t), three->first, (nodes + 1) * sizeof(uint32_t));
        g_assert_cmpmem(one->links, sizeof(Link) * 2 * EDGES, three->links, sizeof(Link) * 2 * EDGES);
    }
}

/* From many small components to one, and from long paths to few levels. */
static void equal_distances(void)
{
    enum { NODES = 3001, MOST = 12000 };
    static const uint32_t sizes[] = { 0, 1400, 1700, 3000, MOST };
    static NodeId a[MOST], b[MOST], queue[NODES];
    static uint32_t expected[NODES], hops[NODES];
    Random random = random_stream(1, "test", 2);
    for (int i = 0; i < MOST; i++) {
        a[i] = (NodeId)random_below(&random, NODES);
        b[i] = (NodeId)random_below(&random, NODES);
    }
    for (size_t s = 0; s < G_N_ELEMENTS(sizes); s++) {
        g_autoptr(Graph) graph = graph_new(NODES, a, b, sizes[s]);
        for (NodeId source = 0; source < NODES; source += 300) {
            (void)parallel_allow(source % 600 ? 3 : 1);
            g_assert_cmpuint(graph_distances(graph, source, hops), ==, graph_hops(graph, source, expected, queue));
            g_assert_cmpmem(hops, sizeof hops, expected, sizeof expected);
        }
    }
    (void)parallel_allow(1);
}

/* Latencies above 4.3 s need more than 32 bits. */
static void equal_rows(gconstpointer latency)
{
    g_autofree char *text = g_strdup_printf(
        "[network]\nlatency = %s\n[overlay]\nkind = random-regular\ndegree = 6\nnodes = 300\n[protocol]\nkind = flood\n"
        "[workload w]\nkind = publish\npublications = 3\n"
        "[failure churn]\nkind = churn\nsession = exponential(30 s)\ndowntime = exponential(1 s)\nspare = source\n",
        (const char *)latency);
    g_autoptr(RunResult) one = run_threads(text, 0, 1), three = run_threads(text, 0, 3);
    g_autofree char *expected = result_rows(one), *rows = result_rows(three);
    g_assert_cmpuint(one->deliveries->len, >, 100);
    g_assert_true(strcmp(expected, rows) == 0);
}

/* The order of the plan, and then the place before sorting, which the test stores in `index`. */
static bool is_before(const Change *a, const Change *b)
{
    const int64_t x[] = { a->time, a->up, a->node, a->other, a->failure[0], a->index };
    const int64_t y[] = { b->time, b->up, b->node, b->other, b->failure[0], b->index };
    size_t i = 0;
    while (i + 1 < G_N_ELEMENTS(x) && x[i] == y[i])
        i++;
    return x[i] < y[i];
}

static void order_of_changes(void)
{
    static const struct {
        uint32_t count;
        uint64_t times;
    } sizes[] = {
        { 0, 1 }, { 3, INT64_MAX }, { 2000, 1 }, { 2000, 5 }, { 5000, 1000 }, { 5000, INT64_MAX },
    };
    Random random = random_stream(1, "test", 1);
    for (size_t s = 0; s < 2 * G_N_ELEMENTS(sizes); s++) {
        GArray *list = g_array_new(FALSE, FALSE, sizeof(Change));
        for (uint32_t i = 0; i < sizes[s / 2].count; i++) {
            uint64_t bits = random_bits(&random);
            Change change = { .time = (SimTime)random_below(&random, sizes[s / 2].times),
                              .node = bits & 3,
                              .index = i,
                              .other = bits >> 2 & 1,
                              .up = bits >> 3 & 1,
                              .failure = bits & 16 ? "a" : "b" };
            g_array_append_val(list, change);
        }
        (void)parallel_allow(s % 2 ? 3 : 1);
        g_autoptr(GArray) sorted = changes_sorted(list);
        (void)parallel_allow(1);
        g_assert_cmpuint(sorted->len, ==, sizes[s / 2].count);
        for (guint i = 1; i < sorted->len; i++)
            g_assert_true(is_before(&g_array_index(sorted, Change, i - 1), &g_array_index(sorted, Change, i)));
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    parallel_least_steps = 10;
    g_test_add_func("/together/shuffles", equal_shuffles);
    g_test_add_func("/together/graphs", equal_graphs);
    g_test_add_func("/together/distances", equal_distances);
    g_test_add_data_func("/together/short-latencies", "uniform(10 ms, 100 ms)", equal_rows);
    g_test_add_data_func("/together/long-latencies", "uniform(100 ms, 6 s)", equal_rows);
    g_test_add_func("/together/changes", order_of_changes);
    return g_test_run();
}
