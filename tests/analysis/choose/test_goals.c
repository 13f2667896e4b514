/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The distance from the goals that guides the search. */
#include <math.h>

#include "analysis/choose/goals.h"

enum { RUNS = 3 };

static double shortfall(const char *metric, int op, double limit, double values[RUNS])
{
    MeasuredRun measured[RUNS];
    const MeasuredRun *runs[RUNS];
    for (int i = 0; i < RUNS; i++) {
        measured[i] = (MeasuredRun){ .trial.end = TRIAL_DONE, .goals = &values[i] };
        runs[i] = &measured[i];
    }

    g_autoptr(GPtrArray) goals = g_ptr_array_new();
    g_ptr_array_add(goals, &(Expect){ .metric = (char *)metric, .op = op, .value = limit });
    return goals_shortfall(goals, runs, RUNS);
}

static void a_miss_is_the_logarithm_of_its_factor(void)
{
    double times[] = { 90, NAN, 110 };
    g_assert_cmpfloat(shortfall("latency_mean_ms", EXPECT_LE, 100, times), ==, 0);
    g_assert_cmpfloat_with_epsilon(shortfall("latency_mean_ms", EXPECT_LE, 50, times), log(2), 1e-9);
    g_assert_cmpfloat_with_epsilon(shortfall("latency_mean_ms", EXPECT_GE, 300, times), log(3), 1e-9);
    g_assert_cmpfloat_with_epsilon(shortfall("latency_max_ms", EXPECT_LE, 100, times), log(1.1), 1e-9);
}

/* 10 % are late, where 1 % may be. */
static void a_percentile_misses_by_its_late_share(void)
{
    double shares[] = { 0.8, 0.9, 1 };
    g_assert_cmpfloat_with_epsilon(shortfall("latency_p99_ms", EXPECT_LE, 100, shares), log(10), 0.01);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/goals/factor", a_miss_is_the_logarithm_of_its_factor);
    g_test_add_func("/goals/percentile", a_percentile_misses_by_its_late_share);
    return g_test_run();
}
