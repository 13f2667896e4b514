/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Exact sums and percentiles, against whole numbers and a sorted list. */
#include <float.h>
#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "world/observe/measure/percentiles.h"
#include "world/observe/measure/sum.h"

static double sum_of(const double *values, size_t count)
{
    ExactSum sum = { { 0 } };
    for (size_t i = 0; i < count; i++)
        exact_sum_add(&sum, values[i]);
    return (double)exact_sum_value(&sum);
}

#define SUM(...) sum_of((const double[]){ __VA_ARGS__ }, sizeof((const double[]){ __VA_ARGS__ }) / sizeof(double))

static void test_sum_is_exact(void)
{
    g_assert_cmpfloat(SUM(1e300, 1e-300, -1e300), ==, 1e-300);
    g_assert_cmpfloat(SUM(1e300, -1e-300, -1e300), ==, -1e-300);
    g_assert_cmpfloat(SUM(DBL_MAX, DBL_MAX, -DBL_MAX), ==, DBL_MAX);
    g_assert_cmpfloat(SUM(0x1p-1074, 0x1p-1074, DBL_MIN), ==, DBL_MIN + 0x1p-1073);
    g_assert_cmpfloat(SUM(0.25, -0.25), ==, 0);
    g_autoptr(GRand) rand = g_rand_new_with_seed(1);
    ExactSum halves[2] = { { { 0 } }, { { 0 } } };
    int64_t whole = 0;
    for (int i = 0; i < 10000; i++) {
        int64_t value = g_rand_int_range(rand, -1000, 1000) * (1ll << g_rand_int_range(rand, 0, 30));
        whole += value;
        exact_sum_add(&halves[i % 2], ldexp((double)value, -70));
    }
    exact_sum_merge(&halves[0], &halves[1]);
    g_assert_cmpfloat((double)exact_sum_value(&halves[0]), ==, ldexp((double)whole, -70));
}

/* `count` is a multiple of 100.  One list gets all values, and two others get `split` values and the rest. */
static void check_percentiles(size_t count, size_t split, double tolerance)
{
    static const double shares[] = { 0.07, 0.5, 0.99 };
    g_autoptr(GRand) rand = g_rand_new_with_seed(2);
    g_autofree double *values = g_new(double, count);
    Percentiles all = { 0 }, first = { 0 }, rest = { 0 };
    for (size_t i = 0; i < count; i++) {
        values[i] = exp(g_rand_double_range(rand, -60, 5)) * (g_rand_int_range(rand, 0, 4) ? 1 : -1);
        percentiles_add(&all, values[i]);
        percentiles_add(i < split ? &first : &rest, values[i]);
    }
    percentiles_merge(&first, &rest);
    qsort(values, count, sizeof *values, compare_doubles);
    double found[3], merged[3];
    percentiles_find(&all, shares, found, 3);
    percentiles_find(&first, shares, merged, 3);
    for (int i = 0; i < 3; i++) {
        double expected = values[count / 100 * (size_t)lround(100 * shares[i]) - 1];
        g_assert_cmpfloat(fabs(found[i] / expected - 1), <=, tolerance);
        g_assert_cmpfloat(merged[i], ==, found[i]);
    }
    percentiles_clear(&all);
    percentiles_clear(&first);
    percentiles_clear(&rest);
}

static void test_percentiles(void)
{
    check_percentiles(100, 30, 0);
    check_percentiles(PERCENTILES_EXACT_MOST + 100, 50, 0.01);
    check_percentiles(PERCENTILES_EXACT_MOST + 100, 500000, 0.01);
}

static void describe_bucket(void *text, double value, uint64_t count)
{
    g_string_append_printf(text, "%g:%" G_GUINT64_FORMAT " ", value, count);
}

/* The stored distribution of very many numbers.  1024 and 1025 share a bucket. */
static void test_buckets_are_visited(void)
{
    static const double values[] = { 1025, -3, 0.5, 1024 };
    Percentiles all = { 0 };
    for (int i = 0; i < 1200000; i++)
        percentiles_add(&all, values[i % G_N_ELEMENTS(values)]);

    g_autoptr(GString) text = g_string_new("");
    percentiles_visit(&all, describe_bucket, text);
    g_assert_cmpstr(text->str, ==, "-3:300000 0.5:300000 1024.5:600000 ");
    percentiles_clear(&all);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/measure/sum-is-exact", test_sum_is_exact);
    g_test_add_func("/measure/percentiles", test_percentiles);
    g_test_add_func("/measure/buckets-are-visited", test_buckets_are_visited);
    return g_test_run();
}
