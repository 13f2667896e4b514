/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The shared links of sites, against values computed by hand. */
#include "run_text.h"
#include "world/threads.h"

/* Node 0 sends to node 1 in its own site, and to nodes 2 and 3 in the other.  The text ends in [network]. */
#define STAR(protocol, workload) \
    "[overlay]\nkind = star\nnodes = 4\n[protocol]\nkind = flood\n" protocol "[workload w]\nkind = publish\n" workload \
    "[network]\nlatency = 10 ms\naccess = 1 ms\nsites = 2\n"

/* 10 ms on a link of 1 Mbit/s. */
#define ONE_DATAGRAM STAR("", "publications = 1\nsize = 1250 B\nstart = 1 s\n")

#define MESH(protocol) \
    "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 60\n[protocol]\nkind = flood\n" protocol \
    "[workload w]\nkind = publish\npublications = 5\ninterval = 100 ms\nsize = 20 kB\n" \
    "[failure c]\nkind = churn\nsession = exponential(2 s)\ndowntime = 300 ms\nspare = source\n" \
    "[network]\nlatency = uniform(10 ms, 30 ms)\naccess = uniform(1 ms, 2 ms)\nloss = 2 %\nupload = 50 Mbit/s\n"

static double value_of(const char *text, const char *metric)
{
    g_autoptr(RunResult) result = run_text(text, 0);
    return metric_value(result, metric);
}

static void datagrams_queue_at_each_link(void)
{
    static const struct {
        const char *text;
        double second, third; /* ms; node 1 is reached after 2 ms */
    } cases[] = {
        { ONE_DATAGRAM, 12, 12 },
        { ONE_DATAGRAM "site-upload = 1 Mbit/s\n", 22, 32 },
        { ONE_DATAGRAM "site-download = 1 Mbit/s\n", 22, 32 },
        { ONE_DATAGRAM "site-upload = 1 Mbit/s\nsite-download = 500 kbit/s\n", 42, 62 },
        { ONE_DATAGRAM "[nodes far]\nmembers = place(1)\nnetwork.site-download = 1 Mbit/s\n", 22, 32 },
        { ONE_DATAGRAM "[nodes far]\nmembers = place(1)\nnetwork.site-upload = 1 Mbit/s\n", 12, 12 },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(RunResult) result = run_text(cases[i].text, 0);
        double mean = (2 + cases[i].second + cases[i].third) / 3;
        g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_mean_ms"), mean, 1e-9);
        g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, cases[i].third);
        g_assert_cmpfloat(metric_value(result, "site_bytes"), ==, 2500);
    }
}

static void a_full_queue_drops(void)
{
    g_assert_cmpfloat(value_of(ONE_DATAGRAM "site-upload = 1 Mbit/s\nsite-queue = 1250 B\n", "deliveries"), ==, 3);

    g_autoptr(RunResult) result = run_text(ONE_DATAGRAM "site-upload = 1 Mbit/s\nsite-queue = 1249 B\n", 0);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "dropped_queue_full"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "in_flight"), ==, 0);
}

/* The links of HyParView are connections.  The queue has room for one of the ten publications. */
static void a_full_queue_keeps_messages_of_connections(void)
{
    g_autoptr(RunResult) result =
        run_text("[network]\nlatency = 10 ms\nsites = 2\nsite-upload = 1 Mbit/s\nsite-queue = 1250 B\n"
                 "[overlay]\nkind = hyparview\nnodes = 2\n[protocol]\nkind = flood\n"
                 "[workload w]\nkind = publish\npublications = 10\ninterval = 0 s\nsize = 1250 B\nstart = 20 s\n",
                 0);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 10);
    g_assert_cmpfloat(metric_value(result, "dropped_queue_full"), ==, 0);
}

/* A datagram needs 10 ms / u, with u uniform from 1 to 2.  The mean is 10 ln 2 ms, with a standard error of 0.07 ms. */
static void each_site_draws_its_bandwidth(void)
{
    g_autoptr(RunResult) result =
        run_text("[network]\nlatency = 1 ms\nsites = 401\nsite-download = uniform(1 Mbit/s, 2 Mbit/s)\n"
                 "[overlay]\nkind = star\nnodes = 401\n[protocol]\nkind = flood\n"
                 "[workload w]\nkind = publish\npublications = 1\nsize = 1250 B\n",
                 0);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_mean_ms"), 1 + 10 * G_LN2, 0.25);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_max_ms"), 1 + 10, 0.25);
}

static void waiting_messages_are_in_flight(void)
{
    g_assert_cmpfloat(value_of(ONE_DATAGRAM "site-upload = 1 bit/s\nsite-download = 1 bit/s\n", "in_flight"), ==, 2);
}

/* The source crashes while its copies wait, and so does the first node of the other site. */
static void links_outlive_the_first_nodes(void)
{
    g_autoptr(RunResult) result = run_text(ONE_DATAGRAM "site-upload = 1 Mbit/s\nsite-download = 1 Mbit/s\n"
                                                        "[failure f]\nkind = crash\nnodes = 0, 2\nat = 1000.5 ms\n",
                                           0);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, 42);
}

#define STREAM "size = 14480 B\nrate = 1 Mbit/s\nduration = 10 s\n"
#define RATES "site-upload = 1 Mbit/s\nsite-download = 4 Mbit/s\n"

static void utilization_is_the_offered_load(void)
{
    g_autoptr(RunResult) datagrams = run_text(STAR("", STREAM) RATES, 0);
    g_assert_cmpfloat_with_epsilon(metric_value(datagrams, "site_upload_use_max"), 2, 1e-6);
    g_assert_cmpfloat_with_epsilon(metric_value(datagrams, "site_download_use_max"), 0.25, 0.01);

    double wire = (1448.0 + 80) / 1448;
    g_autoptr(RunResult) connections = run_text(STAR("over = connection\n", STREAM) RATES, 0);
    g_assert_cmpfloat_with_epsilon(metric_value(connections, "site_upload_use_max"), 2 * wire, 1e-6);
    g_assert_cmpfloat_with_epsilon(metric_value(connections, "site_download_use_max"), 0.5 * wire, 1e-6);
}

/* The downlink is saturated too, but it gets no more than it can carry, so no queue grows. */
static void an_overflowing_uplink_is_no_growing_backlog(void)
{
    g_autoptr(RunResult) result = run_text(
        STAR(
            "",
            "size = 1250 B\nrate = 8 Mbit/s\nduration = 4 s\n") "site-upload = 1 Mbit/s\nsite-download = 1 Mbit/s\nsite-queue = 5 kB\n",
        0);
    g_assert_cmpfloat(metric_value(result, "overflowing_nodes"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "overloaded_nodes"), ==, 0);
}

/* Two transfers of 1,000 segments need 2,445 ms together.  With equal shares, both end then. */
static void connections_share_equally(void)
{
    g_autoptr(RunResult) result =
        run_text(STAR("over = connection\n",
                      "publications = 1\nsize = 1448 kB\n") "site-upload = 10 Mbit/s\n[nodes far]\nmembers = 2..3\n",
                 0);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_max_ms"), 2445 + 12, 25);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_mean_ms[nodes.far]"), 2445 + 12, 50);
}

/* When the sender crashes, just its window is still delivered.  This one begins at twice the bandwidth-delay product,
 * and would grow with every acknowledgement, by 2.5 MB in 2 s.  A reduced window keeps at most about as much in the
 * queue as the path holds: 30 kB, or three of these messages. */
static void a_full_link_shrinks_the_window(void)
{
    static const char *const keys[] = { "site-upload", "site-download" };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        g_autofree char *text = g_strdup_printf(
            "[network]\nlatency = 12 ms\nsites = 2\n%s = 10 Mbit/s\n[overlay]\nkind = chain\nnodes = 2\n"
            "[protocol]\nkind = flood\nover = connection\nover-start = warm\n"
            "[workload w]\nkind = publish\npublications = 1000\ninterval = 0 s\nsize = 10136 B\nstart = 0 s\n"
            "[failure f]\nkind = crash\nnodes = 0\nat = 2 s\n",
            keys[i]);
        double until_crash = 2 * 10e6 / 8 / (7 * 1528);
        double after_crash = value_of(text, "deliveries") - until_crash;
        g_assert_cmpfloat(after_crash, >, 0);
        g_assert_cmpfloat(after_crash, <, 7);
    }
}

static void assert_equal_rows(RunResult *one, RunResult *other)
{
    g_autofree char *first = result_rows(one);
    g_autofree char *second = result_rows(other);
    g_assert_cmpstr(first, ==, second);
    result_free(one);
    result_free(other);
}

#define FAST "site-upload = 1000000 Gbit/s\nsite-download = 1000000 Gbit/s\n"

static void very_fast_links_change_nothing(void)
{
    assert_equal_rows(run_text(MESH("") "sites = 5\n", 0), run_text(MESH("") "sites = 5\n" FAST, 0));
    assert_equal_rows(run_text(MESH("over = connection\n") "sites = 5\n", 0),
                      run_text(MESH("over = connection\n") "sites = 5\n" FAST, 0));
}

static void threads_change_nothing(void)
{
    static const char *const texts[] = { MESH("") "sites = 5\n", MESH("over = connection\n") "sites = 5\n",
                                         MESH("") "sites = 5\nsite-upload = 20 Mbit/s\n" };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        RunResult *parallel = run_threads(texts[i], 0, 3);
        g_assert_cmpint(parallel->one_thread != NULL, ==, strstr(texts[i], "site-upload") != NULL);
        assert_equal_rows(run_text(texts[i], 0), parallel);
    }
}

#define ALONE "sites = 60\nheader = 30 B\n[scenario]\nwarmup = 1 ms\n[failure m]\nkind = mute\nfraction = 10 %\n"

/* This includes retransmitted, withheld and waiting messages. */
static void with_one_node_per_site_all_bytes_cross(void)
{
    static const char *const texts[] = { MESH("") ALONE, MESH("over = connection\n") "site-upload = 1 Mbit/s\n" ALONE,
                                         MESH("over = stream\n") "site-download = 10 Mbit/s\n" ALONE };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(RunResult) result = run_text(texts[i], 0);
        g_assert_cmpfloat(metric_value(result, "bytes"), >, 0);
        g_assert_cmpfloat(metric_value(result, "site_bytes"), ==, metric_value(result, "bytes"));
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    g_test_add_func("/site-links/datagrams", datagrams_queue_at_each_link);
    g_test_add_func("/site-links/tail-drop", a_full_queue_drops);
    g_test_add_func("/site-links/no-drop", a_full_queue_keeps_messages_of_connections);
    g_test_add_func("/site-links/drawn-bandwidth", each_site_draws_its_bandwidth);
    g_test_add_func("/site-links/in-flight", waiting_messages_are_in_flight);
    g_test_add_func("/site-links/first-nodes", links_outlive_the_first_nodes);
    g_test_add_func("/site-links/utilization", utilization_is_the_offered_load);
    g_test_add_func("/site-links/overflow", an_overflowing_uplink_is_no_growing_backlog);
    g_test_add_func("/site-links/equal-shares", connections_share_equally);
    g_test_add_func("/site-links/window", a_full_link_shrinks_the_window);
    g_test_add_func("/site-links/very-fast", very_fast_links_change_nothing);
    g_test_add_func("/site-links/threads", threads_change_nothing);
    g_test_add_func("/site-links/all-bytes", with_one_node_per_site_all_bytes_cross);
    return g_test_run();
}
