/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keys of GossipSub that act only in rare situations: each in a network that is built to cause one. */
#include "run_text.h"

#define ONE "[workload w]\nkind = publish\npublications = 1\nstart = 5 s\nsize = 2 kB\n"
#define NO_MESH "d = 0\nd-low = 0\nflood-publish = no\nmcache-gossip = 1\n"

/* `key` is added to `keys`. */
static RunResult *run(const char *network, const char *overlay, const char *keys, const char *key, const char *rest)
{
    g_autofree char *text = g_strdup_printf("[network]\n%s\n[overlay]\n%s\n[protocol]\nkind = gossipsub\n%s%s\n%s",
                                            network, overlay, keys, key, rest);
    return run_text(text, 0);
}

/* When the nodes subscribe, they know no other member, and with d-low = 0 they never add one to their mesh. */
static void a_source_fills_up_to_d(void)
{
    for (int on = 0; on < 2; on++) {
        g_autoptr(RunResult) result = run("latency = 10 ms", "kind = complete\nnodes = 10",
                                          "subscribe = 0 s\nd = 4\nd-low = 0\nflood-publish = no\nmcache-gossip = 0\n",
                                          on ? "publish-to-d = yes" : "", ONE);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, on ? 4 : 0);
    }
}

/* The hub gets a publication every 150 ms, and needs over 400 ms for its four copies.  So the last of 20 would wait
 * about 5 s. */
static void forwarded_copies_expire(void)
{
    for (int on = 0; on < 2; on++) {
        g_autoptr(RunResult) result =
            run("latency = 1 ms\nupload = 8 Mbit/s", "kind = star\nnodes = 6",
                "over = connection\nmcache-gossip = 0\nreal-sizes = yes\n", on ? "forward-expiry = 1 s" : "",
                "[workload w]\nkind = publish\nsource = 1\npublications = 20\nstart = 5 s\n"
                "interval = 150 ms\nsize = 100 kB\n");
        double longest = metric_value(result, "queue_wait_max_ms");
        g_assert_cmpfloat_with_epsilon(longest, on ? 900 : 5200, on ? 100 : 400);
        g_assert_cmpfloat(metric_value(result, "deliveries") + metric_value(result, "copies_taken_back"), ==, 20 * 5);
    }
}

/* Each publication is announced once.  With a jitter below one heartbeat, at most two announcements arrive in one. */
static void announcements_per_heartbeat_are_limited(void)
{
    for (int limit = 1; limit <= 2; limit++) {
        g_autoptr(RunResult) result = run("latency = 1 ms\njitter = uniform(0 s, 990 ms)", "kind = complete\nnodes = 2",
                                          NO_MESH, limit == 1 ? "ihave-messages = 1" : "ihave-messages = 2",
                                          "[workload w]\nkind = publish\npublications = 100\nstart = 5 s\n");
        double deliveries = metric_value(result, "deliveries");
        if (limit == 2)
            g_assert_cmpfloat(deliveries, ==, 100);
        else
            g_assert_true(deliveries >= 50 && deliveries < 100);
    }
}

/* Each node announces once, and one requests.  heartbeat-delay gives both runs the same implementation and phases. */
static void late_announcements_cost_one_heartbeat(void)
{
    const char *const keys[] = { "heartbeat-delay = 1 s", "ihave-late = yes" };
    double latency[2];

    for (int late = 0; late < 2; late++) {
        g_autoptr(RunResult) result = run("latency = 10 ms", "kind = complete\nnodes = 2", NO_MESH, keys[late], ONE);
        g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 3);
        latency[late] = metric_value(result, "latency_mean_ms");
    }

    g_assert_cmpfloat_with_epsilon(latency[1] - latency[0], 1000, 1e-6);
}

/* An answer takes two heartbeats, so the node opposite the source asks both its neighbors. */
static void idontwant_goes_to_those_that_were_asked(void)
{
    for (int on = 0; on < 2; on++) {
        g_autoptr(RunResult) result = run("latency = 1 s", "kind = ring\nnodes = 4", NO_MESH "idontwant = yes\n",
                                          on ? "idontwant-asked = yes" : "", ONE);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 3);
        g_assert_cmpfloat(metric_value(result, "idontwants"), ==, on);
    }
}

/* Two neighbors with one address have the score -10 · (2 - 1)².  Above the threshold, each node announces to both. */
static void neighbors_below_the_threshold_get_no_gossip(void)
{
    for (int above = 0; above < 2; above++) {
        g_autoptr(RunResult) result = run("latency = 10 ms", "kind = complete\nnodes = 3",
                                          NO_MESH "scores = yes\ntopic-weight = 0\nsame-address = 0..2\n"
                                                  "p6-weight = -10\n",
                                          above ? "gossip-threshold = -11" : "gossip-threshold = -9", ONE);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, above ? 2 : 0);
        g_assert_cmpfloat(metric_value(result, "control_messages"), ==, above ? 3 * 2 + 2 : 0);
    }
}

/* The nodes 1 and 2 share an address, so only node 0 gives a bad score: it ignores what they announce. */
static void gossip_from_below_the_threshold_is_ignored(void)
{
    for (int above = 0; above < 2; above++) {
        g_autoptr(RunResult) result =
            run("latency = 10 ms", "kind = star\nnodes = 3",
                NO_MESH "scores = yes\ntopic-weight = 0\nsame-address = 1..2\n"
                        "p6-weight = -10\n",
                above ? "gossip-threshold = -11" : "gossip-threshold = -9", ONE "source = 1\n");
        g_assert_cmpfloat(metric_value(result, "requests"), ==, above ? 2 : 0);
    }
}

/* Node 1 wants a mesh, and would ask again after a second.  Node 0 wants none, and its PRUNE says: wait an hour. */
static void a_prune_carries_its_backoff(void)
{
    for (int deployed = 0; deployed < 2; deployed++) {
        g_autoptr(RunResult) result = run("latency = 10 ms", "kind = complete\nnodes = 2", "prune-backoff = 1 s\n",
                                          deployed ? "real-sizes = yes" : "",
                                          ONE "[scenario]\nsettle = 0 s\n"
                                              "[nodes alone]\nmembers = 0..0\nprotocol.d = 0\nprotocol.d-low = 0\n"
                                              "protocol.d-high = 0\nprotocol.prune-backoff = 1 h\n");
        g_assert_cmpfloat(metric_value(result, "prunes"), ==, 1);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
#define ADD(name) g_test_add_func("/gossipsub/keys/" #name, name)
    ADD(a_source_fills_up_to_d);
    ADD(forwarded_copies_expire);
    ADD(announcements_per_heartbeat_are_limited);
    ADD(late_announcements_cost_one_heartbeat);
    ADD(idontwant_goes_to_those_that_were_asked);
    ADD(neighbors_below_the_threshold_get_no_gossip);
    ADD(gossip_from_below_the_threshold_is_ignored);
    ADD(a_prune_carries_its_backoff);
    return g_test_run();
}
