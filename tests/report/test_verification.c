/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/verification.h"

#include "results.h"

static double delay_ms, lost, shift, scatter = 1;

/* `tree` takes the part of the simulation, `mesh` that of the measurement. */
static void fill(RunResult *result, const RunKey *key)
{
    bool measured = strcmp(key->variant, "mesh") == 0;
    double chance = 5 * key->replication;
    synthetic_metric(result, "delivery_ratio", 1, 100, 100);
    synthetic_metric(result, "messages", 1000 + chance + (measured ? shift + scatter * key->replication : 0), NAN, NAN);
    synthetic_metric(result, "latency_mean_ms", 100, NAN, NAN);
    synthetic_metric(result, "hops_mean", 4, NAN, NAN);
    if (!measured) return;
    synthetic_metric(result, "hop_delay_ms", delay_ms, NAN, NAN);
    synthetic_metric(result, "hop_delay_p99_ms", 3 * delay_ms, NAN, NAN);
    synthetic_metric(result, "datagrams", 1000, NAN, NAN);
    synthetic_metric(result, "datagrams_lost", lost, NAN, NAN);
}

static char *text_with(Results *results, double delay, double losses, double difference)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(VerificationPair));
    delay_ms = delay, lost = losses, shift = difference;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_array_append_vals(pairs, &(VerificationPair){ 0, 1 }, 1);
    g_autoptr(Document) document = verification_document(samples, pairs, NULL);
    char *text = document_terminal(document, 80, false);
    g_test_message("%s", text);
    return text;
}

/* A hop takes 25 ms, so 1.25 ms are 5 %. */
static void a_disturbed_measurement_has_no_differences(Results *results, gconstpointer unused)
{
    static const struct { double delay_ms, lost; bool reliable; } rows[] = {
        { 1.2, 0, true }, { 1.3, 0, false }, { 0.1, 2, false },
    };
    (void)unused;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = text_with(results, rows[i].delay_ms, rows[i].lost, 100);
        g_assert_cmpint(strstr(text, "Unreliable: the machine is overloaded.") == NULL, ==, rows[i].reliable);
        g_assert_cmpint(strstr(text, "   unreliable\n") == NULL, ==, rows[i].reliable);
        g_assert_cmpint(strstr(text, "+101") != NULL, ==, rows[i].reliable);
    }
}

static void chance_is_no_difference(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autofree char *text = text_with(results, 0.1, 0, -1);
    g_assert_nonnull(strstr(text, "Simulation and measurement agree: there is no significant difference in delivery"));
}

/* The differences are -100, 0, 100 and so on, and the tolerance is about 50 messages. */
static void a_wide_interval_is_inconclusive(Results *results, gconstpointer unused)
{
    (void)unused;
    scatter = 100;
    g_autofree char *text = text_with(results, 0.1, 0, -100);
    scatter = 1;

    g_assert_nonnull(strstr(text, "inconclusive for messages"));
    g_assert_null(strstr(text, "agree"));
}

static void a_metric_of_one_side_is_not_compared(Results *results, gconstpointer unused)
{
    (void)unused;
    delay_ms = lost = 0;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(VerificationPair));
    g_array_append_vals(pairs, &(VerificationPair){ 0, 1 }, 1);

    guint indices[] = { (guint)samples_find(samples->metrics, "datagrams"),
                        (guint)samples_find(samples->metrics, "hops_mean") };
    g_autoptr(GArray) chosen = g_array_append_vals(g_array_new(FALSE, FALSE, sizeof(guint)), indices, 2);
    g_autoptr(Document) document = verification_document(samples, pairs, chosen);
    g_autofree char *text = document_terminal(document, 80, false);

    g_assert_nonnull(strstr(text, "hops"));
    g_assert_null(strstr(text, "replications"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add("/verification/" #name, Results, NULL, results_set_up, name, results_tear_down)
    CASE(a_disturbed_measurement_has_no_differences);
    CASE(chance_is_no_difference);
    CASE(a_wide_interval_is_inconclusive);
    CASE(a_metric_of_one_side_is_not_compared);
    return g_test_run();
}
