/* SPDX-License-Identifier: GPL-3.0-or-later */
/* format_number() gives the texts of the C library. */
#include <math.h>

#include "core/random.h"
#include "core/units.h"

static void check(double value)
{
    char expected[G_ASCII_DTOSTR_BUF_SIZE];
    for (int digits = 15; digits <= 17; digits++) {
        g_snprintf(expected, sizeof expected, "%.*g", digits, value);
        if (g_ascii_strtod(expected, NULL) == value)
            break;
    }

    g_autofree char *text = format_number(value);
    g_assert_cmpstr(text, ==, expected);
}

static void check_around(double value)
{
    enum { NEIGHBORS = 8 };
    double below = value;
    double above = value;
    for (int i = 0; i < NEIGHBORS; i++) {
        check(below);
        check(-above);
        below = nextafter(below, 0);
        above = nextafter(above, INFINITY);
    }
}

/* The number of digits or of bits changes at these numbers. */
static void powers(void)
{
    for (int exponent = -7; exponent <= 17; exponent++)
        check_around(pow(10, exponent));
    for (int exponent = -20; exponent <= 55; exponent++)
        check_around(ldexp(1, exponent));
}

/* Large numbers with a short binary fraction lie exactly between two texts. */
static void random_numbers(void)
{
    Random random = random_stream(1, "test", 0);
    for (int i = 0; i < (g_test_slow() ? 1000000 : 10000); i++) {
        double any = pow(10, 21 * random_unit(&random) - 5);
        check(any);
        check(-round(any * 1e6 + 1) / 1e6);
        check(ldexp((double)(random_bits(&random) >> 11), -(int)random_below(&random, 12)));
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/number-text/powers", powers);
    g_test_add_func("/number-text/random", random_numbers);
    return g_test_run();
}
