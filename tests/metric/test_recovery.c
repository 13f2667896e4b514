/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Times without a source, connected part, and deliveries by depth and age, computed by hand. */
#include "run_text.h"

/* A run of 20 s with 10 ms latency; node 0 publishes at 0, 1, 2, … 19 s. */
static RunResult *run(const char *overlay, const char *failure)
{
    g_autofree char *text = g_strdup_printf("[scenario]\nduration = 20 s\n[network]\nlatency = 10 ms\n[overlay]\n%s\n[protocol]\nkind = flood\n"
                                            "[workload w]\nkind = publish\npublications = 20\nsize = 100 B\n%s\n", overlay, failure);
    return run_text(text, 0);
}

#define CHAIN "kind = chain\nnodes = 4"

static uint64_t count_of(const RunResult *result, const char *name, uint64_t low)
{
    for (guint i = 0; i < result->histograms->len; i++) {
        const HistogramRow *row = &g_array_index(result->histograms, HistogramRow, i);
        if (strcmp(row->name, name) == 0 && row->low == low) return row->count;
    }
    return 0;
}

static double series_at(const RunResult *result, const char *name, double time_s)
{
    for (guint i = 0; i < result->series->len; i++) {
        const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
        if (strcmp(row->name, name) == 0 && fabs(row->time_s - time_s) < 1e-9) return row->value;
    }
    return NAN;
}

/* Two nodes are in another part from 4.5 s to 9.5 s and miss publications 5 to 9. */
#define SPLIT "[failure split]\nkind = partition\nnodes = 2..3\nat = 4500 ms\nuntil = 9500 ms\n"

static void a_calm_run_has_no_connected_part(void)
{
    g_autoptr(RunResult) none = run(CHAIN, "");
    g_assert_null(metric_row(none, "connected_mean"));
}

#define SOURCE_CRASH "[failure f]\nkind = crash\nnodes = 0\nat = 4500 ms\n"

static void the_ratio_over_time_is_zero_without_a_source(void)
{
    g_autoptr(RunResult) result = run(CHAIN, SOURCE_CRASH "recover-after = 2 s");
    guint zeros = 0;
    for (guint i = 0; i < result->series->len; i++) {
        const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
        zeros += g_str_equal(row->name, "delivery_ratio") && row->value == 0;
    }
    g_assert_cmpuint(zeros, ==, 2); /* the publications of 5 s and 6 s */
}

static void the_connected_part(void)
{
    g_autoptr(RunResult) result = run(CHAIN, SPLIT "[failure f]\nkind = crash\nnodes = 1\nat = 14500 ms\n");
    g_assert_cmpfloat(series_at(result, "connected", 4), ==, 1);
    g_assert_cmpfloat(series_at(result, "connected", 5), ==, 0.5);
    g_assert_cmpfloat(series_at(result, "connected", 10), ==, 1);
    g_assert_cmpfloat(series_at(result, "connected", 15), ==, 2. / 3);
    g_assert_cmpfloat(metric_value(result, "connected_least"), ==, 0.5);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "connected_mean"), (47 + 25 * 0.5 + 28 * 2. / 3) / 100, 1e-12);
    g_autoptr(RunResult) cut = run(CHAIN, "[failure c]\nkind = link-cut\nfraction = 100 %\nat = 10 s\n");
    g_assert_cmpfloat(series_at(cut, "connected", 20), ==, 0.25);
}

static void by_depth_and_age(void)
{
    g_autoptr(RunResult) result = run(CHAIN, SPLIT);
    const uint64_t delivered[] = { 0, 20, 15, 15 };
    for (uint64_t d = 0; d < 4; d++) {
        g_assert_cmpuint(count_of(result, "expected_by_depth", d), ==, d ? 20 : 0);
        g_assert_cmpuint(count_of(result, "delivered_by_depth", d), ==, delivered[d]);
    }
    /* Node 3 is down from 4.5 s to 10.5 s, and node 1 from 14.5 s on, so nodes 2 and 3 miss publications 15 to 19. */
    g_autoptr(RunResult) aged = run(CHAIN, "[failure f]\nkind = crash\nnodes = 3\nat = 4500 ms\nrecover-after = 6 s\n"
                                           "[failure g]\nkind = crash\nnodes = 1\nat = 14500 ms\n");
    /* Ages in seconds at the publications: node 1: 0 to 14; node 2: 0 to 19; node 3: 0 to 4, then 0.5 to 8.5. */
    g_assert_cmpuint(count_of(aged, "expected_by_age", 0), ==, 1 + 3);
    g_assert_cmpuint(count_of(aged, "delivered_by_age", 0), ==, 1 + 3);
    g_assert_cmpuint(count_of(aged, "expected_by_age", 4), ==, 4 + 4 + 1 + 4);
    g_assert_cmpuint(count_of(aged, "delivered_by_age", 4), ==, 4 + 4 + 1);
    g_assert_cmpuint(count_of(aged, "expected_by_age", 16), ==, 4);
    g_assert_cmpuint(count_of(aged, "delivered_by_age", 16), ==, 0);
}

static void depths_without_failures(void)
{
    g_autoptr(RunResult) result = run("kind = kary-tree\narity = 2\nnodes = 15", "");
    for (uint64_t d = 1; d < 4; d++) g_assert_cmpuint(count_of(result, "delivered_by_depth", d), ==, 20u << d);
    g_autoptr(RunResult) deep = run("kind = chain\nnodes = 200", "");
    g_assert_cmpuint(count_of(deep, "expected_by_depth", 63), ==, 20);
    g_assert_cmpuint(count_of(deep, "expected_by_depth", 64), ==, 20 * 64);
    g_assert_cmpuint(count_of(deep, "delivered_by_depth", 128), ==, 19 * 72);                  /* the last publication is still in flight */
}

static void fairness_and_useful_bytes(void)
{
    g_autoptr(RunResult) chain = run(CHAIN, "");                            /* sent: 20, 20, 20, 0 */
    g_assert_cmpfloat_with_epsilon(metric_value(chain, "load_jain"), 0.75, 1e-12);
    g_assert_cmpfloat(metric_value(chain, "useful_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(chain, "control_per_node_s"), ==, 0);
    g_autoptr(RunResult) spam = run(CHAIN, "[failure s]\nkind = spammer\nnodes = 1\nrate = 3 /s\nsize = 50 B\n");
    double sent = metric_value(spam, "control_messages");
    g_assert_cmpfloat(sent, >, 20);
    g_assert_cmpfloat_with_epsilon(metric_value(spam, "control_per_node_s"), sent / 80, 1e-12);
    g_assert_cmpfloat_with_epsilon(metric_value(spam, "control_bytes_per_node_s"), sent * 50 / 80, 1e-9);
    g_assert_cmpfloat_with_epsilon(metric_value(spam, "useful_ratio"), 6000 / (6000 + 50 * sent), 1e-12);
}

#define CASE(name) g_test_add_func("/recovery/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_calm_run_has_no_connected_part);
    CASE(the_ratio_over_time_is_zero_without_a_source);
    CASE(the_connected_part);
    CASE(by_depth_and_age);
    CASE(depths_without_failures);
    CASE(fairness_and_useful_bytes);
    return g_test_run();
}
