/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An upper limit on a percentile is judged as the share of the expected cases that arrive in time. */
#include "report/invented.h"
#include "report/goal/time_goal.h"
#include "report/stored/latencies.h"

static const RowId last_row = { 1, 1 };

/* Of 100 cases, 50 take 10 ms, and 40 take 20 ms. */
#define TIMES ": 10e6*50 20e6*40"
#define DELIVERIES "delivery_ratio: 90/100; histogram latency" TIMES
#define CALLS "rpc_success_ratio: 90/100; histogram rpc_latency" TIMES

/* The same for messages, whose percentile has no ratio of its own. */
#define MESSAGES \
    "consumer_latency_p99_ms: 20; consumer_completed: 90; consumer_planned: 100; histogram consumer_latency" TIMES

static void only_upper_limits_become_shares(void)
{
    static const struct {
        Expect goal;
        bool is_share;
    } rows[] = {
        { { .metric = "latency_p99_ms", .op = EXPECT_LE, .value = 20 }, true },
        { { .metric = "latency_p99_ms", .op = EXPECT_LT, .value = 20 }, true },
        { { .metric = "latency_p99_ms", .op = EXPECT_GE, .value = 20 }, false },
        { { .metric = "latency_p99_ms", .op = EXPECT_LE, .value = 20, .against = "x" }, false },
        { { .metric = "latency_mean_ms", .op = EXPECT_LE, .value = 20 }, false },
    };
    EACH_ROW (row, rows) {
        Expect judged = goal_as_share(&row->goal);
        g_assert_cmpstr(judged.metric, ==, row->is_share ? "delivery_ratio" : row->goal.metric);
        g_assert_cmpint(judged.op, ==, row->is_share ? EXPECT_GE : row->goal.op);
        g_assert_cmpfloat_with_epsilon(judged.value, row->is_share ? 0.99 : 20, 1e-12);
    }
}

static void misses_count_unless_their_receivers_have_left(void)
{
    static const struct {
        Expect goal;
        const char *results;
        double share;
    } rows[] = {
        { { .metric = "latency_p99_ms", .op = EXPECT_LE, .value = 20 }, DELIVERIES, 90.0 / 100 },
        { { .metric = "latency_p99_ms", .op = EXPECT_LT, .value = 20 }, DELIVERIES, 50.0 / 100 },
        { { .metric = "latency_p99_ms", .op = EXPECT_LE, .value = 20 },
          DELIVERIES "; missed_by_departure: 4",
          90.0 / 96 },
        { { .metric = "latency_p99_ms", .op = EXPECT_LE, .value = 20 },
          DELIVERIES "; delivery_ratio_worst: 90/100; missed_by_departure: 9; histogram departure: 20e6*4 21e6*5",
          90.0 / 96 },
        { { .metric = "rpc_latency_p99_ms", .op = EXPECT_LE, .value = 15 }, CALLS, 50.0 / 100 },
        { { .metric = "consumer_latency_p99_ms", .op = EXPECT_LE, .value = 15 }, MESSAGES, 50.0 / 100 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_autoptr(GArray) shares = goal_shares(&row->goal, samples, last_row);
        g_assert_cmpuint(shares->len, ==, 1);
        g_assert_cmpfloat_with_epsilon(g_array_index(shares, Sample, 0).value, row->share, 1e-12);
    }
}

static void a_share_is_reached_if_just_enough_arrive(void)
{
    g_autoptr(Samples) samples = invent_last_row(DELIVERIES);
    g_assert_cmpfloat(latencies_time_to(samples, "delivery_ratio", last_row, 0.49), ==, 10);
    g_assert_cmpfloat(latencies_time_to(samples, "delivery_ratio", last_row, 0.51), ==, 20);
    g_assert_cmpfloat(latencies_time_to(samples, "delivery_ratio", last_row, 0.9), ==, 20);
    g_assert_true(isinf(latencies_time_to(samples, "delivery_ratio", last_row, 0.901)));
}

#define CASE(name) g_test_add_func("/time_goal/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(only_upper_limits_become_shares);
    CASE(misses_count_unless_their_receivers_have_left);
    CASE(a_share_is_reached_if_just_enough_arrive);
    return g_test_run();
}
