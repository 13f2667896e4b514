/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The functions that send to several neighbors at once reach exactly the chosen neighbors. */
#include "run_text.h"

enum { NODES = 100, SOME = 1, FIRST = 2, SECOND = 3, KINDS, EXCEPT = 70 };

static const uint32_t some[] = { 98, 0, 64, 7 };
static uint32_t received[KINDS][NODES];

static bool gets_second(uint32_t neighbor) { return neighbor % 3 == 0; }

/* Only node 0 publishes.  Its neighbor number i is node i + 1. */
static void publish(Node *self, const Message *publication)
{
    const Message one = message_list(SOME, 0, 10, NULL, 0);
    const Message two[2] = { message_list(FIRST, 0, 10, NULL, 0), message_list(SECOND, 0, 10, NULL, 0) };
    uint64_t second[2] = { 0, 0 };
    for (uint32_t i = 0; i < NODES - 1; i++) second[i / 64] |= (uint64_t)gets_second(i) << i % 64;
    node_send_some(self, some, G_N_ELEMENTS(some), &one);
    node_send_some(self, NULL, 0, &one);
    node_send_either(self, EXCEPT, second, two);
}

static void receive(Node *self, NodeId from, const Message *message) { received[message->kind][node_id(self)]++; }

static const Protocol probe = { .variant = { .name = "probe" }, .publish = publish, .receive = receive };

static void check_run(const char *overlay, const char *network)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = 1 s\n[network]\nlatency = 10 ms\n%s\n[overlay]\nkind = %s\nnodes = %d\n"
        "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\n", network, overlay, NODES);
    g_autoptr(Plan) plan = plan_text(text);
    memset(received, 0, sizeof received);
    plan->scenarios[0]->protocol.variant = &probe.variant;
    g_autoptr(RunResult) result = run_plan(plan, 0, true);
    for (NodeId v = 1; v < NODES; v++) {
        g_assert_cmpuint(received[SOME][v], ==, v == 99 || v == 1 || v == 65 || v == 8);
        g_assert_cmpuint(received[FIRST][v], ==, v != EXCEPT && !gets_second(v - 1));
        g_assert_cmpuint(received[SECOND][v], ==, v != EXCEPT && gets_second(v - 1));
    }
    g_assert_cmpfloat(metric_value(result, "messages"), ==, G_N_ELEMENTS(some) + NODES - 2);
}

static void over_stored_links(void) { check_run("star", ""); }
static void over_a_complete_overlay(void) { check_run("complete", ""); }
static void through_queues(void) { check_run("star", "upload = 1 Mbit/s"); }

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/send/over_stored_links", over_stored_links);
    g_test_add_func("/send/over_a_complete_overlay", over_a_complete_overlay);
    g_test_add_func("/send/through_queues", through_queues);
    return g_test_run();
}
