/* SPDX-License-Identifier: GPL-3.0-or-later */
/* node_has() knows the receivers of a publication whose memory was freed. */
#include "run_text.h"

/* A protocol whose source sends to all nodes but one.  Long after that, each node checks whether it has the
 * publication. */
static NodeId left_out;
static uint32_t checked;

static void start(Node *self)
{
    (void)node_after(self, 5 * SIM_S, 0);
}

static void publish(Node *self, const Message *publication)
{
    node_send_neighbors(self, left_out, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    (void)node_deliver(self, message);
}

static void timer(Node *self, uint32_t tag)
{
    g_assert_cmpint(node_has(self, 0), ==, node_id(self) != left_out);
    checked++;
}

static const Protocol probe = {
    .variant = { .name = "probe" },
    .start = start,
    .publish = publish,
    .receive = receive,
    .timer = timer,
};

/* The sets of receivers have words of 64 bits.  The missing node is in a full word, in a partial one, or in none. */
static void only_the_node_that_was_left_out_lacks_it(void)
{
    static const struct {
        uint32_t nodes;
        NodeId left_out;
    } cases[] = { { 5, 4 }, { 64, 63 }, { 65, 1 }, { 65, 64 }, { 128, 1 }, { 128, 127 }, { 130, NODE_NONE } };

    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *text =
            g_strdup_printf("[scenario]\nsettle = 0 s\nduration = 10 s\n[network]\nlatency = 10 ms\n"
                            "[overlay]\nkind = star\nnodes = %u\n[protocol]\nkind = flood\n"
                            "[workload w]\nkind = publish\npublications = 1\n",
                            cases[i].nodes);
        g_autoptr(Plan) plan = plan_text(text);
        plan->scenarios[0]->protocol.variant = &probe.variant;
        left_out = cases[i].left_out;
        checked = 0;

        g_test_message("%u nodes, without node %u", cases[i].nodes, left_out);
        g_autoptr(RunResult) result = run_plan(plan, 0, false);
        g_assert_cmpuint(checked, ==, cases[i].nodes);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, cases[i].nodes - 1 - (left_out != NODE_NONE));
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/receivers/only_the_node_that_was_left_out_lacks_it", only_the_node_that_was_left_out_lacks_it);
    return g_test_run();
}
