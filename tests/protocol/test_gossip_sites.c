/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gossip with `other-sites`. */
#include "validation/judge.h"
#include "variant_text.h"

#define ADD(name) g_test_add_func("/other-sites/" #name, name)

#define COMMON \
    "[scenario];drain = 10 s;[network];latency = 10 ms;access = 1 ms;sites = 2;[overlay];nodes = 20;[protocol];" \
    "kind = gossip;[workload w];kind = publish;size = 1 kB;publications = 1;interval = 10 ms"

/* Two sites of ten nodes.  If a publication enters a site, all its nodes get it, and each sends `fanout` copies. */
static void the_other_group_serves_if_the_drawn_one_is_used_up(void)
{
    static const struct {
        const char *keys;
        double deliveries, crossing_copies;
    } rows[] = {
        { "protocol.other-sites = 0 %;protocol.fanout = 9", 9, 0 },
        { "protocol.other-sites = 0 %;protocol.fanout = 12", 19, 20 * 3 },
        { "protocol.other-sites = 0 %;protocol.fanout = 99;protocol.distinct = no", 9, 0 },
        { "protocol.other-sites = 100 %;protocol.fanout = 10", 19, 20 * 10 },
        { "protocol.other-sites = 100 %;protocol.fanout = 12", 19, 20 * 10 },
        { "protocol.other-sites = 50 %;protocol.fanout = 99", 19, 20 * 10 },
        { "protocol.other-sites = 100 %;protocol.fanout = 19;network.sites = 1", 19, 0 },
        { "protocol.other-sites = 0 %;protocol.fanout = 19;network.sites = 20", 19, 20 * 19 },
        { "protocol.other-sites = 0 %;protocol.fanout = 9;[nodes gateway];members = 3..3;protocol.other-sites = 100 %",
          19, 9 },
        { "protocol.fanout = 9;protocol.hop-limit = 1;[nodes source];members = 0..0;protocol.other-sites = 100 %", 9,
          9 },
    };
    static const char *const meshes[] = { "overlay.kind = complete;",
                                          "overlay.kind = erdos-renyi;overlay.degree = 19;" };

    for (size_t o = 0; o < G_N_ELEMENTS(meshes); o++) {
        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
            g_autofree char *changes = g_strconcat(meshes[o], rows[i].keys, NULL);
            g_autoptr(RunResult) result = run_variant(COMMON, changes);
            g_assert_cmpfloat(metric_value(result, "deliveries"), ==, rows[i].deliveries);
            g_assert_cmpfloat(metric_value(result, "site_bytes"), ==, 1000 * rows[i].crossing_copies);
        }
    }
}

/* Each copy crosses with the given probability, whatever the number of neighbors in each site. */
static void the_share_of_the_traffic_is_the_probability(void)
{
    static const char *const rows[] = {
        "overlay.kind = complete;network.sites = 4",
        "overlay.kind = complete;protocol.distinct = no;protocol.fanout = 2.5",
        "overlay.kind = random-regular;overlay.degree = 40",
        "overlay.kind = cyclon;overlay.cache = 40;overlay.period = 100 ms;scenario.settle = 5 s;scenario.drain = 1 s",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *keys = g_strconcat("overlay.nodes = 100;protocol.other-sites = 10 %;workload.w.size = 1 MB;"
                                            "workload.w.publications = 20;",
                                            rows[i], NULL);
        g_autoptr(RunResult) result = run_variant(COMMON, keys);
        double copies = metric_value(result, "payload_messages");
        judge(rows[i], metric_value(result, "site_bytes") / 1e6 / copies, sqrt(0.1 * 0.9 / copies), 0.1, 0);
        assert_threads_agree(COMMON, keys);
    }
}

/* The source is node 5.  Three sites have the nodes 0 to 3, 4 to 7, and 8 to 11. */
static void the_neighbors_of_a_group_are_equally_likely(void)
{
    enum { NODES = 12, PUBLICATIONS = 2000 };
    static const struct {
        const char *keys;
        const char *groups; /* for each node: own site, other site, or no neighbor */
    } rows[] = {
        { "network.sites = 3;overlay.kind = complete", "xxxxo-ooxxxx" },
        { "network.sites = 3;overlay.kind = erdos-renyi;overlay.degree = 11", "xxxxo-ooxxxx" },
        { "network.sites = 3;overlay.kind = complete;workload.w.group = g;[group g];members = 1, 3, 4, 5, 7, 10;overlay = members",
          "-x-xo--o--x-" },
        { "overlay.kind = complete;network.sites = nodes(odd), nodes(even);[nodes odd];members = 1, 3, 5, 7, 9, 11;"
          "[nodes even];members = 0, 2, 4, 6, 8, 10",
          "xoxox-xoxoxo" },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *keys = g_strconcat("overlay.nodes = 12;protocol.other-sites = 30 %;"
                                            "protocol.fanout = 1;protocol.hop-limit = 1;workload.w.source = 5;"
                                            "workload.w.publications = 2000;record.deliveries = yes;",
                                            rows[i].keys, NULL);
        g_autoptr(RunResult) result = run_variant(COMMON, keys);
        g_assert_cmpuint(result->deliveries->len, ==, PUBLICATIONS);

        double counts[NODES] = { 0 };
        for (guint d = 0; d < result->deliveries->len; d++)
            counts[g_array_index(result->deliveries, DeliveryRow, d).node]++;

        for (NodeId v = 0; v < NODES; v++) {
            char group = rows[i].groups[v];
            double size = 0;
            for (NodeId u = 0; u < NODES; u++)
                size += rows[i].groups[u] == group;

            double chance = group == '-' ? 0 : (group == 'x' ? 0.3 : 0.7) / size;
            judge("share", counts[v] / PUBLICATIONS, sqrt(chance * (1 - chance) / PUBLICATIONS), chance, 0);
        }
    }
}

static void every_mode_keeps_to_its_site(void)
{
    static const char *const modes[] = { "mode = pull", "mode = push-pull", "mode = anti-entropy", "infect = forever",
                                         "infect = forever;protocol.round-bytes = 2 kB" };
    for (size_t i = 0; i < G_N_ELEMENTS(modes); i++) {
        g_autofree char *keys = g_strconcat("protocol.other-sites = 0 %;protocol.", modes[i], NULL);
        g_autoptr(RunResult) result = run_variant(COMMON, keys);
        g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 9);
        g_assert_cmpfloat(metric_value(result, "site_bytes"), ==, 0);
    }
}

/* In this directed overlay, each node has two parents.  No copy may go back to them. */
static void a_directed_overlay_offers_only_its_outgoing_links(void)
{
    g_autoptr(RunResult) result = run_variant(COMMON, "overlay.kind = kary-tree;overlay.arity = 2;overlay.parents = 2;"
                                                      "protocol.other-sites = 50 %;protocol.fanout = 99");
    g_autoptr(RunResult) flood = run_variant(COMMON, "overlay.kind = kary-tree;overlay.arity = 2;overlay.parents = 2;"
                                                     "protocol.kind = flood");
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, metric_value(flood, "payload_messages"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD(the_other_group_serves_if_the_drawn_one_is_used_up);
    ADD(the_share_of_the_traffic_is_the_probability);
    ADD(the_neighbors_of_a_group_are_equally_likely);
    ADD(every_mode_keeps_to_its_site);
    ADD(a_directed_overlay_offers_only_its_outgoing_links);
    return g_test_run();
}
