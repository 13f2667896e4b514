/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/statistics.h"

#include <glib.h>
#include <math.h>

enum { MOST = 200 };

static Paired test_of(const double *differences, size_t count)
{
    static const double zeros[MOST];
    return statistics_paired(differences, zeros, count, 0.95);
}

/* Only the empty subset has no positive sum, so p = 2 / 2^8.  Student's test gives 0.29.  The bound is the sixth of the
 * 255 means of subsets: 1, 1.5, 2, 2, 2, 2.33. */
static void a_steady_winner_is_seen(void)
{
    double wins[] = { 1, 2, 3, 4, 5, 6, 7, 200 }, losses[G_N_ELEMENTS(wins)];
    Paired found = test_of(wins, G_N_ELEMENTS(wins));
    g_assert_cmpfloat_with_epsilon(found.p, 2.0 / 256, 1e-12);
    g_assert_cmpfloat_with_epsilon(found.difference.low, 7.0 / 3, 1e-12);
    for (size_t i = 0; i < G_N_ELEMENTS(wins); i++)
        losses[i] = -wins[i];
    g_assert_cmpfloat_with_epsilon(test_of(losses, G_N_ELEMENTS(wins)).difference.high, -7.0 / 3, 1e-12);
}

/* With the first 5 of 7 pairs equal, the 31 subsets of these have the sum 0: p = 2 * 32 / 128. */
static void ties_count_against_a_winner(void)
{
    double differences[] = { 0, 0, 0, 0, 0, 1, 100 };
    Paired found = test_of(differences, G_N_ELEMENTS(differences));
    g_assert_cmpfloat(found.p, >, 0.3);
    g_assert_cmpfloat(found.difference.low, <, 0);
}

/* Differences with a heavy tail.  They have random signs, and `shift` is added. */
static Paired random_test(GRand *random, size_t count, double shift)
{
    double differences[MOST];
    for (size_t i = 0; i < count; i++)
        differences[i] = shift + (g_rand_boolean(random) ? 1 : -1) * (pow(1 - g_rand_double(random), -0.7) - 1);
    return test_of(differences, count);
}

static void equal_variants_rarely_differ(void)
{
    static const size_t counts[] = { 6, 10, 20, 50, 200 };
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    for (size_t c = 0; c < G_N_ELEMENTS(counts); c++) {
        int found = 0;
        for (int i = 0; i < 1000; i++)
            found += random_test(random, counts[c], 0).p < 0.05;
        g_test_message("%zu pairs: %d of 1000", counts[c], found);
        g_assert_cmpint(found, >=, 15);
        g_assert_cmpint(found, <=, 80);
    }
}

static void interval_and_p_agree(void)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(2);
    for (int i = 0; i < 3000; i++) {
        Paired found = random_test(random, 2 + (size_t)i % 40, g_rand_double_range(random, -2, 2));
        const Estimate *mean = &found.difference;
        g_assert_true((mean->low > 0 || mean->high < 0) == (found.p < 0.05));
        g_assert_true(mean->low <= mean->value && mean->value <= mean->high);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/sign_flip/a_steady_winner_is_seen", a_steady_winner_is_seen);
    g_test_add_func("/sign_flip/ties_count_against_a_winner", ties_count_against_a_winner);
    g_test_add_func("/sign_flip/equal_variants_rarely_differ", equal_variants_rarely_differ);
    g_test_add_func("/sign_flip/interval_and_p_agree", interval_and_p_agree);
    return g_test_run();
}
