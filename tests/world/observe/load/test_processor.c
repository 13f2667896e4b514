/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The processor of a node, against the formulas of queues and against times computed by hand. */
#include "run_text.h"

#define CHAIN(nodes, network, protocol) \
    "[network]\nlatency = 10 ms\n" network "\n[overlay]\nkind = chain\nnodes = " nodes \
    "\n[protocol]\nkind = flood\n" protocol "\n[workload w]\nkind = publish\n"

/* Pollaczek and Khinchine: with the use u and the constant time s, a message waits u s / (2 (1 - u)) on average. */
static void an_md1_queue(void)
{
    static const char *const texts[] = {
        CHAIN("2", "processing = 6 ms", "") "interval = exponential(10 ms)\npublications = 60000\n",
        CHAIN("2", "send-processing = 6 ms", "") "interval = exponential(10 ms)\npublications = 60000\n",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(RunResult) result = run_text(texts[i], 0);
        double wait = 0.6 * 6 / (2 * (1 - 0.6));
        g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_mean_ms") - 10 - 6, wait, 0.05 * wait);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "processor_use_max"), 0.6, 0.01);
    }
}

static void the_last_of_415_copies(void)
{
    g_autoptr(RunResult) result = run_text(
        "[network]\nlatency = 10 ms\nsend-processing = 4 ms\n[overlay]\n"
        "kind = complete\nnodes = 416\n[protocol]\nkind = unicast\n[workload w]\nkind = publish\npublications = 1\n",
        0);
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, 415 * 4 + 10);
}

/* Two publications reach node 1 at 10 and 11 ms.  It processes them until 15 and 20, and sends them until 23 and 26. */
static void sending_and_receiving_take_turns(void)
{
    g_autoptr(RunResult) result =
        run_text(CHAIN("3", "", "") "publications = 2\ninterval = 1 ms\n[nodes relay]\n"
                                    "members = 1..1\nnetwork.processing = 5 ms\nnetwork.send-processing = 3 ms\n",
                 0);
    g_assert_cmpfloat(metric_value(result, "latency_mean_ms[nodes.relay]"), ==, (15 + 19) / 2.);
    g_assert_cmpfloat(metric_value(result, "latency_mean_ms[nodes.others]"), ==, (33 + 35) / 2.);
}

/* While 300 messages arrive in 299 ms, 59 are finished.  Then one is being processed, and 32 wait. */
static void a_full_queue_drops(void)
{
    static const char *const texts[] = {
        CHAIN("2", "processing = 5 ms\nprocessing-queue = 32", "") "publications = 300\ninterval = 1 ms\n",
        CHAIN("2", "processing = 5 ms\nprocessing-queue = 32",
              "over = connection\nover-start = warm") "publications = 300\ninterval = 1 ms\n",
        CHAIN("2", "processing = 5 ms", "") "publications = 300\ninterval = 1 ms\n[nodes small]\nmembers = 1..1\n"
                                            "network.processing-queue = 32\n",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(RunResult) result = run_text(texts[i], 0);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 59 + 1 + 32);
        g_assert_cmpfloat(metric_value(result, "dropped_queue_full"), ==, 300 - 92);
    }
}

/* Of ten messages that need 100 ms each, the source sends four before it crashes. */
static void a_crash_loses_what_waits(void)
{
    g_autoptr(RunResult) result =
        run_text(CHAIN("2", "send-processing = 100 ms", "") "publications = 10\ninterval = 1 ms\n"
                                                            "[failure source]\nkind = crash\nnodes = 0\nat = 450 ms\n",
                 0);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 4);
    g_assert_cmpfloat(metric_value(result, "dropped_node_down"), ==, 6);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/processor/an_md1_queue", an_md1_queue);
    g_test_add_func("/processor/the_last_of_415_copies", the_last_of_415_copies);
    g_test_add_func("/processor/sending_and_receiving_take_turns", sending_and_receiving_take_turns);
    g_test_add_func("/processor/a_full_queue_drops", a_full_queue_drops);
    g_test_add_func("/processor/a_crash_loses_what_waits", a_crash_loses_what_waits);
    return g_test_run();
}
