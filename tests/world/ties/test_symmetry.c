/* SPDX-License-Identifier: GPL-3.0-or-later */
/* By default, node numbers do not matter, for any protocol on a symmetric overlay.
 *
 * Another source, or crashes of high instead of low numbers, may change the delivery ratio and the latency only within
 * noise.  The latency is constant, which gives the most ties.  TIES=by-number makes the test fail. */
#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "core/engine.h"
#include "core/plain.h"
#include "run_text.h"
#include "suitable.h"

#define SIGNIFICANCE 1e-4 /* of each of about 500 comparisons */
#define MESH "random-regular\ndegree = 6"
#define REPAIR "heartbeat = 200 ms\nrepair = "

enum { NODES = 40, REPLICATIONS_MOST = 100 };

typedef struct {
    const char *name;
    const char *overlay, *protocol; /* the text after "kind = " */
    bool has_root;                  /* the screen names the root if it is not the source, so sources may differ */
    bool shows_fault;               /* ties = by-number fails even with the few replications of the quick test */
} Subject;

/* In addition to each protocol with its defaults. */
static const Subject special_subjects[] = {
    { "spanning-latency", MESH, "tree\nspanning = latency", false, true },
    { "repair-backup", MESH, "tree\n" REPAIR "backup", false, false },
    { "repair-neighbor", MESH, "tree\n" REPAIR "neighbor", false, false },
    { "join-latency", MESH, "tree\njoin = latency\nmax-degree = 3\n" REPAIR "grandparent", false, true },
    { "tree-mesh-repair", MESH, "tree-mesh\n" REPAIR "grandparent", false, false },
    { "gossip-to-all", MESH, "gossip\nfanout = 6", false, false },
    { "gossipsub-go", MESH, "gossipsub\npreset = go", false, false },
    { "shortest-path-tree", "shortest-path-tree\ndegree = 6", "tree", true, true },
    { "minimum-spanning-tree", "minimum-spanning-tree\ndegree = 6", "tree", true, true },
    { "degree-bounded-tree", "degree-bounded-tree\nmesh = complete\ndegree = 3", "tree", true, true },
    { "upload-tree", "upload-tree\nrate = 2 Mbit/s", "tree", true, true },
    { "random-tree", "random-tree", "tree", true, true },
    { "barabasi-albert", "barabasi-albert\nedges = 2", "flood", false, true },
    { "hyparview", "hyparview", "plumtree", false, false },
    { "narada", "narada", "reverse-path", false, true },
    { "narada-late", "narada\njoin = 100 ms", "flood", false, true },
};

static const char *const bandwidths[] = { "", "upload = 10 Mbit/s" };
static const char *const compared[] = { "delivery_ratio", "latency_mean_ms" };

/* Variants 0 and 1 differ in the source, 2 and 3 in the crashed nodes. */
static Plan *plan_of(const Subject *subject, const char *network, const char *ties)
{
    g_autofree char *text =
        g_strdup_printf("[scenario]\n%s%s\nsettle = 6 s\ndrain = 2 s\n"
                        "[network]\nlatency = 20 ms\n%s\n[overlay]\nnodes = %d\nkind = %s\n[protocol]\nkind = %s\n"
                        "[workload w]\nkind = publish\nstart = 1 s\npublications = 4\ninterval = 400 ms\nsize = %s\n"
                        "[variant first]\n[variant last]\nworkload.w.source = 39\n"
                        "[variant low]\nfailure.c.kind = crash\nfailure.c.at = 1300 ms\nfailure.c.nodes = 1..10\n"
                        "[variant high]\nfailure.c.kind = crash\nfailure.c.at = 1300 ms\nfailure.c.nodes = 30..39\n",
                        ties ? "ties = " : "", ties ? ties : "", network, NODES, subject->overlay, subject->protocol,
                        g_str_has_prefix(subject->protocol, "memberlist") ? "1 kB" : "10 kB");
    return plan_text(text);
}

static RunResult *run_variant(const Plan *plan, uint32_t variant, uint32_t replication, const Recording *recording)
{
    g_autoptr(GError) error = NULL;
    uint64_t seed = random_replication_seed(plan->seed, replication);
    RunResult *result = world_run(plan->scenarios[variant], seed, recording, &error);
    g_assert_no_error(error);
    return result;
}

/* The p-value of a paired t-test. */
static double p_value(const double *differences, uint32_t count)
{
    double mean = gsl_stats_mean(differences, 1, count);
    double error = gsl_stats_sd(differences, 1, count) / sqrt(count);
    if (fabs(mean) < 1e-9)
        return 1;
    return error > 0 ? 2 * gsl_cdf_tdist_Q(fabs(mean) / error, count - 1) : 0;
}

/* Returns the number of metrics in which a variant differs from the next one. */
static uint32_t differences_count(const Plan *plan, uint32_t variant, uint32_t replications)
{
    double differences[G_N_ELEMENTS(compared)][REPLICATIONS_MOST];
    uint32_t counts[G_N_ELEMENTS(compared)] = { 0 };
    for (uint32_t r = 0; r < replications; r++) {
        g_autoptr(RunResult) one = run_variant(plan, variant, r, &(Recording){ 0 });
        g_autoptr(RunResult) other = run_variant(plan, variant + 1, r, &(Recording){ 0 });
        for (size_t m = 0; m < G_N_ELEMENTS(compared); m++) {
            double difference = metric_value(one, compared[m]) - metric_value(other, compared[m]);
            if (!isnan(difference))
                differences[m][counts[m]++] = difference;
        }
    }

    uint32_t found = 0;
    for (size_t m = 0; m < G_N_ELEMENTS(compared); m++) {
        g_assert_cmpuint(counts[m], >, replications / 2);
        double p = p_value(differences[m], counts[m]);
        if (p < SIGNIFICANCE) {
            g_test_message("%s minus %s: %s %+.4g, p = %.2g", plan->variants[variant], plan->variants[variant + 1],
                           compared[m], gsl_stats_mean(differences[m], 1, counts[m]), p);
            found++;
        }
    }
    return found;
}

static uint32_t asymmetries_count(const Subject *subject, const char *ties)
{
    uint32_t found = 0;
    for (size_t n = 0; n < G_N_ELEMENTS(bandwidths); n++) {
        g_autoptr(Plan) plan = plan_of(subject, bandwidths[n], ties);
        uint32_t replications = g_test_slow() ? REPLICATIONS_MOST : subject->shows_fault ? 30 : 12;
        if (!subject->has_root)
            found += differences_count(plan, 0, replications);
        found += differences_count(plan, 2, replications);
    }
    return found;
}

static void numbers_do_not_matter(gconstpointer subject)
{
    g_assert_cmpuint(asymmetries_count(subject, g_getenv("TIES")), ==, 0);
}

static void the_test_sees_low_numbers_win(gconstpointer subject)
{
    g_assert_cmpuint(asymmetries_count(subject, "by-number"), >, 0);
}

static char *rows_of(const Plan *plan, uint32_t threads)
{
    g_autoptr(RunResult) result =
        run_variant(plan, 0, 0, &(Recording){ .deliveries = DELIVERIES_ALL, .threads = threads });
    return result_rows(result);
}

/* A thread gets blocks of 64 nodes.  Many nodes restart at the same instant. */
static void all_paths_agree(gconstpointer data)
{
    const Subject *subject = data;
    for (size_t n = 0; n < G_N_ELEMENTS(bandwidths); n++) {
        g_autofree char *text =
            g_strdup_printf("[scenario]\nsettle = 2 s\ndrain = 2 s\n"
                            "[network]\nlatency = 20 ms\n%s\n[overlay]\nnodes = 90\nkind = %s\n[protocol]\nkind = %s\n"
                            "[workload w]\nkind = publish\nstart = 500 ms\npublications = 4\ninterval = 500 ms\n"
                            "[failure c]\nkind = crash\nat = 700 ms\nfraction = 30 %%\nrecover-after = 900 ms\n",
                            bandwidths[n], subject->overlay, subject->protocol);
        g_autoptr(Plan) plan = plan_text(text);

        plain_path = true;
        g_autofree char *plain = rows_of(plan, 1);
        plain_path = false;
        g_autofree char *fast = rows_of(plan, 1);

        uint32_t usual = engine_node_order_from;
        engine_node_order_from = 0;
        g_autofree char *threaded = rows_of(plan, 2);
        engine_node_order_from = usual;

        g_assert_true(strcmp(plain, fast) == 0);
        g_assert_true(strcmp(plain, threaded) == 0);
    }
}

static void add_test(const char *group, const Subject *subject, GTestDataFunc test)
{
    g_autofree char *path = g_strjoin("/", "", group, subject->name, NULL);
    g_test_add_data_func_full(path, g_memdup2(subject, sizeof *subject), test, g_free);
}

static void add_subject(const Subject *subject)
{
    add_test("symmetry", subject, numbers_do_not_matter);
    add_test("paths", subject, all_paths_agree);
    if (subject->shows_fault)
        add_test("by-number", subject, the_test_sees_low_numbers_win);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();

    for (const Variant *const *kind = category_of("protocol")->variants; *kind; kind++) {
        const Protocol *protocol = (const Protocol *)*kind;

        /* A count of brokers takes the lowest numbers, so name one that neither variant crashes. */
        const char *keys = g_str_equal((*kind)->name, "broker") ? "broker\nbrokers = 20..20" : (*kind)->name;
        add_subject(&(Subject){ (*kind)->name, overlay_suitable(protocol, MESH), keys, false, protocol->clustered });
    }
    for (size_t i = 0; i < G_N_ELEMENTS(special_subjects); i++)
        add_subject(&special_subjects[i]);
    return g_test_run();
}
