/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Remaining lengths of running periods, compared with their theoretical moments. */
#include <math.h>

#include "core/residual.h"

enum { DRAWS = 40000 };

/* The standard error comes from E[R^2] = E[L^3] / (3 E[L]), computed from quantiles. */
static void remaining_times_have_the_right_mean(void)
{
    const struct { const char *law; double mean; } rows[] = {
        { "constant(30 s)", 15 },                   { "uniform(10 s, 50 s)",
                                                      (50. * 50 * 50 - 10 * 10 * 10) / 3 / (50. * 50 - 100) },
        { "exponential(30 s)", 30 },                /* */
        { "lognormal(20 s, 0.5)", 10 * exp(1.5 * 0.25) },   { "pareto(10 s, 4)", 10 * 3. / 2 / 2 },
        { "weibull(20 s, 2)", 20 * 1 / tgamma(1.5) / 2 },   { "weibull(20 s, 0.7)",
                                                              10 * tgamma(1 + 2 / 0.7) / tgamma(1 + 1 / 0.7) },
        { "gamma(30 s, 3)", 20 },                   { "normal(40 s, 5 s)", (40 + 25. / 40) / 2 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Distribution law;
        Random random = random_stream(7, "test/residual", i);
        double sum = 0, squares = 0;
        g_assert_true(distribution_parse(rows[i].law, UNIT_TIME, ".", &law, NULL));
        for (int k = 0; k < DRAWS; k++) {
            double rest = (double)residual_time(&law, &random) / 1e9;
            sum += rest, squares += rest * rest;
        }
        double mean = sum / DRAWS, error = sqrt((squares / DRAWS - mean * mean) / DRAWS);
        g_test_message("%s: %g, expected %g", rows[i].law, mean, rows[i].mean);
        g_assert_cmpfloat(fabs(mean - rows[i].mean), <, 4 * error);
        g_assert_cmpuint(random.drawn, ==, 2 * DRAWS);
        distribution_clear(&law);
    }
}

/* pareto with shape 3 and scale 10 has mean 15 and a mean remaining length of 10.
 * Its variance is infinite, so the test compares the distribution function:
 * P(R > r) = 1 - r/15 up to 10, then (10/r)^2 / 3. */
static void a_heavy_tail_has_the_right_distribution(void)
{
    Distribution law;
    Random random = random_stream(7, "test/pareto", 0);
    int beyond[2] = { 0 };
    double sum = 0;
    g_assert_true(distribution_parse("pareto(10 s, 3)", UNIT_TIME, ".", &law, NULL));
    g_assert_cmpfloat(distribution_mean(&law), ==, 15e9);
    for (int k = 0; k < 10 * DRAWS; k++) {
        double rest = (double)residual_time(&law, &random) / 1e9;
        sum += rest, beyond[0] += rest > 5, beyond[1] += rest > 20;
    }
    const double expected[] = { 1 - 5. / 15, 1. / 12 };
    for (int i = 0; i < 2; i++) {
        double share = beyond[i] / (10. * DRAWS);
        g_assert_cmpfloat(fabs(share - expected[i]), <, 4 * sqrt(expected[i] * (1 - expected[i]) / (10. * DRAWS)));
    }
    g_assert_cmpfloat(fabs(sum / (10 * DRAWS) - 10), <, 0.3);      /* 3 %, as A-83 allows */
    distribution_clear(&law);
}

static void long_values_of_a_file_are_chosen_more_often(void)
{
    double values[] = { 1e9, 3e9 };
    Distribution law = { .kind = LAW_EMPIRICAL, .values = values, .count = 2 };
    Random random = random_stream(7, "test/empirical", 0);
    int over = 0;                       /* more than 1 s remains only in the long value: 3/4 * 2/3 */
    for (int k = 0; k < DRAWS; k++) over += residual_time(&law, &random) > SIM_S;
    g_assert_cmpfloat(fabs((double)over / DRAWS - 0.5), <, 4 * 0.5 / sqrt(DRAWS));
}

static void a_stationary_start_needs_a_finite_mean(void)
{
    Distribution zero = { .kind = LAW_CONSTANT }, endless = { .kind = LAW_PARETO, .a = 1, .b = 1 };
    g_assert_false(residual_exists(&zero));
    g_assert_false(residual_exists(&endless));
    endless.b = 1.5;
    g_assert_true(residual_exists(&endless));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/residual/A-84_remaining_times_have_the_right_mean", remaining_times_have_the_right_mean);
    g_test_add_func("/residual/A-83_a_heavy_tail_has_the_right_distribution", a_heavy_tail_has_the_right_distribution);
    g_test_add_func("/residual/long_values_of_a_file_are_chosen_more_often",
                    long_values_of_a_file_are_chosen_more_often);
    g_test_add_func("/residual/a_stationary_start_needs_a_finite_mean", a_stationary_start_needs_a_finite_mean);
    return g_test_run();
}
