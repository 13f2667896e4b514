/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <glib.h>

#include "core/container/number_set.h"

/* The draws fill the range, so that words on two levels become full. */
static void agrees_with_an_array(void)
{
    enum { RANGE = 10000, DRAWS = 20 * RANGE };
    static const uint64_t firsts[] = { 0, (UINT64_C(1) << 32) + 1, UINT64_MAX - RANGE + 1 };
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    NumberSet *set = number_set_new();

    for (size_t i = 0; i < G_N_ELEMENTS(firsts); i++) {
        bool has[RANGE] = { false };
        for (int draw = 0; draw < DRAWS; draw++) {
            int offset = g_rand_int_range(random, 0, RANGE);
            g_assert_cmpint(number_set_add(set, firsts[i] + (uint64_t)offset), ==, !has[offset]);
            has[offset] = true;
        }
    }
    number_set_free(set);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/number-set/agrees-with-an-array", agrees_with_an_array);
    return g_test_run();
}
