/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failure detectors, compared with closed forms and the SWIM paper, B-31, B-33, B-34. */
#include "judge.h"

/* All nodes monitor each other; periods of 1 s, nearly no latency. */
#define GROUP \
    "[scenario]\nsettle = 0 s\nseed = 7\nduration = %u s\n[network]\nlatency = 1 us\n%s\n" \
    "[overlay]\nkind = complete\nnodes = %u\n%s\n" \
    "[protocol]\nkind = flood\n[record]\nseries = yes\n%s\n"

#define BARE "detector = swim\ndetector-suspicion = 0\ndetector-gossip = 0\n"
#define CRASH "[failure f]\nkind = crash\ncount = 1\nat = uniform(2 s, 3 s)\n"

static Plan *group(uint32_t seconds, const char *network, uint32_t nodes, const char *overlay, const char *failure)
{
    g_autofree char *text = g_strdup_printf(GROUP, seconds, network, nodes, overlay, failure);
    return plan_text(text);
}

/* periods until one of n - 1 members, with one random probe each per period, probes
 * the failed member. */
static void random_probes_find_a_failed_member_as_expected(void)
{
    static const struct { uint32_t nodes, seconds, runs; double periods; } rows[] = {
        { 8, 30, 1500, 1.51496 }, { 56, 25, 600, 1.57359 }, { 1000, 16, 150, 1.58152 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(Plan) plan = group(rows[i].seconds, "", rows[i].nodes, BARE "detector-probe = random", CRASH);
        Sample sample = { 0 };
        for (uint32_t r = 0; r < rows[i].runs; r++) {
            g_autoptr(RunResult) result = run_plan(plan, r, false);
            double first = metric_value(result, "detection_first_ms") / 1000 - 1;       /* declared failed one period
                                                                                         * after the probe */
            sample_add(&sample, ceil(first), 1);
        }
        judge_ratio("periods until a member probes the dead one", &sample, rows[i].periods, 0);
    }
}

/* two messages per member and period. */
static void a_member_sends_two_messages_a_period(void)
{
    g_autoptr(Plan) plan = group(10, "", 50, "detector = swim", "");
    g_autoptr(RunResult) result = run_plan(plan, 0, false);
    g_assert_cmpfloat(metric_value(result, "detector_messages"), ==, 2 * 10 * 50);
    g_assert_cmpfloat(metric_value(result, "detector_messages_per_node_s"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 2 * 10 * 50);
}

/* Number of neighbors that have detected the crash, at each step of the series. */
static void informed(const RunResult *result, double *counts)
{
    uint32_t step = 0;
    double sum = 0;
    for (guint i = 0; i < result->series->len; i++) {
        const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
        if (strcmp(row->name, "detections") != 0) continue;
        counts[step++] = sum += row->value;
    }
    g_assert_cmpuint(step, ==, 100);
}

/* The (interpolated) step at which `counts` reaches `level`. */
static double crossing(const double *counts, double level)
{
    uint32_t i = 0;
    while (counts[i] < level) i++;
    return i - (counts[i] - level) / (counts[i] - counts[i - 1]);
}

static double count_at(const double *counts, double step)
{
    uint32_t i = (uint32_t)step;
    return counts[i] + (step - i) * (counts[i + 1] - counts[i]);
}

/* shape of the curve after the point where it reaches the formula's value at t = 3.
 * The time until then differs: members probe periodically, while the formula assumes random
 * times. */
static void updates_spread_like_an_infection(void)
{
    enum { RUNS = 12, STEPS = 5, ROWS = 3 };        /* steps of the series per period */
    static const double nodes = 1000, at_three = 287.05, later[ROWS] = { 0.5, 1, 1.5 };
    g_autoptr(Plan) plan = group(20, "", 1000, "detector = swim\ndetector-suspicion = 0\ndetector-probe = random",
                                 "[failure f]\nkind = crash\ncount = 1\nat = 1 s\n");
    double sums[ROWS] = { 0 };
    for (uint32_t r = 0; r < RUNS; r++) {
        double counts[101];
        g_autoptr(RunResult) result = run_plan(plan, r, true);
        informed(result, counts);
        double start = crossing(counts, at_three);
        for (int i = 0; i < ROWS; i++) sums[i] += count_at(counts, start + STEPS * later[i]);
        g_assert_cmpfloat(counts[99], ==, nodes - 1);
    }
    for (int i = 0; i < ROWS; i++) {
        double t = 3 + later[i], expected = nodes / (1 + (nodes - 1) * exp(-(2 - 1 / nodes) * t));
        g_test_message("t = %g: %g informed, expected %g", t, sums[i] / RUNS, expected);
        g_assert_cmpfloat(fabs(sums[i] / RUNS / expected - 1), <=, 0.15);
    }
}

/* after each received heartbeat, the next m can be lost. */
static void false_suspicions_are_as_frequent_as_expected(void)
{
    enum { SECONDS = 200, RUNS = 12 };
    static const struct { const char *loss; uint32_t missed; double expected; } rows[] = {
        { "loss = 10 %", 3, 0.001 }, { "loss = 5 %", 2, 0.0025 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *overlay = g_strdup_printf("detector = heartbeat\ndetector-missed = %u", rows[i].missed);
        g_autoptr(Plan) plan = group(SECONDS, rows[i].loss, 20, overlay, "");
        Sample sample = { 0 };
        for (uint32_t r = 0; r < RUNS; r++) {
            g_autoptr(RunResult) result = run_plan(plan, r, false);
            double heard = metric_value(result, "detector_messages") - metric_value(result, "dropped_loss");
            double whole = 1 - (rows[i].missed + 0.5) / SECONDS;                /* windows that end within the run */
            sample_add(&sample, metric_value(result, "false_suspicions"), heard * whole);
        }
        judge_ratio("false suspicions in a window", &sample, rows[i].expected, 0);
    }
}

/* crash times spread evenly over one period; timeout of 3.5 periods after the last heartbeat. */
static void heartbeats_detect_a_crash_as_expected(void)
{
    enum { CRASHES = 100 };
    double sum = 0, least = INFINITY, most = 0;
    for (int i = 0; i < CRASHES; i++) {
        g_autofree char *crash = g_strdup_printf("[failure f]\nkind = crash\nnodes = 1\nat = %d ms\n",
                                                 2000 + i * 1000 / CRASHES);
        g_autoptr(Plan) plan = group(10, "", 2, "detector = heartbeat", crash);
        g_autoptr(RunResult) result = run_plan(plan, 0, false);
        g_assert_cmpfloat(metric_value(result, "detections"), ==, 1);
        double took = metric_value(result, "detection_ms") / 1000;
        sum += took, least = MIN(least, took), most = MAX(most, took);
    }
    g_test_message("mean %g, %g to %g", sum / CRASHES, least, most);
    g_assert_cmpfloat(fabs(sum / CRASHES - 3), <=, 0.5 / CRASHES + 1e-5);       /* as exact as the spread of the
                                                                                 * crash times */
    g_assert_cmpfloat(least, >=, 2.5);
    g_assert_cmpfloat(least, <=, 2.5 + 1.0 / CRASHES + 1e-5);
    g_assert_cmpfloat(most, <=, 3.5 + 1e-5);
    g_assert_cmpfloat(most, >=, 3.5 - 1.0 / CRASHES);
}

/* B-31: 3 ceil(ln(N + 1)) periods: 9, 12 or 15 for a group of N. */
static void the_suspicion_timeout_is_that_of_the_paper(void)
{
    static const struct { uint32_t nodes; double periods; } rows[] = { { 8, 9 }, { 19, 9 }, { 20, 12 }, { 53, 12 },
                                                                       { 54, 15 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(Plan) at_once = group(40, "", rows[i].nodes, BARE, CRASH);
        g_autoptr(Plan) later = group(40, "", rows[i].nodes, "detector = swim\ndetector-gossip = 0", CRASH);
        g_autoptr(RunResult) a = run_plan(at_once, 0, false), b = run_plan(later, 0, false);
        double more = metric_value(b, "detection_first_ms") - metric_value(a, "detection_first_ms");
        g_assert_cmpfloat_with_epsilon(more / 1000, rows[i].periods, 1e-6);
    }
}

/* B-34: with round-robin order, at most 2N - 1 periods between two probes of the same one of
 * N members, plus one until it is declared failed. */
static void the_time_between_probes_is_limited(void)
{
    enum { NODES = 12, WATCHED = NODES - 1 };
    double most = 0;
    g_autoptr(Plan) plan = group(40, "", NODES, BARE, CRASH);
    for (uint32_t r = 0; r < lighter(200); r++) {
        g_autoptr(RunResult) result = run_plan(plan, r, false);
        g_assert_cmpfloat(metric_value(result, "detections"), ==, WATCHED);
        most = MAX(most, metric_value(result, "detection_max_ms") / 1000);
    }
    g_test_message("most %g periods", most);
    g_assert_cmpfloat(most, <=, 2 * WATCHED - 1 + 1);
    g_assert_cmpfloat(most, >, 1.5 * WATCHED);                                  /* each pass has a new order */
}

/* B-33, ordering: with message loss, suspicion avoids most false failures. */
static void suspicion_avoids_false_failures(void)
{
    double wrong[2];
    static const char *const rules[] = { "detector = swim\ndetector-suspicion = 0\ndetector-indirect = 1",
                                         "detector = swim\ndetector-indirect = 1" };
    for (int i = 0; i < 2; i++) {
        g_autoptr(Plan) plan = group(200, "loss = 10 %", 17, rules[i], "");
        wrong[i] = 0;
        for (uint32_t r = 0; r < 5; r++) {
            g_autoptr(RunResult) result = run_plan(plan, r, false);
            wrong[i] += metric_value(result, "false_suspicions");
        }
    }
    g_test_message("%g false suspicions without suspicion, %g with", wrong[0], wrong[1]);
    g_assert_cmpfloat(wrong[0], >, 100);
    g_assert_cmpfloat(wrong[1], <, wrong[0] / 20);
}

#define CASE(name) g_test_add_func("/detection/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(random_probes_find_a_failed_member_as_expected);
    CASE(a_member_sends_two_messages_a_period);
    CASE(updates_spread_like_an_infection);
    CASE(false_suspicions_are_as_frequent_as_expected);
    CASE(heartbeats_detect_a_crash_as_expected);
    CASE(the_suspicion_timeout_is_that_of_the_paper);
    CASE(the_time_between_probes_is_limited);
    CASE(suspicion_avoids_false_failures);
    return g_test_run();
}
