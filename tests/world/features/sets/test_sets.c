/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sets of nodes and results per node: values from closed forms, by hand, and from the table of deliveries. */
#include "core/compare.h"
#include "mixed.h"

#define PER_NODE "[record]\nnodes = yes\n"
#define STAR "[network]\nlatency = 10 ms\n[overlay]\nkind = star\nnodes = 100\n[protocol]\nkind = flood\n" PER_NODE
#define ONCE "[workload w]\nkind = publish\npublications = 1\nsize = 1000 B\n"

static const NodeResultRow *node_row(const RunResult *result, NodeId node)
{
    return &g_array_index(result->node_results, NodeResultRow, node);
}

/* Each node is a target with the same probability, so all are reached with the share p = 1 - exp(-4 p) = 0.98017,
 * where 4 is the mean fanout.  With the fanout of one half alone, p would be 0.797 or 0.997. */
static void two_fanouts_meet_the_closed_form(void)
{
    g_autoptr(RunResult) result = run_text(
        "[network]\nlatency = 10 ms\n[overlay]\nkind = complete\nnodes = 2000\n[protocol]\nkind = gossip\n"
        "[nodes two]\nmembers = 0..999\nprotocol.fanout = 2\n[nodes six]\nmembers = 1000..1999\nprotocol.fanout = 6\n"
        "[workload w]\nkind = publish\nsource = 1999\npublications = 30\n",
        0);
    double p = 1;
    for (int i = 0; i < 50; i++)
        p = 1 - exp(-4 * p);
    double error = 4 * sqrt(p * (1 - p) / 30000);
    g_assert_cmpfloat_with_epsilon(of_set(result, "delivery_ratio", "two"), p, error);
    g_assert_cmpfloat_with_epsilon(of_set(result, "delivery_ratio", "six"), p, error);
    g_assert_cmpfloat(of_set(result, "messages", "two"), ==, 2 * of_set(result, "deliveries", "two"));
    g_assert_cmpfloat(of_set(result, "messages", "six"), ==, 6 * (of_set(result, "deliveries", "six") + 30));
    g_assert_null(row_of_set(result, "delivery_ratio", "others"));
}

/* 1000 B need 1 ms at 8 Mbit/s.  Nodes 5 to 9 are in both sets: the later one decides `access`. */
static void links_by_hand(void)
{
    g_autoptr(RunResult) result =
        run_text(STAR ONCE "[nodes a]\nmembers = 1..9\nnetwork.access = 5 ms\nnetwork.download = 8 Mbit/s\n"
                           "[nodes b]\nmembers = 5..19\nnetwork.access = 20 ms\nnetwork.processing = 3 ms\n",
                 0);
    for (NodeId v = 1; v < 100; v++)
        g_assert_cmpfloat(node_row(result, v)->latency_mean_ms, ==, v < 5 ? 16 : v < 10 ? 34 : v < 20 ? 33 : 10);
    g_assert_true(isnan(node_row(result, 0)->latency_mean_ms));
    g_assert_cmpfloat_with_epsilon(of_set(result, "latency_mean_ms", "a"), (4 * 16 + 5 * 34) / 9., 1e-9);
    g_assert_cmpfloat(of_set(result, "deliveries", "b"), ==, 15);
    g_assert_cmpfloat(of_set(result, "deliveries", "others"), ==, 80);
    g_assert_cmpfloat(of_set(result, "load_max", "others"), ==, 99);
    g_assert_cmpfloat(of_set(result, "load_max", "a"), ==, 0);

    g_autoptr(RunResult) hub = run_text(STAR ONCE "[nodes hub]\nmembers = 0..0\nnetwork.upload = 8 Mbit/s\n", 0);
    g_assert_cmpfloat(metric_value(hub, "latency_max_ms"), ==, 99 + 10);
}

/* Returns the members of nodes(x), which a crash makes visible, as '1' among '0'.  Free the text. */
static char *members_of(const char *scenario, const char *sets, uint32_t replication)
{
    g_autofree char *text =
        g_strconcat(scenario, sets, "[failure f]\nkind = crash\nnodes = nodes(x)\nat = 5 s\n", NULL);
    g_autoptr(RunResult) result = run_text(text, replication);
    char *members = g_strnfill(result->node_results->len, '0');
    for (NodeId v = 0; members[v]; v++)
        members[v] = node_row(result, v)->down > 0 ? '1' : '0';
    return members;
}

static guint common(const char *a, const char *b)
{
    guint count = 0;
    for (; *a; a++, b++)
        count += *a == '1' && *b == '1';
    return count;
}

static void shares_are_nested_and_independent(void)
{
    g_autofree char *none = members_of(STAR ONCE, "[nodes x]\nmembers = 0 %\n", 0);
    g_autofree char *small = members_of(STAR ONCE, "[nodes x]\nmembers = 20 %\n", 0);
    g_autofree char *large = members_of(STAR ONCE, "[nodes first]\nmembers = 7\n[nodes x]\nmembers = 50\n", 0);
    g_autofree char *again = members_of(STAR ONCE, "[nodes x]\nmembers = 50 %\n", 1);
    g_assert_cmpuint(common(none, none), ==, 0);
    g_assert_cmpuint(common(small, small), ==, 20);
    g_assert_cmpuint(common(large, large), ==, 50);
    g_assert_cmpuint(common(small, large), ==, 20);
    g_assert_cmpfloat_with_epsilon(common(large, again), 25, 10);

    /* The nodes in neither of two halves are hypergeometric: 25 with a deviation of 2.5. */
    g_autoptr(RunResult) result = run_text(STAR ONCE "[nodes a]\nmembers = 50 %\n[nodes b]\nmembers = 50 %\n", 0);
    g_assert_cmpfloat_with_epsilon(of_set(result, "deliveries", "others"), 25, 10);
}

static void members_by_weight_and_place(void)
{
    g_autofree char *weights = given_file("w.csv", "weight\n1\n9\n2\n7\n3\n", -1);
    g_autofree char *matrix = given_file("m.csv", ",Oslo,Osaka,Lima\nOslo,0,1,2\nOsaka,1,0,3\nLima,2,3,0\n", -1);
    g_autofree char *graph = given_file("g.csv", "source,target\nA,B\nB,C\nC,D\nX,Y\n", -1);
    g_autofree char *weighed = g_strdup_printf(NETWORK FLOOD ONCE PER_NODE "[overlay]\nkind = ring\nnodes = 5\n"
                                                                           "weights = %s\n",
                                               weights);
    g_autofree char *placed =
        g_strdup_printf(FLOOD ONCE PER_NODE "[overlay]\nkind = chain\nnodes = 3\n[network]\n"
                                            "latency = matrix(%s, ms, one-way)\nplacement = in-order\n",
                        matrix);
    g_autofree char *named = g_strdup_printf(NETWORK FLOOD ONCE PER_NODE "[overlay]\nkind = file\npath = %s\n"
                                                                         "disconnected = largest\n",
                                             graph);
    const char *const rows[][3] = {
        { weighed, "heaviest(40 %)", "01010" },
        { weighed, "heaviest(3)", "01011" },
        { placed, "Lima", "001" },
        { placed, "place(Os*)", "110" },
        { placed, "place(Lima, Oslo)", "101" },
        { named, "C", "0010" },
        { named, "B, D", "0101" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *set = g_strdup_printf("[nodes x]\nmembers = %s\n", rows[i][1]);
        g_autofree char *members = members_of(rows[i][0], set, 0);
        g_assert_cmpstr(members, ==, rows[i][2]);
    }
}

static void a_name_equals_its_list(void)
{
    static const char *const uses[] = {
        "[workload v]\nkind = publish\nsource = @\n",
        "[group g]\nmembers = @\n[workload v]\nkind = publish\ngroup = g\n",
        "[group g]\nmembers = @\noverlay = members\n[workload v]\nkind = publish\ngroup = g\nsource = members(g)\n",
        ("[group g]\nmembers = all\ntopics = 4\ntopics-per-node = 1\nall-topics = @\n"
         "[workload v]\nkind = publish\ngroup = g\n"),
        "[failure f]\nkind = partition\nnodes = @\nat = 0 s\n",
        "[failure f]\nkind = churn\nnodes = @\nsession = exponential(2 s)\ndowntime = 1 s\n",
        "[failure f]\nkind = mute\nnodes = @\n",
        "[variant v]\nprotocol.kind = gossipsub\nprotocol.sybils = @\n",
        "[process p]\nnode = @\ncount = 3\n",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(uses); i++) {
        g_autofree char *first = NULL;
        static const char *const names[] = { "9..19, 0..3, 10..11", "nodes(x)", "nodes(others)" };
        for (int k = 0; k < 3; k++) {
            g_autoptr(GString) text = g_string_new(uses[i]);
            g_string_replace(text, "@", names[k], 0);
            g_string_append_printf(text,
                                   NETWORK FLOOD ONCE "[overlay]\nkind = random-tree\nnodes = 20\n"
                                                      "[nodes x]\nmembers = %s\n",
                                   k == 2 ? "4..8" : names[0]);
            g_autoptr(RunResult) result = run_text(text->str, 0);
            g_autofree char *now = rows_without_sets(result);
            if (first)
                assert_same_lines(first, now);
            else
                first = g_steal_pointer(&now);
        }
    }
}

static void latencies_follow_from_the_deliveries(void)
{
    g_autoptr(RunResult) result = run_threads(
        "[network]\nlatency = uniform(5 ms, 90 ms)\nloss = 20 %\n[overlay]\nkind = random-regular\nnodes = 300\n"
        "degree = 4\n" FLOOD PER_NODE "[group g]\nmembers = 50..299\n[nodes x]\nmembers = 0..149\n"
        "[workload w]\nkind = publish\ngroup = g\nsource = 60\npublications = 12\n",
        0, 2);
    double sums[300] = { 0 }, counts[300] = { 0 }, sum = 0, count = 0, most = 0, half = 0, halves = 0;
    for (uint32_t p = 0; p < 12; p++) {
        g_autoptr(GArray) times = g_array_new(FALSE, FALSE, sizeof(uint64_t));
        for (guint i = 0; i < result->deliveries->len; i++) {
            const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
            uint64_t ns = (uint64_t)(row->delivered - row->published);
            if (row->publication != p || row->node == 60 || row->node < 50)
                continue;
            sums[row->node] += (double)ns / 1e6, counts[row->node]++;
            if (row->node >= 150)
                continue;
            sum += (double)ns / 1e6, count++, most = fmax(most, (double)ns / 1e6);
            g_array_append_val(times, ns);
        }
        g_array_sort(times, compare_u64);
        if (times->len >= 50)
            half += (double)g_array_index(times, uint64_t, 49) / 1e6, halves++;
    }
    g_assert_cmpfloat(count, <, 99 * 12);
    g_assert_cmpfloat(of_set(result, "delivery_ratio", "x"), ==, count / (99 * 12));
    g_assert_cmpfloat_with_epsilon(of_set(result, "latency_mean_ms", "x"), sum / count, 1e-6);
    g_assert_cmpfloat_with_epsilon(of_set(result, "latency_max_ms", "x"), most, 1e-6);
    g_assert_cmpfloat_with_epsilon(of_set(result, "reach_50_ms", "x") / (half / halves), 1, 0.01);
    g_assert_cmpfloat(of_set(result, "duplicates", "x") + of_set(result, "duplicates", "others"), ==,
                      metric_value(result, "duplicates"));
    for (NodeId v = 0; v < 300; v++) {
        g_assert_cmpuint(node_row(result, v)->expected, ==, v < 50 || v == 60 ? 0 : 12);
        g_assert_cmpfloat(node_row(result, v)->delivered, ==, counts[v]);
        if (counts[v])
            g_assert_cmpfloat_with_epsilon(node_row(result, v)->latency_mean_ms, sums[v] / counts[v], 1e-6);
    }
}

/* With many sets or few nodes, the counts take another way.  A set's metrics do not depend on the other sets. */
static void many_sets_leave_a_set_alone(void)
{
    g_autoptr(GString) text = g_string_new(
        "[scenario]\nwarmup = 2 s\ndeadline = 100 ms\n[network]\nlatency = uniform(5 ms, 90 ms)\n[overlay]\n"
        "kind = random-regular\nnodes = 400\ndegree = 8\n" FLOOD "[workload w]\nkind = publish\ninterval = 50 ms\n"
        "publications = 90\n[nodes x]\nmembers = 30 %\n[nodes y]\nmembers = 50 %\n");
    g_autoptr(RunResult) few = run_text(text->str, 0);
    for (int i = 0; i < 12; i++)
        g_string_append_printf(text, "[nodes s%d]\nmembers = 50 %%\n", i);
    g_string_append(text, "[nodes every]\nmembers = all\n");
    g_autoptr(RunResult) many = run_threads(text->str, 0, 2);
    for (guint i = 0; i < few->metrics->len; i++) {
        const MetricRow *row = &g_array_index(few->metrics, MetricRow, i),
                        *every = row_of_set(many, row->name, "every");
        if (!strstr(row->name, "others"))
            g_assert_cmpfloat(metric_value(many, row->name), ==, row->value);
        if (every)
            g_assert_cmpfloat(every->value, ==, row->value);
    }
    g_assert_cmpfloat(of_set(many, "duplicates", "every"), >, 400 * 256);
    g_assert_cmpfloat(of_set(few, "delivery_ratio", "x"), <, 1);
}

/* On a ring, node 3 is not heard: it accuses 2 and 4, and they accuse it.  These are false positives unless it is cut
 * off.  Node 7 crashes, which 6 and 8 notice. */
static void verdicts_by_hand(void)
{
    for (uint32_t run = 0; run < 6; run++) {
        uint32_t threads = 1 + run / 2;
        bool is_reachable = run % 2;
        g_autofree char *text =
            g_strconcat("[scenario]\nduration = 60 s\n" NETWORK FLOOD PER_NODE "[overlay]\nkind = ring\nnodes = 10\n"
                        "detector = heartbeat\n[nodes cut]\nmembers = 3..3\n"
                        "[failure crash]\nkind = crash\nnodes = 7\nat = 40 s\n"
                        "[failure cut]\nnodes = nodes(cut)\nat = 10 s\n",
                        is_reachable ? "kind = loss\nloss = 99.9999 %\n" : "kind = partition\n", NULL);
        g_autoptr(RunResult) result = run_threads(text, 0, threads);
        unsigned pairs[2] = { 0 };
        SimTime before = 0;
        g_assert_cmpuint(result->verdicts->len, ==, 6);
        for (guint i = 0; i < 6; i++) {
            const VerdictRow *row = &g_array_index(result->verdicts, VerdictRow, i);
            g_assert_cmpint(row->time, >=, MAX(before, row->was_down ? 40 * SIM_S : 10 * SIM_S));
            g_assert_cmpuint(row->was_down, ==, row->node == 7);
            pairs[row->was_down] += 10 * row->observer + row->node;
            before = row->time;
        }
        g_assert_cmpuint(pairs[0], ==, 32 + 34 + 23 + 43);
        g_assert_cmpuint(pairs[1], ==, 67 + 87);
        g_assert_cmpfloat(metric_value(result, "false_suspicions"), ==, 4 * is_reachable);
        g_assert_cmpfloat(metric_value(result, "false_victims"), ==, 3 * is_reachable);
        g_assert_cmpfloat(of_set(result, "false_victims", "cut"), ==, is_reachable);
        g_assert_cmpint(node_row(result, 7)->down, ==, 20 * SIM_S);
    }
}

/* Each node of the ring has exactly its two neighbors in its mesh, whichever of them tell their subscriptions. */
static void gossipsub_mixes_presets(void)
{
    g_autoptr(RunResult) result = run_text(
        NETWORK
        "[overlay]\nkind = ring\nnodes = 30\n[protocol]\nkind = gossipsub\n"
        "[nodes go]\nmembers = 50 %\nprotocol.preset = go\n[nodes rust]\nmembers = 20 %\nprotocol.preset = rust\n"
        "[workload w]\nkind = publish\nstart = 3 s\nsize = 2 kB\nsource = random\n",
        0);
    static const char *const sets[] = { "go", "rust", "others" };
    for (size_t s = 0; s < G_N_ELEMENTS(sets); s++) {
        g_assert_cmpfloat(of_set(result, "mesh_degree", sets[s]), ==, 2);
        g_assert_cmpfloat(of_set(result, "delivery_ratio", sets[s]), ==, 1);
        g_assert_cmpint(of_set(result, "idontwants", sets[s]) > 0, ==, s < 2);
    }

    /* The leaves neither GRAFT nor tell their subscriptions, and the hub still finds them. */
    g_autoptr(RunResult) star =
        run_text(NETWORK ONCE "[overlay]\nkind = star\nnodes = 5\n[protocol]\nkind = gossipsub\n"
                              "[nodes hub]\nmembers = 0..0\nprotocol.preset = go\n"
                              "[nodes leaves]\nmembers = 1..4\nprotocol.d = 0\nprotocol.d-low = 0\n",
                 0);
    g_assert_cmpfloat(of_set(star, "mesh_degree", "hub"), ==, 4);
}

/* On a chain from node 0, only the links 2-3 and 3-4 have version 1.2 at both ends. */
static void idontwant_needs_both_ends(void)
{
    g_autoptr(RunResult) result =
        run_text(NETWORK "[overlay]\nkind = chain\nnodes = 9\n[protocol]\nkind = gossipsub\n"
                         "[nodes new]\nmembers = 2..4, 6\nprotocol.idontwant = yes\n"
                         "[workload w]\nkind = publish\nstart = 3 s\nsize = 2 kB\npublications = 1\n",
                 0);
    g_assert_cmpfloat(metric_value(result, "idontwants"), ==, 2);
}

/* The subscribers get one message each after 1 ms and their access latency of 0, 0 and 7 ms. */
static void slowest_and_fastest_subscriber(void)
{
    g_autoptr(RunResult) result =
        run_text("[scenario]\nduration = 3 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = star\nnodes = 4\n"
                 "[nodes far]\nmembers = 2..2\nnetwork.access = 7 ms\n[process pub]\nnode = 0\n"
                 "[process subs]\nnode = 1..3\ncount = 3\n[zmq out]\nprocesses = pub\ntype = PUB\nbind = pub.out\n"
                 "[zmq in]\nprocesses = subs\ntype = SUB\nconnect = pub.out\n"
                 "[producer feed]\nprocesses = pub\nto = out\ncount = 2\nstart = 1 s\n"
                 "[consumer readers]\nprocesses = subs\nfrom = in\n",
                 0);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "consumer_latency_slowest_ms"), 8, 1e-9);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "consumer_latency_fastest_ms[readers]"), 1, 1e-9);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/sets/" #name, name)
    CASE(two_fanouts_meet_the_closed_form);
    CASE(links_by_hand);
    CASE(shares_are_nested_and_independent);
    CASE(members_by_weight_and_place);
    CASE(a_name_equals_its_list);
    CASE(latencies_follow_from_the_deliveries);
    CASE(many_sets_leave_a_set_alone);
    CASE(verdicts_by_hand);
    CASE(idontwant_needs_both_ends);
    CASE(gossipsub_mixes_presets);
    CASE(slowest_and_fastest_subscriber);
    int status = g_test_run();
    given_remove();
    return status;
}
