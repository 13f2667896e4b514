/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Limits of deployed gossip: bytes per round, nodes that forget, bursts, and the settings of failure detectors. */
#include "model/sections.h"

#define ADD(name) g_test_add_func("/gossip_limits/" #name, name)

static G_GNUC_PRINTF(1, 2) RunResult *run_format(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    return run_text(text, 0);
}

/* Each node sends each publication 12 times, in messages of at most 6.  It sends 15 messages per second, so 500
 * publications keep it busy for 500 * 12 / 90 = 67 s.  An independent script gave 25 s for the 99th percentile with 300
 * nodes; it hardly depends on their number. */
static void a_limited_round_makes_a_burst_wait(void)
{
    g_autoptr(RunResult) result = run_text(
        "[scenario]\nduration = 90 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = complete\nnodes = 100\n[protocol]\n"
        "kind = gossip\nfanout = 3\ninfect = forever\ninterval = 200 ms\nrounds = 4\nround-bytes = 1399 B\n"
        "[workload w]\nkind = publish\nsource = random\npublications = 500\ninterval = 5 ms\nsize = 200 B\n",
        0);
    double have = metric_value(result, "deliveries") + 500;
    g_assert_cmpfloat(metric_value(result, "duplicates") + have - 500, ==, 12 * have);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), >=, 2 * have);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), <, 2.03 * have);
    g_assert_cmpfloat(metric_value(result, "latency_p99_ms"), >, 15000);
    g_assert_cmpfloat(metric_value(result, "latency_p99_ms"), <, 35000);
}

/* Node 1 asks once per second, and gets two of the ten publications each time. */
static void a_limited_round_limits_the_answer_to_a_pull(void)
{
    g_autoptr(RunResult) result = run_text(
        "[scenario]\nduration = 9 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\n"
        "kind = gossip\nmode = pull\nclock = synchronous\nround-bytes = 2500 B\n"
        "[workload w]\nkind = publish\nstart = 500 ms\ninterval = 0 s\n",
        0);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 5);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_max_ms"), 4502, 1e-6);
}

/* Node 0 has 100,000 publications of 600 B, and one older one of 300 B.  Each round carries the newest large one that
 * was never sent, and the first also the small one, which alone fits behind it.  The backlog must not be searched in
 * each of the 20,000 rounds: this would take minutes. */
static void a_round_takes_what_fits_from_a_long_backlog(void)
{
    g_autoptr(RunResult) result = run_text(
        "[scenario]\nduration = 20000.5 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\n"
        "kind = gossip\ninfect = forever\nclock = synchronous\nfanout = 1\nrounds = 1\nround-bytes = 1 kB\n"
        "keep = 1000000\n[workload small]\nkind = publish\npublications = 1\nstart = 100 ms\nsize = 300 B\n"
        "[workload large]\nkind = publish\npublications = 100000\nstart = 200 ms\ninterval = 1 us\nsize = 600 B\n",
        0);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_max_ms[workload.small]"), 901, 1e-6);
    g_assert_cmpfloat(metric_value(result, "deliveries[workload.large]"), ==, 20000);
}

/* In a ring of 5 with 1 s per hop, the two copies cross between nodes 2 and 3.  Nodes that forget within 1 s send them
 * on, so two nodes deliver again at 3 s and at 4 s.  At 5 s both copies meet at node 0, and one circles on until 20 s. */
static void a_forgotten_publication_circles(void)
{
    static const struct {
        const char *memory;
        double repeats;
    } rows[] = { { "900 ms", 2 + 2 + 16 }, { "1100 ms", 0 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run_format(
            "[scenario]\nduration = 20500 ms\n[network]\nlatency = 1 s\n[overlay]\nkind = ring\nnodes = 5\n[protocol]\n"
            "kind = flood\nforget-after = %s\n[workload w]\nkind = publish\npublications = 1\n",
            rows[i].memory);
        g_assert_cmpfloat(metric_value(result, "repeated_deliveries"), ==, rows[i].repeats);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 4);
        g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, 2000);
    }
}

static const char *const forgetful[] = {
    "flood",
    "gossip\nfanout = 6",
    "gossip\nfanout = 6\ninfect = forever\nrounds = 2\nround-bytes = 3 kB",
    "gossipsub\npreset = js\nover = connection",
    "gossipsub\npreset = go\nvalidation = 20 ms\nmcache-len = 60",
};

static RunResult *with_slow_nodes(const char *protocol, const char *memory)
{
    return run_format("[scenario]\nduration = 300 s\n[network]\nlatency = uniform(40 ms, 60 ms)\n[overlay]\n"
                      "kind = random-regular\nnodes = 30\ndegree = 8\n[protocol]\nkind = %s\nforget-after = %s\n"
                      "[workload w]\nkind = publish\nstart = 5 s\n"
                      "[failure f]\nkind = delayer\ncount = 3\ndelay = 40 s\nspare = source\n",
                      protocol, memory);
}

/* Three nodes hold each copy for 40 s.  A memory of 30 s lets a publication return every 40 s, at least five times in
 * this run; one of 200 s changes nothing. */
static void only_a_memory_shorter_than_the_delay_repeats(void)
{
    static const char *const equal[] = { "deliveries", "duplicates", "messages", "latency_mean_ms", "hops_mean" };
    for (size_t i = 0; i < G_N_ELEMENTS(forgetful); i++) {
        g_test_message("%s", forgetful[i]);
        g_autoptr(RunResult) never = with_slow_nodes(forgetful[i], "off"),
                             late = with_slow_nodes(forgetful[i], "200 s"),
                             soon = with_slow_nodes(forgetful[i], "30 s");
        for (size_t m = 0; m < G_N_ELEMENTS(equal); m++)
            g_assert_cmpfloat(metric_value(late, equal[m]), ==, metric_value(never, equal[m]));
        g_assert_cmpfloat(metric_value(late, "repeated_deliveries"), ==, 0);
        g_assert_cmpfloat(metric_value(soon, "repeated_deliveries"), >, 4 * 290);
        g_assert_cmpfloat(metric_value(soon, "deliveries"), <=, 290);
    }
}

static void a_workload_sends_in_bursts(void)
{
    g_autoptr(RunResult) result = run_text(
        "[network]\nlatency = 1 ms\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\nkind = flood\n[workload w]\n"
        "kind = publish\nstart = 2 s\npublications = 8\ninterval = 10 ms\nburst = 3\nburst-every = 60 s\n",
        0);
    static const double times[] = { 2, 2.01, 2.02, 62, 62.01, 62.02, 122, 122.01 };
    g_assert_cmpuint(result->deliveries->len, ==, G_N_ELEMENTS(times));
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        g_assert_cmpfloat_with_epsilon((double)row->published / SIM_S, times[row->publication], 1e-9);
    }
}

#define QUEUE \
    "[network]\nlatency = 5 ms\n[overlay]\nkind = star\nnodes = 2\n[scenario]\nduration = 20 s\n" \
    "[process a]\nnode = 1\n[queue q]\nnode = 0\n[producer p]\nprocesses = a\nto = q\ncount = 100\n" \
    "arrivals = 100 ms\n"

/* Bursts begin at 0, 6, 12 and 18 s. */
static void a_producer_sends_in_bursts(void)
{
    static const Wrong rows[] = {
        { "burst = 5\n", "'burst-every' is missing" },
        { "burst-every = 5 s\n", "'burst' is missing" },
        { "burst = 50\nburst-every = 1 s\n", "takes longer" },
    };
    assert_reported(QUEUE, "burst = 7\nburst-every = 6 s\n", (Expected[]){ { "producer_sent", 28 }, { NULL, 0 } });
    assert_wrong(QUEUE, rows, G_N_ELEMENTS(rows));
}

/* 19 heartbeats in 30 s.  The scenario needs no protocol. */
static void a_heartbeat_has_a_size(void)
{
    g_autoptr(RunResult) result =
        run_text("[scenario]\nduration = 300 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = complete\nnodes = 20\n"
                 "detector = heartbeat\ndetector-period = 30 s\ndetector-size = 4300 B\n",
                 0);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "detector_bytes_per_node_s"), 19 * 4300 / 30.0, 1);
}

/* Without a suspicion, the verdict comes when the probe has failed. */
static void a_suspicion_can_be_a_duration(void)
{
    static const char *const lengths[] = { "0", "7200 ms", "29.5 s" };
    static const double later_ms[] = { 0, 7200, 29500 };
    double first = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(lengths); i++) {
        g_autoptr(RunResult) result = run_format(
            "[scenario]\nduration = 150 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = complete\nnodes = 30\n"
            "detector = swim\ndetector-period = 5 s\ndetector-timeout = 2 s\ndetector-suspicion = %s\n"
            "[failure f]\nkind = crash\nnodes = 7\nat = 60 s\n",
            lengths[i]);
        if (!i)
            first = metric_value(result, "detection_first_ms");
        g_assert_cmpfloat_with_epsilon(metric_value(result, "detection_first_ms"), first + later_ms[i], 1e-6);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(a_limited_round_makes_a_burst_wait);
    ADD(a_limited_round_limits_the_answer_to_a_pull);
    ADD(a_round_takes_what_fits_from_a_long_backlog);
    ADD(a_forgotten_publication_circles);
    ADD(only_a_memory_shorter_than_the_delay_repeats);
    ADD(a_workload_sends_in_bursts);
    ADD(a_producer_sends_in_bursts);
    ADD(a_heartbeat_has_a_size);
    ADD(a_suspicion_can_be_a_duration);
    return g_test_run();
}
