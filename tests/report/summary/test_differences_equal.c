/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentence about a value that all rows share names only the variants and sweeps that exist. */
#include "report/described.h"
#include "report/summary/differences_private.h"

#define SAME "delivery_ratio: 9/10*3"

static void describe(Samples *samples, GString *out)
{
    ComparedQuantity quantity = { .metric = "delivery_ratio", .scale = measure_scale("delivery_ratio", 1) };
    g_autofree char *words = differences_equal_words(samples, &quantity);
    g_string_append(out, words);
}

static void a_sweep_needs_two_points(void)
{
    static const Described rows[] = {
        { "row a;" SAME ";row b;" SAME, "*90*both variants*" },
        { "row a;" SAME ";row b;" SAME, "!*sweep*" },
        { AT(a, 5) SAME AT(a, 10) SAME, "*90*sweep*" },
        { AT(a, 5) SAME AT(a, 10) SAME, "!*variants*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/differences_equal/sweep", a_sweep_needs_two_points);
    return g_test_run();
}
