/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gossip: stored publications.  See tests/validation/test_gossip.c for its speed and reach. */
#include "run_text.h"

#define ADD(name) g_test_add_func("/gossip/" #name, name)

enum { PUBLICATIONS = 10 };

/* Node 1 is down while everything is published. */
static RunResult *run_away(const char *keys)
{
    g_autofree char *text = g_strdup_printf("[scenario]\nduration = 60 s\n[network]\nlatency = 10 ms\n[overlay]\n"
                                            "kind = complete\n"
        "nodes = 8\n[protocol]\nkind = gossip\nmode = pull\n%s\n[workload w]\nkind = publish\npublications = %d\n"
        "start = 1 s\n"
        "[failure f]\nkind = crash\nnodes = 1\nat = 0 s\nrecover-after = 30 s\n", keys, PUBLICATIONS);
    return run_text(text, 0);
}

static void late_nodes_receive_the_newest_publications(void)
{
    static const struct { const char *keys; uint32_t got; } rows[] = { { "", PUBLICATIONS }, { "keep = 3", 3 },
                                                                       { "keep = 1", 1 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run_away(rows[i].keys);
        uint32_t got = 0;
        for (guint d = 0; d < result->deliveries->len; d++) {
            const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, d);
            if (row->node != 1) continue;
            got++;
            g_assert_cmpuint(row->publication, >=, PUBLICATIONS - rows[i].got);
        }
        g_assert_cmpuint(got, ==, rows[i].got);
    }
}

/* A node that has removed a publication does not receive it again from others that still store it. */
static void removed_publications_are_not_sent_again(void)
{
    double copies[2];
    for (int i = 0; i < 2; i++) {
        g_autofree char *text = g_strdup_printf("[scenario]\nduration = 60 s\n[network]\nlatency = 1 ms\n[overlay]\n"
                                                "kind = chain\n"
            "nodes = 3\n[protocol]\nkind = gossip\nmode = pull\nkeep = %d\n[workload w]\nkind = publish\n"
            "publications = 400\n"
            "start = 1 s\ninterval = 100 ms\n", i ? 20 : 1000);
        g_autoptr(RunResult) result = run_text(text, 0);
        copies[i] = metric_value(result, "payload_messages");
    }
    g_test_message("%g and %g copies", copies[0], copies[1]);
    g_assert_cmpfloat(copies[1], <=, copies[0]);
}

/* In a chain of 8 nodes, every mode reaches exactly one more node with each hop. */
static void the_hop_limit_ends_the_spread(void)
{
    static const char *const modes[] = { "mode = push", "infect = forever", "mode = pull", "mode = push-pull",
                                         "infect = forever\nround-bytes = 5 kB", "mode = pull\nround-bytes = 5 kB",
                                         "forget-after = 1 min", "mode = anti-entropy",
                                         "mode = anti-entropy\nround-bytes = 5 kB" };
    static const struct { const char *limit; double reached; } rows[] = { { "1", 1 }, { "3", 3 }, { "unlimited", 7 } };
    for (size_t m = 0; m < G_N_ELEMENTS(modes); m++)
        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
            g_autofree char *text = g_strdup_printf("[scenario]\nduration = 30 s\n[network]\nlatency = 1 ms\n"
                "[overlay]\nkind = chain\nnodes = 8\n[protocol]\nkind = gossip\nfanout = 2\n%s\nhop-limit = %s\n"
                "[workload w]\nkind = publish\npublications = 2\n", modes[m], rows[i].limit);
            g_autoptr(RunResult) result = run_text(text, 0);
            g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 2 * rows[i].reached);
            g_assert_cmpfloat(metric_value(result, "hops_max"), ==, rows[i].reached);
        }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(late_nodes_receive_the_newest_publications);
    ADD(removed_publications_are_not_sent_again);
    ADD(the_hop_limit_ends_the_spread);
    return g_test_run();
}
