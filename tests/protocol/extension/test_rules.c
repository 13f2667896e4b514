/* SPDX-License-Identifier: GPL-3.0-or-later */
/* GossipSub calls the rules of an extension. */
#include "protocol/extensible.h"
#include "protocol/gossipsub.h"
#include "run_text.h"

enum { DUPLICATES_SEEN };

static const MetricName counters[] = { { .name = "duplicates_seen", .unit = "", .help = "calls of the rule" },
                                       METRIC_END };

static void forward_upward(Node *self, const Message *publication, NodeId from, NodeId *peers, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (peers[i] > node_id(self))
            gossipsub_push(self, peers[i], publication->publication);
}

static void count_duplicate(Node *self, const Message *publication, NodeId from)
{
    node_counter_add(self, DUPLICATES_SEEN, 1);
}

static const Protocol upward = { .variant = { .name = "upward" }, .counters = counters };
EXTENDS_GOSSIPSUB(upward, .forward = forward_upward, .duplicate = count_duplicate)

/* Each of the six links carries one copy, and three of these are the first at their node.  GossipSub alone sends nine. */
static void the_rules_forward_and_see_each_duplicate(void)
{
    g_autoptr(RunResult) result = run_text("[network]\nlatency = 10 ms\n[overlay]\nkind = complete\nnodes = 4\n"
                                           "[protocol]\nkind = upward\n"
                                           "[workload w]\nkind = publish\nsource = 0\npublications = 1\nsize = 100 B\n",
                                           0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 6);
    g_assert_cmpfloat(metric_value(result, "duplicates_seen"), ==, 3);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_assert_true(registry_add("protocol", extension_join(&upward.variant, NULL), NULL));
    g_test_add_func("/rules/the_rules_forward_and_see_each_duplicate", the_rules_forward_and_see_each_duplicate);
    return g_test_run();
}
