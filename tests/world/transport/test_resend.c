/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rule for loss on connections, on the overlays that have them. */
#include "core/engine.h"
#include "run_text.h"

static RunResult *run(const char *network, const char *overlay, const char *protocol, const char *rest)
{
    g_autofree char *text = g_strdup_printf("[network]\n%s\n[overlay]\nkind = %s\n[protocol]\nkind = %s\n"
                                            "[workload w]\nkind = publish\n%s\n",
                                            network, overlay, protocol, rest);
    return run_text(text, 0);
}

static void nothing_comes_through_total_loss(void)
{
    static const char *const rows[][2] = {
        { "hyparview\nnodes = 50", "flood" },
        { "chord\nnodes = 50", "lookup" },
        { "pastry\nnodes = 50", "lookup" },
        { "kademlia\nnodes = 50", "lookup" },
        { "pastry\nnodes = 50", "scribe" },
        { "cyclon\nnodes = 50", "flood\nover = connection" },
        { "hyparview\nnodes = 50", "flood\nover = stream" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run("latency = 20 ms", rows[i][0], rows[i][1],
                                          "start = 20 s\npublications = 3\n[scenario]\nduration = 70 s\n"
                                          "[failure f]\nkind = loss\nloss = 100 %\nat = 19 s");
        g_test_message("%s", rows[i][0]);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 0);
    }
}

/* A message needs 1 / (1 - loss) attempts, so the share `loss` of all attempts is lost. */
static void loss_costs_time_and_messages(void)
{
    const char *workload = "start = 10 s\npublications = 20\n[scenario]\nties = by-number";
    g_autoptr(RunResult) clean = run("latency = 20 ms", "hyparview\nnodes = 100", "flood", workload);
    g_autoptr(RunResult) lossy =
        run("latency = 20 ms\nloss = 30 %\nconnection-timeout = 30 s", "hyparview\nnodes = 100", "flood", workload);
    g_assert_cmpfloat(metric_value(lossy, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(lossy, "latency_mean_ms"), >, 1.2 * metric_value(clean, "latency_mean_ms"));
    g_assert_cmpfloat_with_epsilon(metric_value(lossy, "dropped_loss") / metric_value(lossy, "messages"), 0.3, 0.02);
    g_assert_cmpfloat(metric_value(lossy, "retransmissions"), ==, metric_value(lossy, "dropped_loss"));
}

/* A message of 100 segments loses at least one with probability 1 - 0.99^100 = 63.4 %, and is then a round trip
 * late.  The margin is three standard deviations of 500 messages. */
static void each_segment_can_be_lost(void)
{
    g_autoptr(RunResult) result = run("latency = 20 ms\nloss = 1 %", "hyparview\nnodes = 2", "flood\nover = datagram",
                                      "start = 5 s\npublications = 500\nsize = 144800 B");
    double late = 0;
    g_assert_cmpuint(result->deliveries->len, ==, 500);
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        late += row->delivered - row->published > 20 * SIM_MS;
    }
    g_assert_cmpfloat_with_epsilon(late / 500, 0.634, 0.065);
}

static void only_a_long_partition_breaks(void)
{
    static const struct {
        const char *network, *until;
        bool breaks;
    } rows[] = {
        { "latency = 5 ms\nconnection-timeout = 30 s", "20100 ms", false },
        { "latency = 5 ms\nconnection-timeout = 30 s", "49 s", false },
        { "latency = 5 ms\nconnection-timeout = 30 s", "60 s", true },
        { "latency = 5 ms\nconnection-timeout = 2 s", "25 s", true },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *rest = g_strdup_printf(
            "start = 10 s\npublications = 60\n[failure split]\nkind = partition\nat = 20 s\nuntil = %s", rows[i].until);
        g_autoptr(RunResult) result = run(rows[i].network, "hyparview\nnodes = 20\nkeep-alive = 5 s", "flood", rest);
        g_assert_cmpint(metric_value(result, "connections_broken") > 0, ==, rows[i].breaks);
        g_assert_cmpint(metric_value(result, "delivery_ratio") < 1, ==, rows[i].breaks);
    }
}

/* Node 0 floods over a connection.  Its receiver passes the message on to a node that is not its neighbor. */
static void pass_on(Node *self, NodeId from, const Message *message)
{
    (void)node_deliver(self, message);
    for (NodeId v = 0, i = 0; message->hops == 1 && v < node_count(self); v++) {
        if (i < node_degree(self) && node_neighbor(self, i) == v)
            i++;
        else if (v != node_id(self))
            node_send(self, v, message);
    }
}

static void to_first_neighbor(Node *self, const Message *publication)
{
    node_send_neighbor(self, 0, publication);
}

static void a_hop_does_not_depend_on_the_one_before(void)
{
    static const Protocol probe = { .variant = { .name = "probe" }, .publish = to_first_neighbor, .receive = pass_on };
    g_autoptr(Plan) plan = plan_text("[network]\nlatency = 10 ms\nloss = 20 %\n[overlay]\nkind = hyparview\n"
                                     "nodes = 300\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n"
                                     "start = 10 s\n");
    plan->scenarios[0]->protocol.variant = &probe.variant;
    g_autoptr(RunResult) result = run_plan(plan, 0, true);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "delivery_ratio"), 0.8, 0.04);
}

#define SLOW "latency = uniform(10 ms, 60 ms)\nupload = 2 Mbit/s\ndownload = 3 Mbit/s\nconnection-timeout = 1 s\n"
#define TROUBLE \
    "start = 2 s\nsource = random\npublications = 6\ninterval = 400 ms\nsize = uniform(100 B, 20 kB)\n" \
    "[scenario]\nduration = 7 s\nwarmup = 2200 ms\n" \
    "[failure churn]\nkind = churn\nsession = exponential(8 s)\ndowntime = exponential(1 s)\ngraceful = 30 %\n" \
    "[failure split]\nkind = partition\nat = 2500 ms\nuntil = 4 s\n" \
    "[failure mean]\nkind = free-rider\nfraction = 10 %\nforwards = 50 %\n"

/* Each run also checks that sent = arrived + dropped + in flight. */
static void threads_and_node_order_give_equal_rows(void)
{
    static const char *const rows[][3] = {
        { SLOW "loss = 3 %", "random-regular\ndegree = 4\nnodes = 200", "flood\nover = connection\nover-queue = 2" },
        { SLOW "jitter = uniform(0 s, 9 ms)\nloss = gilbert-elliott(2 %, 30 %, 0, 80 %)\nprocessing = 1 ms",
          "random-regular\ndegree = 4\nnodes = 200", "plumtree\nover = connection\nover-idle = restart" },
        { SLOW "rate = 1 Mbit/s\nburst = 20 kB", "complete\nnodes = 200", "gossip\nover = connection" },
        { SLOW, "random-regular\ndegree = 8\nnodes = 200", "gossipsub\nover = connection\nover-start = warm" },
        { SLOW "loss = 3 %", "hyparview\nnodes = 200", "plumtree\nover = connection" },
        { SLOW "loss = 3 %\nsharing = equal", "hyparview\nnodes = 200", "flood" },
        { "latency = 20 ms\nloss = 5 %\nconnection-timeout = 1 s", "pastry\nnodes = 200", "scribe" },
        { SLOW "loss = 3 %", "chord\nnodes = 200", "lookup\nover = connection" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf("[network]\n%s\n[overlay]\nkind = %s\n[protocol]\nkind = %s\n"
                                                "[workload w]\nkind = publish\n%s",
                                                rows[i][0], rows[i][1], rows[i][2], TROUBLE);
        g_test_message("%s", rows[i][2]);
        g_autoptr(RunResult) one = run_threads(text, 0, 1);
        g_autofree char *expected = result_rows(one);
        g_assert_cmpfloat(metric_value(one, "connections_broken"), >, 0);
        for (uint32_t threads = 2; threads <= 3; threads++) {
            g_autoptr(RunResult) several = run_threads(text, 0, threads);
            g_autofree char *found = result_rows(several);
            g_assert_null(several->one_thread);
            g_assert_true(g_str_equal(found, expected));
        }
        uint32_t usual = engine_node_order_from;
        engine_node_order_from = 0;
        g_autoptr(RunResult) by_node = run_threads(text, 0, 1);
        g_autofree char *reordered = result_rows(by_node);
        engine_node_order_from = usual;
        g_assert_true(g_str_equal(reordered, expected));
    }
}

/* A segment has 1,448 B, and costs 80 B more.  With its header, a publication of 1,408 B fills one. */
static void the_header_can_need_a_segment(void)
{
    double bytes[2];
    for (int i = 0; i < 2; i++) {
        g_autofree char *workload = g_strdup_printf("start = 5 s\npublications = 1\nsize = %d B", 1408 + i);
        g_autoptr(RunResult) result =
            run("latency = 20 ms\nheader = 40 B", "hyparview\nnodes = 2", "flood\nover = connection", workload);
        bytes[i] = metric_row(result, "bytes_per_byte")->numerator;
    }
    g_assert_cmpfloat(bytes[1] - bytes[0], ==, 1 + 80);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/resend/nothing_comes_through_total_loss", nothing_comes_through_total_loss);
    g_test_add_func("/resend/loss_costs_time_and_messages", loss_costs_time_and_messages);
    g_test_add_func("/resend/each_segment_can_be_lost", each_segment_can_be_lost);
    g_test_add_func("/resend/only_a_long_partition_breaks", only_a_long_partition_breaks);
    g_test_add_func("/resend/a_hop_does_not_depend_on_the_one_before", a_hop_does_not_depend_on_the_one_before);
    g_test_add_func("/resend/threads_and_node_order_give_equal_rows", threads_and_node_order_give_equal_rows);
    g_test_add_func("/resend/the_header_can_need_a_segment", the_header_can_need_a_segment);
    return g_test_run();
}
