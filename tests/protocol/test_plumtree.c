/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plumtree: cost of its tree, repair, optimisation. */
#include "run_text.h"

#define ADD(name) g_test_add_func("/plumtree/" #name, name)

/* The arguments are added to the sections [scenario], [network], [overlay] and [protocol]. */
static char *text_of(const char *before, const char *network, const char *overlay, const char *keys, const char *rest)
{
    return g_strdup_printf("[scenario]\n%s\n[network]\n%s\n[overlay]\n%s\n[protocol]\nkind = plumtree\n%s\n"
                           "%s\n", before, network,
                           overlay, keys, rest);
}

/* N-1 payload messages and 2E-2(N-1) announcements. */
static void a_stable_tree_has_the_expected_cost(void)
{
    static const struct { const char *overlay; double nodes, links; } rows[] = {
        { "kind = random-regular\ndegree = 5\nnodes = 10000", 10000, 25000 },
        { "kind = hypercube\ndimension = 8", 256, 1024 },
        { "kind = complete\nnodes = 100", 100, 4950 },              /* more than 64 neighbors */
        { "kind = ring\nnodes = 50", 50, 50 },
        { "kind = kary-tree\narity = 3\nnodes = 100", 100, 99 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("%s", rows[i].overlay);
        g_autofree char *text = text_of("warmup = 9.5 s", "latency = 10 ms", rows[i].overlay, "",
                                        "[workload w]\nkind = publish\npublications = 11\n");
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, rows[i].nodes - 1);
        g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 2 * rows[i].links - 2 * (rows[i].nodes - 1));
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "redundancy"), ==, 0);
    }
}

static void the_first_publication_is_flooded(void)
{
    g_autofree char *text = text_of("", "latency = 10 ms", "kind = ring\nnodes = 11", "first-flood = off",
                                    "[workload w]\nkind = publish\npublications = 1\nsize = 1 kB\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 12);        /* two copies cross on the link
                                                                                 * opposite the source */
    g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 2);         /* and cause a PRUNE each */
    g_assert_cmpfloat(metric_value(result, "payload_bytes"), ==, 12000);
    g_assert_cmpfloat(metric_value(result, "control_bytes"), ==, 40);
}

static void a_batch_contains_several_announcements(void)
{
    g_autofree char *text = text_of("warmup = 9.9 s", "latency = 10 ms", "kind = ring\nnodes = 10", "batch = 500 ms",
        "[workload w]\nkind = publish\npublications = 10\n[workload v]\nkind = publish\npublications = 4\n"
        "start = 10 s\ninterval = 100 ms\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 4 * 9);
    g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 2);         /* one lazy link, both directions */
    g_assert_cmpfloat(metric_value(result, "control_bytes"), ==, 2 * (20 + 4 * 6));
}

static void lost_publications_are_requested(void)
{
    static const char mesh[] = "kind = random-regular\ndegree = 6\nnodes = 500";
    static const char news[] = "[workload w]\nkind = publish\nsource = 0..4\npublications = 20\n";
    static const char *const keys[] = { "", "batch = 200 ms" };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        g_autofree char *text = text_of("drain = 20 s", "latency = uniform(10 ms, 50 ms)\nloss = 10 %", mesh, keys[i],
                                        news);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >, 0.999);
    }
    g_autofree char *text = text_of("drain = 20 s", "latency = uniform(10 ms, 50 ms)\nloss = 10 %", mesh, "keep = 0 s",
                                    news);
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), <, 0.99);         /* no node stores the requested
                                                                                 * publications */
}

static void the_tree_is_repaired_after_crashes(void)
{
    g_autofree char *text = text_of("", "latency = 10 ms", "kind = random-regular\ndegree = 6\nnodes = 500", "",
        "[workload w]\nkind = publish\npublications = 20\n[failure f]\nkind = crash\nat = 10.5 s\nfraction = 20 %\n"
        "spare = source\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_autofree char *after = text_of("warmup = 17.5 s", "latency = 10 ms",
                                     "kind = random-regular\ndegree = 6\nnodes = 500", "",
        "[workload w]\nkind = publish\npublications = 20\n[failure f]\nkind = crash\nat = 10.5 s\nfraction = 20 %\n"
        "spare = source\n");
    g_autoptr(RunResult) mended = run_text(after, 0);
    g_assert_cmpfloat(metric_value(mended, "latency_max_ms"), <, 500);          /* no node waits for a timeout */
}

static void timeouts_are_as_configured(void)
{
    /* Node 3 receives the first publication over node 1, which then crashes. */
    g_autofree char *text = text_of("", "latency = 10 ms", "kind = ring\nnodes = 4", "timeout1 = 300 ms\nfirst-flood = off",
        "[workload w]\nkind = publish\npublications = 3\n[failure f]\nkind = crash\nat = 1.5 s\nnodes = 1\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    double latest = metric_value(result, "latency_max_ms");
    /* node 2 announces after 20 ms, then timeout1 passes, then request and answer take 20 ms */
    g_assert_cmpfloat(latest, ==, 20 + 300 + 20);
    g_assert_cmpfloat(metric_value(result, "prunes"), ==, 2);                   /* copies cross between nodes 2 and 3 */
    g_assert_cmpfloat(metric_value(result, "grafts"), ==, 1);                   /* of node 2, after the crash */
    g_assert_cmpfloat(metric_value(result, "requests"), ==, 1);
}

static void a_threshold_shortens_the_tree(void)
{
    static const char news[] = "[workload w]\nkind = publish\nsource = random\npublications = 40\n";
    g_autofree char *plain = text_of("warmup = 20.5 s", "latency = uniform(10 ms, 100 ms)",
                                     "kind = random-regular\ndegree = 5\nnodes = 1000",
                                     "", news);
    g_autofree char *keen = text_of("warmup = 20.5 s", "latency = uniform(10 ms, 100 ms)",
                                    "kind = random-regular\ndegree = 5\nnodes = 1000",
                                    "threshold = 3", news);
    g_autoptr(RunResult) a = run_text(plain, 0), b = run_text(keen, 0);
    g_assert_cmpfloat(metric_value(b, "hops_mean"), <, 0.95 * metric_value(a, "hops_mean"));
    g_assert_cmpfloat(metric_value(b, "delivery_ratio"), ==, 1);
}

/* What the note of `explain plumtree` says: 15 s after 5 % of the nodes crashed. */
static void with_many_sources_at_a_high_rate_the_tree_does_not_recover(void)
{
    static const struct { const char *source, *news; bool recovers; } rows[] = {
        { "0", "publications = 200\ninterval = 100 ms", true },
        { "0..49", "publications = 20\ninterval = 1 s", true },
        { "0..49", "publications = 200\ninterval = 100 ms", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *rest = g_strdup_printf(
            "[workload first]\nkind = publish\npublications = 2\n"
            "[workload w]\nkind = publish\nsource = %s\n%s\nstart = 10 s\n"
            "[failure f]\nkind = crash\nat = 12 s\nfraction = 5 %%\nspare = source\n", rows[i].source, rows[i].news);
        g_autofree char *text = text_of("warmup = 27 s\nduration = 30 s", "latency = uniform(10 ms, 100 ms)",
                                        "kind = random-regular\ndegree = 6\nnodes = 300", "", rest);
        g_autoptr(RunResult) result = run_text(text, 0);
        if (rows[i].recovers) g_assert_cmpfloat(metric_value(result, "redundancy"), <, 0.1);
        else g_assert_cmpfloat(metric_value(result, "redundancy"), >, 0.25);
    }
}

static void it_works_on_a_changing_overlay(void)
{
    g_autofree char *text = text_of("duration = 120 s", "latency = uniform(1 ms, 20 ms)",
        "kind = hyparview\nnodes = 500\nactive = 6\njoin = uniform(0 s, 20 s)\nshuffle-period = 2 s\nkeep-alive = 5 s",
        "",
        "[workload w]\nkind = publish\nsource = 0..9\npublications = 80\nstart = 30 s\n"
        "[failure f]\nkind = crash\nat = uniform(30 s, 90 s)\nfraction = 30 %\nspare = source\nrecover-after = 10 s\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >, 0.999);
    g_assert_cmpfloat(metric_value(result, "redundancy"), <, 0.5);
}

/* The first publication of a source is flooded, and leaves the tree of the fastest paths. */
static void a_tree_per_source_is_as_fast_as_a_flood(void)
{
    static const char *const kinds[] = { "flood", "plumtree\ntrees = per-source",
                                         "plumtree\ntimeout1 = 660 ms\nfirst-flood = off" };
    static const char *const meshes[] = { "random-regular\ndegree = 5\nnodes = 100", "complete\nnodes = 70" };
    for (size_t m = 0; m < G_N_ELEMENTS(meshes); m++) {
        RunResult *results[3];
        for (size_t k = 0; k < 3; k++) {
            g_autofree char *text = g_strdup_printf(
                "[scenario]\nwarmup = 2 s\n[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nkind = %s\n"
                "[protocol]\nkind = %s\n[workload w]\nkind = publish\nsource = 0..49\npublications = 200\n"
                "interval = 20 ms\n", meshes[m], kinds[k]);
            results[k] = run_text(text, 0);
        }
        double flood = metric_value(results[0], "latency_p99_ms");
        g_assert_cmpfloat(metric_value(results[1], "latency_p99_ms"), ==, flood);
        g_assert_cmpfloat(metric_value(results[1], "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(results[1], "duplicates"), ==, 0);
        g_assert_cmpuint(results[1]->remarks->len, ==, 0);
        g_assert_cmpfloat(metric_value(results[2], "latency_p99_ms"), >, 2 * flood);
        g_assert_cmpuint(results[2]->remarks->len, ==, 1);
        g_assert_nonnull(strstr(g_array_index(results[2]->remarks, RemarkRow, 0).text, "trees = per-source"));
        for (size_t k = 0; k < 3; k++) result_free(results[k]);
    }
}

static void repeated_announcements_make_up_for_losses(void)
{
    static const struct { const char *keys; double least, most; } rows[] = {
        { "timeout1 = 200 ms\ntimeout2 = 200 ms\nfirst-flood = off", 0.85, 0.98 },
        { "repeat = 1 s", 0.995, 1 }, { "repeat = 1 s\nbatch = 300 ms", 0.995, 1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = text_of("drain = 30 s", "latency = uniform(10 ms, 100 ms)\nloss = 20 %",
                                        "kind = random-regular\ndegree = 4\nnodes = 200", rows[i].keys,
                                        "[workload w]\nkind = publish\npublications = 100\ninterval = 200 ms\n");
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >=, rows[i].least);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), <=, rows[i].most);
    }
}

/* In a triangle, the nodes 1 and 2 announce to each other.  Each announcement is confirmed once.  If node 2 is down,
 * node 1 repeats its announcement in each second of `keep`. */
static void announcements_end_with_a_confirmation_or_after_keep(void)
{
    static const struct { const char *failure; double messages; } rows[] = {
        { "", 4 }, { "[failure f]\nkind = crash\nnodes = 2\nat = 0.5 s\n", 1 + 5 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *rest = g_strconcat("[workload w]\nkind = publish\npublications = 2\n", rows[i].failure, NULL);
        g_autofree char *text = text_of("warmup = 0.9 s\ndrain = 20 s", "latency = 10 ms", "kind = complete\nnodes = 3",
                                        "repeat = 1 s\nkeep = 5.5 s", rest);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "control_messages"), ==, rows[i].messages);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(a_stable_tree_has_the_expected_cost);
    ADD(the_first_publication_is_flooded);
    ADD(a_batch_contains_several_announcements);
    ADD(lost_publications_are_requested);
    ADD(the_tree_is_repaired_after_crashes);
    ADD(timeouts_are_as_configured);
    ADD(a_threshold_shortens_the_tree);
    ADD(with_many_sources_at_a_high_rate_the_tree_does_not_recover);
    ADD(it_works_on_a_changing_overlay);
    ADD(a_tree_per_source_is_as_fast_as_a_flood);
    ADD(repeated_announcements_make_up_for_losses);
    ADD(announcements_end_with_a_confirmation_or_after_keep);
    return g_test_run();
}
