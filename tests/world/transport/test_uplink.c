/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Streams over uplinks.  A limit of the queue that is never reached makes every message pass the queue with its events.
 * That second computation must give the same rows as the uplinks without events. */
#include <sys/resource.h>
#include <sys/wait.h>

#include "run_text.h"

#define MESH "random-regular\ndegree = 6"
/* With equal rates, many copies leave at the same instant. */
#define SITES "sites = 3\nupload = 1 Mbit/s\n"
#define CHURN \
    "[failure churn]\nkind = churn\nsession = exponential(4 s)\nspare = source\ndowntime = exponential(500 ms)\n"

static const struct {
    const char *overlay, *protocol;
} kinds[] = {
    { MESH, "flood" },      { MESH, "mesh-pull" },
    { MESH, "gossipsub" },  { "hyparview", "plumtree" },
    { "pastry", "scribe" }, { "kary-tree\narity = 3", "tree\nrepair = backup\nrecover = yes" },
};

static const struct {
    const char *name, *scenario, *network, *churn;
} cases[] = {
    { "plain", "", "", "" },
    { "loss_and_warm_up", "warmup = 2 s\n", "loss = 10 %\n", "" },
    { "jitter", "deadline = 1 s\n", "jitter = exponential(30 ms)\n", "" },
    { "jitter_in_order", "", "jitter = exponential(30 ms)\nreorder = no\n", "" },
    { "bucket_and_downlink", "", "rate = 1 Mbit/s\nburst = 10 kB\ndownload = 2 Mbit/s\n", "" },
    { "departures", "", "", "graceful = 50 %\n" },
    { "no_latency_within_sites", "", SITES, "" },
    { "sites_with_loss", "", SITES "loss = 10 %\n", "graceful = 50 %\n" },
    { "sites_in_order", "", SITES "jitter = uniform(0 ns, 1 ns)\nreorder = no\n", "" },
};

static char *rows_of(size_t kind, size_t number, const char *queue, uint32_t threads)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = 5 s\n%s[network]\nlatency = uniform(10 ms, 50 ms)\n"
        "%s%s%s[overlay]\nkind = %s\nnodes = 130\n[protocol]\nkind = %s\n"
        "[workload w]\nkind = publish\npublications = 40\nstart = 1 s\ninterval = 100 ms\nsize = 2 kB\n" CHURN "%s",
        cases[number].scenario,
        strstr(cases[number].network, "upload") ? "" : "upload = uniform(200 kbit/s, 2 Mbit/s)\n",
        cases[number].network, queue, kinds[kind].overlay, kinds[kind].protocol, cases[number].churn);
    g_autoptr(RunResult) result = run_threads(text, 0, threads);
    g_assert_cmpfloat(metric_value(result, "dropped_node_down"), >, 0);
    g_assert_cmpfloat(metric_value(result, "dropped_queue_full"), ==, 0);
    return result_rows(result);
}

static void events_give_the_same_rows(gconstpointer number)
{
    for (size_t kind = 0; kind < G_N_ELEMENTS(kinds); kind++) {
        g_autofree char *queued = rows_of(kind, GPOINTER_TO_SIZE(number), "queue = 1 GB\n", 1);
        g_autofree char *foreseen = rows_of(kind, GPOINTER_TO_SIZE(number), "", 1 + kind % 2);
        g_test_message("protocol %zu", kind);
        g_assert_true(g_str_equal(queued, foreseen));
    }
}

/* The peak memory of a process that runs this stream, in bytes. */
static G_GNUC_UNUSED double memory_of(const char *scenario, const char *workload, uint32_t threads, int publications)
{
    pid_t child = fork();
    if (child == 0) {
        char *text = g_strdup_printf(
            "[scenario]\n%s[network]\nlatency = uniform(10 ms, 100 ms)\nupload = 20 Mbit/s\n[overlay]\nkind = " MESH
            "\nnodes = 70\n[protocol]\nkind = gossip\nfanout = 3\n[workload w]\nkind = publish\npublications = %d\n"
            "interval = 20 ms\n%s" CHURN,
            scenario, publications, workload);
        (void)run_plan_threads(plan_text(text), 0, false, threads);
        _exit(0);
    }
    int status;
    struct rusage usage;
    g_assert_cmpint(wait4(child, &status, 0, &usage), ==, child);
    g_assert_cmpint(status, ==, 0);
    return (double)usage.ru_maxrss * 1024;
}

/* The histograms of a publication take more than 6 kB.  Only its record may remain, for each thread and packet. */
static void an_old_publication_keeps_only_its_record(void)
{
#if SANITIZED
    g_test_message("sanitizers keep freed memory");
#else
    static const struct {
        const char *scenario, *workload;
        uint32_t threads;
        double most_bytes;
    } runs[] = {
        { "", "", 1, 2000 },
        { "deadline = 3 s\n", "", 1, 2000 },
        { "", "", 2, 2000 },
        { "", "packets = 2\nneeded = 2\n", 1, 3000 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(runs); i++) {
        double few = memory_of(runs[i].scenario, runs[i].workload, runs[i].threads, 500);
        double many = memory_of(runs[i].scenario, runs[i].workload, runs[i].threads, 3500);
        g_test_message("%.0f B for each publication", (many - few) / 3000);
        g_assert_cmpfloat((many - few) / 3000, <, runs[i].most_bytes);
    }
#endif
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/uplink/an_old_publication_keeps_only_its_record", an_old_publication_keeps_only_its_record);
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *path = g_strdup_printf("/uplink/events_give_the_same_rows/%s", cases[i].name);
        g_test_add_data_func(path, GSIZE_TO_POINTER(i), events_give_the_same_rows);
    }
    return g_test_run();
}
