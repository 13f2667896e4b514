/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A run on several threads gives the same rows as on one, for every protocol and for each part of the network.
 * `make tsan` runs this test with the thread sanitizer. */
#include "core/engine.h"
#include "run_text.h"
#include "suitable.h"
#include "thread_sanitizer.h"
#include "world/threads.h"

#define FLOOD "[overlay]\nkind = random-regular\ndegree = 6\nnodes = 300\n[protocol]\nkind = flood\n"
#define PUBLICATIONS "[workload w]\nkind = publish\nsource = random\ninterval = 20 ms\npublications = 40\n"
#define CHURN "[failure churn]\nkind = churn\nsession = exponential(3 s)\ndowntime = exponential(1 s)\n"

#define QUEUES "[plot queues]\nx = time\ny = upload_queue_max_ms\n"

#define CONNECTED(protocol) \
    "[scenario]\nduration = 5 s\n[network]\nlatency = uniform(20 ms, 60 ms)\nloss = 1 %\nupload = 4 Mbit/s\n" \
    "[overlay]\nkind = random-regular\ndegree = 8\nnodes = 200\n[protocol]\nover = connection\nkind = " protocol \
    "\n[workload w]\nkind = publish\nsource = random-up\nstart = 2 s\ninterval = 20 ms\npublications = 12\n" \
    "size = 10 kB\n[failure churn]\nkind = churn\nsession = exponential(20 s)\ndowntime = exponential(1 s)\n"

#define RESTARTED_TREE \
    "[scenario]\nduration = 5 s\n[network]\nlatency = uniform(20 ms, 60 ms)\nloss = 1 %\n" \
    "[failure away]\nkind = crash\nfraction = 20 %\nat = 1 s\nrecover-after = 1 s\nspare = source\n" \
    "[workload w]\nkind = publish\ninterval = 50 ms\npublications = 80\n" \
    "[overlay]\nkind = kary-tree\narity = 4\nnodes = 300\n"
#define FAILBACK "heartbeat = 100 ms\nretry = 200 ms\nmax-degree = 5\nfailback = 300 ms\n"

typedef struct { const char *name, *text; } Case;

static const Case cases[] = {
    { "flood", "[network]\nlatency = uniform(10 ms, 100 ms)\n" FLOOD PUBLICATIONS },
    { "announcements", "[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nkind = random-regular\ndegree = 6\n"
      "nodes = 300\n[protocol]\nkind = plumtree\n" PUBLICATIONS },
    { "constant", "[network]\nlatency = 20 ms\n" FLOOD PUBLICATIONS },
    { "warmup", "[scenario]\nwarmup = 300 ms\n[network]\nlatency = 20 ms\n" FLOOD PUBLICATIONS },
    { "loss", "[network]\nlatency = pareto(10 ms, 2)\nloss = gilbert-elliott(5 %, 20 %, 0, 80 %)\nrate = 2 Mbit/s\n"
      "burst = 10 kB\n" FLOOD PUBLICATIONS },
    { "queues", "[network]\nlatency = uniform(10 ms, 100 ms)\nupload = 2 Mbit/s\ndownload = 5 Mbit/s\n"
      "processing = exponential(1 ms)\nqueue = 20 kB\n" FLOOD PUBLICATIONS "size = 2 kB\n" },
    /* Overloaded, with an account of load. */
    { "processors", "[scenario]\ndeadline = 1 s\n[record]\nnodes = yes\n[network]\nlatency = 20 ms\nupload = 1 Mbit/s\n"
      "processing = exponential(2 ms)\nsend-processing = uniform(1 ms, 9 ms)\nprocessing-queue = 8\n" FLOOD
      "[workload w]\nkind = publish\nrate = 200 kbit/s\npublications = 60\n" CHURN },
    { "sharing", "[network]\nlatency = 20 ms\naccess = uniform(1 ms, 5 ms)\nsharing = equal\nupload = 1 Mbit/s\n" FLOOD
      PUBLICATIONS
      "size = 2 kB\n" QUEUES },
    { "uplinks", "[network]\nlatency = 20 ms\nupload = 1 Mbit/s\n" FLOOD PUBLICATIONS "size = 2 kB\n" CHURN QUEUES },
    { "churn", "[network]\nlatency = uniform(10 ms, 100 ms)\n" FLOOD PUBLICATIONS CHURN },
    { "churn_queues", "[network]\nlatency = uniform(10 ms, 100 ms)\nupload = 2 Mbit/s\ndownload = 5 Mbit/s\n"
      "processing = exponential(1 ms)\nqueue = 20 kB\n" FLOOD PUBLICATIONS "size = 2 kB\n" CHURN QUEUES },
    /* Nodes restart when an answer arrives, and begin a round at the same instant, which is also that of a sample. */
    { "instant", "[scenario]\nduration = 20 s\n[network]\nlatency = 1 s\n[overlay]\nkind = random-regular\n"
      "degree = 6\nnodes = 300\n[protocol]\nkind = gossip\nmode = pull\nclock = synchronous\ninterval = 1 s\n"
      "[workload w]\nkind = publish\npublications = 10\n[failure away]\nkind = crash\nat = 5 s\nfraction = 30 %\nrecover-after = 1 s\n" },
    { "failback", RESTARTED_TREE "[protocol]\nkind = tree\nrepair = grandparent\nrecover = yes\n" FAILBACK },
    { "standby", RESTARTED_TREE "parents = 2\n[protocol]\nkind = tree\nrepair = neighbor\n" FAILBACK },
    { "two_feeds", RESTARTED_TREE "parents = 2\n[protocol]\nkind = flood\n" },
    /* The threads share the cache of shortest paths between routers. */
    { "routers", "[network]\nlatency = barabasi-albert(500, 2, uniform(1 ms, 4 ms))\naccess = 10 ms\n" FLOOD PUBLICATIONS },
    /* So many routers are searched in pairs; a gossiping node soon gets its row. */
    { "router_pairs", "[network]\nlatency = barabasi-albert(1200, 2, uniform(1 ms, 4 ms))\naccess = 10 ms\n"
      "[overlay]\nkind = complete\nnodes = 300\n[protocol]\nkind = gossip\n" PUBLICATIONS },
    { "links", "[network]\nlatency = uniform(10 ms, 50 ms)\n" FLOOD PUBLICATIONS
      "[failure slow]\nkind = slow\nfraction = 20 %\nfactor = 3\nat = 1 s\n"
      "[failure cut]\nkind = link-cut\nat = 1100 ms\nuntil = 2 s\nfraction = 10 %\n"
      "[failure spam]\nkind = spammer\nrate = 20 /s\nfraction = 10 %\nat = 1 s\n" },
    { "connections", CONNECTED("flood") QUEUES },
    { "preset_rust", CONNECTED("gossipsub\npreset = rust\nvalidation = 2 ms") },
    { "preset_ethereum", CONNECTED("gossipsub\npreset = ethereum") },
};

/* All rows of a run as text. */
static char *rows_of(const char *text, uint32_t threads)
{
    g_autoptr(Plan) plan = plan_text(text);
    g_autoptr(GError) error = NULL;
    Recording recording = { .overlay = true, .deliveries = DELIVERIES_ALL, .series = true, .threads = threads };
    g_autoptr(RunResult) result = world_run(plan->scenarios[0], 1, &recording, &error);
    g_assert_no_error(error);
    g_assert_cmpstr(result->one_thread, ==, NULL);
    g_assert_cmpuint(result->deliveries->len, >, 1000);
    return result_rows(result);
}

static void assert_equal_lines(const char *one, const char *other)
{
    g_auto(GStrv) a = g_strsplit(one, "\n", -1), b = g_strsplit(other, "\n", -1);
    for (size_t i = 0; a[i] && b[i]; i++) g_assert_cmpstr(a[i], ==, b[i]);
    g_assert_cmpuint(g_strv_length(a), ==, g_strv_length(b));
}

static void compare(const char *text, uint32_t busy_from, uint32_t most_threads)
{
    uint32_t usual = threads_busy_from;
    g_autofree char *one = rows_of(text, 1);
    threads_busy_from = busy_from;
    for (uint32_t threads = 2; threads <= most_threads; threads++) {
        threads_parallel_windows = 0;
        g_autofree char *several = rows_of(text, threads);
        g_test_message("%" G_GUINT64_FORMAT " parallel windows", threads_parallel_windows);
        g_assert_cmpuint(threads_parallel_windows, >, 0);
        if (strcmp(one, several) != 0) assert_equal_lines(one, several);
    }
    threads_busy_from = usual;
}

static void equal_rows(gconstpointer data) { compare(((const Case *)data)->text, 50, 3); }

/* Large enough that the threads work in parallel as they do for a user. */
static void equal_rows_of_protocol(gconstpointer data)
{
    const Protocol *protocol = data;
    const char *overlay = overlay_suitable(protocol, "random-regular\ndegree = 6");
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = 7 s\n[network]\nlatency = uniform(40 ms, 60 ms)\nloss = 1 %%\n"
        "[overlay]\nkind = %s\nnodes = 800\n[protocol]\nkind = %s%s\n"
        "[workload w]\nkind = publish\nsource = 0..2\nstart = 3 s\ninterval = 2 ms\npublications = 16\n"
        "[failure away]\nkind = crash\nat = uniform(3 s, 4 s)\nfraction = 5 %%\nrecover-after = 1 s\nspare = source\n",
        overlay, protocol->variant.name, strcmp(protocol->variant.name, "rumour") == 0 ? "\ninterval = 100 ms" : "");
    bool few_events = needs_complete_overlay(protocol);         /* it sends only a few packets per round */
    compare(text, few_events ? 50 : threads_busy_from, 2);
}

/* The run counts as large, so it prefetches the arrays of the metrics, some of which the threads share. */
static void equal_rows_with_prefetching(void)
{
    static const Case stream = { "stream", "[network]\nlatency = uniform(10 ms, 100 ms)\n" FLOOD CHURN "spare = source\n"
      "[workload w]\nkind = publish\ninterval = exponential(200 ms)\npublications = 40\n" };

    uint32_t usual = engine_node_order_from;
    engine_node_order_from = 0;
    equal_rows(&stream);
    engine_node_order_from = usual;
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *path = g_strdup_printf("/threads/%s", cases[i].name);
        g_test_add_data_func(path, &cases[i], equal_rows);
    }
    for (size_t i = 0; protocols[i]; i++) {
        g_autofree char *path = g_strdup_printf("/threads/protocol/%s", protocols[i]->variant.name);
        g_test_add_data_func(path, protocols[i], equal_rows_of_protocol);
    }
    g_test_add_func("/threads/prefetching", equal_rows_with_prefetching);
    return g_test_run();
}
