/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A confirmation needs the whole confidence interval to meet a goal. */
#include <math.h>

#include "analysis/choose/goals.h"
#include "report/judge/time_goal.h"
#include "scenario/ini.h"

enum { RUNS = 3 };

/* The runs have latencies of 90, 100 and 110 ms. */
static double shortfall(Expect goal, bool surely)
{
    MetricRow rows[RUNS];
    MeasuredRun measured[RUNS];
    const MeasuredRun *runs[RUNS];
    for (int i = 0; i < RUNS; i++) {
        rows[i] = (MetricRow){ .value = 90 + 10 * i };
        measured[i] = (MeasuredRun){ .trial.end = TRIAL_DONE, .goals = &rows[i] };
        runs[i] = &measured[i];
    }

    char metric[] = "latency_mean_ms";
    goal.metric = metric;
    g_autoptr(GPtrArray) goals = g_ptr_array_new();
    g_ptr_array_add(goals, &goal);
    return goals_shortfall(goals, runs, RUNS, surely);
}

static void both_ends_of_the_interval_count(void)
{
    double half_width = 4.303 * 10 / sqrt(RUNS); /* Student's quantile for two degrees of freedom; 24.8 ms */
    Expect maximum = { .op = EXPECT_LE, .value = 120 };
    Expect minimum = { .op = EXPECT_GE, .value = 80 };
    Expect range = { .op = EXPECT_WITHIN, .value = 75, .high = 125 };

    g_assert_cmpfloat(shortfall(maximum, false), ==, 0);
    g_assert_cmpfloat(shortfall(minimum, false), ==, 0);

    g_assert_cmpfloat_with_epsilon(shortfall(maximum, true), log((100 + half_width) / 120), 1e-4);
    g_assert_cmpfloat_with_epsilon(shortfall(minimum, true), log(80 / (100 - half_width)), 1e-4);
    g_assert_cmpfloat(shortfall(range, true), ==, 0);
}

/* The ratios 10/1 and 18/9 have a mean of 6, but are 28/10 if pooled. */
static void a_pooled_goal_weights_the_runs(void)
{
    MetricRow small = { .value = 10, .numerator = 10, .denominator = 1 };
    MetricRow large = { .value = 2, .numerator = 18, .denominator = 9 };
    const MeasuredRun *runs[] = { &(MeasuredRun){ .trial.end = TRIAL_DONE, .goals = &small },
                                  &(MeasuredRun){ .trial.end = TRIAL_DONE, .goals = &large } };

    char metric[] = "bytes_per_byte";
    Expect goal = { .metric = metric, .op = EXPECT_LE, .value = 2 };
    g_autoptr(GPtrArray) goals = g_ptr_array_new();
    g_ptr_array_add(goals, &goal);
    g_assert_cmpfloat_with_epsilon(goals_shortfall(goals, runs, 2, false), log(6. / 2), 1e-9);

    goal.pooled = true;
    g_assert_cmpfloat_with_epsilon(goals_shortfall(goals, runs, 2, false), log(2.8 / 2), 1e-9);
}

/* Such a run has no latencies, but its 40 misses must count in the pooled share. */
static void a_run_without_deliveries_has_none_in_time(void)
{
    g_autoptr(RunResult) result = result_new();
    g_array_append_vals(result->metrics, &(MetricRow){ "delivery_ratio", 0, 0, 40 }, 1);

    char metric[] = "latency_p99_ms";
    MetricRow share = goal_share_of_result(&(Expect){ .metric = metric, .op = EXPECT_LE, .value = 100 }, result);
    g_assert_cmpfloat(share.value, ==, 0);
    g_assert_cmpfloat(share.numerator, ==, 0);
    g_assert_cmpfloat(share.denominator, ==, 40);
}

/* Under churn, 10 receivers miss 1, 2 and 3 of their 10,000 deliveries.  Returns whether these runs prove 99.9 %. */
static bool churn_is_proven(int harmed_runs)
{
    static const char text[] = "[protocol]\nkind = flood\n[failure f]\nkind = churn\nsession = exponential(9 s)\n";
    Faults *faults = faults_new("");
    g_autoptr(Ini) setting = ini_parse(text, sizeof text - 1, faults);
    faults_free(faults);

    char metric[] = "delivery_ratio";
    MeasuredRun measured[RUNS];
    const MeasuredRun *runs[RUNS];
    for (int i = 0; i < RUNS; i++) {
        MetricRow rows[] = { { metric, (9999 - i) / 1e4, 9999 - i, 1e4 }, { "publications", 1000, NAN, NAN } };
        RunResult *result = result_new();
        g_array_append_vals(result->metrics, rows, G_N_ELEMENTS(rows));
        measured[i] = (MeasuredRun){ .trial = { .end = TRIAL_DONE, .result = result },
                                     .goals = &g_array_index(result->metrics, MetricRow, 0),
                                     .setting = setting,
                                     .has_failure = i < harmed_runs };
        runs[i] = &measured[i];
    }

    Expect goal = { .metric = metric, .op = EXPECT_GE, .value = 0.999 };
    g_autoptr(GPtrArray) goals = g_ptr_array_new();
    g_ptr_array_add(goals, &goal);
    bool is_proven = goals_unproven(goals, runs, RUNS).runs_needed == 0;

    for (int i = 0; i < RUNS; i++)
        result_free(measured[i].trial.result);
    return is_proven;
}

/* The unseen event costs two deliveries if all runs have sampled the churn, and otherwise a whole receiver. */
static void sampled_damage_proves_more(void)
{
    g_assert_true(churn_is_proven(RUNS));
    g_assert_false(churn_is_proven(RUNS - 1));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/goals/interval", both_ends_of_the_interval_count);
    g_test_add_func("/goals/pooled", a_pooled_goal_weights_the_runs);
    g_test_add_func("/goals/undelivered", a_run_without_deliveries_has_none_in_time);
    g_test_add_func("/goals/sampled", sampled_damage_proves_more);
    return g_test_run();
}
