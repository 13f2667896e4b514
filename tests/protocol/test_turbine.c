/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turbine, Rotor and RaptorCast against published figures and closed forms. */
#include <gsl/gsl_cdf.h>

#include "core/compare.h"
#include "validation/judge.h"

/* Publishes 10 kB at node 0 at 1 s.  `weights` is the content of a file, or NULL. */
static Plan *plan_of(const char *network, uint32_t nodes, const char *weights, const char *protocol, const char *rest)
{
    g_autofree char *path = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.csv", &path, NULL));
    g_assert_true(g_file_set_contents(path, weights ? weights : "", -1, NULL));
    g_autofree char *text = g_strdup_printf(
        "[network]\nlatency = 10 ms\n%s\n[overlay]\nkind = complete\nnodes = %u\n"
        "%s%s\n[protocol]\nkind = %s\n[workload w]\nkind = publish\nsize = 10 kB\nstart = 1 s\ninterval = 30 ms\n%s\n",
        network, nodes, weights ? "weights = " : "", weights ? path : "", protocol, rest);
    Plan *plan = plan_text(text);
    g_assert_cmpint(unlink(path), ==, 0);
    return plan;
}

static double metric_of(const Plan *plan, uint32_t replication, const char *name)
{
    g_autoptr(RunResult) result = run_plan(plan, replication, false);
    return metric_value(result, name);
}

/* Below the source, the layers have 1, 3, 9 and 27 nodes. */
static void each_node_gets_each_packet_once(void)
{
    g_autoptr(Plan) plan = plan_of("", 41, NULL, "turbine\nfanout = 3", "publications = 50");
    g_assert_cmpfloat(metric_of(plan, 0, "messages"), ==, 50 * 40);
    g_assert_cmpfloat(metric_of(plan, 0, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_of(plan, 0, "hops_mean"), ==, (1 + 2 * 3 + 3 * 9 + 4 * 27) / 40.);
}

/* The documentation of Agave: 15 % loss on each of two hops.  Node 1 has all the weight, so it is always the root, and
 * weight_ratio is its own share.  One run is one sample, because the nodes of a group share the first hop. */
static void turbine_with_loss(void)
{
    static const struct {
        uint32_t nodes, packets, needed, groups;
        double fails;
    } rows[] = {
        { 201, 20, 16, 10, 0.689414 },
        { 201, 32, 16, 15, 0.002132 },
        { 3, 32, 16, 1000, 0.002132 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GString) weights = g_string_new(NULL);
        for (uint32_t v = 0; v < rows[i].nodes; v++)
            g_string_append(weights, v == 1 ? "1\n" : "0\n");
        g_autofree char *rest = g_strdup_printf("publications = %u\npackets = %u\nneeded = %u", rows[i].groups,
                                                rows[i].packets, rows[i].needed);
        g_autoptr(Plan) plan = plan_of("loss = 15 %", rows[i].nodes, weights->str, "turbine\nresend = no", rest);
        Sample fails = { 0 };
        for (uint32_t r = 0; r < 30; r++) {
            g_autoptr(RunResult) result = run_plan(plan, r, false);
            double all = metric_value(result, "delivery_ratio") * (rows[i].nodes - 1);
            sample_add(&fails, 1 - (all - metric_value(result, "weight_ratio")) / (rows[i].nodes - 2), 1);
        }
        judge_ratio("groups that fail", &fails, rows[i].fails, 0);
    }
}

static double median_reached(const char *protocol, uint32_t offline)
{
    double shares[5];
    g_autofree char *rest = g_strdup_printf("publications = 1\npackets = 64\nneeded = 32\n[failure f]\nkind = crash\n"
                                            "spare = source\nfraction = %u %%",
                                            offline);
    g_autoptr(Plan) plan = plan_of("", 10001, NULL, protocol, rest);
    for (uint32_t r = 0; r < G_N_ELEMENTS(shares); r++)
        shares[r] = metric_of(plan, r, "delivery_ratio_all");
    qsort(shares, G_N_ELEMENTS(shares), sizeof *shares, compare_doubles);
    return shares[G_N_ELEMENTS(shares) / 2];
}

/* SIMD-0057: the median share of all 10,000 nodes that have the block.  It needs the restored packets. */
static void turbine_with_nodes_offline(void)
{
    judge("60 % online", median_reached("turbine", 40), 0, 0.0005, 0.015);
    judge("75 % online", median_reached("turbine", 25), 0, 0.7484, 0.015);
    g_assert_cmpfloat(median_reached("turbine\nresend = no", 25), <, 0.7484 - 0.015);
}

/* The one packet is lost if its root is node 3, which is down: with probability 4/9 without the source's weight. */
static void the_root_is_drawn_by_weight(void)
{
    g_autoptr(Plan) plan =
        plan_of("", 4, "1\n2\n3\n4\n", "turbine", "publications = 5000\n[failure f]\nkind = crash\nnodes = 3");
    judge("lost", 1 - metric_of(plan, 0, "delivery_ratio"), sqrt(4. / 9 * 5 / 9 / 5000), 4. / 9, 0);
}

/* 40 % of the stake is down, so a group fails if fewer than 32 of 64 relays are up.  All four groups must arrive. */
static void rotor_with_crashed_stake(void)
{
    enum { BLOCKS = 2000 };
    g_assert_cmpfloat_with_epsilon(gsl_cdf_binomial_P(31, 0.6, 64), 0.0402, 5e-5);
    for (uint32_t groups = 1; groups <= 4; groups += 3) {
        uint32_t blocks = BLOCKS * 4 / groups / groups;
        g_autofree char *rest = g_strdup_printf("publications = %u\npackets = 64\nneeded = 32\npacket-groups = %u\n"
                                                "[failure f]\nkind = crash\nnodes = 3",
                                                blocks, groups);
        g_autoptr(Plan) plan = plan_of("", 4, "1\n2\n3\n4\n", "rotor", rest);
        double fails = 1 - pow(1 - 0.0402, groups);
        judge("blocks that fail", 1 - metric_of(plan, 0, "delivery_ratio"), sqrt(fails * (1 - fails) / blocks), fails,
              0);
    }
}

static void two_hops_suffice(void)
{
    for (int i = 0; i < 2; i++) {
        g_autoptr(Plan) plan = plan_of("", 300, NULL, i ? "rotor" : "raptorcast",
                                       "publications = 1\npackets = 8\nneeded = 4\npacket-groups = 5");
        g_assert_cmpfloat(metric_of(plan, 0, "latency_max_ms"), ==, 20);
        g_assert_cmpfloat(metric_of(plan, 0, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_of(plan, 0, "payload_bytes"), ==, 299 * 20000);
    }
}

/* The documentation of Monad: stakes 1, 2, 3, 4 with the first as leader give 2/9, 3/9, 4/9.  The leader sends 90
 * packets, and a relay that is up sends each of its packets twice. */
static void raptorcast_shares(void)
{
    for (uint32_t down = 1; down <= 3; down++) {
        g_autofree char *rest = g_strdup_printf("publications = 1\npackets = 90\nneeded = 36\n[failure f]\n"
                                                "kind = crash\nnodes = %u",
                                                down);
        g_autoptr(Plan) plan = plan_of("", 4, "1\n2\n3\n4\n", "raptorcast", rest);
        for (uint32_t r = 0; r < 5; r++)
            g_assert_cmpfloat(metric_of(plan, r, "messages"), ==, 90 + 2 * (90 - 10 * (down + 1)));
    }
}

/* With 20 % loss on each hop and a third of the nodes down, the redundancy must be 1 / (0.8 * 0.8 * 2/3) = 2.34. */
static void raptorcast_needs_its_redundancy(void)
{
    for (int enough = 0; enough < 2; enough++) {
        g_autofree char *rest = g_strdup_printf("publications = 1\npackets = %u\nneeded = 1800\n[failure f]\n"
                                                "kind = crash\ncount = 30\nspare = source",
                                                enough ? 4500 : 3960);
        g_autoptr(Plan) plan = plan_of("loss = 20 %", 91, NULL, "raptorcast", rest);
        judge(enough ? "2.5" : "2.2", metric_of(plan, 0, "delivery_ratio"), 0, enough, 0.05);
    }
}

/* Node 0 has nearly all the weight, so it is its own relay.  A copy takes 10 ms to send. */
static void the_heaviest_node_is_served_first(void)
{
    g_autoptr(Plan) plan = plan_of("upload = 8 Mbit/s", 4, "1e9\n1\n2\n1000\n", "rotor", "publications = 1");
    g_autoptr(RunResult) result = run_plan(plan, 0, true);
    g_assert_cmpuint(result->deliveries->len, ==, 3);
    for (guint i = 0; i < 3; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        g_assert_cmpint(row->delivered - row->published, ==, (50 - 10 * row->node) * SIM_MS);
    }
}

#define CASE(name) g_test_add_func("/turbine/" #name, name)

/* With 30 % down, a packet passes two relays with probability 0.49, which is too little for a code of 32 + 32.  The
 * children of a node that has restored the group get their data packets, or with `all` every packet: then only its
 * parent can keep a packet from a node, and 70 % are enough. */
static void restored_code_packets_help(void)
{
    const char *rest = "publications = 1\npackets = 64\nneeded = 32\n[failure f]\nkind = crash\nspare = source\n"
                       "fraction = 30 %";
    g_autoptr(Plan) data = plan_of("", 1000, NULL, "turbine", rest);
    g_autoptr(Plan) all = plan_of("", 1000, NULL, "turbine\nresend = all", rest);
    double with_data = 0, with_all = 0;
    for (uint32_t r = 0; r < 5; r++) {
        with_data += metric_of(data, r, "delivery_ratio") / 5;
        with_all += metric_of(all, r, "delivery_ratio") / 5;
    }
    g_assert_cmpfloat(with_data, <, 0.98);
    g_assert_cmpfloat(with_all, >, 0.995);
}

/* Node 1 is the root of a data packet and a code packet, and gets each with probability 1/2.  With the code packet, it
 * passes on both.  With only the data it does not decode, so it sends 1/2 · 2 + 1/4 · 1 packets on average. */
static void complete_data_is_not_decoded(void)
{
    g_autoptr(Plan) plan = plan_of("[link 0-1]\nloss = 50 %", 3, "1\n1\n0\n", "turbine\nresend = all",
                                   "publications = 1000\npackets = 2\nneeded = 1");
    g_assert_cmpfloat_with_epsilon(metric_of(plan, 0, "messages") / 1000, 2 + 1.25, 0.105); /* 4 standard errors */
}

/* Half of the packets of each group arrive after the node has restored it. */
static void surplus_packets_are_duplicates(void)
{
    g_autoptr(Plan) plan =
        plan_of("", 20, NULL, "rotor", "publications = 1\npacket-groups = 8\npackets = 64\nneeded = 32");
    g_assert_cmpfloat(metric_of(plan, 0, "redundancy"), ==, 1);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(each_node_gets_each_packet_once);
    CASE(turbine_with_loss);
    CASE(turbine_with_nodes_offline);
    CASE(the_root_is_drawn_by_weight);
    CASE(rotor_with_crashed_stake);
    CASE(two_hops_suffice);
    CASE(raptorcast_shares);
    CASE(raptorcast_needs_its_redundancy);
    CASE(the_heaviest_node_is_served_first);
    CASE(restored_code_packets_help);
    CASE(complete_data_is_not_decoded);
    CASE(surplus_packets_are_duplicates);
    return g_test_run();
}
