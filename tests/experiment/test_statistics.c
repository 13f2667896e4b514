/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Known values of confidence intervals and tests (VALIDATION.md ). */
#include "experiment/statistics.h"

#include <glib.h>
#include <gsl/gsl_cdf.h>
#include <math.h>
#include <string.h>

#include "core/random.h"

static double draw_exponential(double uniform, double mean) { return -mean * log1p(-uniform); }

static void student_quantiles_match_the_tables(void)        /* */
{
    static const struct { double freedom, t; } rows[] = {
        { 1, 12.7062 }, { 4, 2.77645 }, { 9, 2.26216 }, { 29, 2.04523 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        g_assert_cmpfloat_with_epsilon(statistics_student(0.975, rows[i].freedom), rows[i].t, 1e-5);
}

static void normal_quantiles_give_too_short_intervals(void)            /* A-99, exact */
{
    static const struct { int n; double coverage; } rows[] = {
        { 3, 0.810938 }, { 5, 0.87844 }, { 10, 0.918351 }, { 30, 0.940328 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        double freedom = rows[i].n - 1;
        double z = 1 - 2 * gsl_cdf_tdist_Q(1.959964, freedom);
        double t = 1 - 2 * gsl_cdf_tdist_Q(statistics_student(0.975, freedom), freedom);
        g_assert_cmpfloat_with_epsilon(z, rows[i].coverage, 1e-6);
        g_assert_cmpfloat_with_epsilon(t, 0.95, 1e-9);
    }
}

/* The share of 10,000 samples of n normal values whose interval contains the mean. */
static double coverage(size_t n, uint64_t seed)
{
    enum { EXPERIMENTS = 10000 };
    Random random = random_stream(seed, "test/coverage", n);
    g_autofree double *values = g_new(double, n);
    int contained = 0;
    for (int i = 0; i < EXPERIMENTS; i++) {
        for (size_t j = 0; j < n; j++) values[j] = 10 + 3 * gsl_cdf_ugaussian_Pinv(random_open(&random));
        Estimate mean = statistics_mean(values, n, 0.95);
        contained += mean.low <= 10 && 10 <= mean.high;
    }
    return contained / (double)EXPERIMENTS;
}

/* Shares of one run, with the mean of each distribution. */
static double nearly_all(double u) { return pow(u, 1. / 99); }                                      /* Beta(99, 1) */
static double all_or_part(double u) { return u < 0.7 ? 1 : 0.5 + 0.5 * (u - 0.7) / 0.3; }
static double all_or_nothing(double u) { return u < 0.8; }
static double any(double u) { return u; }

/* The interval of a share stays between 0 and 1, and contains the mean as often as it says, or nearly.  Student's
 * contains it less often in skewed distributions.  Samples of equal values are left out: they have no interval. */
static void intervals_of_shares_contain_the_mean(void)
{
    static const struct { double (*draw)(double), mean; size_t n; double student; } rows[] = {
        { nearly_all, 0.99, 5, 0.89 }, { nearly_all, 0.99, 10, 0.91 }, { nearly_all, 0.99, 20, 0.93 },
        { all_or_part, 0.925, 5, 0.91 }, { all_or_part, 0.925, 10, 0.90 }, { all_or_part, 0.925, 20, 0.92 },
        { all_or_nothing, 0.8, 10, 1 }, { all_or_nothing, 0.8, 20, 0.94 }, { any, 0.5, 5, 1 }, { any, 0.5, 20, 1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        int known = 0, contained = 0, by_student = 0;
        Random random = random_stream(3, "test/share", i);
        for (int k = 0; k < 10000; k++) {
            double values[20];
            for (size_t j = 0; j < rows[i].n; j++) values[j] = rows[i].draw(random_open(&random));
            Estimate plain = statistics_mean(values, rows[i].n, 0.95), share = estimate_of_share(plain, 0.95);
            if (plain.variance == 0) continue;
            g_assert_true(share.low >= 0 && share.low < share.value && share.value < share.high && share.high <= 1);
            known++;
            contained += share.low <= rows[i].mean && rows[i].mean <= share.high;
            by_student += plain.low <= rows[i].mean && rows[i].mean <= plain.high;
        }
        g_test_message("%zu: %.3f of the intervals contain the mean, %.3f of Student's", i, contained / (double)known,
                       by_student / (double)known);
        g_assert_cmpfloat(contained, >=, 0.92 * known);
        g_assert_cmpfloat(by_student, <=, rows[i].student * known);
    }
}

/* With 0 and 1 only, it is Wilson's interval, except for Student's t instead of the normal quantile. */
static void the_interval_of_a_share_is_that_of_wilson(void)
{
    enum { RUNS = 20000 };
    g_autofree double *values = g_new0(double, RUNS);
    for (int i = 0; i < RUNS / 50; i++) values[i] = 1;
    Estimate share = estimate_of_share(statistics_mean(values, RUNS, 0.95), 0.95);
    g_assert_cmpfloat_with_epsilon(share.low, 0.0181499, 1e-6);
    g_assert_cmpfloat_with_epsilon(share.high, 0.0220344, 1e-6);
}

static void most_intervals_contain_the_mean(void)
{
    static const size_t sizes[] = { 3, 5, 10, 30 };
    for (size_t i = 0; i < G_N_ELEMENTS(sizes); i++) {
        double share = coverage(sizes[i], 7);
        g_test_message("n = %zu: %.4f", sizes[i], share);
        g_assert_cmpfloat(share, >=, 0.941);
        g_assert_cmpfloat(share, <=, 0.959);
    }
}

/* Pairs of exponential values with means 1 and `mean_b`.  `how` computes the second uniform number from the first. */
static Paired exponentials(double mean_b, double (*how)(double u, Random *random))
{
    enum { COUNT = 100000 };
    Random random = random_stream(11, "test/pairs", 0);
    g_autofree double *a = g_new(double, COUNT), *b = g_new(double, COUNT);
    for (size_t i = 0; i < COUNT; i++) {
        double u = random_unit(&random);
        a[i] = draw_exponential(u, 1);
        b[i] = draw_exponential(how(u, &random), mean_b);
    }
    return statistics_paired(a, b, COUNT, 0.95);
}

static double the_same(double u, Random *random) { (void)random; return u; }
static double another(double u, Random *random) { (void)u; return random_unit(random); }
static double the_opposite(double u, Random *random) { (void)random; return 1 - u - 0x1p-54; }

/* The sample variance of n exponential values has the variance 8 m^4 / n; the limits are 4 standard errors. */
static void common_random_numbers_reduce_the_variance(void)   /* */
{
    Paired common = exponentials(1.2, the_same), apart = exponentials(1.2, another);
    double se = sqrt(8.0 / 100000);
    g_assert_cmpfloat_with_epsilon(common.difference.variance, 0.04, 4 * 0.04 * se);
    g_assert_cmpfloat_with_epsilon(common.variance_ratio, 0.0163934, 1e-6);      /* exact: a and b are proportional */
    g_assert_cmpfloat_with_epsilon(apart.difference.variance, 2.44, 4 * 2.44 * se);
    g_assert_cmpfloat_with_epsilon(apart.variance_ratio, 1, 4 * 2 * se);
    g_assert_cmpfloat_with_epsilon(common.difference.value, -0.2, 4 * 0.2 / sqrt(100000));
    g_assert_cmpfloat(common.p, <, 1e-6);
}

static void antithetic_numbers_increase_the_variance(void)                /* ratio = 1 - correlation */
{
    Paired opposite = exponentials(1, the_opposite);
    g_assert_cmpfloat_with_epsilon(1 - opposite.variance_ratio, 1 - G_PI * G_PI / 6, 4 * sqrt(2.0 / 100000));
}

/* Half-widths: Wilson's with the variance 0.05 of the runs, w = 2.093^2 * 0.05 / 20 / 0.0475 = 0.23056, is 0.1265
 * (Student's would be 0.1047); 1 - 0.05^(1/10) = 0.2589 if all runs are equal; 12.7062 * 1 / 10 relative to a mean. */
static void precision_is_the_half_width(void)
{
    static const struct { const char *unit; size_t count; double values[20], width; } rows[] = {
        { "%", 20, { 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 0 }, 0.1265 },
        { "%", 10, { 1, 1, 1, 1, 1, 1, 1, 1, 1, 1 }, 0.2589 }, { "%", 10, { 0 }, 0.2589 },
        { "ms", 2, { 9, 11 }, 1.27062 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        bool share = strcmp(rows[i].unit, "%") == 0;
        g_test_message("row %zu", i);
        g_assert_false(statistics_precise(rows[i].values, rows[i].count, share, rows[i].width - 1e-3));
        g_assert_true(statistics_precise(rows[i].values, rows[i].count, share, rows[i].width + 1e-3));
    }
}

/* Three random nodes of a binary tree with 254 receivers crash, and each takes its subtree along (overlaps are not
 * subtracted).  There are 2^d subtrees with 2^(8-d) - 1 nodes. */
static void skewed_shares_get_a_longer_tail(void)
{
    enum { EXPERIMENTS = 4000, RUNS = 100 };
    double mean = 1, values[RUNS], plain = 0, extended = 0;
    for (int d = 1; d < 8; d++) mean -= 3 * (1 << d) / 254.0 * ((1 << (8 - d)) - 1) / 500;
    Random random = random_stream(5, "test/skewed", 0);
    for (int e = 0; e < EXPERIMENTS; e++) {
        for (int r = 0; r < RUNS; r++) {
            values[r] = 1;
            for (int c = 0; c < 3; c++)
                values[r] -= ((1 << (9 - g_bit_storage(2 + random_below(&random, 254)))) - 1) / 500.0;
        }
        Estimate old = estimate_of_share(statistics_mean(values, RUNS, 0.95), 0.95);
        Estimate now = statistics_share(values, RUNS, 0.95);
        plain += old.low <= mean && mean <= old.high;
        extended += now.low <= mean && mean <= now.high;
    }
    g_test_message("%.3f of the intervals contain the mean, %.3f of Wilson's", extended / EXPERIMENTS,
                   plain / EXPERIMENTS);
    g_assert_cmpfloat(plain / EXPERIMENTS, <, 0.94);
    g_assert_cmpfloat_with_epsilon(extended / EXPERIMENTS, 0.96, 0.02);
}

static void order_statistics_enclose_the_median(void)               /* */
{
    size_t low, high;
    double sure;
    g_assert_true(statistics_quantile_ranks(100, 0.5, 0.95, &low, &high, &sure));
    g_assert_cmpuint(low, ==, 40);
    g_assert_cmpuint(high, ==, 61);
    g_assert_cmpfloat_with_epsilon(sure, 0.9648, 5e-5);
    g_assert_false(statistics_quantile_ranks(5, 0.5, 0.95, &low, &high, &sure));
    g_assert_true(statistics_quantile_ranks(6, 0.5, 0.95, &low, &high, &sure));
    g_assert_cmpuint(low, ==, 1);
    g_assert_cmpuint(high, ==, 6);
    g_assert_false(statistics_quantile_ranks(100, 0.99, 0.95, &low, &high, &sure));
}

static void one_value_has_no_interval(void)
{
    Estimate none = statistics_mean(NULL, 0, 0.95);
    g_assert_true(isnan(none.value) && isnan(none.low) && none.count == 0);
    double one = 4;
    Estimate single = statistics_mean(&one, 1, 0.95);
    g_assert_cmpfloat(single.value, ==, 4);
    g_assert_true(isnan(single.low) && isnan(single.high) && isnan(single.variance));
    g_assert_true(isnan(statistics_paired(&one, &one, 1, 0.95).p));
}

static void equal_values_have_an_exact_mean(void)
{
    double values[10];
    for (size_t i = 0; i < G_N_ELEMENTS(values); i++) values[i] = 0.1;
    Estimate mean = statistics_mean(values, G_N_ELEMENTS(values), 0.95);
    g_assert_true(mean.value == 0.1 && mean.low == 0.1 && mean.high == 0.1);
    Paired none = statistics_paired(values, values, G_N_ELEMENTS(values), 0.95);
    g_assert_cmpfloat(none.p, ==, 1);
    g_assert_true(isnan(none.variance_ratio));
}

static void ratios_are_pooled_not_averaged(void)
{
    double above[] = { 1, 30 }, below[] = { 2, 40 };
    Estimate pooled = statistics_ratio(above, below, 2, 0.95);
    g_assert_cmpfloat_with_epsilon(pooled.value, 31.0 / 42, 1e-15);
    g_assert_cmpfloat(pooled.least, ==, 0.5);
    g_assert_cmpfloat(pooled.most, ==, 0.75);
    double rest = 1 - 2 * 31.0 / 42, se = sqrt(2 * rest * rest / 1) / 21 / sqrt(2);
    g_assert_cmpfloat_with_epsilon(estimate_half_width(&pooled), 12.706204736 * se, 1e-6);
    double nothing[] = { 0, 0 };
    g_assert_true(isnan(statistics_ratio(nothing, nothing, 2, 0.95).value));
}

static void holm_adjusts_p_values(void)
{
    double p[] = { 0.01, 0.04, NAN, 0.03, 0.005 };
    statistics_holm(p, G_N_ELEMENTS(p));
    g_assert_cmpfloat_with_epsilon(p[4], 0.02, 1e-12);
    g_assert_cmpfloat_with_epsilon(p[0], 0.03, 1e-12);
    g_assert_cmpfloat_with_epsilon(p[3], 0.06, 1e-12);
    g_assert_cmpfloat_with_epsilon(p[1], 0.06, 1e-12);         /* at least as large as the one before */
    g_assert_true(isnan(p[2]));
    double large[] = { 0.7, 0.9 };
    statistics_holm(large, 2);
    g_assert_true(large[0] == 1 && large[1] == 1);
}

#define CASE(name) g_test_add_func("/statistics/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(student_quantiles_match_the_tables);
    CASE(normal_quantiles_give_too_short_intervals);
    CASE(most_intervals_contain_the_mean);
    CASE(intervals_of_shares_contain_the_mean);
    CASE(the_interval_of_a_share_is_that_of_wilson);
    CASE(common_random_numbers_reduce_the_variance);
    CASE(antithetic_numbers_increase_the_variance);
    CASE(precision_is_the_half_width);
    CASE(order_statistics_enclose_the_median);
    CASE(skewed_shares_get_a_longer_tail);
    CASE(one_value_has_no_interval);
    CASE(equal_values_have_an_exact_mean);
    CASE(ratios_are_pooled_not_averaged);
    CASE(holm_adjusts_p_values);
    return g_test_run();
}
