/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The interval of a pooled percentile, for runs whose times have a known distribution. */
#include <math.h>

#include "core/histogram.h"
#include "report/interval/pooled_times.h"

enum { RUNS = 100, TIMES = 200, EXPERIMENTS = 100 };

/* Times are uniform up to 100 ms.  But with the chance `rate`, a run has a share `hit` of them from 1 to 2 s. */
typedef struct {
    double rate, hit;
} Outage;

static double true_p99(Outage outage)
{
    double late = outage.rate * outage.hit;
    return late > 0.01 ? 2000 - 1000 * 0.01 / late : 100 * 0.99 / (1 - late);
}

static RunTimes *draw_run(GRand *random, Outage outage)
{
    Histogram times = { 0 };
    double late = g_rand_double(random) < outage.rate ? outage.hit : 0;
    for (int i = 0; i < TIMES; i++) {
        bool is_late = g_rand_double(random) < late;
        histogram_add(&times,
                      (uint64_t)(is_late ? g_rand_double_range(random, 1e9, 2e9) : 1e8 * g_rand_double(random)));
    }

    g_autoptr(GArray) bins = g_array_new(FALSE, FALSE, sizeof(HistogramRow));
    HistogramRow bin = { 0 };
    for (uint32_t position = 0; histogram_next(&times, &position, &bin.low, &bin.high, &bin.count);)
        g_array_append_val(bins, bin);

    histogram_clear(&times);
    return run_times_new((const HistogramRow *)(void *)bins->data, bins->len);
}

static Estimate draw_experiment(GRand *random, Outage outage)
{
    g_autoptr(GPtrArray) runs = g_ptr_array_new_with_free_func(g_free);
    for (int r = 0; r < RUNS; r++)
        g_ptr_array_add(runs, draw_run(random, outage));

    Estimate p99 = { 0 };
    g_autoptr(PooledTimes) pool = pooled_times_new((const RunTimes *const *)runs->pdata, RUNS, INFINITY);
    pooled_times_estimate(pool, 0.99, 0.95, &p99);
    return p99;
}

static void the_interval_holds_the_true_percentile(void)
{
    static const Outage outages[] = { { 0, 0 }, { 0.05, 0.3 }, { 0.03, 0.2 }, { 0.5, 0.5 } };
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    for (size_t i = 0; i < G_N_ELEMENTS(outages); i++) {
        int held = 0;
        for (int e = 0; e < EXPERIMENTS; e++) {
            Estimate p99 = draw_experiment(random, outages[i]);
            held += p99.low <= true_p99(outages[i]) && true_p99(outages[i]) <= p99.high;
        }
        g_test_message("%d of %d", held, EXPERIMENTS);
        g_assert_cmpint(held, >=, 88);
    }
}

/* The standard error of a quantile is sqrt(p (1 - p) / n) divided by the density. */
static void independent_times_get_the_textbook_width(void)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(2);
    double width = 0;
    for (int e = 0; e < 10; e++) {
        Estimate p99 = draw_experiment(random, (Outage){ 1, 1 });
        width += estimate_half_width(&p99) / 10;
    }
    g_assert_cmpfloat_with_epsilon(width, 1.98 * sqrt(0.99 * 0.01 / (RUNS * TIMES)) * 1000, 0.3);
}

/* Three runs have all their times at 10, 50 and 90 ms, so the second one is neither early nor late. */
static void arrivals_at_the_percentile_count_half(void)
{
    g_autoptr(GPtrArray) runs = g_ptr_array_new_with_free_func(g_free);
    for (uint64_t ms = 10; ms <= 90; ms += 40)
        g_ptr_array_add(runs, run_times_new(&(HistogramRow){ .low = ms * SIM_MS, .count = TIMES }, 1));

    /* Student's interval of 50 - d, 50 and 50 + d has the half width t d / sqrt(3). */
    const double t_2 = 4.302653;
    Estimate median = { .value = 50, .low = 40, .high = 60 };
    g_autoptr(PooledTimes) pool = pooled_times_new((const RunTimes *const *)runs->pdata, runs->len, INFINITY);
    g_autofree double *values = pooled_times_contributions(pool, &median, 0.95);
    for (int r = 0; r < 3; r++)
        g_assert_cmpfloat_with_epsilon(values[r], 50 + (r - 1) * 10 * sqrt(3) / t_2, 1e-4);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/pooled_times/the_interval_holds_the_true_percentile", the_interval_holds_the_true_percentile);
    g_test_add_func("/pooled_times/independent_times_get_the_textbook_width", independent_times_get_the_textbook_width);
    g_test_add_func("/pooled_times/arrivals_at_the_percentile_count_half", arrivals_at_the_percentile_count_half);
    return g_test_run();
}
