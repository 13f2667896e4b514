/* SPDX-License-Identifier: GPL-3.0-or-later */
/* GossipSub as deployed: each rule in a network so small that the result follows from the rule. */
#include "run_text.h"
#include "world/threads.h"

#define ADD(name) g_test_add_func("/gossipsub/deployed/" #name, name)
#define PUBLISH "[workload w]\nkind = publish\n"
#define ONE PUBLISH "publications = 1\nstart = 5 s\n"
#define PAIR "kind = complete\nnodes = 2"
#define TRIANGLE "kind = complete\nnodes = 3"
#define NO_MESH "d = 0\nd-low = 0\nflood-publish = no\n"
#define LATE "[scenario]\nwarmup = 4 s\n"

/* The mesh forms during the run. */
static char *text_of(const char *network, const char *overlay, const char *keys, const char *rest)
{
    return g_strdup_printf("[network]\n%s\n[overlay]\n%s\n[protocol]\nkind = gossipsub\n%s\n%s\n"
                           "[variant v]\nscenario.settle = 0 s\n",
                           network ? network : "latency = 10 ms", overlay, keys, rest);
}

static RunResult *run(const char *network, const char *overlay, const char *keys, const char *rest)
{
    g_autofree char *text = text_of(network, overlay, keys, rest);
    return run_text(text, 0);
}

static double measure(const char *metric, const char *network, const char *overlay, const char *keys, const char *rest)
{
    g_autoptr(RunResult) result = run(network, overlay, keys, rest);
    return metric_value(result, metric);
}

/* The sizes follow from the protobuf definitions, with ids of 20 B and a name of 38 B. */
static void real_sizes(void)
{
    g_autoptr(RunResult) push = run(NULL, PAIR, "real-sizes = yes", ONE "size = 100 kB");
    g_assert_cmpfloat(metric_value(push, "payload_bytes"), ==, 100051);
    g_assert_cmpfloat(metric_value(push, "control_bytes"), ==, 2 * 45); /* two GRAFTs */
    g_autoptr(RunResult) pull = run(NULL, PAIR, NO_MESH "real-sizes = yes\nmcache-gossip = 1", ONE "size = 240 B");
    g_assert_cmpfloat(metric_value(pull, "payload_bytes"), ==, 288);
    g_assert_cmpfloat(metric_value(pull, "control_bytes"), ==, 2 * 67 + 27); /* two IHAVEs, one IWANT */
    g_assert_cmpfloat(
        measure("control_bytes", NULL, TRIANGLE, "real-sizes = yes\nidontwant = yes", ONE "size = 2 kB\n" LATE), ==,
        2 * 27);
}

static void validation_delays_each_hop(void)
{
    g_assert_cmpfloat(measure("latency_max_ms", NULL, "kind = ring\nnodes = 8", "validation = 7 ms", ONE), ==,
                      4 * 10 + 3 * 7);
}

/* Both receivers have the publication at the same time.  Their IDONTWANT needs 10 ms. */
static void idontwant_must_arrive_before_the_validation_ends(void)
{
    static const struct {
        const char *keys;
        double duplicates;
    } rows[] = {
        { "idontwant = yes\nvalidation = 11 ms", 0 },
        { "idontwant = yes\nvalidation = 9 ms", 2 },
        { "idontwant = no\nvalidation = 11 ms", 2 },
        { "idontwant = yes\nvalidation = 11 ms\nidontwant-size = 3 kB", 2 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run(NULL, TRIANGLE, rows[i].keys, ONE "size = 2 kB");
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, rows[i].duplicates);
        g_assert_cmpfloat(metric_value(result, "copies_saved"), ==, 2 - rows[i].duplicates);
    }
}

#define BURST PUBLISH "publications = 20\nstart = 5 s\ninterval = 1 us\nsize = 100 kB\n"
#define SLOW "latency = 10 ms\nupload = 8 Mbit/s"

static void send_queues(void)
{
    /* One copy begins to leave, and three wait. */
    g_autoptr(RunResult) result = run(SLOW, PAIR, "over = connection\nsend-queue = 3", BURST);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 4);
    g_assert_cmpfloat(metric_value(result, "send_queue_drops"), ==, 16);
    /* A copy takes a little more than 100 ms, so the third has begun after 270 ms. */
    g_assert_cmpfloat(measure("deliveries", SLOW, PAIR, "over = connection\npublish-expiry = 270 ms", BURST), ==, 3);
    const char *keys = "over = connection\nflood-publish = no\nidontwant = yes\nidontwant-take-back = yes";
    g_assert_cmpfloat(measure("copies_taken_back", SLOW, "kind = complete\nnodes = 20", keys, BURST), >, 0);
    keys = "over = connection\nflood-publish = no\nidontwant = yes";
    g_assert_cmpfloat(measure("copies_taken_back", SLOW, "kind = complete\nnodes = 20", keys, BURST), ==, 0);
}

static void subscriptions_take_time(void)
{
    const char *star = "kind = star\nnodes = 3", *early = PUBLISH "source = 1\npublications = 1\nstart = 5 ms";
    const char *later = PUBLISH "source = 1\npublications = 1\nstart = 25 ms";
    g_assert_cmpfloat(measure("delivery_ratio", NULL, star, "idontwant = yes", early), ==, 1);
    g_assert_cmpfloat(measure("delivery_ratio", NULL, star, "preset = spec", early), ==, 0);
    g_assert_cmpfloat(measure("delivery_ratio", NULL, star, "preset = spec", ONE), ==, 1);
    g_assert_cmpfloat(measure("delivery_ratio", NULL, star, "preset = rust", later), ==, 1); /* graft-at-once */
    g_assert_cmpfloat(measure("delivery_ratio", NULL, star, "subscribe = 20 s", ONE), ==, 0);
}

/* If all nodes graft 6 of 25 neighbors at once, a link is in the mesh with probability 1 - (19/25)^2. */
static void a_network_that_grows_has_a_thinner_mesh(void)
{
    const char *mesh = "kind = random-regular\nnodes = 300\ndegree = 25", *rest = PUBLISH "start = 30 s";
    g_assert_cmpfloat_with_epsilon(measure("mesh_degree", NULL, mesh, "d-high = 25", rest), 10.56, 0.2);
    g_assert_cmpfloat_with_epsilon(measure("mesh_outbound", NULL, mesh, "d-high = 25", rest), 10.56 / 2, 0.1);
    const char *deployed = "d-high = 25\nidontwant = yes";
    g_assert_cmpfloat_with_epsilon(measure("mesh_degree", NULL, mesh, deployed, rest), 10.56, 0.2);
    g_assert_cmpfloat(measure("mesh_degree", NULL, mesh, "d-high = 25\nsubscribe = 0 s", rest), <, 9);
}

/* The 15 survivors are all neighbors, so a repaired mesh needs at most three hops, and no gossip. */
static void dead_peers_leave_the_mesh(void)
{
    static const char *const keys[] = { "flood-publish = no\nover = connection", "preset = go\nover = connection" };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++)
        g_assert_cmpfloat(measure("latency_max_ms", NULL, "kind = complete\nnodes = 100", keys[i],
                                  PUBLISH "start = 120 s\n[failure f]\nkind = crash\nat = 20 s\nnodes = 15..99"),
                          <, 31);
}

static void a_restarted_node_learns_the_subscriptions(void)
{
    static const char *const keys[] = { "preset = go", "preset = go\nover = connection" };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        g_autoptr(RunResult) result =
            run(NULL, "kind = star\nnodes = 4", keys[i],
                PUBLISH "source = 1\nstart = 10 s\n"
                        "[failure f]\nkind = crash\nat = 3 s\nnodes = 0\nrecover-after = 2 s");
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "mesh_degree"), ==, 1.5);
    }
}

static void limits_of_gossip(void)
{
    const char *five = PUBLISH "publications = 5\nstart = 5 s\ninterval = 1 us\n";
    g_assert_cmpfloat(measure("deliveries", NULL, PAIR, NO_MESH "mcache-gossip = 1\nihave-ids = 2", five), ==, 2);
    /* With a latency of 3 s, all three announcements cause a request before the first answer arrives. */
    const char *far = "latency = 3 s", *rest = ONE "[scenario]\ndrain = 30 s";
    g_assert_cmpfloat(measure("duplicates", far, PAIR, NO_MESH "mcache-len = 20\niwant-answers = 3", rest), ==, 2);
    g_assert_cmpfloat(measure("duplicates", far, PAIR, NO_MESH "mcache-len = 20\niwant-answers = 2", rest), ==, 1);
}

/* Node 1 announces what it has received, but is mute.  Node 2 requests it three times; this is one broken promise. */
static void a_broken_promise_costs_a_penalty(void)
{
    g_autoptr(RunResult) result = run(NULL, "kind = star\nnodes = 3",
                                      NO_MESH "scores = yes\np2-weight = 0\n"
                                              "p7-weight = -3\np7-decay = 1",
                                      ONE "source = 1\n[failure m]\nkind = mute\nnodes = 0\n[scenario]\ndrain = 20 s");
    g_assert_cmpfloat(metric_value(result, "penalties"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "score_mean"), ==, -1);
}

/* Each invalid publication is counted: -99 * 0.25 * n^2 is below -10000 from n = 21. */
static void invalid_publications_lead_to_the_graylist(void)
{
    g_autoptr(RunResult) result = run(NULL, PAIR, "scores = yes\ninvalid-sources = 0\np4-decay = 1",
                                      PUBLISH "publications = 30\nstart = 5 s\ninterval = 1 us");
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "graylisted"), >=, 9);
    g_assert_cmpfloat(metric_value(result, "score_mean"), ==, -99 * 0.25 * 21 * 21 / 2);
    g_assert_cmpfloat(metric_value(result, "mesh_degree"), ==, 0);
}

/* The center gives three of its four neighbors -4. */
static void neighbors_with_one_address(void)
{
    g_autoptr(RunResult) result =
        run(NULL, "kind = star\nnodes = 5", "scores = yes\ntopic-weight = 0\nsame-address = 1..3\np6-weight = -1", ONE);
    g_assert_cmpfloat(metric_value(result, "score_mean"), ==, -3.0 / 5);
    g_assert_cmpfloat(metric_value(result, "mesh_degree"), ==, 2.0 / 5);
}

#define CROWD "kind = complete\nnodes = 80"
#define ATTACK \
    PUBLISH "source = 0..19\nstart = 5 s\ninterval = 100 ms\npublications = 200\n" \
            "[failure m]\nkind = mute\nnodes = 20..79\n[scenario]\ndrain = 1 s\n"

/* Sybils open all their connections, so an honest node's outbound neighbors are honest. */
static void defenses_against_sybils(void)
{
    const char *keys = "sybils = 20..79\nsubscribe = 0 s\n";
    g_autofree char *open = g_strconcat(keys, "full-mesh-refuses = no\n", NULL);
    g_autofree char *quota = g_strconcat(open, "d-out = 6", NULL);
    g_autofree char *scores = g_strconcat(keys,
                                          "scores = yes\np3-weight = -0.25\np3b-weight = -0.25\n"
                                          "p3-activation = 3 s\np3-threshold = 1",
                                          NULL);
    g_autofree char *better = g_strconcat(open,
                                          "scores = yes\nopportunistic-threshold = 1\n"
                                          "opportunistic-heartbeats = 2",
                                          NULL);
    g_assert_cmpfloat(measure("mesh_sybils", NULL, CROWD, keys, ATTACK), ==, 12);
    double plain = measure("mesh_sybils", NULL, CROWD, open, ATTACK);
    g_assert_cmpfloat(plain, ==, 6);
    g_assert_cmpfloat(measure("mesh_sybils", NULL, CROWD, quota, ATTACK), <, plain / 2);
    g_assert_cmpfloat(measure("mesh_sybils", NULL, CROWD, scores, ATTACK), ==, 0);
    g_assert_cmpfloat(measure("mesh_sybils", NULL, CROWD, better, ATTACK), <, plain);
}

/* Its ranges may overlap, touch or contain each other, in any order. */
static void a_list_of_sybils_is_a_set(void)
{
    g_autoptr(RunResult) plain = run(NULL, CROWD, "sybils = 20..79", ONE);
    g_autoptr(RunResult) pieces = run(NULL, CROWD, "sybils = 60..79, 25, 20..50, 50..59, 30..31", ONE);
    g_autofree char *plain_rows = result_rows(plain), *pieces_rows = result_rows(pieces);
    g_assert_cmpstr(pieces_rows, ==, plain_rows);
}

static void live_overlays(void)
{
    g_assert_cmpfloat(measure("delivery_ratio_stayed", NULL, "kind = hyparview\nnodes = 100", "preset = ethereum",
                              PUBLISH "start = 200 s\n[failure f]\nkind = crash\nat = 20 s\nfraction = 30 %\n"
                                      "spare = source"),
                      ==, 1);
}

static void threads_give_equal_rows(gconstpointer keys)
{
    g_autofree char *text =
        text_of("latency = uniform(20 ms, 60 ms)\nupload = 5 Mbit/s\nloss = 1 %",
                "kind = random-regular\nnodes = 150\ndegree = 16", keys,
                "[group g]\nmembers = all\ntopics = 4\ntopics-per-node = 2\nall-topics = 10 %\n" PUBLISH
                "source = random-up\ngroup = g\nstart = 3 s\npublications = 4\nsize = 5 kB\n"
                "[scenario]\nduration = 10 s\n"
                "[failure c]\nkind = churn\nsession = exponential(20 s)\ndowntime = exponential(1 s)\n"
                "[failure m]\nkind = mute\nfraction = 20 %\nat = 4 s");
    g_autoptr(RunResult) one = run_threads(text, 0, 1);
    g_autofree char *rows = result_rows(one);
    threads_busy_from = 20;
    for (uint32_t threads = 2; threads <= 3; threads++) {
        threads_parallel_windows = 0;
        g_autoptr(RunResult) several = run_threads(text, 0, threads);
        g_autofree char *others = result_rows(several);
        g_assert_cmpuint(threads_parallel_windows, >, 0);
        g_auto(GStrv) a = g_strsplit(rows, "\n", -1), b = g_strsplit(others, "\n", -1);
        for (size_t i = 0; a[i]; i++)
            g_assert_cmpstr(a[i], ==, b[i]);
    }
}

/* Returns how many members get a copy directly from a source outside their group, which has one fanout peer. */
static int fanout_peers(const char *lifetime)
{
    g_autofree char *keys = g_strconcat("real-sizes = yes\nd = 1\nd-low = 1\nflood-publish = no\nd-lazy = 0\n"
                                        "gossip-factor = 0\nfanout-ttl = ",
                                        lifetime, NULL);
    g_autoptr(RunResult) result =
        run(NULL, TRIANGLE, keys,
            "[group a]\nmembers = 1..2\n" PUBLISH "source = 0\ngroup = a\npublications = 30\ninterval = 5 s\n");

    bool direct[3] = { false };
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        direct[row->node] |= row->hops == 1;
    }
    return direct[1] + direct[2];
}

static void fanout_expires(void)
{
    g_assert_cmpint(fanout_peers("6 s"), ==, 1);
    g_assert_cmpint(fanout_peers("2 s"), ==, 2); /* 30 draws are all equal with probability 2^-29 */
}

/* Node 0 restarts at 11 s, publishes to its fanout at 13 s, and subscribes at 16 s.  No heartbeat repairs a mesh, so
 * node 1 has a mesh for its own publication only if node 0 sends a GRAFT to its former fanout peer. */
static void a_subscription_grafts_the_fanout(void)
{
    g_autoptr(RunResult) result =
        run(NULL, PAIR, "subscribe = 5 s\nflood-publish = no\nd = 1\nd-low = 0\nd-lazy = 0\ngossip-factor = 0",
            PUBLISH "publications = 1\nstart = 13 s\n"
                    "[workload reply]\nkind = publish\nsource = 1\npublications = 1\nstart = 17 s\n"
                    "[failure f]\nkind = crash\nnodes = 0\nat = 1 s\nrecover-after = 10 s");
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "mesh_degree"), ==, 1);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(real_sizes);
    ADD(validation_delays_each_hop);
    ADD(idontwant_must_arrive_before_the_validation_ends);
    ADD(send_queues);
    ADD(subscriptions_take_time);
    ADD(a_network_that_grows_has_a_thinner_mesh);
    ADD(dead_peers_leave_the_mesh);
    ADD(a_restarted_node_learns_the_subscriptions);
    ADD(limits_of_gossip);
    ADD(a_broken_promise_costs_a_penalty);
    ADD(invalid_publications_lead_to_the_graylist);
    ADD(neighbors_with_one_address);
    ADD(defenses_against_sybils);
    ADD(a_list_of_sybils_is_a_set);
    ADD(live_overlays);
    g_test_add_data_func("/gossipsub/deployed/threads/rust",
                         "preset = rust\nover = connection\nscores = yes\n"
                         "validation = uniform(1 ms, 9 ms)\nsubscribe = uniform(0 s, 2 s)",
                         threads_give_equal_rows);
    g_test_add_data_func("/gossipsub/deployed/threads/js", "preset = js\nsybils = 140..149", threads_give_equal_rows);
    g_test_add_data_func("/gossipsub/deployed/threads/basic", "over = connection", threads_give_equal_rows);
    ADD(fanout_expires);
    ADD(a_subscription_grafts_the_fanout);
    return g_test_run();
}
