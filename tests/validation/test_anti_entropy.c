/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Anti-entropy with one contact per round on a complete overlay, compared with a second simulation.  That one has no
 * messages: in a contact, both nodes have the publication at once if one has it. */
#include "judge.h"

typedef struct {
    uint32_t nodes;
    bool is_synchronous;
    double other_sites; /* with two sites; 0: the key is off */
    uint32_t runs;
} Row;

typedef struct {
    Sample mean, last; /* of the latencies, in rounds */
} Latencies;

static uint32_t contact_draw(const Row *row, uint32_t node, GRand *random)
{
    bool wants_other = g_rand_double(random) < row->other_sites;
    for (;;) {
        uint32_t peer = (uint32_t)g_rand_int_range(random, 0, (gint32)row->nodes);
        bool is_other = 2 * peer / row->nodes != 2 * node / row->nodes;
        if (peer != node && (row->other_sites == 0 || is_other == wants_other))
            return peer;
    }
}

static gint by_phase(gconstpointer a, gconstpointer b, gpointer phases)
{
    double of_a = ((const double *)phases)[*(const uint32_t *)a];
    double of_b = ((const double *)phases)[*(const uint32_t *)b];
    return (of_a > of_b) - (of_a < of_b);
}

static void reference_add(const Row *row, GRand *random, Latencies *latencies)
{
    g_autofree double *phases = g_new(double, row->nodes);
    g_autofree double *reached = g_new(double, row->nodes);
    g_autoptr(GArray) turns = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (uint32_t v = 0; v < row->nodes; v++) {
        phases[v] = row->is_synchronous ? 0 : g_rand_double(random);
        reached[v] = v ? INFINITY : -1;
        g_array_append_val(turns, v);
    }
    g_array_sort_with_data(turns, by_phase, phases);

    double sum = 0;
    double last = 0;
    for (uint32_t lacking = row->nodes - 1, round = 0; lacking; round++) {
        for (guint turn = 0; turn < turns->len; turn++) {
            uint32_t node = g_array_index(turns, uint32_t, turn);
            uint32_t peer = contact_draw(row, node, random);
            uint32_t later = reached[node] > reached[peer] ? node : peer;
            double now = round + phases[node];
            if (MIN(reached[node], reached[peer]) >= now || !isinf(reached[later]))
                continue;

            reached[later] = last = now;
            sum += now;
            lacking--;
        }
    }
    sample_add(&latencies->mean, sum, row->nodes - 1);
    sample_add(&latencies->last, last, 1);
}

static void judge_equal(const char *what, const Sample *simulated, const Sample *reference)
{
    double error;
    double reference_error;
    double found = sample_ratio(simulated, &error);
    double expected = sample_ratio(reference, &reference_error);
    judge(what, found, hypot(error, reference_error), expected, 0);
}

static void the_latencies_agree(gconstpointer data)
{
    const Row *row = data;
    g_autofree char *share = row->other_sites ? g_strdup_printf("%g", row->other_sites) : g_strdup("off");
    g_autofree char *text =
        g_strdup_printf("[scenario]\ndrain = auto\n[network]\nlatency = 1 us\nsites = 2\n[overlay]\nnodes = %u\n"
                        "[protocol]\nkind = gossip\nmode = anti-entropy\nfanout = 1\nclock = %s\nother-sites = %s\n"
                        "[workload w]\nkind = publish\npublications = 1\n",
                        row->nodes, row->is_synchronous ? "synchronous" : "periodic", share);
    g_autoptr(Plan) plan = plan_text(text);
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    Latencies simulated = { 0 };
    Latencies reference = { 0 };

    for (uint32_t r = 0; r < (g_test_slow() ? 5 * row->runs : lighter(row->runs)); r++) {
        g_autoptr(RunResult) result = run_plan(plan, r, false);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        sample_add(&simulated.mean, metric_value(result, "latency_mean_ms") / 1000, 1);
        sample_add(&simulated.last, metric_value(result, "latency_max_ms") / 1000, 1);
        for (int i = 0; i < 4; i++)
            reference_add(row, random, &reference);
    }

    judge_equal("mean latency", &simulated.mean, &reference.mean);
    judge_equal("all reached", &simulated.last, &reference.last);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_data_func("/anti-entropy/periodic", &(Row){ 100, false, 0, 400 }, the_latencies_agree);
    g_test_add_data_func("/anti-entropy/many_nodes", &(Row){ 1000, false, 0, 100 }, the_latencies_agree);
    g_test_add_data_func("/anti-entropy/synchronous", &(Row){ 100, true, 0, 400 }, the_latencies_agree);
    g_test_add_data_func("/anti-entropy/two_sites", &(Row){ 100, false, 0.1, 400 }, the_latencies_agree);
    g_test_add_data_func("/anti-entropy/rare_contacts", &(Row){ 100, false, 0.02, 400 }, the_latencies_agree);
    return g_test_run();
}
