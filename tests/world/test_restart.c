/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A restarted node has no publications, also if no message carries them any more. */
#include "run_text.h"

/* A protocol that sends to neighbors only.  Five seconds after its start each node checks whether it has
 * publication 0.  Five seconds later node 0 sends it to node 1 again. */
static int has[4][2];           /* per node: how often it did not have it, and had it */
static int fresh[4];            /* per node: how often it received it as new */

static void start(Node *self) { (void)node_after(self, 5 * SIM_S, 0); }
static void publish(Node *self, const Message *publication) { node_send_neighbors(self, NODE_NONE, publication); }

static void receive(Node *self, NodeId from, const Message *message)
{
    (void)from;
    fresh[node_id(self)] += node_deliver(self, message);
}

static void timer(Node *self, uint32_t tag)
{
    Message again = { .publication = 0, .size = 10, .flags = MESSAGE_PAYLOAD };
    has[node_id(self)][node_has(self, 0)]++;
    if (tag == 0 && node_id(self) == 0) (void)node_after(self, 5 * SIM_S, 1);
    if (tag == 1) node_send(self, 1, &again);
}

static const Protocol probe = {
    .variant = { .name = "probe" }, .start = start, .publish = publish, .receive = receive, .timer = timer,
};

/* Node 0 of a star publishes at 0 s.  Node 1 is down from 3 s to 4 s. */
static RunResult *run(const char *more)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nsettle = 0 s\nduration = 20 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = star\nnodes = 4\n[protocol]\nkind = flood\n"
        "[workload w]\nkind = publish\npublications = 1\n[failure f]\nkind = crash\nnodes = 1\nat = 3 s\nrecover-after = 1 s\n%s", more);
    g_autoptr(Plan) plan = plan_text(text);
    memset(has, 0, sizeof has);
    memset(fresh, 0, sizeof fresh);
    plan->scenarios[0]->protocol.variant = &probe.variant;
    return run_plan(plan, 0, true);
}

static void a_restart_affects_publications_not_in_use(void)
{
    g_autoptr(RunResult) result = run("[failure late]\nkind = crash\nnodes = 3\nat = 18 s\n");
    g_assert_cmpint(has[2][1], ==, 1);                  /* it was never down */
    g_assert_cmpint(has[1][0], ==, 1);                  /* checked at 9 s, after the restart at 4 s */
    g_assert_cmpint(has[1][1], ==, 0);
    g_assert_cmpint(fresh[1], ==, 2);                   /* at 10 ms, and again at 10 s after its restart */
    g_assert_cmpint(fresh[2], ==, 1);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 3);       /* counted once */
}

static void a_restart_affects_publications_in_use(void)
{
    /* A slow message to node 2 keeps the publication in use while node 1 restarts. */
    g_autoptr(RunResult) result = run("[failure slow]\nkind = slow\nnodes = 2\nfactor = 1000\n[failure late]\nkind = crash\nnodes = 3\nat = 18 s\n");
    g_assert_cmpint(has[1][0], ==, 1);
    g_assert_cmpint(fresh[1], ==, 2);
    g_assert_cmpint(fresh[2], ==, 1);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/restart/a_restart_affects_publications_not_in_use", a_restart_affects_publications_not_in_use);
    g_test_add_func("/restart/a_restart_affects_publications_in_use", a_restart_affects_publications_in_use);
    return g_test_run();
}
