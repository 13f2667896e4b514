/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/measure.h"

#include <glib.h>
#include <math.h>

#include "report/format/layout.h"

static void texts_have_units_and_three_digits(void)
{
    static const struct { const char *metric; double value; const char *text; } rows[] = {
        { "delivery_ratio", 0.449374, "44.9 %" },   { "delivery_ratio", 1, "100 %" },
        { "delivery_ratio", 0.99996, "99.996 %" },  { "delivery_ratio", 0.0004, "0.04 %" },
        { "delivery_ratio", 0.9897, "98.97 %" },    { "delivery_ratio", 0.99, "99 %" },
        { "latency_p99_ms", 212.4, "212 ms" },      { "latency_p99_ms", 3130, "3.13 s" },
        { "latency_p99_ms", 612908, "10 min 13 s" }, { "latency_p99_ms", 7500000, "2 h 5 min" },
        { "messages", 1100, "1,100" },              { "messages", 419234, "419 thousand" },
        { "bytes", 421e6, "421 MB" },               { "latency_p99_ms", 1125, "1.13 s" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = measure_value(rows[i].metric, rows[i].value), *plain = layout_print(text, false);
        g_assert_cmpstr(plain, ==, rows[i].text);
    }
}

/* "97 ± 5 %" would promise more than 100 %.  The ends are in whole percent, rounded outwards. */
static void a_share_near_its_limit_has_both_ends(void)
{
    static const struct { double values[5], low, high; } rows[] = {
        { { 1, 1, 1, 0.9, 0.95 }, 85, 100 },  { { 0, 0, 1, 1, 0.45 }, 10, 89 },  { { 0.4, 0.5, 0.6, 0.5, 0.5 }, 41, 59 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate estimate = estimate_of_share(statistics_mean(rows[i].values, 5, 0.95), 0.95);
        g_assert_cmpfloat(floor(100 * estimate.low), ==, rows[i].low);
        g_assert_cmpfloat(ceil(100 * estimate.high), ==, rows[i].high);
    }
    double differences[] = { 1, 0.9, 0.2 };
    Estimate estimate = estimate_of_share_difference(statistics_mean(differences, 3, 0.95));
    g_assert_cmpfloat(floor(100 * estimate.low), ==, -39);
    g_assert_cmpfloat(estimate.high, ==, 1);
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
    g_test_add_func("/measure/labels_have_no_identifiers", labels_have_no_identifiers);
    g_test_add_func("/measure/marks_need_no_space", marks_need_no_space);
    return g_test_run();
}
