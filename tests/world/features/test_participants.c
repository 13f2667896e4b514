/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Multicast to a group: who takes part with each value of `overlay`, and what it costs. */
#include <gsl/gsl_sf_gamma.h>

#include "core/plain.h"
#include "fail.h"
#include "run_text.h"

#define NETWORK "[network]\nlatency = uniform(10 ms, 100 ms)\n"
#define TO_GROUP "[workload w]\nkind = publish\ngroup = g\n"
#define TREE "kind = kary-tree\narity = 4\n[protocol]\nkind = tree\n"
#define MESH "kind = random-regular\ndegree = 4\n[protocol]\n"
#define COMPLETE "kind = complete\n[protocol]\n"
#define CRASH "[failure f]\nkind = crash\nfraction = 10 %\nat = 0 s\nspare = source\n"

enum { PUBLICATIONS = 10 };

static G_GNUC_PRINTF(1, 2) Plan *plan_of(const char *format, ...)
{
    va_list values;
    va_start(values, format);
    g_autofree char *text = g_strdup_vprintf(format, values);
    va_end(values);
    g_test_message("%s", text);
    return plan_text(text);
}

/* `kinds` continues [overlay], and `more` continues the workload. */
static Plan *group_plan(uint32_t nodes, const char *kinds, const char *members, const char *overlay, const char *more)
{
    return plan_of(NETWORK "[overlay]\nnodes = %u\n%s[group g]\nmembers = %s\noverlay = %s\n" TO_GROUP "%s", nodes,
                   kinds, members, overlay, more);
}

static double metric_of(const Plan *plan, uint32_t replication, const char *name)
{
    g_autoptr(RunResult) result = run_plan(plan, replication, false);
    return metric_value(result, name);
}

static double copies(const Plan *plan)
{
    g_assert_cmpfloat(metric_of(plan, 0, "delivery_ratio"), ==, 1);
    return metric_of(plan, 0, "payload_messages") / PUBLICATIONS;
}

/* The mean of a metric must be within four standard errors. */
static void assert_mean(const Plan *plan, uint32_t runs, const char *name, double expected)
{
    double sum = 0, squares = 0;
    for (uint32_t r = 0; r < runs; r++) {
        double value = metric_of(plan, r, name);
        sum += value;
        squares += value * value;
    }

    double mean = sum / runs, error = sqrt((squares / runs - mean * mean) / (runs - 1));
    g_test_message("%s: %g ± %g, expected %g", name, mean, error, expected);
    g_assert_cmpfloat(fabs(mean - expected), <=, 4 * error);
}

/* ---- closed forms: 400 nodes, 40 random members, node 0 publishes ---- */

enum { N = 400, M = 40, ARITY = 4, RUNS = 200 };

static uint32_t depth_of(uint32_t node)
{
    return node ? 1 + depth_of((node - 1) / ARITY) : 0;
}

static void all_nodes_cost_a_broadcast(void)
{
    g_autoptr(Plan) tree = group_plan(N, TREE, "40", "all", "");
    g_autoptr(Plan) flood = group_plan(N, MESH "kind = flood\n", "40", "all", "");
    g_assert_cmpfloat(copies(tree), ==, N - 1);
    g_assert_cmpfloat(copies(flood), ==, N * (4 - 1) + 1);
}

/* The source is a member with probability M / N. */
static void a_tree_of_members_needs_one_copy_each(void)
{
    g_autoptr(Plan) plan = group_plan(N, TREE, "40", "members", "publications = 1\n");
    assert_mean(plan, RUNS, "payload_messages", M - (double)M / N);
}

/* A node gets a copy unless its subtree has no member. */
static void a_pruned_tree_has_the_paths_to_members(void)
{
    uint32_t below[N] = { 0 };
    double expected = 0;
    for (uint32_t v = N - 1; v > 0; v--) {
        below[(v - 1) / ARITY] += ++below[v];
        expected += 1 - exp(gsl_sf_lnchoose(N - below[v], M) - gsl_sf_lnchoose(N, M));
    }

    g_autoptr(Plan) plan = group_plan(N, TREE, "40", "pruned", "publications = 1\n");
    g_assert_cmpfloat_with_epsilon(expected, 82.74, 0.005);
    assert_mean(plan, RUNS, "payload_messages", expected);
}

/* A member is reached if its ancestors below the source are up. */
static void crashes_cut_the_tree_of_members(void)
{
    double expected = 0;
    for (uint32_t v = 1; v <= M; v++)
        expected += pow(0.9, depth_of(v) - 1) / M;

    g_autoptr(Plan) plan = group_plan(N, TREE, "40", "members", "publications = 1\n" CRASH);
    assert_mean(plan, 2 * RUNS, "delivery_ratio", expected);
}

/* ---- an overlay of members ---- */

static void a_source_outside_the_group_is_linked(void)
{
    g_autoptr(Plan) tree = group_plan(200, TREE, "100..119", "members", "");
    g_assert_cmpfloat(copies(tree), ==, 20);

    /* 21 nodes cannot have 3 neighbors each.  20 of them have 30 links, and the last one adds 3. */
    g_autoptr(Plan) mesh =
        group_plan(200, "kind = random-regular\ndegree = 3\n[protocol]\nkind = flood\n", "100..119", "members", "");
    g_assert_cmpfloat(copies(mesh), ==, 2 * 33 - 20);

    g_autoptr(Plan) drawn = group_plan(200, TREE, "10 %", "members", "source = random-up\n");
    g_assert_cmpfloat(copies(drawn), ==, 19);
}

static void a_repair_stays_inside(void)
{
    g_autoptr(Plan) plan = group_plan(200, TREE "repair = grandparent\n", "100..119", "members", "source = 100\n");
    g_assert_cmpfloat(copies(plan), ==, 19);
}

static void a_contact_takes_part(void)
{
    g_autoptr(Plan) plan = group_plan(200, "kind = hyparview\ncontact = 150\n[protocol]\nkind = flood\n", "0..19",
                                      "members", "start = 60 s\n");
    g_autoptr(RunResult) result = run_plan(plan, 0, true);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpuint(result->outsiders->len, ==, 200 - 21);
}

/* The direct path is the shortest, so each member is reached with a stretch of at most 1. */
static void a_tree_by_latency_uses_the_latencies_of_the_members(void)
{
    g_autoptr(Plan) plan = group_plan(200, "kind = shortest-path-tree\nmesh = complete\n[protocol]\nkind = tree\n",
                                      "100..129", "members", "source = 100\n");
    g_assert_cmpfloat(metric_of(plan, 0, "stretch_max"), <=, 1 + 1e-6);
}

static void a_restart_does_not_start_an_outsider(void)
{
    g_autoptr(Plan) plan = group_plan(50, TREE "repair = root\n", "0..9", "members",
                                      "publications = 10\n"
                                      "[failure f]\nkind = crash\nnodes = 20..49\nat = 1 s\nrecover-after = 1 s\n");
    g_assert_cmpfloat(copies(plan), ==, 9);
    g_assert_cmpfloat(metric_of(plan, 0, "available_mean"), ==, 1);
}

/* ---- 30 members among 200 nodes are like 30 nodes ---- */

static const char *const pairs[] = {
    TREE,
    TREE "repair = grandparent\nrecover = yes\nnew-root = yes\n",
    TREE "repair = root\njoin = latency\n",
    "kind = multi-tree\ntrees = 2\narity = 2\n[protocol]\nkind = tree\n",
    "kind = kary-tree\narity = 3\n[protocol]\nkind = tree-mesh\n",
    MESH "kind = tree\n",
    MESH "kind = reverse-path\n",
    MESH "kind = flood\n",
    MESH "kind = gossip\n",
    MESH "kind = mesh-pull\n",
    MESH "kind = plumtree\n",
    MESH "kind = gossipsub\n",
    COMPLETE "kind = tree\n",
    COMPLETE "kind = tree-mesh\n",
    COMPLETE "kind = flood\n",
    COMPLETE "kind = gossip\n",
    COMPLETE "kind = gossipsub\n",
    COMPLETE "kind = rumour\n",
    COMPLETE "kind = unicast\n",
    COMPLETE "kind = turbine\n",
    COMPLETE "kind = rotor\n",
    COMPLETE "kind = raptorcast\n",
    COMPLETE "kind = memberlist\n",
    "kind = hyparview\n[protocol]\nkind = plumtree\n",
    "kind = cyclon\nbootstrap = ring\n[protocol]\nkind = gossip\n",
    "kind = scamp\n[protocol]\nkind = flood\n",
    "kind = narada\n[protocol]\nkind = reverse-path\n",
    "kind = nice\n[protocol]\nkind = nice\n",
    "kind = pastry\n[protocol]\nkind = scribe\n",
    "kind = pastry\n[protocol]\nkind = splitstream\n",
    "kind = chord\nids = even\n[protocol]\nkind = lookup\n",
    "kind = kademlia\n[protocol]\nkind = bucket-broadcast\n",
};

#define SMALL_WORLD \
    "[scenario]\nduration = 20 s\nties = random\n[network]\nlatency = 20 ms\nupload = 10 Mbit/s\n" \
    "[overlay]\nnodes = %u\n%s" \
    "[group g]\nmembers = %s\noverlay = %s\n" TO_GROUP "source = %u\nstart = 5 s\nsize = 500 B\n" \
    "[failure f]\nkind = crash\nnodes = %u\nat = 8 s\n"

/* Nodes with the same numbers draw the same random numbers, so the metrics are equal.  Only those of the failure, which
 * describe its share of all nodes, are not. */
static void the_first_nodes_are_a_small_world(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        g_autoptr(Plan) alone = plan_of(SMALL_WORLD, 30, pairs[i], "0..29", "all", 0, 1);
        g_autoptr(Plan) among = plan_of(SMALL_WORLD, 200, pairs[i], "0..29", "members", 0, 1);
        g_autoptr(RunResult) expected = run_plan(alone, 0, true);
        g_autoptr(RunResult) result = run_plan(among, 0, true);

        g_assert_cmpfloat(metric_value(expected, "deliveries"), >, 0);
        g_assert_cmpuint(result->metrics->len, ==, expected->metrics->len);
        for (guint m = 0; m < expected->metrics->len; m++) {
            const MetricRow *row = &g_array_index(expected->metrics, MetricRow, m);
            double value = metric_value(result, row->name);
            bool agree = value == row->value || (isnan(value) && isnan(row->value));
            if (!agree && strcmp(row->name, "failure_f_down_share") != 0)
                test_fail_printf("%s: %s is %g instead of %g", pairs[i], row->name, value, row->value);
        }
    }
}

/* With other numbers, only the means agree. */
static void any_nodes_are_a_small_world(void)
{
    static const char *const names[] = { "delivery_ratio", "bytes_per_byte", "load_mean" };
    enum { NAMES = G_N_ELEMENTS(names) };
    uint32_t runs = g_test_slow() ? 24 : 4;

    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        double sums[2][NAMES] = { 0 }, squares[2][NAMES] = { 0 };
        g_autoptr(Plan) alone = plan_of(SMALL_WORLD, 30, pairs[i], "0..29", "all", 0, 1);
        g_autoptr(Plan) among = plan_of(SMALL_WORLD, 200, pairs[i], "50..59, 120..129, 190..199", "members", 50, 51);
        for (uint32_t r = 0; r < 2 * runs; r++) {
            g_autoptr(RunResult) result = run_plan(r % 2 ? among : alone, r / 2, false);
            for (int n = 0; n < NAMES; n++) {
                sums[r % 2][n] += metric_value(result, names[n]) / runs;
                squares[r % 2][n] += pow(metric_value(result, names[n]), 2) / runs;
            }
        }

        for (int n = 0; n < NAMES; n++) {
            double variance = squares[0][n] + squares[1][n] - pow(sums[0][n], 2) - pow(sums[1][n], 2);
            double allowed = 4 * sqrt(fmax(variance, 0) / (runs - 1)) + 0.02 * sums[0][n];
            if (!(fabs(sums[1][n] - sums[0][n]) <= allowed))
                test_fail_printf("%s: %s is %g instead of %g", pairs[i], names[n], sums[1][n], sums[0][n]);
        }
    }
}

/* ---- pruning ---- */

/* In a 4-ary tree, 5 is the parent of 21 and 22, and 1 that of 5 and 6. */
static void pruning_drops_the_nodes_above_the_source(void)
{
    g_autoptr(Plan) plan = group_plan(85, TREE "repair = grandparent\n", "22..22, 6", "pruned", "source = 21\n");
    g_autoptr(RunResult) result = run_plan(plan, 0, true);
    g_assert_cmpfloat(copies(plan), ==, 4);
    g_assert_cmpuint(result->outsiders->len, ==, 85 - 5);
    g_assert_cmpfloat(metric_value(result, "non_member_share"), ==, 0.5);
    g_assert_cmpfloat(metric_value(result, "overlay_components"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "overlay_largest_share"), ==, 1);
}

static void a_pruned_ring_is_the_shorter_arcs(void)
{
    g_autoptr(Plan) plan = group_plan(20, "kind = ring\n[protocol]\nkind = flood\n", "3, 15", "pruned", "");
    g_assert_cmpfloat(copies(plan), ==, 3 + 5);
    g_assert_cmpfloat(metric_of(plan, 0, "load_mean"), ==, PUBLICATIONS * 8.0 / 9);
}

/* The tree breaks ties as the pruning does, so each of its branches ends at a member. */
static void a_tree_on_a_pruned_mesh_has_no_idle_branch(void)
{
    g_autoptr(Plan) plan =
        group_plan(200, MESH "kind = tree\n", "30", "pruned", "publications = 1\n[scenario]\nties = random\n");
    g_autoptr(RunResult) result = run_plan(plan, 0, true);
    bool forwards[200] = { false };
    for (guint i = 0; i < result->deliveries->len; i++)
        forwards[g_array_index(result->deliveries, DeliveryRow, i).sender] = true;
    for (guint i = 0; i < result->arrivals->len; i++)
        forwards[g_array_index(result->arrivals, ArrivalRow, i).sender] = true;

    g_assert_cmpuint(result->arrivals->len, >, 10);
    for (guint i = 0; i < result->arrivals->len; i++)
        g_assert_true(forwards[g_array_index(result->arrivals, ArrivalRow, i).node]);
}

static void pruning_avoids_leaves(void)
{
    g_autoptr(Plan) plan = group_plan(20, "kind = ring\n[protocol]\nkind = tree\n", "3..3", "pruned",
                                      "[nodes weak]\nmembers = 2..2\nprotocol.relay = no\n");
    g_assert_cmpfloat(copies(plan), ==, 17);
}

static void every_static_overlay_can_be_pruned(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        g_autoptr(Plan) all = group_plan(100, pairs[i], "10 %", "all", "start = 5 s\nsize = 500 B\n");
        if (scenario_overlay(all->scenarios[0])->live)
            continue;

        g_autoptr(Plan) pruned = group_plan(100, pairs[i], "10 %", "pruned", "start = 5 s\nsize = 500 B\n");
        g_autoptr(RunResult) before = run_plan(all, 0, false);
        g_autoptr(RunResult) after = run_plan(pruned, 0, true);
        g_assert_cmpuint(after->outsiders->len, >, 0);
        g_assert_cmpfloat(metric_value(after, "dropped_node_down"), ==, 0);
        if (!strstr(pairs[i], "gossip\n") && !strstr(pairs[i], "rumour")) /* these miss nodes by chance */
            g_assert_cmpfloat(metric_value(after, "deliveries"), >=, metric_value(before, "deliveries"));
    }
}

/* ---- non_member_share ---- */

/* Node 0 floods a triangle and publishes to node 1.  Nodes 1 and 2 each get a first copy and a duplicate. */
static void duplicates_count_at_non_members(void)
{
    g_autoptr(Plan) plan =
        plan_of("[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 3\n[protocol]\n"
                "kind = flood\n[group g]\nmembers = 1..1\n" TO_GROUP "[workload to-all]\nkind = publish\n");
    g_autoptr(RunResult) result = run_plan(plan, 0, false);
    g_assert_cmpfloat(metric_row(result, "non_member_share")->numerator, ==, 2 * PUBLICATIONS);
    g_assert_cmpfloat(metric_row(result, "non_member_share")->denominator, ==, 4 * PUBLICATIONS);

    g_autoptr(Plan) broadcast = plan_of(NETWORK "[overlay]\nnodes = 5\n" TREE "[workload w]\nkind = publish\n");
    g_assert_true(isnan(metric_of(broadcast, 0, "non_member_share")));
}

/* Flooding.  The source repeats each broadcast for the first group. */
static void repeat_publish(Node *self, const Message *message)
{
    node_send_neighbors(self, NODE_NONE, message);
    if (node_publication(self, message->publication)->group == 0)
        (void)node_publish(self, 1, 100);
}

static void repeat_receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        node_send_neighbors(self, from, message);
}

static const Protocol repeat = {
    .variant = { .name = "repeat", .summary = "repeats broadcasts for a group" },
    .publishes = true,
    .once = true,
    .publish = repeat_publish,
    .receive = repeat_receive,
};

/* Nodes 1 to 4 each get four copies of a publication.  Three of these nodes are outside the group. */
static void a_created_publication_has_its_own_non_members(void)
{
    g_assert_true(registry_add("protocol", &repeat.variant, NULL));
    g_autoptr(Plan) plan = plan_of("[network]\nlatency = 10 ms\n[overlay]\nnodes = 5\n" COMPLETE "kind = repeat\n"
                                   "[group g]\nmembers = 1..1\n[workload w]\nkind = publish\n");
    g_autoptr(RunResult) result = run_plan(plan, 0, false);
    g_assert_cmpfloat(metric_row(result, "non_member_share")->numerator, ==, 3 * 4 * PUBLICATIONS);
    g_assert_cmpfloat(metric_row(result, "non_member_share")->denominator, ==, 4 * 4 * PUBLICATIONS);
}

/* ---- threads and the plain path ---- */

static void assert_same_on_all_paths(const Plan *plan)
{
    g_autoptr(RunResult) one = run_plan_threads(plan, 0, true, 1);
    g_autoptr(RunResult) two = run_plan_threads(plan, 0, true, 2);
    plain_path = true;
    g_autoptr(RunResult) plain = run_plan_threads(plan, 0, true, 1);
    plain_path = false;

    g_assert_null(two->one_thread);
    g_assert_true(metric_row(plain, "non_member_share") || metric_value(plain, "deliveries") == 0);
    const RunResult *const others[] = { one, two };
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++) {
        g_assert_cmpuint(others[i]->metrics->len, ==, plain->metrics->len);
        for (guint m = 0; m < plain->metrics->len; m++) {
            const MetricRow *row = &g_array_index(plain->metrics, MetricRow, m);
            double value = metric_value(others[i], row->name);
            if (!isnan(value) || !isnan(row->value))
                g_assert_cmpfloat(value, ==, row->value);
        }
    }
}

static void threads_and_the_plain_path_agree(void)
{
    static const char *const extents[] = { "all", "members", "pruned" };
    static const char *const churn[] = {
        "", "[failure f]\nkind = churn\nsession = exponential(20 s)\ndowntime = exponential(4 s)\nspare = source\n"
    };

    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i += g_test_slow() ? 1 : 7) {
        for (size_t k = 0; k < G_N_ELEMENTS(extents) * G_N_ELEMENTS(churn); k++) {
            const char *overlay = extents[k / G_N_ELEMENTS(churn)];
            g_autofree char *more =
                g_strconcat(k % 3 ? "source = 70\n" : "source = 70, 3\n",
                            "size = 500 B\nstart = 2 s\npublications = 4\n", churn[k % G_N_ELEMENTS(churn)], NULL);
            g_autoptr(Plan) probe = group_plan(140, pairs[i], "20 %", "all", more);
            bool is_dynamic = scenario_overlay(probe->scenarios[0])->live != NULL;
            if (is_dynamic && strcmp(overlay, "members") != 0)
                continue;

            g_autoptr(Plan) plan = group_plan(140, pairs[i], "20 %", overlay, more);
            assert_same_on_all_paths(plan);
        }
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
#define CASE(name) g_test_add_func("/participants/" #name, name)
    CASE(all_nodes_cost_a_broadcast);
    CASE(a_tree_of_members_needs_one_copy_each);
    CASE(a_pruned_tree_has_the_paths_to_members);
    CASE(crashes_cut_the_tree_of_members);
    CASE(a_source_outside_the_group_is_linked);
    CASE(a_repair_stays_inside);
    CASE(a_contact_takes_part);
    CASE(a_tree_by_latency_uses_the_latencies_of_the_members);
    CASE(a_restart_does_not_start_an_outsider);
    CASE(the_first_nodes_are_a_small_world);
    CASE(any_nodes_are_a_small_world);
    CASE(pruning_drops_the_nodes_above_the_source);
    CASE(a_pruned_ring_is_the_shorter_arcs);
    CASE(a_tree_on_a_pruned_mesh_has_no_idle_branch);
    CASE(pruning_avoids_leaves);
    CASE(every_static_overlay_can_be_pruned);
    CASE(duplicates_count_at_non_members);
    CASE(a_created_publication_has_its_own_non_members);
    CASE(threads_and_the_plain_path_agree);
    return g_test_run();
}
