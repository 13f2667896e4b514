/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How connections end and open again, and restarts with `keep-state`.  The times follow from docs/connections.md. */
#include "protocol/connection.h"
#include "run_text.h"
#include "world/transport/connection_state.h"

/* ---- two nodes, 10 ms apart ---- */

static GString *calls;

static void note(Node *self, const char *what, uint32_t number)
{
    g_string_append_printf(calls, "%d: %u %s %u\n", (int)(node_now(self) / SIM_MS), node_id(self), what, number);
}

static void send_on(Node *self, const Message *publication)
{
    node_send(self, 1 - node_id(self), publication);
}

static void got(Node *self, NodeId from, const Message *message)
{
    note(self, "got", message->publication);
}

static void went_down(Node *self, NodeId other)
{
    g_assert_false(node_connection_is_up(self, other));
    note(self, "down", other);
}

static void came_up(Node *self, NodeId other)
{
    g_assert_true(node_connection_is_up(self, other));
    note(self, "up", other);
}

static RunResult *pair_run(const Protocol *probe, const char *network, const char *over, const char *rest)
{
    g_autofree char *text =
        g_strdup_printf("[scenario]\nsettle = 0 s\nduration = 100 s\n[network]\nlatency = 10 ms\n%s\n%s\n"
                        "[overlay]\nkind = star\nnodes = 2\n"
                        "[protocol]\nkind = flood\nover = %s\n[workload w]\nkind = publish\n%s\n",
                        strstr(network, "crashed-nodes") ? "" : "crashed-nodes = reset", network, over, rest);
    g_autoptr(Plan) plan = plan_text(text);
    const Variant *flood = plan->scenarios[0]->protocol.variant;
    plan->scenarios[0]->protocol.variant = &probe->variant;

    g_string_truncate(calls, 0);
    RunResult *result = run_plan(plan, 0, true);
    plan->scenarios[0]->protocol.variant = flood;
    return result;
}

/* Node 0 sends one message at 2 s, or none. */
#define ONE "publications = 1\nstart = 2 s\n[failure f]\nat = 1 s\n"
#define NONE "publications = 0\n[failure f]\nat = 1 s\n"
#define KILL "kind = crash\nnodes = 1\n"
#define CUT "kind = link-cut\nlinks = 0-1\n"
#define SILENT "crashed-nodes = silent"

static void ends_are_reported(void)
{
    static const struct {
        const char *network, *rest, *calls;
        double messages; /* NaN: retransmissions count too */
    } rows[] = {
        { "", NONE KILL, "1010: 0 down 1\n", 0 },
        { "", ONE KILL "recover-after = 4 s", "1010: 0 down 1\n5010: 0 up 1\n", 0 },
        { "", ONE KILL "recover-after = 500 ms", "1010: 0 down 1\n1510: 0 up 1\n2010: 1 got 0\n", 1 },
        { "", NONE KILL "recover-after = 4 s\nkeep-state = yes",
          "1010: 0 down 1\n5000: 1 down 0\n5010: 0 up 1\n5020: 1 up 0\n", 0 },

        /* A silent host is noticed by a timeout, or by its next connection. */
        { SILENT, ONE KILL, "31010: 0 down 1\n", 1 },
        { SILENT, NONE KILL "recover-after = 4 s", "5010: 0 down 1\n5010: 0 up 1\n", 0 },

        /* The timeout of the first message, at 32 s, belongs to a connection from before the sender's restart. */
        { SILENT,
          "publications = 2\nstart = 2 s\ninterval = 29600 ms\n[failure f]\nat = 1 s\n" KILL
          "[failure g]\nkind = crash\nnodes = 0\nat = 30500 ms\nrecover-after = 1 s",
          "61600: 0 down 1\n", 2 },

        /* No close crosses a cut, and a paused process learns when it wakes. */
        { "", NONE KILL "[failure g]\n" CUT, "31010: 0 down 1\n", 0 },
        { "", NONE KILL "recover-after = 1 s\n[failure g]\n" CUT "until = 3500 ms", "4010: 0 down 1\n4010: 0 up 1\n",
          0 },
        { "", NONE KILL "[failure g]\nkind = pause\nnodes = 0\nuntil = 3 s", "3000: 0 down 1\n", 0 },

        /* The kernel refuses the publication that waited in the pause, although the process has yet to learn why. */
        { "",
          "publications = 1\nstart = 500 ms\n[failure f]\nat = 1 s\n" KILL
          "[failure g]\nkind = pause\nnodes = 0\nuntil = 3 s",
          "3000: 0 down 1\n", 0 },

        /* A node that restarts is refused by the host of a dead neighbor. */
        { "", ONE KILL "[failure g]\nkind = crash\nnodes = 0\nat = 500 ms\nrecover-after = 1 s",
          "510: 1 down 0\n1520: 0 down 1\n", 0 },

        /* Attempts after 220, 660, 1,540 and 3,300 ms. */
        { "", ONE CUT "until = 4 s", "5310: 1 got 0\n", 5 },
        { "", ONE CUT "until = 40500 ms", "32000: 0 down 1\n41010: 1 down 0\n41010: 1 up 0\n41020: 0 up 1\n", NAN },
        { "", ONE "kind = loss\nloss = 100 %", "32000: 0 down 1\n", NAN },
    };
    const Protocol probe = { .variant = { .name = "probe" },
                             .publish = send_on,
                             .receive = got,
                             .neighbor_down = went_down,
                             .neighbor_up = came_up };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(RunResult) result = pair_run(&probe, rows[i].network, "connection", rows[i].rest);
        g_assert_cmpstr(calls->str, ==, rows[i].calls);
        if (!isnan(rows[i].messages))
            g_assert_cmpfloat(metric_value(result, "messages"), ==, rows[i].messages);
    }
}

/* Node 1 has given up at 32 s, and dials at 41 s.  Node 0 has been repeating a message since 20 s. */
static void a_new_connection_drops_for_the_old_reason(void)
{
    const Protocol probe = { .variant = { .name = "probe" }, .publish = send_on, .receive = got };
    g_autoptr(RunResult) result = pair_run(
        &probe, "", "connection",
        "publications = 1\nstart = 20 s\n[workload v]\nkind = publish\nsource = 1\n" ONE CUT "until = 40500 ms");
    g_assert_cmpstr(calls->str, ==, "");
    g_assert_cmpfloat(metric_value(result, "dropped_link_cut"), ==, metric_value(result, "messages"));
}

/* ---- keep-state ---- */

/* Node 1 counts its timers, which expire 2, 3 and 7 s after its start. */
static void counter_start(Node *self)
{
    if (node_id(self) != 1)
        return;

    note(self, "start", 0);
    node_after(self, 2 * SIM_S, 0);
    node_after(self, 3 * SIM_S, 0);
    node_after(self, 7 * SIM_S, 0);
}

static void counter_timer(Node *self, uint32_t tag)
{
    uint32_t *count = node_state(self);
    note(self, "timer", ++*count);
}

static void counter_stop(Node *self)
{
    if (node_id(self) == 1)
        g_string_append(calls, "stop\n");
}

static void state_and_timers_are_kept(void)
{
#define FROM_2_5_TO_5 "publications = 0\n[failure f]\n" KILL "at = 2500 ms\nrecover-after = 2500 ms\n"
#define BEFORE "0: 1 start 0\n2000: 1 timer 1\n"
#define KEPT BEFORE "5000: 1 timer 2\n7000: 1 timer 3\nstop\n"
#define EMPTY BEFORE "stop\n5000: 1 start 0\n7000: 1 timer 1\n8000: 1 timer 2\n12000: 1 timer 3\nstop\n"
    static const struct {
        const char *rest, *calls;
    } rows[] = {
        { FROM_2_5_TO_5, EMPTY },
        { FROM_2_5_TO_5 "keep-state = yes", KEPT },
        /* The crash ends a pause, whose timer still fires. */
        { FROM_2_5_TO_5 "keep-state = yes\n[failure g]\nkind = pause\nnodes = 1\nat = 1 s",
          "0: 1 start 0\n5000: 1 timer 1\n5000: 1 timer 2\n7000: 1 timer 3\nstop\n" },
        /* A second failure during the outage loses the state. */
        { FROM_2_5_TO_5 "keep-state = yes\n[failure g]\n" KILL "at = 3 s\nrecover-after = 1 s", EMPTY },
        /* A later outage with state does not revive the timers of a lost one. */
        { FROM_2_5_TO_5 "[failure g]\n" KILL "at = 6 s\nrecover-after = 1500 ms\nkeep-state = yes",
          BEFORE "stop\n5000: 1 start 0\n7500: 1 timer 1\n8000: 1 timer 2\n12000: 1 timer 3\nstop\n" },
    };
    const Protocol probe = { .variant = { .name = "probe" },
                             .state_size = sizeof(uint32_t),
                             .start = counter_start,
                             .publish = send_on,
                             .receive = got,
                             .timer = counter_timer,
                             .stop = counter_stop };

    for (size_t i = 0; i < 2 * G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i / 2);
        result_free(pair_run(&probe, "", i % 2 ? "connection" : "datagram", rows[i / 2].rest));
        g_assert_cmpstr(calls->str, ==, rows[i / 2].calls);
    }
}

/* ---- random scenarios ---- */

#define ANY(random, ...) any(random, (const char *[]){ __VA_ARGS__ }, G_N_ELEMENTS(((const char *[]){ __VA_ARGS__ })))

static const char *any(GRand *random, const char *const *texts, size_t count)
{
    return texts[g_rand_int_range(random, 0, (gint32)count)];
}

/* All failures have ended at 16 s, and the timeouts that they cause at 20 s. */
static void failures_append(GString *text, GRand *random)
{
    const char *keeps = ANY(random, "no", "yes");
    g_string_append_printf(text, "[failure kill]\nkind = crash\nfraction = 20 %%\nat = %s\n%s\n",
                           ANY(random, "3 s", "uniform(1 s, 8 s)"),
                           ANY(random, "", "recover-after = 15 ms", "recover-after = 3 s",
                               "recover-after = uniform(0 s, 7 s)\nkeep-state = yes"));
    g_string_append_printf(text, "[failure freeze]\nkind = pause\nfraction = 20 %%\nat = %d ms\nuntil = %d ms\n",
                           g_rand_int_range(random, 1000, 6000), g_rand_int_range(random, 6000, 15000));
    g_string_append_printf(text, "[failure split]\nkind = partition\nfraction = 30 %%\nat = %d ms\nuntil = %d ms\n",
                           g_rand_int_range(random, 1000, 6000), g_rand_int_range(random, 6000, 15000));

    if (g_rand_boolean(random))
        g_string_append_printf(text,
                               "[failure churn]\nkind = churn\nsession = exponential(10 s)\ngraceful = 50 %%\n"
                               "downtime = uniform(0 s, 4 s)\nuntil = 10 s\nkeep-state = %s\n",
                               keeps);
    if (g_rand_boolean(random))
        g_string_append(text, "[failure loss]\nkind = loss\nloss = 30 %\nat = 4 s\nuntil = 9 s\n");
}

/* More than 64 nodes, so that a second thread gets some. */
static char *scenario_draw(guint32 seed)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(seed);
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "[scenario]\nseed = %u\nsettle = 0 s\nduration = 26 s\n", seed);
    g_string_append_printf(text, "[network]\nlatency = uniform(5 ms, 80 ms)\nconnection-timeout = 3 s\n%s\n",
                           ANY(random, "", "jitter = uniform(0 ms, 30 ms)", "upload = 2 Mbit/s\ndownload = 4 Mbit/s"));
    g_string_append_printf(text, "crashed-nodes = %s\n", ANY(random, "reset", "reset", "silent"));
    g_string_append(text, "[workload w]\nkind = publish\npublications = 12\ninterval = 1 s\nsize = 3 kB\n");
    failures_append(text, random);

#define MESH "kind = random-regular\ndegree = 4\n[protocol]\n"
#define TIMEOUT "\nheartbeat = 1 s\ntimeout = 2500 ms"
    g_string_append_printf(
        text, "[overlay]\nnodes = 72\n%s\nover = connection\n",
        ANY(random, MESH "kind = flood", MESH "kind = plumtree", MESH "kind = gossipsub", MESH "kind = mesh-pull",
            MESH "kind = tree\nrecover = yes", MESH "kind = tree\nrepair = neighbor" TIMEOUT,
            "kind = kary-tree\narity = 3\n[protocol]\nkind = tree\nrepair = grandparent\nrecover = yes" TIMEOUT,
            "kind = kary-tree\narity = 3\n[protocol]\nkind = tree-mesh\nmesh-degree = 2\nrepair = backup" TIMEOUT,
            "kind = multi-tree\ntrees = 2\narity = 2\n[protocol]\nkind = tree\nrepair = root" TIMEOUT,
            "kind = complete\n[protocol]\nkind = gossip"));
    return g_string_free(text, FALSE);
}

/* Counts the ends at running nodes that are closed, although the other node runs too. */
static uint32_t closed_ends(const World *world, bool prints)
{
    uint32_t count = 0;
    for (NodeId v = 0; v < world->nodes; v++) {
        const Host *host = &world->connections->hosts[v];
        for (uint32_t i = 0; bit_get(world->up, v) && i < host->count; i++) {
            const LinkPeer *peer = &host->peers[i];
            if (!bit_get(world->up, peer->node) || !(peer->closed || peer->down || peer->discards))
                continue;

            count++;
            if (prints)
                g_test_message("node %u is closed to node %u, cause %u", v, peer->node, peer->cause);
        }
    }
    return count;
}

/* Returns true if some connection between running nodes was closed during the failures. */
static bool assert_all_open_again(const Plan *plan, const char *text)
{
    g_autoptr(RunResult) result = result_new();
    World world = world_prepared(plan->scenarios[0], random_replication_seed(plan->seed, 0), &(Recording){ 0 });
    world.result = result;
    g_assert_true(world_set_up(&world, NULL));
    world_start_all(&world);

    world_advance(&world, 7 * SIM_S);
    bool some_closed = closed_ends(&world, false) > 0;
    world_advance(&world, world.end);
    if (closed_ends(&world, true))
        g_error("a connection stays closed in\n%s", text);
    world_clear(&world, true);
    return some_closed;
}

static void assert_messages_add_up(const RunResult *result)
{
    double ended = metric_value(result, "arrived") + metric_value(result, "in_flight");
    for (int r = 0; r < DROP_CARRIER; r++)
        ended += metric_value(result, metric_drops.names[r].name);
    g_assert_cmpfloat(metric_value(result, "messages"), ==, ended);
}

static void random_scenarios_heal(void)
{
    guint32 count = g_test_slow() ? 1000 : lighter(100), with_closed = 0;
    for (guint32 seed = 1; seed <= count; seed++) {
        g_autofree char *text = scenario_draw(seed);
        g_autoptr(Plan) plan = plan_text(text);
        with_closed += assert_all_open_again(plan, text);

        g_autoptr(RunResult) one = run_plan_threads(plan, 0, true, 1);
        g_autoptr(RunResult) two = run_plan_threads(plan, 0, true, 2);
        g_autofree char *one_rows = result_rows(one), *two_rows = result_rows(two);
        g_assert_null(two->one_thread);
        g_assert_true(g_str_equal(one_rows, two_rows));
        assert_messages_add_up(one);
    }
    g_assert_cmpuint(with_closed, >, count / 2);
}

/* At 8 Mbit/s, the three pieces of the first message arrive from 2,013 to 2,019 ms, and a reset not before 2,023 ms.
 * Node 0 learns of the crash at 2,009 ms, if at all. */
static void a_message_needs_all_its_pieces(void)
{
    static const struct {
        const char *network;
        int restart_ms;
        bool arrives;
    } rows[] = {
        { "", 2005, true },
        { "", 2015, false },
        { SILENT, 2005, true },
        { SILENT, 2015, false },
        { "download = 16 Mbit/s", 2015, false },
    };
    const Protocol probe = { .variant = { .name = "probe" }, .publish = send_on, .receive = got };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autofree char *network = g_strconcat("upload = 8 Mbit/s\n", rows[i].network, NULL);
        g_autofree char *rest = g_strdup_printf("publications = 2\nstart = 2 s\ninterval = 40 ms\nsize = 8 kB\n"
                                                "[failure f]\n" KILL "at = 1999 ms\nrecover-after = %d ms",
                                                rows[i].restart_ms - 1999);
        g_autoptr(RunResult) result = pair_run(&probe, network, "connection", rest);

        g_assert_cmpint(strstr(calls->str, "got 0") != NULL, ==, rows[i].arrives);
        g_assert_nonnull(strstr(calls->str, "got 1"));
        assert_messages_add_up(result);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_autoptr(GString) all_calls = calls = g_string_new(NULL);
    (void)all_calls;
    g_test_add_func("/connection_end/ends_are_reported", ends_are_reported);
    g_test_add_func("/connection_end/old_reason", a_new_connection_drops_for_the_old_reason);
    g_test_add_func("/connection_end/state_and_timers_are_kept", state_and_timers_are_kept);
    g_test_add_func("/connection_end/random_scenarios_heal", random_scenarios_heal);
    g_test_add_func("/connection_end/a_message_needs_all_its_pieces", a_message_needs_all_its_pieces);
    return g_test_run();
}
