/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The engine removes copies that a protocol ignores before it sorts them (ignored_remove()), but not in runs with a
 * trace.  Both kinds of runs must give the same rows. */
#include <glib/gstdio.h>

#include "run_text.h"

/* With drain = auto, a trace can cost another try, which `events_total` counts. */
#define HEAD "[scenario]\nsettle = 2 s\ndrain = 10 s\n"
#define MESH HEAD "warmup = 300 ms\n[network]\nlatency = uniform(5 ms, 80 ms)\n" \
             "[overlay]\nkind = random-regular\ndegree = 8\nnodes = 300\n"
#define REST "[workload w]\nkind = publish\nsource = random\ninterval = 15 ms\npublications = 80\n" \
             "[failure churn]\nkind = churn\nsession = exponential(4 s)\ndowntime = exponential(1 s)\n" \
             "[failure crash]\nkind = crash\nat = 700 ms\nfraction = 20 %\n"

static const char *const texts[] = {
    MESH "[protocol]\nkind = flood\n" REST,
    /* With uplinks and loss, and with enough links for prefetching. */
    HEAD "[network]\nlatency = uniform(5 ms, 80 ms)\nupload = 5 Mbit/s\nloss = 2 %\n[overlay]\nkind = random-regular\n"
    "degree = 28\nnodes = 300\n[protocol]\nkind = flood\n" REST,
    /* A copy for a node that is down breaks a connection. */
    HEAD "[network]\nlatency = uniform(5 ms, 80 ms)\n[overlay]\nkind = hyparview\nnodes = 300\n"
    "[protocol]\nkind = flood\n" REST,
    MESH "[protocol]\nkind = gossip\nfanout = 5\n" REST,
    MESH "[protocol]\nkind = plumtree\n" REST,
    HEAD "[network]\nlatency = uniform(5 ms, 80 ms)\n[overlay]\nkind = random-regular\ndegree = 12\nnodes = 300\n"
    "[protocol]\nkind = gossipsub\n" REST,
    HEAD "[network]\nlatency = uniform(5 ms, 80 ms)\n[overlay]\nkind = kademlia\nnodes = 300\n"
    "[protocol]\nkind = bucket-broadcast\nredundancy = 3\n" REST,
};

static char *rows_of(const Scenario *scenario, const char *trace)
{
    g_autoptr(GError) error = NULL;
    Recording recording = { .deliveries = DELIVERIES_ALL, .series = true, .trace = trace };
    g_autoptr(RunResult) result = world_run(scenario, 7, &recording, &error);
    g_assert_no_error(error);
    return result_rows(result);
}

static void a_trace_changes_no_row(gconstpointer text)
{
    g_autoptr(Plan) plan = plan_text(text);
    g_autofree char *path = g_build_filename(g_get_tmp_dir(), "banyan-ignored-XXXXXX", NULL);
    int file = g_mkstemp(path);
    g_assert_cmpint(file, >=, 0);
    close(file);
    g_autofree char *fast = rows_of(plan->scenarios[0], NULL), *traced = rows_of(plan->scenarios[0], path);
    g_assert_cmpint(g_unlink(path), ==, 0);
    g_assert_cmpuint(strlen(fast), >, 10000);
    g_assert_cmpstr(fast, ==, traced);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autofree char *path = g_strdup_printf("/ignored/%zu", i);
        g_test_add_data_func(path, texts[i], a_trace_changes_no_row);
    }
    return g_test_run();
}
