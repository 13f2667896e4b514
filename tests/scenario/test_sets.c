/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reading sections [nodes NAME]: errors, spellings, variants and sweeps. */
#include "fail.h"
#include "given.h"
#include "scenario/sets/sets.h"

#define GOSSIP NETWORK TREE "[protocol]\nkind = gossip\n" NEWS
#define SET "[nodes x]\nmembers = 40 %\n"

static void errors(void)
{
    static const char *const rows[][2] = {
        { GOSSIP "[nodes x]\nprotocol.fanout = 2\n", "11: [nodes x] members: 'members' is missing" },
        { GOSSIP SET "fanout = 2\n", "13: [nodes x] fanout: unknown key; did you mean 'protocol.fanout'?" },
        { GOSSIP SET "overlay.degree = 2\n", "13: [nodes x] overlay.degree: unknown key; use members, protocol.KEY" },
        { GOSSIP SET "protocol.fanot = 2\n", "13: [nodes x] protocol.fanot: unknown key of 'gossip'; did you mean" },
        { GOSSIP SET "protocol.kind = flood\n", "13: [nodes x] protocol.kind: all nodes run the same kind" },
        { GOSSIP SET "protocol.over = connection\n", "13: [nodes x] protocol.over: must be the same for all nodes" },
        { GOSSIP SET "network.loss = 1 %\n", "13: [nodes x] network.loss: must be the same for all nodes" },
        { GOSSIP SET "network.upload = 0 bit/s\n", "13: [nodes x] network.upload: '0 bit/s' is out of range" },
        { GOSSIP SET "protocol.rounds = 2\n", "13: [nodes x] rounds: has no effect if 'infect' is die" },
        { GOSSIP "[nodes x]\nmembers = 0 %\nprotocol.fanout = many\n", "13: [nodes x] protocol.fanout: 'many'" },
        { NETWORK TREE "[protocol]\nkind = tree\n" NEWS SET "protocol.repair = root\n",
          "13: [nodes x] protocol.repair: 'tree' needs the same value at all nodes" },
        { NETWORK TREE "[protocol]\nkind = gossipsub\n" NEWS SET "protocol.d = 9\n[nodes y]\nmembers = 3\n"
                       "protocol.d-high = 8\n",
          "13: [nodes x and y] d: larger than 'd-high'" },
        { GOSSIP "[nodes others]\nmembers = 3\n", "11: [nodes others] 'others' is reserved" },
        { GOSSIP "[nodes a.b]\nmembers = 3\n", "11: [nodes a.b] the name has a dot" },
        { GOSSIP "[nodes x]\nmembers = 3..15\n", "12: [nodes x] members: unknown node 15; use 0 to 14" },
        { GOSSIP "[nodes x]\nmembers = 16\n", "12: [nodes x] members: 16 nodes selected, but there are only 15" },
        { GOSSIP "[nodes x]\nmembers = 1 %\n", "12: [nodes x] members: 1 % of 15 nodes selects no node" },
        { GOSSIP "[nodes x]\nmembers = nodes(x)\n", "12: [nodes x] members: 'nodes(x)' is not supported here" },
        { GOSSIP "[nodes x]\nmembers = heaviest(3)\n", "12: [nodes x] members: the nodes have no weights" },
        { GOSSIP "[nodes x]\nmembers = place(Oslo)\n", "12: [nodes x] members: unknown place 'Oslo'" },
        { GOSSIP "source = nodes(y)\n" SET, "11: [workload news] source: unknown set of nodes 'y'" },
        { GOSSIP "source = nodes(x)\n", "11: [workload news] source: unknown set of nodes 'x'; add a section" },
        { GOSSIP "source = nodes(others)\n[nodes x]\nmembers = all\n",
          "11: [workload news] source: the set 'others' has" },
        { GOSSIP SET "[scenario]\nrun-on = sockets\n", "11: [nodes x] run-on = sockets does not support sets" },
        { GOSSIP "[scenario]\nrun-on = sockets\n[record]\nnodes = yes\n", "14: [record] nodes: run-on = sockets does" },
        { GOSSIP SET "[scenario]\nanswer = bytes[nodes.y]\n", "14: [scenario] answer: unknown set of nodes 'y'" },
        { GOSSIP "[plot p]\nx = cdf(bytes)\n", "12: [plot p] x: 'bytes' is a result per node; add nodes = yes" },
        { GOSSIP "[plot p]\ncurves = sets\n", "12: [plot p] curves: this scenario has no sets of nodes" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *faults = NULL;
        g_autoptr(Plan) plan = given_plan(rows[i][0], NULL, &faults);
        if (plan || !g_str_has_prefix(faults, rows[i][1]) || strchr(g_strchomp(faults), '\n'))
            test_fail_printf("expected only: %s\ngot: %s", rows[i][1], faults), g_printerr("%s\n", faults);
    }
}

static void too_many_metrics_are_refused_once(void)
{
    g_autoptr(GString) text = g_string_new(GOSSIP);
    for (int i = 0; i < 1005; i++)
        g_string_append_printf(text, "[metric m%d]\nof = bytes\nper = messages\n", i);
    g_autofree char *faults = NULL;
    g_assert_null(given_plan(text->str, NULL, &faults));
    g_assert_nonnull(strstr(faults, "[metric m1000] more than 1000 sections"));
    g_assert_null(strchr(g_strchomp(faults), '\n'));
}

static void a_name_can_have_a_semicolon(void)
{
    g_autofree char *faults = NULL;
    g_autoptr(Plan) plan = given_plan(GOSSIP "source = nodes(a;b)\n[nodes a;b]\nmembers = 2\n[scenario]\n"
                                             "answer = delivery_ratio[nodes.a;b], bytes ; a comment\n"
                                             "[expect e]\nmetric = bytes[nodes.a;b]\nop = le\nvalue = 1000000\n",
                                      NULL, &faults);
    g_assert_cmpstr(faults ? faults : "", ==, "");
    g_assert_nonnull(plan);
}

static void too_many_sets_are_refused(void)
{
    g_autoptr(GString) plain = g_string_new(GOSSIP),
                       keyed = g_string_new(NETWORK TREE NEWS "[protocol]\nkind = gossipsub\n");
    const Param *param = params_find(category_find(category_of("protocol"), "gossipsub", NULL)->params, "p1-weight");
    for (int i = 0; i < SETS_MOST + 7; i++)
        g_string_append_printf(plain, "[nodes s%d]\nmembers = 2\n", i);
    for (int i = 0; i < 20; i++, param++)
        g_string_append_printf(keyed, "[nodes s%d]\nmembers = 2\nprotocol.%s = %s\n", i, param->name, param->fallback);
    g_autofree char *many = NULL, *mixed = NULL;
    g_assert_null(given_plan(plain->str, NULL, &many));
    g_assert_nonnull(strstr(many, "more than 63 sets"));
    g_assert_null(strchr(g_strchomp(many), '\n'));
    g_assert_null(given_plan(keyed->str, NULL, &mixed));
    g_assert_nonnull(strstr(mixed, "in more than 4096 ways"));
}

static double fanout_of(const Scenario *scenario, uint64_t sets)
{
    const Part *part = scenario_protocol_part(scenario, profile_index(scenario->sets, sets));
    return *(const double *)(const void *)((const char *)part->config +
                                           params_find(part->variant->params, "fanout")->offset);
}

static void layers_and_spellings(void)
{
    g_autofree char *faults = NULL;
    g_autoptr(Plan) plan = given_plan(
        GOSSIP "[Nodes x]\nMembers = 40 %\nProtocol.Fanout = 2\nnetwork.upload = 1 Mbps\n[nodes y]\nmembers = 3\n"
               "[variant a]\n[variant b]\nprotocol.kind = flood\n[sweep]\nNodes.y.protocol.FANOUT = 5 .. 7 step 2\n",
        "nodes.x.network.access=3ms", &faults);
    g_assert_cmpstr(faults, ==, NULL);
    g_assert_cmpstr(plan->points[1].json, ==, "{\"nodes.y.protocol.fanout\": 7}");
    const Scenario *scenario = plan->scenarios[1];
    g_assert_cmpfloat(fanout_of(scenario, 0), ==, 4);
    g_assert_cmpfloat(fanout_of(scenario, 1), ==, 2);
    g_assert_cmpfloat(fanout_of(scenario, 3), ==, 7);
    g_assert_cmpfloat(distribution_mean(sets_link_value(scenario->sets, 3, LINK_FIELD(upload))), ==, 1e6);
    g_assert_cmpfloat(distribution_mean(sets_link_value(scenario->sets, 1, LINK_FIELD(access))), ==, 3e6);
    g_assert_cmpuint(plan->scenarios[2]->sets->profile_count, ==, 1); /* flood has no fanout */
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/sets/errors", errors);
    g_test_add_func("/sets/limits", too_many_sets_are_refused);
    g_test_add_func("/sets/limit_of_metrics", too_many_metrics_are_refused_once);
    g_test_add_func("/sets/semicolon", a_name_can_have_a_semicolon);
    g_test_add_func("/sets/layers", layers_and_spellings);
    int status = g_test_run();
    given_remove();
    return status;
}
