/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Scamp: size of its views, leaving nodes, leases and isolated nodes. */
#include <math.h>

#include "run_text.h"

#define ADD(name) g_test_add_func("/scamp/" #name, name)

static RunResult *run_of(uint32_t nodes, const char *keys, const char *rest, uint32_t replication)
{
    g_autofree char *text = g_strdup_printf("[scenario]\nsettle = 0 s\n"
                                            "duration = 100 s\n[network]\nlatency = 1 ms\n[overlay]\n"
                                            "kind = scamp\nnodes = %u\n"
                                            "%s\n[protocol]\nkind = flood\n%s", nodes, keys, rest);
    return run_text(text, replication);
}

/* Mean number of entries in the views of the nodes at the end, over ten runs. */
static double view_of(uint32_t nodes, const char *keys)
{
    enum { RUNS = 10 };
    double sum = 0;
    for (uint32_t r = 0; r < RUNS; r++) {
        g_autoptr(RunResult) result = run_of(nodes, keys, "", r);
        for (guint i = 0; i < result->histograms->len; i++) {
            const HistogramRow *row = &g_array_index(result->histograms, HistogramRow, i);
            if (strcmp(row->name, "degree") == 0) sum += row->low * (double)row->count / nodes / RUNS;
        }
    }
    return sum;
}

/* Views have (c + 1) ln(n) entries plus a constant: ten times the nodes add (c + 1) ln(10). */
static void views_grow_with_the_logarithm_of_the_nodes(void)
{
    static const struct { const char *keys; double c; } rows[] = {
        { "heartbeat = 50 s", 4 }, { "heartbeat = 50 s\nc = 1", 1 },
            { "heartbeat = 50 s\njoin = uniform(0 s, 60 s)", 4 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        double few = view_of(300, rows[i].keys), many = view_of(3000, rows[i].keys),
            expected = (rows[i].c + 1) * log(10);
        g_test_message("%s: %.1f and %.1f entries", rows[i].keys, few, many);
        g_assert_cmpfloat(many - few, >, 0.8 * expected);
        g_assert_cmpfloat(many - few, <, 1.25 * expected);
    }
}

/* Links between a node that has left or crashed and one that is still there. */
static uint32_t links_to_absent(const char *keys, const char *failure)
{
    g_autoptr(RunResult) result = run_of(500, keys, failure, 0);
    g_autofree bool *down = g_new0(bool, 500);
    uint32_t count = 0;
    for (guint i = 0; i < result->events->len; i++) down[g_array_index(result->events, EventRow, i).node] = true;
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *row = &g_array_index(result->links, LinkRow, i);
        count += down[row->a] || down[row->b];
    }
    return count;
}

static void entries_of_crashed_nodes_disappear_with_their_lease(void)
{
    static const char crash[] = "[failure f]\nkind = crash\nat = 30 s\nfraction = 20 %\n";
    g_assert_cmpuint(links_to_absent("", crash), >, 1000);
    g_assert_cmpuint(links_to_absent("lease = 40 s\nheartbeat = 5 s", crash), ==, 0);
}

/* 100 of 500 nodes leave; had they crashed, more than 1000 links to them would remain. */
static void leaving_nodes_are_replaced(void)
{
    static const char departures[] = "[failure f]\nkind = arrivals\nrate = 1/h\nbegin = up\n"
                                     "session = uniform(20 s, 80 s)\nnodes = 0..99\n";
    g_autofree char *graceful = g_strconcat(departures, "graceful = 100 %\n", NULL);
    uint32_t crashed = links_to_absent("heartbeat = 1 s", departures),
        left = links_to_absent("heartbeat = 1 s", graceful);
    g_test_message("links to crashed nodes %u, to nodes that left %u", crashed, left);
    g_assert_cmpuint(crashed, >, 1000);
    g_assert_cmpuint(left, <, 50);
}

static void restarted_nodes_are_reached(void)
{
    g_autoptr(RunResult) result = run_of(500, "heartbeat = 5 s",
        "[failure f]\nkind = crash\nat = uniform(10 s, 30 s)\nfraction = 30 %\nrecover-after = 5 s\nspare = source\n"
        "[workload w]\nkind = publish\npublications = 5\nstart = 80 s\n", 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(views_grow_with_the_logarithm_of_the_nodes);
    ADD(entries_of_crashed_nodes_disappear_with_their_lease);
    ADD(leaving_nodes_are_replaced);
    ADD(restarted_nodes_are_reached);
    return g_test_run();
}
