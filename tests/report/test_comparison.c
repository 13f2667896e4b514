/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/comparison.h"

#include "report/format/layout.h"
#include "report/summary/differences.h"
#include "results.h"

/* Differences of mesh to tree: at the first point a[r], at the second b[r]. */
static const double first[] = { 2.6, 4, 5.4 }, second[] = { -1, -2, -3 };

static void fill(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0, later = strstr(key->point, "0.2") != NULL;
    double noise = 100 + 50.0 * key->replication;           /* common to both variants */
    double extra = tree ? 0 : (later ? second : first)[key->replication];
    synthetic_metric(result, "latency_mean_ms", noise + extra, NAN, NAN);
    synthetic_metric(result, "equal", 5, NAN, NAN);
    synthetic_metric(result, "shifted", tree ? 2 : 3, NAN, NAN);
}

static GArray *all_metrics(const Samples *samples)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint m = 0; m < samples->metrics->len; m++)
        if (!samples_measures_machine(samples_metric(samples, m))) g_array_append_val(all, m);
    return all;
}

/* Returns the screen of all metrics as one line, with single spaces and without rules. */
static char *screen_of(const Samples *samples, guint against)
{
    g_autoptr(GArray) all = all_metrics(samples);
    g_autoptr(Document) document = differences_screen(&(Comparison){ samples, against, all, .are_named = true });
    g_autofree char *text = document_terminal(document, SCREEN_WIDTH, false);
    g_test_message("%s", text);

    g_auto(GStrv) words = g_regex_split_simple("[\\s─]+", text, 0, 0);
    return g_strjoinv(" ", words);
}

static void says_what_differs_in_plain_words(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autofree char *text = screen_of(samples, 0);
    g_assert_nonnull(strstr(text, "tree mesh mesh − tree 95 % CI significant 150 154 +4.0 ±3.5 yes"));
    g_assert_nonnull(strstr(text, " 5 5 0 all 3 runs no"));
    g_assert_nonnull(strstr(text, " 2 3 +1 all 3 runs no"));        /* three equal signs: p = 1 / 4 */
    g_assert_null(strstr(text, "Holm"));

    g_autofree char *turned = screen_of(samples, 1);
    g_assert_nonnull(strstr(turned, "mesh tree tree − mesh 95 % CI significant 154 150 −4.0 ±3.5 yes"));
}

static void many_comparisons_are_judged_together(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autofree char *text = screen_of(samples, 0);
    g_assert_nonnull(strstr(text, "corrected for the 2 tests"));
    /* p = 0.0385 and 0.0742, so 0.0770 and 0.0770 together. */
    g_assert_nonnull(strstr(text, "+4.0 ±3.5 no"));
    g_assert_nonnull(strstr(text, "−2 ±2 no"));
    g_assert_nonnull(strstr(text, "can exclude 0 by chance"));
    g_assert_nonnull(strstr(text, "changes between nodes affected = 10 % and 20 %"));
}

static void few_pairs_prove_nothing(Results *results, gconstpointer unused)
{
    (void)unused;
    results->plan->replications = 1;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autofree char *text = screen_of(samples, 0);
    g_assert_nonnull(strstr(text, "With one pair of runs, a difference may be chance"));
    g_assert_null(strstr(text, "significant"));
}

/* The differences are 4 and -2. */
static void a_crossover_names_its_neighbors(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(GArray) found = crossover_find(samples, 1, 0, 0);
    g_assert_cmpuint(found->len, ==, 1);
    const Crossover *crossover = &g_array_index(found, Crossover, 0);
    g_assert_cmpuint(crossover->before, ==, 0);
    g_assert_cmpuint(crossover->after, ==, 1);
    g_assert_false(crossover->certain);
    g_autofree char *text = crossover_text(samples, crossover);
    g_assert_cmpstr(text, ==, "between nodes affected = 10" NO_BREAK "% and 20" NO_BREAK "%; the differences there "
                              "are not significant");
    g_autoptr(GArray) none = crossover_find(samples, 1, 0, 1);
    g_assert_cmpuint(none->len, ==, 0);
}

/* At 0.2 mesh is 2 lower, at 0.1 it is 4 higher: one crossover between them, whatever their order in the file. */
static void settings_are_sorted_by_value(Results *results, gconstpointer unused)
{
    (void)unused;
    char *json = results->plan->points[0].json;
    results->plan->points[0].json = results->plan->points[1].json;
    results->plan->points[1].json = json;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(GArray) found = crossover_find(samples, 1, 0, 0);
    g_assert_cmpuint(found->len, ==, 1);
    const Crossover *crossover = &g_array_index(found, Crossover, 0);
    g_assert_cmpstr(samples_point(samples, crossover->before), ==, "{\"failure.crashes.fraction\": 0.1}");
    g_assert_cmpstr(samples_point(samples, crossover->after), ==, "{\"failure.crashes.fraction\": 0.2}");
}

#define CASE(name, swept) g_test_add("/comparison/" #name, Results, swept, results_set_up, name, results_tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(says_what_differs_in_plain_words, NULL);
    CASE(many_comparisons_are_judged_together, "swept");
    CASE(few_pairs_prove_nothing, NULL);
    CASE(a_crossover_names_its_neighbors, "swept");
    CASE(settings_are_sorted_by_value, "swept");
    return g_test_run();
}
