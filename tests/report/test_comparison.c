/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/winner.h"

#include "report/format/layout.h"
#include "results.h"

/* Differences of mesh to tree: at the first point a[r], at the second b[r]. */
static const double first[] = { 2.6, 4, 5.4 }, second[] = { -1, -2, -3 };

static void fill(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0, later = strstr(key->point, "0.2") != NULL;
    double noise = 100 + 50.0 * key->replication;           /* common to both variants */
    double extra = tree ? 0 : (later ? second : first)[key->replication % G_N_ELEMENTS(first)];
    synthetic_metric(result, "latency_mean_ms", noise + extra, NAN, NAN);
    synthetic_metric(result, "equal", 5, NAN, NAN);
    synthetic_metric(result, "shifted", tree ? 2 : 3, NAN, NAN);
}

enum { LATENCY, EQUAL, SHIFTED };

/* The finding of the variant that is not the baseline. */
static Finding finding_at(const Samples *samples, guint against, guint metric, guint point)
{
    g_autofree Finding *findings = decided_findings(samples, (Baseline){ .variant = against }, metric);
    return findings[!against * samples->points->len + point];
}

static Winner winner_at(const Samples *samples, guint against, guint metric, guint point)
{
    return finding_at(samples, against, metric, point).decision.winner;
}

static GArray *crossovers_of(const Samples *samples, guint metric)
{
    g_autofree Finding *findings = decided_findings(samples, (Baseline){ 0 }, metric);
    return crossover_find(samples, &findings[samples->points->len]);
}

static void names_the_better_variant(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    Estimate difference = finding_at(samples, 0, LATENCY, 0).paired.difference;
    g_assert_cmpfloat_with_epsilon(difference.value, 4, 1e-9);
    g_assert_cmpfloat_with_epsilon(estimate_half_width(&difference), 4.303 * 1.4 / sqrt(3), 1e-3);
    g_assert_cmpfloat_with_epsilon(finding_at(samples, 1, LATENCY, 0).paired.difference.value, -4, 1e-9);

    g_assert_cmpint(winner_at(samples, 0, LATENCY, 0), ==, WINNER_BASE);
    g_assert_cmpint(winner_at(samples, 1, LATENCY, 0), ==, WINNER_OTHER);
    g_assert_cmpint(winner_at(samples, 0, EQUAL, 0), ==, WINNER_NEITHER);
    g_assert_cmpint(winner_at(samples, 0, SHIFTED, 0), ==, WINNER_UNCLEAR);
    g_assert_cmpfloat(finding_at(samples, 0, SHIFTED, 0).p, ==, 0.25); /* three equal signs */
}

static void five_equal_differences_decide(Results *results, gconstpointer unused)
{
    (void)unused;
    results->plan->replications = 5;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_assert_cmpint(winner_at(samples, 0, SHIFTED, 0), ==, WINNER_OTHER); /* without a direction, the higher one */
}

/* p = 0.0385 and 0.0742, so 0.0770 and 0.0770 together. */
static void many_comparisons_are_judged_together(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    for (guint point = 0; point < 2; point++) {
        Finding finding = finding_at(samples, 0, LATENCY, point);
        g_assert_cmpfloat_with_epsilon(finding.p, 0.0770, 1e-4);
        g_assert_cmpint(finding.decision.winner, ==, WINNER_UNCLEAR);
        g_assert_cmpint(finding_excludes_zero(&finding), ==, point == 0);
    }
}

static void few_pairs_prove_nothing(Results *results, gconstpointer unused)
{
    (void)unused;
    results->plan->replications = 1;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_assert_cmpint(winner_at(samples, 0, LATENCY, 0), ==, WINNER_UNCLEAR);
}

/* The differences are 4 and -2. */
static void a_crossover_names_its_neighbors(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(GArray) found = crossovers_of(samples, LATENCY);
    g_assert_cmpuint(found->len, ==, 1);
    const Crossover *crossover = &g_array_index(found, Crossover, 0);
    g_assert_cmpuint(crossover->before, ==, 0);
    g_assert_cmpuint(crossover->after, ==, 1);
    g_assert_false(crossover->certain);
    g_autofree char *text = crossover_text(samples, crossover);
    g_assert_true(g_pattern_match_simple("*nodes affected*10" NO_BREAK "%*20" NO_BREAK "%*", text));

    Crossover certain = *crossover;
    certain.certain = true;
    g_autofree char *without_doubt = crossover_text(samples, &certain);
    g_assert_cmpuint(strlen(text), >, strlen(without_doubt));

    g_autoptr(GArray) none = crossovers_of(samples, EQUAL);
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
    g_autoptr(GArray) found = crossovers_of(samples, LATENCY);
    g_assert_cmpuint(found->len, ==, 1);
    const Crossover *crossover = &g_array_index(found, Crossover, 0);
    g_assert_cmpstr(samples_point(samples, crossover->before), ==, "{\"failure.crashes.fraction\": 0.1}");
    g_assert_cmpstr(samples_point(samples, crossover->after), ==, "{\"failure.crashes.fraction\": 0.2}");
}

#define CASE(name, swept) g_test_add("/comparison/" #name, Results, swept, results_set_up, name, results_tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(names_the_better_variant, NULL);
    CASE(many_comparisons_are_judged_together, "swept");
    CASE(five_equal_differences_decide, NULL);
    CASE(few_pairs_prove_nothing, NULL);
    CASE(a_crossover_names_its_neighbors, "swept");
    CASE(settings_are_sorted_by_value, "swept");
    return g_test_run();
}
