/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Effect of the access links' rate on a broadcast, compared with closed forms. */
#include "judge.h"

#define TAU (10 * SIM_MS)               /* 1 kB at 800 kbit/s */

/* Delivery times of a run, ns. */
typedef struct { SimTime last; double sum, count; } Times;

static Times times_at_depth(const RunResult *result, uint32_t hops)
{
    Times times = { 0 };
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        times.last = MAX(times.last, row->delivered);
        if (hops && row->hops != hops) continue;
        times.sum += (double)row->delivered;
        times.count++;
    }
    return times;
}

/* `blocks` publications of 1 kB, at the same time, from the root of a tree. */
static RunResult *broadcast(const char *overlay, const char *network, uint32_t blocks)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nties = by-number\n"
        "drain = 1000 s\n[network]\nupload = 800 kbit/s\n%s\n[overlay]\n%s\n[protocol]\nkind = tree\n"
        "[workload w]\nkind = publish\npublications = %u\ninterval = 0 s\n", network, overlay, blocks);
    return run_text(text, 0);
}

/* The same on a tree with links from a file. */
static RunResult *broadcast_on(const GString *links, const char *network, uint32_t blocks)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *path = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.edges", &path, &error));
    g_file_set_contents(path, links->str, -1, &error);
    g_assert_no_error(error);
    g_autofree char *overlay = g_strdup_printf("kind = file\nformat = edgelist\npath = %s", path);
    RunResult *result = broadcast(overlay, network, blocks);
    g_assert_cmpint(unlink(path), ==, 0);
    return result;
}

/* h (k tau + L); a node sends one copy at a time, in ascending order of its children. */
static void copies_are_sent_one_after_another(void)
{
    static const struct { uint32_t k, nodes; double last; } rows[] = {
        { 2, 1023, 630 }, { 4, 1365, 450 }, { 8, 585, 390 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *overlay = g_strdup_printf("kind = kary-tree\narity = %u\nnodes = %u", rows[i].k,
                                                   rows[i].nodes);
        g_autoptr(RunResult) result = broadcast(overlay, "latency = 50 ms", 1);
        g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, rows[i].last);
        if (rows[i].k != 4) continue;
        Times leaves = times_at_depth(result, 5);
        g_assert_cmpfloat(leaves.count, ==, 1024);
        g_assert_cmpfloat(leaves.sum / leaves.count / 1e6, ==, 375);
    }
}

/* A-47, note: if k copies share the rate equally, all end k tau after their start. */
static void equal_shares_finish_together(void)
{
    g_autoptr(RunResult) result = broadcast("kind = kary-tree\narity = 4\nnodes = 1365",
                                            "latency = 50 ms\nsharing = equal", 1);
    for (uint32_t d = 1; d <= 5; d++) {
        Times depth = times_at_depth(result, d);
        g_assert_cmpfloat(depth.sum / depth.count / 1e6, ==, d * 90.0);
    }
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, 450);
}

/* A binomial tree with n nodes: the parent of node i is i without its highest bit. */
static GString *telephone(uint32_t nodes)
{
    GString *links = g_string_new(NULL);
    for (uint32_t i = 1; i < nodes; i++)
        g_string_append_printf(links, "%u %u\n", i ^ (1u << (g_bit_storage(i) - 1)), i);
    return links;
}

/* ceil(log2 n) rounds. */
static void a_telephone_broadcast_doubles_each_round(void)
{
    static const struct { uint32_t nodes, rounds; } rows[] = { { 8, 3 }, { 100, 7 }, { 1000, 10 }, { 1024, 10 },
                                                               { 1025, 11 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GString) links = telephone(rows[i].nodes);
        g_autoptr(RunResult) result = broadcast_on(links, "latency = 0 s", 1);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpint(times_at_depth(result, 0).last, ==, rows[i].rounds * TAU);
    }
}

/* Optimal tree of the postal model: each informed node informs a new node every tau, which
 * is informed lambda tau later.  Nodes are numbered in the order of being informed. */
static GString *postal(uint32_t nodes, uint32_t lambda)
{
    GString *links = g_string_new(NULL);
    g_autofree uint32_t *known = g_new0(uint32_t, nodes);
    uint32_t told = 1;
    for (uint32_t t = 0; told < nodes; t++)
        for (uint32_t i = 0, end = told; i < end && told < nodes; i++) {
            if (known[i] > t) continue;
            g_string_append_printf(links, "%u %u\n", i, told);
            known[told++] = t + lambda;
        }
    return links;
}

/* N(t) = N(t-1) + N(t-lambda). */
static void the_postal_model_follows_its_recurrence(void)
{
    static const struct { uint32_t lambda, nodes, time; } rows[] = {
        { 1, 100, 7 }, { 1, 1000, 10 }, { 2, 100, 11 }, { 2, 1000, 16 }, { 3, 100, 14 }, { 3, 1000, 20 },
        { 6, 100, 22 }, { 6, 1000, 31 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GString) links = postal(rows[i].nodes, rows[i].lambda);
        g_autofree char *network = g_strdup_printf("latency = %u ms", 10 * (rows[i].lambda - 1));
        g_autoptr(RunResult) result = broadcast_on(links, network, 1);
        g_assert_cmpint(times_at_depth(result, 0).last, ==, rows[i].time * TAU);
    }
}

/* (m + h - 1) k tau + h L. */
static void blocks_are_pipelined_down_a_tree(void)
{
    static const struct { const char *overlay; uint32_t blocks; double last; } rows[] = {
        { "kind = chain\nnodes = 101", 1000, 15990 },
        { "kind = kary-tree\narity = 2\nnodes = 1023", 1000, 20610 },
        { "kind = kary-tree\narity = 4\nnodes = 1365", 1000, 40410 },
        { "kind = kary-tree\narity = 3\nnodes = 40", 7, (7 + 3 - 1) * 30 + 3 * 50 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i].blocks == 1000 && i && !g_test_slow()) continue;
        g_autoptr(RunResult) result = broadcast(rows[i].overlay, "latency = 50 ms", rows[i].blocks);
        g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, rows[i].last);
    }
}

/* at least m - 1 + ceil(log2 n) rounds for any tree; a chain of two or three nodes,
 * and one block over a binomial tree, reach this bound. */
static void the_number_of_rounds_is_above_its_lower_bound(void)
{
    static const struct { const char *overlay; uint32_t nodes, blocks; bool optimal; } rows[] = {
        { "kind = chain\nnodes = 2", 2, 100, true }, { "kind = chain\nnodes = 3", 3, 100, true },
        { "kind = chain\nnodes = 8", 8, 100, false }, { "kind = kary-tree\narity = 2\nnodes = 31", 31, 50, false },
        { "kind = binomial-tree\norder = 6", 64, 20, false }, { "kind = star\nnodes = 8", 8, 10, false },
        { "kind = multi-tree\ntrees = 2\narity = 2\nnodes = 30", 30, 50, false },
        { "kind = random-regular\ndegree = 4\nnodes = 64", 64, 30, false },
        { "kind = chain\nnodes = 4", 4, 2, false }, { "kind = binomial-tree\norder = 10", 1024, 1, true },
        { "kind = multi-tree\ntrees = 4\narity = 4\nnodes = 1024", 1024, 100, false },
        { "kind = multi-tree\ntrees = 8\narity = 8\nnodes = 1000", 1000, 1000, false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i].blocks == 1000 && !g_test_slow()) continue;
        g_autoptr(RunResult) result = broadcast(rows[i].overlay, "latency = 0 s", rows[i].blocks);
        uint32_t rounds = rows[i].blocks - 1 + g_bit_storage(rows[i].nodes - 1);
        SimTime last = times_at_depth(result, 0).last;
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpint(last, >=, rounds * TAU);
        if (rows[i].optimal) g_assert_cmpint(last, ==, rounds * TAU);
    }
}

/* Time until all nodes have a file of `bytes` in 200 blocks. */
static double distribute(const char *scheme, uint32_t nodes, double bytes, const char *classes)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *path = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.csv", &path, &error));
    g_file_set_contents(path, classes, -1, &error);
    g_assert_no_error(error);
    g_autofree char *text = g_strdup_printf(
        "[scenario]\ndrain = 2 h\n[network]\nlatency = 0 s\nclasses = %s\n[overlay]\nnodes = %u\n%s\nover = datagram\n"
        "[workload w]\nkind = publish\npublications = 200\ninterval = 0 s\nsize = %.0f B\n", path, nodes, scheme,
        bytes / 200);
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpint(unlink(path), ==, 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    return (double)times_at_depth(result, 0).last / 1e9;
}

/* max(F/us, F/min di, N F/(us + sum ui)).  F divided by this time is the rate at
 * which every node can receive. */
static void the_duration_is_above_the_fluid_bound(void)
{
    static const char *const schemes[] = {
        "kind = star\n[protocol]\nkind = unicast", "kind = chain\n[protocol]\nkind = tree",
        "kind = multi-tree\ntrees = 4\narity = 4\n[protocol]\nkind = tree",
        "kind = random-regular\ndegree = 4\n[protocol]\nkind = flood",
    };
    static const struct { const char *classes; uint32_t peers; double bytes, us, ui, di, bound; } rows[] = {
        { "node 0, 80 Mbit/s, unlimited\n100 %, 8 Mbit/s, 32 Mbit/s", 50, 100e6, 10e6, 1e6, 4e6, 83.3333 },
        { "node 0, 8 Mbit/s, unlimited\n100 %, 16 Mbit/s, 800 Mbit/s", 50, 100e6, 1e6, 2e6, 100e6, 100 },
        { "node 0, 80 Mbit/s, unlimited\n100 %, 8 Mbit/s, unlimited", 20, 100e6, 10e6, 1e6, INFINITY, 100 / 1.5 },
        { "node 0, 16 Mbit/s, unlimited\n100 %, 32 Mbit/s, unlimited", 20, 100e6, 2e6, 4e6, INFINITY, 50 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        double n = rows[i].peers, f = rows[i].bytes;
        double bound = fmax(fmax(f / rows[i].us, f / rows[i].di), n * f / (rows[i].us + n * rows[i].ui));
        g_assert_cmpfloat(fabs(bound / rows[i].bound - 1), <, 1e-5);
        for (size_t s = 0; s < G_N_ELEMENTS(schemes); s++) {
            double took = distribute(schemes[s], rows[i].peers + 1, f, rows[i].classes);
            g_test_message("row %zu, scheme %zu: %.4g s, bound %.4g s", i, s, took, bound);
            g_assert_cmpfloat(took, >=, bound * (1 - 1e-9));
        }
    }
}

/* a chain reaches the bound, because it uses the full rate of each uplink. */
static void a_chain_uses_the_full_rate(void)
{
    double took = distribute("kind = chain\n[protocol]\nkind = tree", 11, 100e6, "100 %, 8 Mbit/s, unlimited");
    g_assert_cmpfloat(took, ==, 100 + 9 * 0.5);         /* F/u, and 0.5 s for one block per further hop */
}

/* A-55b: bytes = rate x size x copies, plus headers. */
static void traffic_is_rate_times_size_times_copies(void)
{
    static const struct { const char *duration, *network; uint32_t count; double bytes; bool slow; } rows[] = {
        { "59999 ms", "", 10, 240e3, false }, { "59999 ms", "header = 40 B", 10, 244.8e3, false },
        { "720 h", "", 432000, 10.368e9, true },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i].slow && !g_test_slow()) continue;
        g_autofree char *text = g_strdup_printf(
            "[scenario]\nduration = %s\n[network]\nlatency = 1 ms\n%s\n[overlay]\nkind = star\nnodes = 13\n[protocol]\n"
            "kind = tree\n[workload w]\nkind = publish\npublications = %u\ninterval = 6 s\nsize = 2 kB\n[record]\n"
            "deliveries = no\n", rows[i].duration, rows[i].network, rows[i].count);
        g_autoptr(Plan) plan = plan_text(text);
        g_autoptr(RunResult) result = run_plan(plan, 0, false);
        g_assert_cmpfloat(metric_value(result, "payload_bytes"), ==, rows[i].bytes);
        g_assert_cmpfloat(metric_value(result, "bytes"), ==, rows[i].bytes);
    }
}

/* max(0, (N s - b) / r). */
static void a_token_bucket_allows_a_burst_and_then_its_rate(void)
{
    static const struct { uint32_t count; const char *burst; double last; } rows[] = {
        { 100, "20 kB", 8 }, { 20, "20 kB", 0 }, { 21, "20 kB", 0.1 }, { 100, "500 B", 9.95 }, { 5, "1 MB", 0 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf(
            "[network]\nlatency = 0 s\nrate = 80 kbit/s\nburst = %s\nshaped = sources\n[overlay]\nkind = chain\n"
            "nodes = 3\n"
            "[protocol]\nkind = tree\n[workload w]\nkind = publish\npublications = %u\ninterval = 0 s\n", rows[i].burst,
            rows[i].count);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpuint(result->deliveries->len, ==, 2 * rows[i].count);
        g_assert_cmpfloat((double)times_at_depth(result, 0).last / 1e9, ==, rows[i].last);
    }
}

/* length of bursts, and share of bursts of 3 or more. */
static void independent_losses_have_geometric_bursts(void)
{
    enum { COUNT = 40000 };
    const double p = 0.1;
    g_autoptr(RunResult) result = run_text(
        "[network]\nlatency = 1 ms\nloss = 10 %\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\nkind = tree\n"
        "[workload w]\nkind = publish\npublications = 40000\ninterval = 10 ms\n", 0);
    g_autofree bool *came = g_new0(bool, COUNT);
    for (guint i = 0; i < result->deliveries->len; i++)
        came[g_array_index(result->deliveries, DeliveryRow, i).publication] = true;
    double runs = 0, lost = 0, threes = 0;
    for (uint32_t i = 0, length = 0; i < COUNT; i++) {
        length = came[i] ? 0 : length + 1;
        runs += length == 1, lost += length > 0, threes += length == 3;
    }
    judge("run of losses", lost / runs, sqrt(p) / (1 - p) / sqrt(runs), 1 / (1 - p), 0);
    judge("runs of 3 or more", threes / runs, p * sqrt((1 - p * p) / runs), p * p, 0);
}

/* number of publications of a Poisson source per mean interval. */
static void a_poisson_source_has_poisson_counts(void)
{
    enum { COUNT = 40000, WINDOWS = 39000 };
    g_autoptr(RunResult) result = run_text(
        "[network]\nlatency = 0 s\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\nkind = tree\n"
        "[workload w]\nkind = publish\npublications = 40000\ninterval = exponential(100 ms)\n", 0);
    g_autofree double *counts = g_new0(double, WINDOWS);
    g_assert_cmpuint(result->deliveries->len, ==, COUNT);
    for (guint i = 1; i < COUNT; i++) {                 /* the first one is always at time 0 */
        SimTime at = g_array_index(result->deliveries, DeliveryRow, i).published;
        if (at / (100 * SIM_MS) < WINDOWS) counts[at / (100 * SIM_MS)]++;
    }
    double sum = 0, squares = 0, none = 0;
    for (int i = 0; i < WINDOWS; i++) sum += counts[i], squares += counts[i] * counts[i], none += counts[i] == 0;
    double mean = sum / WINDOWS, variance = squares / WINDOWS - mean * mean;
    judge("index of dispersion", variance / mean, sqrt(2.0 / WINDOWS), 1, 0);
    judge("no arrival in a mean gap", none / WINDOWS, sqrt(exp(-1) * (1 - exp(-1)) / WINDOWS), exp(-1), 0);
}

#define CASE(name) g_test_add_func("/serialisation/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(copies_are_sent_one_after_another);
    CASE(equal_shares_finish_together);
    CASE(a_telephone_broadcast_doubles_each_round);
    CASE(the_postal_model_follows_its_recurrence);
    CASE(blocks_are_pipelined_down_a_tree);
    CASE(the_number_of_rounds_is_above_its_lower_bound);
    CASE(the_duration_is_above_the_fluid_bound);
    CASE(a_chain_uses_the_full_rate);
    CASE(traffic_is_rate_times_size_times_copies);
    CASE(a_token_bucket_allows_a_burst_and_then_its_rate);
    CASE(independent_losses_have_geometric_bursts);
    CASE(a_poisson_source_has_poisson_counts);
    return g_test_run();
}
