/* SPDX-License-Identifier: GPL-3.0-or-later */
/* HyParView: sizes of its views, symmetric links, and repairs. */
#include "../run_text.h"
#include "fixture.h"

#undef ADD
#define ADD(name) g_test_add_func("/hyparview/" #name, name)

/* A scenario of 1000 nodes that join during ten shuffle periods, with further keys and sections. */
static char *thousand(const char *keys, const char *extra)
{
    return g_strdup_printf(
        "[scenario]\nsettle = 0 s\n"
        "duration = 400 s\n[network]\ncrashed-nodes = reset\nconnection-timeout = 30 s\n"
        "latency = uniform(1 ms, 20 ms)\n[overlay]\nkind = hyparview\n"
        "nodes = 1000\n"
        "join = uniform(0 s, 40 s)\nshuffle-period = 4 s\n%s\n[protocol]\nkind = flood\n%s\n", keys, extra);
}

/* Counts the nodes of each degree 0 .. 15; returns the sum of all degrees. */
static uint64_t degrees(const RunResult *result, uint64_t counts[16])
{
    uint64_t sum = 0;
    memset(counts, 0, 16 * sizeof *counts);
    for (guint i = 0; i < result->histograms->len; i++) {
        const HistogramRow *row = &g_array_index(result->histograms, HistogramRow, i);
        if (strcmp(row->name, "degree") != 0) continue;
        g_assert_cmpuint(row->low, <, 16);
        counts[row->low] += row->count;
        sum += row->low * row->count;
    }
    return sum;
}

/* True for the nodes that are down at the end of the run. */
static bool *down_at_the_end(const RunResult *result)
{
    bool *down = g_new0(bool, result->nodes->len);
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        down[row->node] = strcmp(row->kind, "down") == 0;
    }
    return down;
}

static uint32_t components(const RunResult *result)
{
    guint links = result->links->len;
    g_autofree NodeId *a = g_new(NodeId, links), *b = g_new(NodeId, links);
    g_autofree uint32_t *labels = g_new(uint32_t, result->nodes->len);
    for (guint i = 0; i < links; i++) {
        a[i] = g_array_index(result->links, LinkRow, i).a;
        b[i] = g_array_index(result->links, LinkRow, i).b;
    }
    g_autoptr(Graph) graph = graph_new(result->nodes->len, a, b, links);
    return graph_components(graph, labels);
}

static void sizes_are_those_of_the_paper(void)
{
    static const struct { const char *name, *value; } rows[] = {
        { "active", "5" }, { "passive", "30" }, { "arwl", "6" }, { "prwl", "3" }, { "ka", "3" }, { "kp", "4" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        g_assert_cmpstr(params_find(kind_of("hyparview")->variant.params, rows[i].name)->fallback, ==, rows[i].value);
}

/* Returns the mean size of the active views 20 s after the joins, and checks that none is empty. */
static double view_after_joins(const char *keys)
{
    g_autofree char *text = g_strdup_printf("[scenario]\nsettle = 0 s\nduration = 30 s\n[network]\nlatency = 10 us\n"
                                            "[overlay]\nkind = hyparview\nnodes = 500\njoin = uniform(0 s, 10 s)\n%s\n"
                                            "[protocol]\nkind = flood\n",
                                            keys);
    g_autoptr(RunResult) result = run_text(text, 0);
    uint64_t counts[16], sum = degrees(result, counts);

    g_assert_cmpuint(counts[0], ==, 0);
    return (double)sum / 500;
}

/* The first flood in Fig. 2b of the Plumtree paper has a redundancy of 2, which means 4 neighbors per node. */
static void without_refill_slots_stay_free_until_a_shuffle(void)
{
    double waiting = view_after_joins("refill = no\nshuffle-period = 1000 h");

    g_assert_cmpfloat_with_epsilon(waiting, 4, 0.25);
    g_assert_cmpfloat(view_after_joins("shuffle-period = 1000 h"), >, waiting);
    g_assert_cmpfloat(view_after_joins("refill = no\nshuffle-period = 1 s"), >=, 4.95);
}

static void active_views_are_full_and_symmetric(void)
{
    g_autofree char *text = thousand("", "");
    g_autoptr(RunResult) result = run_text(text, 0);
    uint64_t counts[16], sum = degrees(result, counts);
    g_assert_cmpuint(counts[5], >=, 950);
    g_assert_cmpuint(counts[5] + counts[4] + counts[3], ==, 1000);
    g_assert_cmpuint(sum, ==, 2 * result->links->len);
    g_assert_cmpuint(components(result), ==, 1);
}

static void all_nodes_can_join_at_the_same_time(void)
{
    g_autofree char *text = g_strdup(
        "[scenario]\nsettle = 0 s\n"
        "duration = 60 s\n[network]\nlatency = 5 ms\n[overlay]\nkind = hyparview\nnodes = 1000\n"
        "active = 4\n"
        "shuffle-period = 1 s\n[protocol]\nkind = flood\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    uint64_t counts[16], sum = degrees(result, counts);
    g_assert_cmpuint(counts[4], >=, 950);
    g_assert_cmpuint(sum, ==, 2 * result->links->len);
    g_assert_cmpuint(components(result), ==, 1);
}

static void messages_detect_failed_neighbors_which_are_replaced(void)
{
    g_autofree char *text = thousand("",
        "[failure f]\nkind = crash\nat = 300 s\nfraction = 60 %\nspare = source\n"
        "[workload w]\nkind = publish\nsource = 0..9\npublications = 40\nstart = 300.1 s\ninterval = 500 ms\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_autofree bool *down = down_at_the_end(result);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >=, 0.99);
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *row = &g_array_index(result->links, LinkRow, i);
        g_assert_false(down[row->a] || down[row->b]);
    }
}

static void undelivered_messages_go_to_the_new_neighbor(void)
{
    static const char storm[] =
        "[failure f]\nkind = crash\nat = 300 s\nfraction = 70 %\nspare = source\n"
        "[workload w]\nkind = publish\npublications = 1\nstart = 300.1 s\n";
    g_autofree char *with = thousand("", storm), *without = thousand("resend = no", storm);
    g_autoptr(RunResult) a = run_text(with, 0), b = run_text(without, 0);
    g_assert_cmpfloat(metric_value(a, "delivery_ratio"), >, 0.9);
    g_assert_cmpfloat(metric_value(b, "delivery_ratio"), <, 0.5);
}

static void keep_alives_detect_failures_without_other_traffic(void)
{
    g_autofree char *text = thousand("keep-alive = 2 s", "[failure f]\nkind = crash\nat = 300 s\nfraction = 50 %\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_autofree bool *down = down_at_the_end(result);
    uint64_t counts[16], sum = degrees(result, counts);
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *row = &g_array_index(result->links, LinkRow, i);
        g_assert_false(down[row->a] || down[row->b]);
    }
    g_assert_cmpuint(counts[5], >=, 475);
    g_assert_cmpuint(counts[0], ==, 0);         /* nodes that are down do not count */
    g_assert_cmpuint(sum, ==, 2 * result->links->len);
}

static void restarted_nodes_join_again(void)
{
    g_autofree char *text = thousand("",
        "[failure f]\nkind = crash\nat = 200 s\nfraction = 30 %\nrecover-after = uniform(1 s, 50 s)\n"
        "[workload w]\nkind = publish\nsource = 0..99\npublications = 10\nstart = 390 s\ninterval = 100 ms\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    uint64_t counts[16], sum = degrees(result, counts);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpuint(counts[5], >=, 950);
    g_assert_cmpuint(sum, ==, 2 * result->links->len);
}

static void prwl_is_at_most_arwl(void)
{
    g_autofree void *config = NULL;
    g_autofree char *told = configure(kind_of("hyparview"), 10, "prwl=7 arwl=6", &config);
    g_assert_cmpstr(told, ==,
                    "test.ini:3: [overlay] arwl: a random walk has only 6 hops ('arwl'), but 'prwl' is 7; use prwl <= arwl");
}

/* A partition begins while the 41 nodes that are left replace their neighbors, and cuts off the answers.  In the end,
 * all slots but one are full again, so a flood sends 41 * 5 - 1 - 40 messages.  By chance, about one run in 14 ends
 * with three free slots, as replication 0 does. */
static void a_lost_answer_does_not_block_a_slot(void)
{
    for (uint32_t r = 1; r <= 8; r++) {
        g_autoptr(RunResult) result = run_text(
            "[scenario]\nsettle = 0 s\n"
            "duration = 200 s\n[network]\nlatency = 500 ms\nconnection-timeout = 2 s\n[overlay]\n"
            "kind = hyparview\nnodes = 100\nkeep-alive = 1 s\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n"
            "start = 191 s\npublications = 1\n[failure f]\nkind = crash\nat = 40 s\nfraction = 60 %\nspare = source\n"
            "[failure p]\nkind = partition\ngroups = 40\nat = 42.5 s\nuntil = 48 s\n", r);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 40);
        g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 41 * 5 - 1 - 40);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(sizes_are_those_of_the_paper);
    ADD(without_refill_slots_stay_free_until_a_shuffle);
    ADD(active_views_are_full_and_symmetric);
    ADD(all_nodes_can_join_at_the_same_time);
    ADD(messages_detect_failed_neighbors_which_are_replaced);
    ADD(undelivered_messages_go_to_the_new_neighbor);
    ADD(keep_alives_detect_failures_without_other_traffic);
    ADD(restarted_nodes_join_again);
    ADD(prwl_is_at_most_arwl);
    ADD(a_lost_answer_does_not_block_a_slot);
    return g_test_run();
}
