/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer.h"

#include "report/measure.h"
#include "report/export.h"
#include "../results.h"

static void digits_follow_the_interval(void)
{
    static const struct { double value, half; const char *text; } rows[] = {
        { 0.71234, 0.0213, "0.712 ± 0.021" },   { 138.793, 4.71, "138.8 ± 4.7" },   { 9990, 0, "9990" },
        { 6949.3, 699, "6949 ± 699" },          { 150, NAN, "150" },                { 1.0 / 3, NAN, "0.333333" },
        { 6.0133634, 7.8e-6, "6.01336 ± 7.8e-06" }, { 0.00012345, 0.0000021, "0.0001234 ± 0.0000021" },
        { -0.5, 0.25, "-0.50 ± 0.25" },         { NAN, NAN, "–" },                  { 0, 0.13, "0.00 ± 0.13" },
        { 123456789, 0, "123456789" },          { 12.5, 12.5, "12 ± 12" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate estimate = { .count = 5, .value = rows[i].value, .low = rows[i].value - rows[i].half,
                              .high = rows[i].value + rows[i].half };
        g_autofree char *text = digits_estimate(&estimate);
        g_assert_cmpstr(text, ==, rows[i].text);
    }
    Estimate less = { .count = 5, .value = -0.5, .low = -0.75, .high = -0.25 };
    g_autofree char *signed_text = digits_difference(&less);
    g_assert_cmpstr(signed_text, ==, "−0.50 ± 0.25");
}

/* tree reaches 50, 60 and 70 %, mesh all; at the second setting tree reaches 20 points less. */
static void fill(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0, second = strstr(key->point, "0.2") != NULL;
    synthetic_metric(result, "hops_max", 9, NAN, NAN);
    synthetic_metric(result, "delivery_ratio", tree ? 0.5 + 0.1 * key->replication - 0.2 * second : 1, 500, 1000);
    synthetic_metric(result, "latency_p99_ms", tree ? 391.4 : 2600, NAN, NAN);
    result->wall_s = 1;
}

static char *text_of(const Samples *samples)
{
    return overview_text(samples, NULL, &(OverviewScreen){ "results/two", 80, false });
}

static void variants_are_rows_without_a_sweep(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autofree char *text = text_of(samples);
    g_assert_cmpstr(text, ==,
        "a title                                                                   6 runs\n"
        "\n"
        "mesh reaches 100 % of the nodes, and tree 60 % (35 to 81).\n"
        "\n"
        "        nodes reached   latency p99\n"
        "                  (%)          (ms)\n"
        "mesh   100                    2,600\n"
        "tree    60 (35 to 81)           391\n"
        "\n"
        "Latency counts only the nodes that were reached: 60 % for tree.\n"
        "Mean of 3 runs with its 95 % confidence interval, unless that is narrow.\n"
        "Figures: banyan plot results/two\n"
        "Page:    banyan report results/two\n"
        "Details: banyan compare results/two\n"
        "Misses:  banyan why results/two\n");
}

static void variants_are_columns_along_a_sweep(Results *results, gconstpointer unused)
{
    (void)unused;
    g_free(results->plan->title);
    results->plan->title = g_strdup("\x1b[31mred\n");
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autofree char *text = text_of(samples);
    g_test_message("%s", text);
    g_assert_true(g_str_has_prefix(text, "?[31mred?  "));
    g_assert_nonnull(strstr(text, "\nWith 10 % of the nodes affected, mesh reaches 100 % of the nodes, and tree\n60 % (35 to 81). "
                                  "With 20 % of the nodes affected, mesh reaches 100 % of the\nnodes, and tree 40 % (19 to 65).\n\n"
                                  "nodes                              latency p99\n"
                                  "affected      nodes reached (%)           (ms)\n"
                                  "                    tree   mesh   tree    mesh\n"
                                  "10 %       60 (35 to 81)    100    391   2,600\n"
                                  "20 %       40 (19 to 65)    100    391   2,600\n\n"));
}

/* 20 messages are sent; tree delivers ten of them twice. */
static void fill_counts(RunResult *result, const RunKey *key)
{
    synthetic_metric(result, "producer_sent", 20, NAN, NAN);
    bool tree = strcmp(key->variant, "tree") == 0;
    synthetic_metric(result, "consumer_taken", tree ? 30 : 20, NAN, NAN);
    synthetic_metric(result, "consumer_duplicates", tree ? 10 : 0, NAN, NAN);
    result->wall_s = 1;
}

static void counts_are_sentences(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill_counts);
    g_autofree char *text = text_of(samples);
    g_test_message("%s", text);
    g_assert_nonnull(strstr(text, "\nMessages sent: 20 for tree and mesh. Messages received: 30 for tree; 20 for\n"
                                  "mesh. Duplicates: 0 for mesh; 10 for tree.\n"));
}

/* The mesh recovers from a failure; the tree never does. */
static void fill_recovery(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0;
    synthetic_metric(result, "delivery_ratio", tree ? 0.5 : 1, 1, 2);
    synthetic_metric(result, "recovered_share", !tree, !tree, 1);
    if (!tree) synthetic_metric(result, "recovery_ms", strstr(key->point, "0.2") ? 800 : 500, NAN, NAN);
}

static void a_missing_recovery_is_explained(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill_recovery);
    g_autofree char *text = text_of(samples);
    g_test_message("%s", text);
    g_assert_nonnull(strstr(text, "\n\"–\" means no recovery: no run reached 99 % of the nodes again.\n"));
}

/* The tree reaches no node, so it has no latency. */
static void fill_unreached(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0;
    synthetic_metric(result, "delivery_ratio", !tree, !tree, 1);
    if (!tree) synthetic_metric(result, "latency_p99_ms", strstr(key->point, "0.2") ? 800 : 500, NAN, NAN);
}

static void other_missing_values_are_explained(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill_unreached);
    g_autofree char *text = text_of(samples);
    g_test_message("%s", text);
    g_assert_nonnull(strstr(text, "\n\"–\" means that no run has a value.\n"));
}

static void a_listing_has_all_that_was_chosen(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(GArray) chosen = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint m = 0; m < 3; m++) g_array_append_val(chosen, m);
    g_autofree char *plain = listing_text(samples, chosen, NULL, TABLE_PLAIN);
    g_assert_nonnull(strstr(plain, "                            tree                 mesh  name\n"
                                   "most hops                      9                    9  hops_max\n"
                                   "nodes reached (%)  60 (35 to 81)  100 (99.877 to 100)  delivery_ratio\n"
                                   "latency p99 (s)           0.3914                  2.6  latency_p99_ms\n"));
    g_assert_nonnull(strstr(plain, "Differences to tree, paired by replication:\n\n"
                                   "                       mesh  name\n"
                                   "most hops                 0  hops_max\n"
                                   "nodes reached (%)  +40 ± 25  delivery_ratio\n"));
}

#define CASE(name, swept) g_test_add("/overview/" #name, Results, swept, results_set_up, name, results_tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/overview/digits_follow_the_interval", digits_follow_the_interval);
    CASE(variants_are_rows_without_a_sweep, NULL);
    CASE(variants_are_columns_along_a_sweep, "swept");
    CASE(counts_are_sentences, NULL);
    CASE(a_missing_recovery_is_explained, "swept");
    CASE(other_missing_values_are_explained, "swept");
    CASE(a_listing_has_all_that_was_chosen, NULL);
    return g_test_run();
}
