/* SPDX-License-Identifier: GPL-3.0-or-later */
/* NICE multicast: one copy per node over a stable hierarchy; PRM. */
#include "../run_text.h"

#define ADD(name) g_test_add_func("/nice/" #name, name)

enum { NODES = 300 };

/* 600 publications from random sources, 200 s after the last join. */
static RunResult *run_nice(const char *network, const char *keys, const char *extra, uint32_t replication)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nsettle = 0 s\nduration = 420 s\nwarmup = 300 s\n[network]\nlatency = euclidean(60 ms)\n%s\n"
        "[overlay]\nkind = nice\nnodes = %d\njoin = uniform(0 s, 100 s)\nheartbeat = 5 s\ntimeout = 15 s\n"
        "[protocol]\nkind = nice\n%s\n"
        "[workload w]\nkind = publish\nsource = random\npublications = 600\nstart = 300 s\ninterval = 200 ms\n%s\n",
        network, NODES, keys, extra);
    return run_text(text, replication);
}

static void every_node_receives_one_copy(void)
{
    for (uint32_t r = 0; r < 3; r++) {
        g_autoptr(RunResult) result = run_nice("", "", "", r);
        double made = 600 - metric_value(result, "publications_unmade");
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
        g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, made * (NODES - 1));
        g_assert_cmpfloat(metric_value(result, "hops_max"), <=, 2 * 5 + 1);     /* up and down five layers, plus one */
    }
}

/* Duplicates per delivery. */
static double duplicates_of(const RunResult *result)
{
    return metric_value(result, "duplicates") / metric_value(result, "deliveries");
}

static void the_number_of_random_copies_is_as_configured(void)
{
    static const struct { const char *keys; double extra; } rows[] = {
        { "random = 3\nprobability = 2 %\nwalk = 6", 0.06 }, { "random = 1\nprobability = 10 %\nwalk = 6", 0.10 },
        { "random = 0\nprobability = 50 %", 0 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run_nice("", rows[i].keys, "", 0);
        double extra = metric_value(result, "redundancy"),
            error = sqrt(rows[i].extra / metric_value(result, "deliveries"));
        g_test_message("%g copies more, %g duplicates", extra, duplicates_of(result));
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(extra, >=, rows[i].extra - 4 * error);
        g_assert_cmpfloat(extra, <=, 1.25 * rows[i].extra + 4 * error);        /* copies that are faster than the
                                                                                * tree cause further duplicates */
        g_assert_cmpfloat(fabs(duplicates_of(result) - extra), <=, 0.001);
    }
}

static void random_copies_and_requests_compensate_losses(void)
{
    static const char *const keys[] = { "", "probability = 3 %", "probability = 3 %\nnack = yes", "nack = yes" };
    double ratio[4];
    for (int i = 0; i < 4; i++) {
        g_autoptr(RunResult) result = run_nice("loss = 2 %", keys[i], "", 0);
        ratio[i] = metric_value(result, "delivery_ratio");
        g_test_message("%s: %g", keys[i], ratio[i]);
    }
    g_assert_cmpfloat(ratio[0], <, 0.95);
    g_assert_cmpfloat(ratio[1], >, ratio[0] + 0.01);
    g_assert_cmpfloat(ratio[2], >, 0.99);
    g_assert_cmpfloat(1 - ratio[3], <, (1 - ratio[0]) / 3);     /* requests alone repair most of the misses */
}

/* One run varies too much for this bound, so the test takes the mean. */
static void requests_alone_reach_98_percent(void)
{
    enum { RUNS = 16 };
    double sum = 0;
    for (uint32_t r = 0; r < RUNS; r++) {
        g_autoptr(RunResult) result = run_nice("loss = 2 %", "nack = yes", "", r);
        sum += metric_value(result, "delivery_ratio");
    }
    g_test_message("mean: %g", sum / RUNS);
    g_assert_cmpfloat(sum / RUNS, >, 0.98);
}

static void without_losses_there_are_no_requests(void)
{
    g_autoptr(RunResult) plain = run_nice("", "", "", 0), asking = run_nice("", "nack = yes", "", 0);
    g_assert_cmpfloat(metric_value(plain, "control_messages"), ==, metric_value(asking, "control_messages"));
    g_assert_cmpfloat(metric_value(asking, "duplicates"), ==, 0);
}

static void joining_nodes_receive_no_old_publications(void)
{
    g_autoptr(RunResult) result = run_nice("", "nack = yes\nkeep = 100 s\nwait = 0 s",
                                           "[failure f]\nkind = crash\nat = 310 s\nfraction = 20 %\n"
                                           "recover-after = constant(30 s)\n", 0);
    bool back[NODES] = { false };
    guint count = 0;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        back[row->node] |= strcmp(row->kind, "up") == 0;
    }
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        if (!back[row->node] || row->delivered < 341 * SIM_S) continue;
        g_assert_cmpint(row->published, >=, 340 * SIM_S);
        count++;
    }
    g_assert_cmpuint(count, >, 10000);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >, 0.9);
}

static void it_needs_an_overlay_with_clusters(void)
{
    static const char *const plain[] = { "ring", "hyparview" };
    for (size_t i = 0; i < G_N_ELEMENTS(plain); i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *path = NULL, *text = g_strdup_printf(
            "[scenario]\nduration = 1 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = %s\nnodes = 9\n[protocol]\n"
            "kind = nice\n", plain[i]);
        close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
        g_file_set_contents(path, text, -1, NULL);
        g_assert_null(plan_read(path, NULL, &error));
        g_assert_nonnull(strstr(error->message, ":9: [protocol] kind: 'nice' needs an overlay with clusters"));
        unlink(path);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(every_node_receives_one_copy);
    ADD(the_number_of_random_copies_is_as_configured);
    ADD(random_copies_and_requests_compensate_losses);
    ADD(requests_alone_reach_98_percent);
    ADD(without_losses_there_are_no_requests);
    ADD(joining_nodes_receive_no_old_publications);
    ADD(it_needs_an_overlay_with_clusters);
    return g_test_run();
}
