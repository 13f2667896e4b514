/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer.h"

#include "../results.h"

static double fails_at, recovers_at;        /* NaN: never */

static void add_event(RunResult *result, double at, const char *kind)
{
    EventRow row = { .time_s = at, .failure = result_text(result, "storm"), .kind = result_text(result, kind), .node = 1, .other = NODE_NONE };
    if (!isnan(at)) g_array_append_val(result->events, row);
}

/* One publication per second from 1 s to 10 s; the tree reaches 40 % between failure and repair, then 90 %. */
static void fill(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0;
    synthetic_metric(result, "delivery_ratio", 1, 1, 1);
    add_event(result, fails_at, "down");
    add_event(result, recovers_at, "up");
    for (int second = 1; second <= 10; second++) {
        double reached = !tree || !(second > fails_at) ? 1 : second > recovers_at ? 0.9 : 0.4;
        SeriesRow row = { .time_s = second, .name = result_text(result, "delivery_ratio"), .value = reached };
        g_array_append_val(result->series, row);
    }
}

static Samples *phases_of(Results *results, double from, double until)
{
    fails_at = from;
    recovers_at = until;
    Samples *samples = results_make(results, fill);
    phases_add(samples);
    return samples;
}

static double value_of(const Samples *samples, guint variant, const char *metric)
{
    int m = samples_find(samples->metrics, metric);
    return m < 0 ? NAN : samples_mean(samples, variant, 0, (guint)m).value;
}

static void a_failure_in_the_middle_has_three_phases(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = phases_of(results, 3.5, 6.5);
    g_assert_cmpfloat_with_epsilon(value_of(samples, 0, PHASE_BEFORE), 1, 1e-12);
    g_assert_cmpfloat_with_epsilon(value_of(samples, 0, PHASE_DURING), 0.4, 1e-12);
    g_assert_cmpfloat_with_epsilon(value_of(samples, 0, PHASE_AFTER), 0.9, 1e-12);
    g_assert_cmpfloat_with_epsilon(value_of(samples, 1, PHASE_DURING), 1, 1e-12);
}

static void without_a_repair_there_are_two(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = phases_of(results, 3.5, NAN);
    g_assert_cmpfloat_with_epsilon(value_of(samples, 0, PHASE_AFTER), 0.4, 1e-12);
    g_assert_true(isnan(value_of(samples, 0, PHASE_DURING)));
}

/* A failure before the first publication, after the last one, or without effect. */
static void other_failures_have_none(Results *results, gconstpointer unused)
{
    (void)unused;
    static const double times[][2] = { { 0, 5 }, { 11, 12 }, { NAN, NAN } };
    for (size_t i = 0; i < G_N_ELEMENTS(times); i++) {
        g_autoptr(Samples) samples = phases_of(results, times[i][0], times[i][1]);
        g_assert_cmpint(samples_find(samples->metrics, PHASE_BEFORE), ==, -1);
        g_assert_cmpint(samples_find(samples->metrics, PHASE_AFTER), ==, -1);
    }
}

#define CASE(name) g_test_add("/phases/" #name, Results, NULL, results_set_up, name, results_tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_failure_in_the_middle_has_three_phases);
    CASE(without_a_repair_there_are_two);
    CASE(other_failures_have_none);
    return g_test_run();
}
