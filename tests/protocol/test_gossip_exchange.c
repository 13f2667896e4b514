/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gossip with mode = anti-entropy.  See tests/validation/test_anti_entropy.c for its speed. */
#include "variant_text.h"

#define ADD(name) g_test_add_func("/anti-entropy/" #name, name)

#define COMMON \
    "[scenario];duration = 30.5 s;[record];messages = yes;[network];latency = 10 ms;[overlay];kind = complete;" \
    "nodes = 2;[protocol];kind = gossip;mode = anti-entropy;fanout = 1;[workload w];kind = publish;size = 1 kB;" \
    "publications = 1;start = 1.5 s;interval = 10 ms"

/* Node 1 never begins an exchange, so it gets only what it asks for. */
#define PASSIVE_RECEIVER ";[nodes passive];members = 1..1;protocol.fanout = 0"
#define PASSIVE_SOURCE ";[nodes passive];members = 0..0;protocol.fanout = 0"
#define SYNCHRONOUS "protocol.clock = synchronous"
#define MANY "overlay.nodes = 100;workload.w.publications = 20;workload.w.interval = 200 ms"

static TrafficRow traffic_of(const RunResult *result, const char *kind)
{
    for (guint i = 0; i < result->traffic->len; i++)
        if (g_str_equal(g_array_index(result->traffic, TrafficRow, i).kind, kind))
            return g_array_index(result->traffic, TrafficRow, i);
    return (TrafficRow){ 0 };
}

/* The publication of 1.5 s waits for the round of 2 s.  A digest and the answer take two latencies, and a want one more. */
static void an_exchange_works_in_both_directions(void)
{
    g_autoptr(RunResult) pulled = run_variant(COMMON, SYNCHRONOUS PASSIVE_SOURCE);
    g_assert_cmpfloat_with_epsilon(metric_value(pulled, "latency_max_ms"), 520, 1e-6);
    g_assert_cmpuint(traffic_of(pulled, "want").messages, ==, 0);
    g_assert_cmpfloat(metric_value(pulled, "payload_messages"), ==, 1);

    g_autoptr(RunResult) wanted = run_variant(COMMON, SYNCHRONOUS PASSIVE_RECEIVER);
    g_assert_cmpfloat_with_epsilon(metric_value(wanted, "latency_max_ms"), 530, 1e-6);
    g_assert_cmpfloat(metric_value(wanted, "payload_messages"), ==, 1);

    /* A list has 20 bytes, and 4 for each publication.  The rounds of 0 s and 1 s list nothing. */
    g_assert_cmpuint(traffic_of(wanted, "want").bytes, ==, 24);
    g_assert_cmpuint(traffic_of(wanted, "digest").messages, ==, 31);
    g_assert_cmpuint(traffic_of(wanted, "digest").bytes, ==, 31 * 20 + 29 * 4);
}

static void a_node_in_another_mode_only_answers(void)
{
    g_autoptr(RunResult) result =
        run_variant(COMMON, "protocol.clock = periodic" PASSIVE_RECEIVER ";protocol.mode = pull");
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 0);

    g_autoptr(RunResult) served =
        run_variant(COMMON, "protocol.clock = periodic" PASSIVE_SOURCE ";protocol.mode = push");
    g_assert_cmpfloat(metric_value(served, "deliveries"), ==, 1);
}

/* In a chain, a synchronous round moves a publication by one hop, although a digest arrives after the neighbor's answer. */
static void a_synchronous_round_sends_only_earlier_publications(void)
{
    g_autoptr(RunResult) result =
        run_variant(COMMON, SYNCHRONOUS ";overlay.kind = chain;overlay.nodes = 5;"
                                        "protocol.fanout = 2;network.latency = uniform(1 ms, 99 ms)");
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), >, 3500);
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), <, 3800);
}

static void a_delivery_costs_about_one_payload(void)
{
    g_autoptr(RunResult) result = run_variant(COMMON, MANY);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 20 * 99);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), <=, 1.2 * 20 * 99);
}

static void infect_and_rounds_have_no_effect(void)
{
    g_autoptr(RunResult) plain = run_variant(COMMON, MANY);
    g_autoptr(RunResult) other = run_variant(COMMON, MANY ";protocol.infect = forever;protocol.rounds = 3");
    g_autofree char *expected = result_rows(plain);
    g_autofree char *found = result_rows(other);
    g_assert_cmpstr(found, ==, expected);
}

/* Node 1 is at the hop limit, so node 2 would ask it in vain. */
static void no_node_asks_for_a_publication_beyond_its_hop_limit(void)
{
    g_autoptr(RunResult) result = run_variant(COMMON, "overlay.kind = chain;overlay.nodes = 3;protocol.hop-limit = 1;"
                                                      "workload.w.publications = 3;protocol.fanout = 2" PASSIVE_SOURCE);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 3);
    g_assert_cmpuint(traffic_of(result, "want").messages, ==, 0);
}

/* Ten publications come before the first round that can carry them. */
static void the_limits_of_pull_apply_to_both_directions(void)
{
    static const char *const directions[] = { PASSIVE_SOURCE, PASSIVE_RECEIVER };
    static const struct {
        const char *keys;
        double deliveries, messages, last_round_ms;
    } rows[] = {
        { "protocol.keep = 1000", 10, 10, 500 },
        { "protocol.keep = 3", 3, 3, 500 - 70 },
        { "protocol.round-bytes = 4 kB", 10, 3, 2500 - 80 },
        { "protocol.forget-after = 455 ms", 4, 4, 500 - 60 },
    };

    for (size_t d = 0; d < G_N_ELEMENTS(directions); d++) {
        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
            g_autofree char *changes =
                g_strconcat(SYNCHRONOUS ";workload.w.publications = 10;", rows[i].keys, directions[d], NULL);
            g_autoptr(RunResult) result = run_variant(COMMON, changes);

            /* A source forgets one more publication until the want arrives. */
            bool forgets_more = d == 1 && strstr(rows[i].keys, "forget");
            g_assert_cmpfloat(metric_value(result, "deliveries"), ==, rows[i].deliveries - forgets_more);
            g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, rows[i].messages - forgets_more);
            g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_max_ms"),
                                           rows[i].last_round_ms + 20 + 10.0 * d - 10 * forgets_more, 1e-6);
        }
    }
}

/* Each node has its own newest publication, and no room for the older one of the other. */
static void a_full_node_asks_for_no_older_publication(void)
{
    g_autoptr(RunResult) result = run_variant(COMMON, SYNCHRONOUS ";protocol.keep = 1" PASSIVE_RECEIVER
                                                                  ";[workload newer];kind = publish;source = 1;"
                                                                  "publications = 1;start = 1.6 s");
    g_assert_cmpuint(traffic_of(result, "want").messages, ==, 0);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 1);
}

static void all_are_reached_after_restarts_and_partitions(void)
{
    static const char *const troubles[] = {
        MANY ";[failure f];kind = crash;fraction = 50 %;spare = source;at = 2 s;recover-after = 10 s",
        MANY ";[failure f];kind = crash;fraction = 50 %;spare = source;at = 2 s;recover-after = 10 s;keep-state = yes",
        MANY ";[failure f];kind = partition;fraction = 50 %;at = 2 s;until = 15 s",
        MANY ";network.loss = 20 %",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(troubles); i++) {
        g_autoptr(RunResult) result = run_variant(COMMON, troubles[i]);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio_all"), ==, 1);
        assert_threads_agree(COMMON, troubles[i]);
    }
}

/* The source of a chain is in its middle.  It must fetch its publication once, and pass it to the other end. */
static void a_restarted_source_gets_its_publications_back(void)
{
    g_autoptr(RunResult) result =
        run_variant(COMMON, "overlay.kind = chain;overlay.nodes = 3;workload.w.source = 1;protocol.fanout = 2;"
                            "[failure away];kind = partition;nodes = 2;at = 0 s;until = 10 s;"
                            "[failure restart];kind = crash;nodes = 1;at = 5 s;recover-after = 1 s");
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 3);
}

/* A copy needs 5 s on the uplink.  Nine nodes ask for it in the same round. */
static void a_busy_node_ignores_wants(void)
{
    g_autoptr(RunResult) result =
        run_variant(COMMON, SYNCHRONOUS ";overlay.nodes = 10;protocol.fanout = 9;workload.w.size = 625 kB;"
                                        "[nodes source];members = 0..0;network.upload = 1 Mbit/s;"
                                        "[nodes passive];members = 1..9;protocol.fanout = 0");
    g_assert_cmpfloat(metric_value(result, "deliveries"), >, 0);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), <=, 7); /* one every 5 s, from 2 s to 30.5 s */
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD(an_exchange_works_in_both_directions);
    ADD(a_node_in_another_mode_only_answers);
    ADD(a_synchronous_round_sends_only_earlier_publications);
    ADD(a_delivery_costs_about_one_payload);
    ADD(infect_and_rounds_have_no_effect);
    ADD(no_node_asks_for_a_publication_beyond_its_hop_limit);
    ADD(the_limits_of_pull_apply_to_both_directions);
    ADD(a_full_node_asks_for_no_older_publication);
    ADD(all_are_reached_after_restarts_and_partitions);
    ADD(a_restarted_source_gets_its_publications_back);
    ADD(a_busy_node_ignores_wants);
    return g_test_run();
}
