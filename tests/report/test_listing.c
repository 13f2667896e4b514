/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/measure.h"
#include "report/summary/listing.h"
#include "results.h"

static void digits_follow_the_interval(void)
{
    static const struct {
        double value, half;
        const char *text;
    } rows[] = {
        { 0.71234, 0.0213, "0.712 ± 0.021" },
        { 138.793, 4.71, "138.8 ± 4.7" },
        { 9990, 0, "9990" },
        { 6949.3, 699, "6949 ± 699" },
        { 150, NAN, "150" },
        { 1.0 / 3, NAN, "0.333333" },
        { 6.0133634, 7.8e-6, "6.01336 ± 7.8e-06" },
        { 0.00012345, 0.0000021, "0.0001234 ± 0.0000021" },
        { -0.5, 0.25, "-0.50 ± 0.25" },
        { NAN, NAN, "–" },
        { 0, 0.13, "0.00 ± 0.13" },
        { 123456789, 0, "123456789" },
        { 12.5, 12.5, "12 ± 12" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate estimate = { .count = 5,
                              .value = rows[i].value,
                              .low = rows[i].value - rows[i].half,
                              .high = rows[i].value + rows[i].half };
        g_auto(Printed) printed = digits_printed(&estimate);
        g_autofree char *text = printed_text(&printed, false);
        g_assert_cmpstr(text, ==, rows[i].text);
    }
    Estimate less = { .count = 5, .value = -0.5, .low = -0.75, .high = -0.25 };
    g_auto(Printed) difference = digits_signed(&less, -1);
    g_autofree char *signed_text = printed_text(&difference, false);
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
        "hops_max: maximum hops\n.*\ntree +9\\* +all 3 runs +baseline\nmesh +9 +all 3 runs +0",
        "delivery_ratio: delivery ratio \\(%\\)\n.*\ntree +60 +35 to 81 +baseline\nmesh +100 +all 3 runs +\\+40 +15 to 65\n",
        "latency_p99_ms: latency p99 \\(s\\)\n.*\ntree +0.3914\\* .*\nmesh +2.6 ",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(patterns); i++)
        if (!g_regex_match_simple(patterns[i], text, G_REGEX_DOTALL, 0))
            g_error("/%s/ is not in\n%s", patterns[i], text);

    g_autofree char *markdown = listing_text(samples, chosen, NULL, TABLE_MARKDOWN);
    g_assert_nonnull(strstr(markdown, "100 (all 3 runs)"));
    g_assert_null(strstr(markdown, "99.8"));
}

#define CASE(name, swept) g_test_add("/listing/" #name, Results, swept, results_set_up, name, results_tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/listing/digits_follow_the_interval", digits_follow_the_interval);
    CASE(a_listing_has_all_that_was_chosen, NULL);
    return g_test_run();
}
