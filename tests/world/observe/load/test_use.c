/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The use of links and processors, the notes about overload, and the costs of a delivery, against closed forms. */
#include "report/judge/overload.h"
#include "run_text.h"

/* 200 publications of 12.5 kB at 2 Mbit/s down a tree of 40 nodes with three children each. */
#define TREE(network, protocol) \
    "[record]\nnodes = yes\n[network]\nlatency = 20 ms\n" network "\n[overlay]\nkind = kary-tree\narity = 3\n" \
    "nodes = 40\n[protocol]\nkind = tree\n" protocol "\n[workload stream]\nkind = publish\nsize = 12.5 kB\n" \
    "rate = 2 Mbit/s\npublications = 200\n"
#define NODE_2(keys) "[nodes one]\nmembers = 2..2\n" keys "\n"
#define OVER "over = connection"
#define WIRE ((12500 + 9 * 80) / 12500.) /* nine segments */

static void assert_near(double found, double expected, double share)
{
    g_assert_cmpfloat_with_epsilon(found, expected, share * expected + 1e-12);
}

/* All remarks of a run, one per line. */
static char *remarks_of(const RunResult *result)
{
    GString *all = g_string_new("");
    for (guint i = 0; i < result->remarks->len; i++)
        g_string_append_printf(all, "%s\n", g_array_index(result->remarks, RemarkRow, i).text);
    g_test_message("%s", all->str);
    return g_string_free(all, FALSE);
}

static void uses_of_a_tree(void)
{
    static const char *const texts[] = { TREE("upload = 20 Mbit/s\ndownload = 8 Mbit/s\nprocessing = 5 ms", ""),
                                         TREE("upload = 20 Mbit/s\ndownload = 8 Mbit/s\nprocessing = 5 ms", OVER) };
    for (int over = 0; over < 2; over++) {
        g_autoptr(RunResult) result = run_text(texts[over], 0);
        double wire = over ? WIRE : 1;
        for (NodeId v = 0; v < 40; v++) {
            const NodeResultRow *row = &g_array_index(result->node_results, NodeResultRow, v);
            assert_near(row->upload_use, v < 13 ? 3 * 2 / 20. * wire : 0, 0.03);
            assert_near(row->download_use, v ? 2 / 8. * wire : 0, 0.03);
            assert_near(row->processor_use, v ? 5 / 50. : 0, 0.03);
        }
        assert_near(metric_value(result, "upload_use_max"), 0.3 * wire, 1e-9);
        assert_near(metric_value(result, "upload_use_mean"), 0.3 * wire * 13 / 40, 0.03);
        assert_near(metric_value(result, "bytes_per_byte"), wire, 1e-9);
        g_assert_cmpfloat(metric_value(result, "copies_per_delivery"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "overloaded_nodes") + metric_value(result, "overflowing_nodes"), ==, 0);
    }
}

static void the_overloaded_node_is_named(void)
{
    static const struct {
        const char *text, *note;
        double overloaded, overflowing;
    } cases[] = {
        { TREE("", "") NODE_2("network.upload = 4 Mbit/s"), "node 2 needs 6 Mbit/s, but its uplink has 4 Mbit/s.\n", 1,
          0 },
        { TREE("", "") NODE_2("network.upload = 4 Mbit/s") "[scenario]\ndeadline = 200 ms\n", "node 2 needs", 1, 0 },
        { TREE("", "") NODE_2("network.download = 1 Mbit/s"), "node 2 needs 2 Mbit/s, but its downlink has 1 Mbit/s.",
          1, 0 },
        { TREE("", OVER) NODE_2("network.upload = 4 Mbit/s"), "node 2 needs 6.35 Mbit/s, but its uplink has 4 Mbit/s.",
          1, 0 },
        { TREE("", "") NODE_2("network.processing = 100 ms"),
          "node 2 must process 20 messages/s, but its capacity is 10 messages/s.", 1, 0 },
        { TREE("", "") NODE_2("network.send-processing = 25 ms"),
          "must process 60 messages/s, but its capacity is 40 messages/s.", 1, 0 },
        { TREE("rate = 3 Mbit/s\nburst = 20 kB\nshaped = sources", ""),
          "node 0 needs 6 Mbit/s, but its token bucket has 3 Mbit/s.", 1, 0 },
        { TREE("queue = 100 kB", "") NODE_2("network.upload = 4 Mbit/s"),
          "node 2 needs 6 Mbit/s, but its uplink has 4 Mbit/s.  Its queue is full and drops 33 %.", 0, 1 },
        { TREE("", "") NODE_2("network.processing = 100 ms\nnetwork.processing-queue = 4"), "drops 50 %.", 0, 1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(RunResult) result = run_text(cases[i].text, 0);
        g_autofree char *remarks = remarks_of(result);
        g_assert_nonnull(strstr(remarks, cases[i].note));
        g_assert_null(strstr(remarks, "Set a longer"));
        g_assert_cmpfloat(metric_value(result, "overloaded_nodes"), ==, cases[i].overloaded);
        g_assert_cmpfloat(metric_value(result, "overflowing_nodes"), ==, cases[i].overflowing);
        if (strstr(cases[i].text, "[nodes one]"))
            g_assert_cmpfloat(metric_value(result, "overloaded_nodes[nodes.one]"), ==, cases[i].overloaded);
    }
}

static void a_queue_that_passes_is_no_overload(void)
{
    static const char *const texts[] = {
        TREE("upload = 6.5 Mbit/s", ""),
        TREE("upload = 10 Mbit/s", "") "[failure gc]\nkind = pause\nnodes = 1\nat = 3 s\nuntil = 5 s\n",
        TREE("upload = 10 Mbit/s",
             "") "[workload burst]\nkind = publish\nsize = 12.5 kB\ninterval = 1 ms\nstart = 4 s\n",
        TREE("upload = 10 Mbit/s", OVER) "[failure cut]\nkind = partition\nat = 3 s\n",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(RunResult) result = run_text(texts[i], 0);
        g_assert_false(overload_of_result(result));
        g_assert_cmpfloat(metric_value(result, "overloaded_nodes"), ==, 0);
    }
}

/* A burst of 60 publications on top of 200 raises the use of an uplink from 6 / 6.5 to 120 %, all at the beginning. */
static void a_use_above_all_is_noted(void)
{
    g_autoptr(RunResult) result = run_text(
        TREE("", "") NODE_2(
            "network.upload = 6.5 Mbit/s") "[workload burst]\n"
                                           "kind = publish\nsize = 12.5 kB\ninterval = 1 ms\npublications = 60\n",
        0);
    g_autofree char *remarks = remarks_of(result);
    g_assert_nonnull(strstr(remarks, "but its uplink has 6.5 Mbit/s (utilization 120 %)"));
}

static void no_advice_of_a_larger_store(void)
{
    g_autoptr(RunResult) result = run_text(
        "[scenario]\ndrain = 3 s\n[network]\nlatency = uniform(10 ms, 50 ms)\nupload = 20 Mbit/s\n[overlay]\n"
        "kind = random-regular\ndegree = 6\nnodes = 50\n[protocol]\nkind = mesh-pull\n[nodes src]\nmembers = 0..0\n"
        "network.upload = 1.5 Mbit/s\n[workload stream]\nkind = publish\nsize = 12.5 kB\ninterval = 50 ms\n"
        "publications = 600\nstart = 1 s\n",
        0);
    g_autofree char *remarks = remarks_of(result);
    g_assert_nonnull(strstr(remarks, "the uplink of node 0"));
    g_assert_null(strstr(remarks, "Set a l"));
}

/* One publication has no quarters; what still waits counts as sent, and the use tells how much that is. */
static void short_runs_and_long_queues(void)
{
#define STAR \
    "[scenario]\nduration = 10 s\n[network]\nlatency = 20 ms\nupload = 8 Mbit/s\n[overlay]\nkind = star\n" \
    "nodes = 101\n[protocol]\nkind = tree\n[workload stream]\nkind = publish\nsize = 10 kB\ninterval = 100 ms\n"
    g_autoptr(RunResult) one = run_text(STAR "publications = 1\n", 0), all = run_text(STAR "publications = 100\n", 0);
    g_assert_null(metric_row(one, "upload_use_max"));
    g_assert_null(metric_row(one, "overloaded_nodes"));
    g_autofree char *remarks = remarks_of(all);
    assert_near(metric_value(all, "upload_use_max"), 10, 1e-9);
    g_assert_nonnull(strstr(remarks, "node 0 needs 80 Mbit/s, but its uplink has 8 Mbit/s."));
}

/* Nodes 0 to 19 are site 0.  They are the parents of all 20 nodes of site 1. */
static void links_and_sites_are_named(void)
{
#define LINK(rate) "[link 0-1]\nbandwidth = " rate "\n"
    static const struct {
        const char *text, *note;
        double overloaded, overflowing;
    } cases[] = {
        { TREE("", "") LINK("1 Mbit/s"), "node 0 needs 2 Mbit/s, but [link 0-1] has 1 Mbit/s.", 1, 0 },
        { TREE("upload = 10 Mbit/s", "") LINK("1.5 Mbit/s"), "but [link 0-1] has 1.5 Mbit/s.", 1, 0 },
        { TREE("", OVER) LINK("1 Mbit/s"), "but [link 0-1] has 1 Mbit/s.", 1, 0 },
        { TREE("", "") LINK("2.1 Mbit/s"), NULL, 0, 0 },
        { TREE("sites = 2\nsite-upload = 30 Mbit/s", ""), "site 0 needs 40 Mbit/s, but its uplink has 30", 20, 0 },
        { TREE("sites = 2\nsite-upload = 30 Mbit/s", OVER), "site 0 needs 42.3 Mbit/s, but its uplink", 20, 0 },
        { TREE("sites = 2\nsite-download = 30 Mbit/s", ""), "site 1 needs 40 Mbit/s, but its downlink", 20, 0 },
        { TREE("sites = 2\nsite-upload = 30 Mbit/s\nsite-queue = 300 kB", ""), "drops 25 %.", 0, 20 },
        { TREE("sites = 2\nsite-upload = 42 Mbit/s", ""), NULL, 0, 0 },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(RunResult) result = run_text(cases[i].text, 0);
        g_autofree char *remarks = remarks_of(result);
        if (cases[i].note)
            g_assert_nonnull(strstr(remarks, cases[i].note));
        else
            g_assert_null(strstr(remarks, "Mbit/s"));

        g_assert_cmpfloat(metric_value(result, "overloaded_nodes"), ==, cases[i].overloaded);
        g_assert_cmpfloat(metric_value(result, "overflowing_nodes"), ==, cases[i].overflowing);
    }
}

static void copies_in_packets_and_segments(void)
{
    g_autoptr(RunResult) coded = run_text(TREE("", "") "packets = 12\nneeded = 10\n", 0);
    assert_near(metric_value(coded, "copies_per_delivery"), 1.2, 1e-9);
    assert_near(metric_value(coded, "bytes_per_byte"), 1.2, 1e-9);
    /* Each segment is sent 1 / (1 - loss) times. */
    g_autoptr(RunResult) lossy = run_text(TREE("loss = 2 %", OVER) "[scenario]\ndrain = 60 s\n", 0);
    assert_near(metric_value(lossy, "copies_per_delivery"), 1 / 0.98, 0.003);
    assert_near(metric_value(lossy, "bytes_per_byte"), WIRE / 0.98, 0.003);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/use/uses_of_a_tree", uses_of_a_tree);
    g_test_add_func("/use/the_overloaded_node_is_named", the_overloaded_node_is_named);
    g_test_add_func("/use/a_queue_that_passes_is_no_overload", a_queue_that_passes_is_no_overload);
    g_test_add_func("/use/a_use_above_all_is_noted", a_use_above_all_is_noted);
    g_test_add_func("/use/no_advice_of_a_larger_store", no_advice_of_a_larger_store);
    g_test_add_func("/use/short_runs_and_long_queues", short_runs_and_long_queues);
    g_test_add_func("/use/copies_in_packets_and_segments", copies_in_packets_and_segments);
    g_test_add_func("/use/links_and_sites_are_named", links_and_sites_are_named);
    return g_test_run();
}
