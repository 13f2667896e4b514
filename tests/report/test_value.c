/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The texts of values, intervals and differences, typed from the rules in value.h. */
#include <math.h>

#include "report/format/value.h"

static const Scale percent = { 100, "%", false };
static const Scale plain = { 1, "", false };
static const Scale count = { 1, "", true };
static const Scale seconds = { 1e-3, "s", false };

static void values(void)
{
    static const struct {
        const Scale *scale;
        double value;
        const char *text;
    } rows[] = {
        { &percent, 0, "0.0" },
        { &percent, 1, "100.0" },
        { &percent, 1 - 1e-15, "100.0" },
        { &percent, 0.8885, "88.9" },
        { &percent, 0.999, "99.9" },
        { &percent, 0.9994, "99.94" },
        { &percent, 0.99888, "99.89" },
        { &percent, 0.998998, "99.89" },
        { &percent, 0.9896, "98.96" },
        { &percent, 0.9999999, "99.999" },
        { &percent, 0.00004, "0.004" },
        { &plain, 3.04258, "3.04" },
        { &plain, 9.9996, "10.0" },
        { &plain, 2, "2.00" },
        { &plain, -0.5, "−0.500" },
        { &plain, 123456789.4, "123,456,789" },
        { &plain, 1.234e-7, "1.23e-07" },
        { &plain, 1.236e15, "1.24e+15" },
        { &plain, NAN, "–" },
        { &count, 2, "2" },
        { &count, 177.7, "177.7" },
        { &seconds, 2600, "2.60" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = value_text(rows[i].value, *rows[i].scale);
        g_assert_cmpstr(text, ==, rows[i].text);
    }
}

static Estimate estimate_of(double value, double low, double high)
{
    return (Estimate){ .count = 5, .value = value, .low = low, .high = high };
}

static void intervals_are_rounded_outwards(void)
{
    static const struct {
        const Scale *scale;
        double value, low, high;
        const char *text;
    } rows[] = {
        { &percent, 0.581, 0.4449, 0.7051, "44.4 to 70.6" },
        { &percent, 0.9999, 0.99949, 0.999999, "99.94 to 100" },
        { &percent, 0.013, 0, 0.0699, "0 to 7.0" },
        { &percent, 1, 1, 1, INTERVAL_EQUAL_RUNS },
        { &plain, 3.04258, 3.042524, 3.042628, "3.04 to 3.05" },
        { &plain, 138.8, 134.1, 143.5, "134 to 144" },
        { &plain, 12.5, -1, 26, "0 to 26.0" },
        { &plain, -0.5, -0.75, -0.25, "−0.750 to −0.250" },
        { &count, 2, 1.755, 2.245, "1.75 to 2.25" },
        { &plain, 150, NAN, NAN, NULL },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate mean = estimate_of(rows[i].value, rows[i].low, rows[i].high);
        g_auto(CellText) cell = value_cell(&mean, *rows[i].scale, "");
        g_assert_cmpstr(cell.interval, ==, rows[i].text);
    }
}

static void lower_bound_is_rounded_down(void)
{
    Estimate bound = estimate_of(0.986645, 0.985, 0.988);
    bound.cut = true;

    g_auto(CellText) cell = value_cell(&bound, percent, "");
    g_assert_cmpstr(cell.value, ==, ">98.6");
    g_assert_null(cell.interval);
}

static void differences_have_the_decimals_of_their_values(void)
{
    static const struct {
        const Scale *scale;
        double value, base, half_width;
        const char *text, *interval;
    } rows[] = {
        { &percent, 0.65, 0, 0.23, "+65.0", "+42.0 to +88.0" },
        { &percent, 0.99888, 0.806, 0.1, "+19.29", "+9.28 to +29.29" },
        { &plain, 298, 385.6, 19.3, "−88", "−107 to −68" },
        { &plain, 300.3, 300, 0.25, "+0.30", "+0.05 to +0.55" },
        { &plain, 3.08163, 1, 0, "+2.08", INTERVAL_EQUAL_RUNS },
        { &plain, 1.0002, 1, 0, "+0.0002", INTERVAL_EQUAL_RUNS },
        { &percent, 1, 1, 0, "0", INTERVAL_EQUAL_RUNS },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        double change = rows[i].value - rows[i].base;
        Estimate difference = estimate_of(change, change - rows[i].half_width, change + rows[i].half_width);

        g_auto(CellText) cell = value_difference(&difference, rows[i].value, rows[i].base, *rows[i].scale);
        g_assert_cmpstr(cell.value, ==, rows[i].text);
        g_assert_cmpstr(cell.interval, ==, rows[i].interval);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/value/values", values);
    g_test_add_func("/value/intervals-are-rounded-outwards", intervals_are_rounded_outwards);
    g_test_add_func("/value/lower-bound-is-rounded-down", lower_bound_is_rounded_down);
    g_test_add_func("/value/differences-have-the-decimals-of-their-values",
                    differences_have_the_decimals_of_their_values);
    return g_test_run();
}
