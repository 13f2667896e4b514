/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/measure.h"

#include <glib.h>
#include <math.h>

#include "report/format/layout.h"

static char *difference_text(const Estimate *difference)
{
    g_auto(Printed) printed = digits_signed(difference, -1);
    return printed_text(&printed, false);
}

static void texts_have_units_and_three_digits(void)
{
    static const struct { const char *metric; double value, half; const char *text; } rows[] = {
        { "delivery_ratio", 0.449374, 0.061, "45 ± 6 %" },      { "delivery_ratio", 0.449374, 0.01, "45 %" },
        { "delivery_ratio", 1, 0, "100 %" },                    { "delivery_ratio", 0.99996, 0, "more than 99.9 %" },
        { "delivery_ratio", 0.9952, 0, "99.5 %" },              { "delivery_ratio", 0.0004, 0, "less than 0.1 %" },
        { "delivery_ratio", 0.9893, 0, "98.9 %" },              { "delivery_ratio", 0.9897, 0, "98.9 %" },
        { "delivery_ratio", 0.99, 0, "99 %" },                  { "delivery_ratio", 0.8999, 0, "89.9 %" },
        { "delivery_ratio", 0.9989, 0, "99.8 %" },              { "delivery_ratio", 0.946, 0, "94.6 %" },
        { "latency_p99_ms", 212.4, NAN, "212 ms" },             { "latency_p99_ms", 3130, NAN, "3.13 s" },
        { "latency_p99_ms", 612908, NAN, "10 min 13 s" },       { "latency_p99_ms", 7500000, NAN, "2 h 5 min" },
        { "latency_p99_ms", 391, 47.2, "391 ± 47 ms" },         { "messages", 1100, NAN, "1,100" },
        { "messages", 419234, NAN, "419 k" },                   { "messages", 4841000, NAN, "4.8 million" },                   { "bytes", 421e6, NAN, "421 MB" },
        { "delivery_ratio", 0.49, 0.51, "49 % (0 to 100)" },    { "messages", 3.4, 4.1, "3.4 (0 to 7.5)" },
        { "delivery_ratio", 0.94, 0.02, "94 ± 2 %" },           { "delivery_ratio", 0.94, 0.004, "94 %" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate estimate = { .count = 5, .value = rows[i].value, .low = rows[i].value - rows[i].half,
                              .high = rows[i].value + rows[i].half };
        g_autofree char *text = measure_text(rows[i].metric, &estimate), *plain = layout_print(text, false);
        g_assert_cmpstr(plain, ==, rows[i].text);
    }
}

/* "97 ± 5 %" would promise more than 100 %. */
static void a_share_near_its_limit_has_both_ends(void)
{
    static const struct { double values[5]; const char *text; } rows[] = {
        { { 1, 1, 1, 0.9, 0.95 }, "97 % (85 to 100)" },  { { 0, 0, 1, 1, 0.45 }, "49 % (10 to 89)" },
        { { 0.4, 0.5, 0.6, 0.5, 0.5 }, "50 ± 9 %" },    { { 1, 1, 1, 1, 1 }, "100 %" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate estimate = estimate_of_share(statistics_mean(rows[i].values, 5, 0.95), 0.95);
        g_autofree char *text = measure_text("delivery_ratio", &estimate), *plain = layout_print(text, false);
        g_assert_cmpstr(plain, ==, rows[i].text);
    }
    double differences[] = { 1, 0.9, 0.2 };
    Estimate estimate = estimate_of_share_difference(statistics_mean(differences, 3, 0.95));
    g_autofree char *text = difference_text(&estimate);
    g_assert_cmpstr(text, ==, "+0.70 (−0.39 to 1.00)");
}

static void assert_text(const char *metric, Estimate estimate, const char *expected)
{
    g_autofree char *text = measure_text(metric, &estimate), *plain = layout_print(text, false);
    g_assert_cmpstr(plain, ==, expected);
}

static void doubts_change_the_text(void)
{
    Estimate mean = { .count = 10, .value = 316, .low = 304, .high = 328 };
    assert_text("latency_p99_ms", mean, "316 ms");
    mean.few_runs = true;
    assert_text("latency_p99_ms", mean, "316 ± 12 ms");
    assert_text("latency_max_ms", (Estimate){ .count = 1, .value = 9680, .low = NAN, .high = NAN, .cut = true },
                "more than 9.6 s");
}

static void a_sentence_has_one_notation(void)
{
    Estimate means[] = { { .count = 10, .value = 0.45, .low = 0.39, .high = 0.51 },
                         { .count = 10, .value = 0.74, .low = 0.572, .high = 0.801 } };
    g_auto(GStrv) texts = measure_texts("delivery_ratio", means, 2);
    g_autofree char *joined = g_strjoinv(", ", texts), *plain = layout_print(joined, false);
    g_assert_cmpstr(plain, ==, "45 % (39 to 51), 74 % (57 to 81)");
}

static void an_end_is_never_rounded_to_zero(void)
{
    Estimate close = { .count = 10, .value = 4.02, .low = 0.04, .high = 8 };
    g_autofree char *around = difference_text(&close);
    g_assert_cmpstr(around, ==, "+4.02 ± 3.98");
    Estimate skewed = { .count = 10, .value = -2, .low = -9, .high = -0.004 };
    g_autofree char *range = difference_text(&skewed);
    g_assert_cmpstr(range, ==, "−2.000 (−9.000 to −0.004)");
}

static void labels_have_no_identifiers(void)
{
    static const struct { const char *metric, *label; } rows[] = {
        { "latency_p99_ms", "latency p99" },            { "consumer_taken[reader]", "received, reader" },
        { "zmq_dropped_hwm[out]", "dropped (queue full), out" },    { "amqp_dropped_nonpersistent_restart", "dropped (not persistent, restart)" },
        { "failure_storm_crashed_share", "storm crashed share" },   { "from_a_plugin", "from a plugin" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *label = measure_label(rows[i].metric);
        g_assert_cmpstr(label, ==, rows[i].label);
    }
}

static void marks_need_no_space(void)
{
    g_autofree char *name = layout_variant("mesh\x1b[2J", 1), *bold = layout_bold("title");
    g_assert_cmpuint(layout_width(name), ==, 8);
    g_autofree char *plain = layout_print(name, false), *colored = layout_print(name, true), *strong = layout_print(bold, true);
    g_assert_cmpstr(plain, ==, "mesh?[2J");
    g_assert_cmpstr(colored, ==, "\x1b[38;5;36mmesh?[2J\x1b[0m");
    g_assert_cmpstr(strong, ==, "\x1b[1mtitle\x1b[0m");
    g_autoptr(GPtrArray) lines = layout_wrap("one two" NO_BREAK "three four", 9);
    g_assert_cmpuint(lines->len, ==, 3);
    g_assert_cmpstr(lines->pdata[1], ==, "two" NO_BREAK "three");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/measure/texts_have_units_and_three_digits", texts_have_units_and_three_digits);
    g_test_add_func("/measure/a_share_near_its_limit_has_both_ends", a_share_near_its_limit_has_both_ends);
    g_test_add_func("/measure/doubts_change_the_text", doubts_change_the_text);
    g_test_add_func("/measure/a_sentence_has_one_notation", a_sentence_has_one_notation);
    g_test_add_func("/measure/an_end_is_never_rounded_to_zero", an_end_is_never_rounded_to_zero);
    g_test_add_func("/measure/labels_have_no_identifiers", labels_have_no_identifiers);
    g_test_add_func("/measure/marks_need_no_space", marks_need_no_space);
    return g_test_run();
}
