/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/value.h"
#include "report/summary/listing.h"
#include "results.h"

/* tree reaches 50, 60 and 70 %, mesh all; at the second setting tree reaches 20 points less. */
static void fill(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0, second = strstr(key->point, "0.2") != NULL;
    synthetic_metric(result, "hops_max", 9, NAN, NAN);
    synthetic_metric(result, "delivery_ratio", tree ? 0.5 + 0.1 * key->replication - 0.2 * second : 1, 500, 1000);
    synthetic_metric(result, "latency_p99_ms", tree ? 391.4 : 2600, NAN, NAN);
    result->wall_s = 1;
}

static void a_listing_has_all_that_was_chosen(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(GArray) chosen = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint m = 0; m < 3; m++)
        g_array_append_val(chosen, m);

    g_autoptr(Document) document = listing_document(samples, chosen, NULL, false);
    g_autofree char *text = document_terminal(document, SCREEN_WIDTH, false);
    static const char *const patterns[] = {
        ("hops_max: .*\ntree +9\\* +" INTERVAL_EQUAL_RUNS "\nmesh +9 +" INTERVAL_EQUAL_RUNS),
        ("delivery_ratio: .*\ntree +60.0 +50.0 to 70.0\nmesh +100.0 +" INTERVAL_EQUAL_RUNS),
        "latency_p99_ms: [^\n]*\\(ms\\)\n.*\ntree +391\\* .*\nmesh +2,600 ",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(patterns); i++)
        if (!g_regex_match_simple(patterns[i], text, G_REGEX_DOTALL, 0))
            g_error("/%s/ is not in\n%s", patterns[i], text);
}

#define CASE(name, swept) g_test_add("/listing/" #name, Results, swept, results_set_up, name, results_tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_listing_has_all_that_was_chosen, NULL);
    return g_test_run();
}
