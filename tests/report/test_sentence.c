/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/comparison.h"

#include <math.h>

/* A difference of `value` ± `half`, of means `base` and base + value. */
static Finding finding_of(const char *metric, double base, double value, double half)
{
    Estimate difference = { .count = 20, .value = value, .low = value - half, .high = value + half,
                            .variance = half > 0 ? 1 : 0, .least = value, .most = value };
    return (Finding){
        .metric = metric, .variant = "mesh", .against = "tree", .paired = { .difference = difference }, .p = 0.001,
        .base = { .count = 20, .value = base }, .other = { .count = 20, .value = base + value },
    };
}

static void each_kind_of_metric_has_its_unit(void)
{
    static const struct { const char *metric; double base, value, half; const char *said; } rows[] = {
        { "delivery_ratio", 0.7, 0.286, 0.021, "delivery ratio: 29 ± 2 points higher" },
        { "delivery_ratio", 0.7, -0.286, 0.021, "delivery ratio: 29 ± 2 points lower" },
        { "available_mean", 0.7, 0.1, 0.01, "nodes up: 10.0 ± 1.0 points higher" },
        { "latency_p99_ms", 300, -61, 4.2, "latency p99: 61 ± 4 ms lower" },
        { "latency_p99_ms", 300, 6100, 420, "latency p99: 6.1 ± 0.4 s higher" },
        { "messages", 1000, 5100, 30, "messages: 6.1 times as many" },
        { "messages", 1000, -840, 30, "messages: 0.16 times as many" },
        { "messages", 1000, 4, 1, "messages: 1.004 times as many" },
        { "duplicates", 0, 12, 3, "duplicates: 12 ± 3 higher" },
        { "duplicates", 12, -12, 3, "duplicates: 12 ± 3 lower" },
        { "hops_mean", 5, -1.82, 0.1, "hops: 1.82 ± 0.10 lower" },
        { "hops_mean", 5, 5.7606, 0.00095, "hops: 5.76 ± 0.01 higher" },
        { "of_a_plugin", 4, 51528, 579, "of a plugin: 51500 ± 600 higher" },
        { "of_a_plugin", 4, 45, 0, "of a plugin: 45 higher" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Finding finding = finding_of(rows[i].metric, rows[i].base, rows[i].value, rows[i].half);
        g_assert_true(finding_kind(&finding) == FINDING_DIFFERENT);
        g_autofree char *clause = finding_clause(&finding);
        g_assert_cmpstr(clause, ==, rows[i].said);
    }
}

static void an_unclear_difference_has_its_precision(void)
{
    Finding finding = finding_of("delivery_ratio", 0.7, 0.001, 0.004);
    finding.p = 0.3;
    g_assert_cmpint(finding_kind(&finding), ==, FINDING_UNCLEAR);
    g_autofree char *verdict = finding_verdict(&finding);
    g_assert_cmpstr(verdict, ==, "+0.1 ± 0.4 points, not significant; "
                                 "about 320 replications would show a difference of this size");
    finding.paired.difference.count = 1;
    g_autofree char *one = finding_verdict(&finding);
    g_assert_cmpstr(one, ==, "only one pair of runs; add replications");
}

/* The interval excludes 0, but the p-value is too large after the correction. */
static void a_verdict_never_contradicts_its_interval(void)
{
    Finding finding = finding_of("latency_p99_ms", 300, 40, 35);
    finding.p = 0.08;
    g_assert_cmpstr(finding_mark(&finding), ==, "");
    g_assert_cmpstr(finding_significance(&finding), ==, "no");
    g_autofree char *verdict = finding_verdict(&finding);
    g_assert_cmpstr(verdict, ==, "+40 ± 35 ms, which may be chance among so many comparisons");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/sentence/each_kind_of_metric_has_its_unit", each_kind_of_metric_has_its_unit);
    g_test_add_func("/sentence/an_unclear_difference_has_its_precision", an_unclear_difference_has_its_precision);
    g_test_add_func("/sentence/a_verdict_never_contradicts_its_interval", a_verdict_never_contradicts_its_interval);
    return g_test_run();
}
