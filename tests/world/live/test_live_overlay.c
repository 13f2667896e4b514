/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The services for live overlays: connections, bootstrap contacts, timers, and notification of the protocol
 * when neighbors change. */
#include "registry.h"
#include "run_text.h"

enum { NODES = 4, PAYLOAD_BYTES = 1000 };

/* The callbacks of the overlay and the protocol below, one line each: time (ms), node, event. */
static GString *calls;

static void log_call(Node *self, const char *what, NodeId other)
{
    g_string_append_printf(calls, "%g %u %s", (double)node_now(self) / SIM_MS, node_id(self), what);
    if (other != NODE_NONE) g_string_append_printf(calls, " %u", other);
    g_string_append_c(calls, '\n');
}

typedef struct { uint32_t zeroed, ticks; } State;

static void start(Node *self)
{
    State *state = overlay_state(self);
    g_assert_cmpuint(state->zeroed, ==, 0);
    state->zeroed = 1;
    log_call(self, "starts, contact", overlay_contact(self));
    NodeId left = (node_id(self) + NODES - 1) % NODES, right = (node_id(self) + 1) % NODES;
    g_assert_true(overlay_neighbor_add(self, left));
    g_assert_true(overlay_neighbor_add(self, right));
    g_assert_false(overlay_neighbor_add(self, right));
    g_assert_cmpuint(overlay_degree(self), ==, 2);
    g_assert_cmpuint(overlay_neighbor(self, 0), <, overlay_neighbor(self, 1));
    overlay_after(self, 100 * SIM_MS, 7);
    g_assert_true(overlay_cancel(self, overlay_after(self, 50 * SIM_MS, 8)));
}

static void timer(Node *self, uint32_t tag)
{
    g_assert_cmpuint(tag, ==, 7);
    log_call(self, "ticks", NODE_NONE);
    if (node_id(self) != 0) return;
    Message message = { .publication = PUBLICATION_NONE, .size = 10, .word = 42, .data = "abc", .data_size = 4 };
    overlay_send_connected(self, 1, &message);
    overlay_send_connected(self, 2, &message);
    overlay_send(self, 1, &message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    g_assert_cmpuint(message->word, ==, 42);
    g_assert_cmpstr(message->data, ==, "abc");
    log_call(self, "receives from", from);
}

static void unreachable(Node *self, NodeId to, const Message *message)
{
    log_call(self, overlay_carried(message) ? "lost the protocol's message to" : "lost its message to", to);
    if (overlay_carried(message)) g_assert_cmpuint(message->size, ==, PAYLOAD_BYTES);
    else g_assert_cmpstr(message->data, ==, "abc");
    if (overlay_carried(message)) overlay_resend(self, 2, message);
    overlay_neighbor_remove(self, to);
    g_assert_false(overlay_neighbor_remove(self, to));
}

static void stop(Node *self)
{
    log_call(self, "stops", NODE_NONE);
}

static const LiveOverlay live = {
    .state_size = sizeof(State), .connected = true,
    .start = start, .receive = receive, .timer = timer, .unreachable = unreachable, .stop = stop,
};
static const Overlay overlay = { .variant = { .name = "tested" }, .live = &live };

static void protocol_up(Node *self, NodeId other) { log_call(self, "gets neighbor", other); }
static void protocol_down(Node *self, NodeId other) { log_call(self, "loses neighbor", other); }
static void publish(Node *self, const Message *message) { node_send_neighbors(self, NODE_NONE, message); }

static void deliver(Node *self, NodeId from, const Message *message)
{
    g_assert_true(node_deliver(self, message));
    g_string_append_printf(calls, "%g %u delivers from %u after %u\n", (double)node_now(self) / SIM_MS, node_id(self), from,
                           message->hops);
}

static const Protocol protocol = {
    .variant = { .name = "tested" },
    .publish = publish, .receive = deliver, .neighbor_up = protocol_up, .neighbor_down = protocol_down,
};

/* Runs with the overlay and the protocol above. */
static RunResult *run_tested_on(const char *network, const char *keys, const char *extra)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nsettle = 0 s\nduration = 1 s\n[network]\nlatency = 10 ms\n%s\n%s\n"
        "[overlay]\nkind = hyparview\nnodes = %d\n%s\n[protocol]\nkind = flood\n%s\n",
        strstr(network, "crashed-nodes") ? "" : "crashed-nodes = reset", network, NODES, keys, extra);
    g_autoptr(Plan) plan = plan_text(text);
    Scenario *scenario = (Scenario *)plan->scenarios[0];
    const Variant *kept = scenario->overlay.variant, *kept_protocol = scenario->protocol.variant;
    scenario->overlay.variant = &overlay.variant;
    scenario->protocol.variant = &protocol.variant;
    if (calls) g_string_free(calls, TRUE);
    calls = g_string_new(NULL);
    RunResult *result = run_plan(plan, 0, true);
    scenario->overlay.variant = kept;
    scenario->protocol.variant = kept_protocol;
    return result;
}

static RunResult *run_tested(const char *extra) { return run_tested_on("", "", extra); }

#define CRASH "[failure f]\nkind = crash\nat = 20 ms\nnodes = 1\n"
#define NEWS "[workload w]\nkind = publish\npublications = 1\nstart = 30 ms\nsize = 1 kB\n"

static void a_sender_learns_of_a_broken_connection(void)
{
    g_autoptr(RunResult) result = run_tested(CRASH);
    g_assert_nonnull(strstr(calls->str, "20 1 stops\n"));
    g_assert_null(strstr(calls->str, "100 1 ticks\n"));                     /* the crash cancels its timer */
    g_assert_nonnull(strstr(calls->str, "110 2 receives from 0\n"));
    g_assert_nonnull(strstr(calls->str, "120 0 lost its message to 1\n120 0 loses neighbor 1\n"));
    g_assert_cmpuint(g_strstr_len(calls->str, -1, "lost its message to 1") - calls->str, ==,
                     g_strrstr(calls->str, "lost its message to 1") - calls->str);      /* only once: not for the datagram */
    g_assert_cmpfloat(metric_value(result, "dropped_node_down"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 3);
    g_assert_cmpfloat(metric_value(result, "in_flight"), ==, 0);
    g_assert_cmpuint(result->links->len, ==, 2 + 1);                        /* 2-3, 3-0, and 1 is still a neighbor of 2 */
}

static void messages_of_the_protocol_use_connections(void)
{
    g_autoptr(RunResult) result = run_tested(CRASH NEWS "");
    g_assert_nonnull(strstr(calls->str, "40 3 delivers from 0 after 1\n"));
    g_assert_nonnull(strstr(calls->str, "50 0 lost the protocol's message to 1\n50 0 loses neighbor 1\n"));
    g_assert_nonnull(strstr(calls->str, "60 2 delivers from 0 after 1\n"));    /* the failed attempt does not count as a hop */
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 3);
}

/* The two messages on connections are tried at 100, 320 and 600 ms, and the datagram once. */
static void a_cut_link_breaks_its_connection(void)
{
    g_autoptr(RunResult) result =
        run_tested_on("connection-timeout = 500 ms", "", "[failure f]\nkind = link-cut\nprobability = 1\nat = 20 ms\n");
    g_assert_nonnull(strstr(calls->str, "600 0 lost its message to 1\n"));
    g_assert_nonnull(strstr(calls->str, "600 0 lost its message to 2\n"));
    g_assert_cmpfloat(metric_value(result, "dropped_link_cut"), ==, 7);
}

/* The messages at 100 ms are lost.  Those on connections are sent again a round trip and 200 ms later. */
static void connections_repair_loss(void)
{
    g_autoptr(RunResult) result = run_tested("[failure f]\nkind = loss\nloss = 100 %\nuntil = 200 ms\n");
    g_assert_nonnull(strstr(calls->str, "330 1 receives from 0\n330 2 receives from 0\n"));
    g_assert_cmpfloat(metric_value(result, "dropped_loss"), ==, 3);
    g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 5);
}

static void a_bootstrap_contact_is_another_node_that_has_joined(void)
{
    g_autoptr(RunResult) result = run_tested("[failure f]\nkind = crash\nat = 200 ms\nnodes = 1..3\nrecover-after = 200 ms\n");
    g_assert_true(g_str_has_prefix(calls->str, "0 0 starts, contact\n0 1 starts, contact 0\n"));
    g_assert_nonnull(strstr(calls->str, "400 1 starts, contact 0\n"));
    g_assert_nonnull(strstr(calls->str, "500 1 ticks\n"));
    g_assert_null(strstr(calls->str, "gets neighbor"));             /* the protocol starts after the overlay */
    g_assert_cmpfloat(metric_value(result, "available_mean"), <, 1);
}

static void nodes_can_join_later(void)
{
    g_autoptr(RunResult) result = run_tested_on("", "join = uniform(300 ms, 301 ms)", "");
    g_assert_cmpuint(result->events->len, ==, 2 * NODES);                  /* absent and join */
    g_assert_true(g_str_has_prefix(calls->str, "300."));
    g_assert_nonnull(strstr(calls->str, "starts, contact\n"));              /* the first node has no contact */
}

enum { MANY = 1200 };

/* Sets the multiples of `step` as the neighbors of node 0, each of them twice and in descending order. */
static void set_multiples(Node *self, uint32_t step)
{
    NodeId nodes[2 * MANY];
    uint32_t count = 0;
    for (uint32_t i = 2 * MANY; i-- > 0; )
        if (i % MANY % step == 0) nodes[count++] = i % MANY;
    overlay_neighbors_set(self, nodes, count);
    g_assert_cmpuint(overlay_degree(self), ==, (MANY - 1) / step);
    for (uint32_t i = 0; i < overlay_degree(self); i++) g_assert_cmpuint(overlay_neighbor(self, i), ==, (i + 1) * step);
}

static void start_with_many(Node *self)
{
    static const uint32_t steps[] = { 2, 3, 100, 7, 1, MANY };
    for (size_t i = 0; node_id(self) == 0 && i < G_N_ELEMENTS(steps); i++) {
        set_multiples(self, steps[i]);
        log_call(self, "has neighbors:", overlay_degree(self));
    }
}

static void all_neighbors_can_be_replaced(void)
{
    static const LiveOverlay replacing = { .state_size = 1, .start = start_with_many, .receive = receive, .timer = timer };
    static const Overlay kind = { .variant = { .name = "tested" }, .live = &replacing };
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nsettle = 0 s\nduration = 1 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = hyparview\nnodes = %d\n"
        "[protocol]\nkind = flood\n", MANY);
    g_autoptr(Plan) plan = plan_text(text);
    const Variant *kept = plan->scenarios[0]->overlay.variant;
    plan->scenarios[0]->overlay.variant = &kind.variant;
    if (calls) g_string_free(calls, TRUE);
    calls = g_string_new(NULL);
    g_autoptr(RunResult) result = run_plan(plan, 0, true);
    plan->scenarios[0]->overlay.variant = kept;
    g_assert_nonnull(strstr(calls->str, "has neighbors: 1199\n"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/live/a_sender_learns_of_a_broken_connection", a_sender_learns_of_a_broken_connection);
    g_test_add_func("/live/messages_of_the_protocol_use_connections", messages_of_the_protocol_use_connections);
    g_test_add_func("/live/a_cut_link_breaks_its_connection", a_cut_link_breaks_its_connection);
    g_test_add_func("/live/connections_repair_loss", connections_repair_loss);
    g_test_add_func("/live/nodes_can_join_later", nodes_can_join_later);
    g_test_add_func("/live/a_bootstrap_contact_is_another_node_that_has_joined", a_bootstrap_contact_is_another_node_that_has_joined);
    g_test_add_func("/live/all_neighbors_can_be_replaced", all_neighbors_can_be_replaced);
    return g_test_run();
}
