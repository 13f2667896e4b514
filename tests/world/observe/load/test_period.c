/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The times and the nodes that the load accounting covers, against values computed by hand. */
#include "run_text.h"

/* Node 1 relays a stream of 2 Mbit/s: 201 publications from 0 s to 10 s. */
#define RELAY(upload) RELAY_WITH("", upload)
#define RELAY_WITH(network, upload) \
    "[network]\nlatency = 10 ms\n" network "\n[overlay]\nkind = chain\nnodes = 3\n[protocol]\nkind = tree\n" \
    "[workload stream]\nkind = publish\nsize = 12.5 kB\ninterval = 50 ms\npublications = 201\nstart = 0 s\n" \
    "[nodes relay]\nmembers = 1..1\nnetwork.upload = " upload "\n"

/* Another 7.5 Mbit within 75 ms. */
#define BURST(start) \
    "[workload burst]\nkind = publish\nsize = 12.5 kB\ninterval = 1 ms\npublications = 75\nstart = " start "\n"

#define CRASH(node, at) "[failure f]\nkind = crash\nnodes = " node "\nat = " at "\n"

static void assert_metric(const char *text, const char *metric, double expected)
{
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat_with_epsilon(metric_value(result, metric), expected, 1e-9);
}

static void the_warmup_does_not_count(void)
{
    assert_metric(RELAY("4 Mbit/s") BURST("1 s"), "upload_use_max", (20 + 7.5) / 40);
    assert_metric(RELAY("4 Mbit/s") BURST("1 s") "[scenario]\nwarmup = 2 s\n", "upload_use_max", 2.0 / 4);
}

static void a_crashed_node_is_not_overloaded(void)
{
    assert_metric(RELAY("1 Mbit/s") CRASH("1", "9.9 s"), "overloaded_nodes", 0);
    assert_metric(RELAY("1 Mbit/s") CRASH("1", "10.1 s"), "overloaded_nodes", 1);
}

/* The burst raises the load to 5 Mbit/s in the last quarter, and to 3.5 Mbit/s in the second half. */
static void a_peak_in_the_last_quarter_is_no_overload(void)
{
    assert_metric(RELAY("4 Mbit/s") BURST("7.6 s"), "overloaded_nodes", 0);
    assert_metric(RELAY("3 Mbit/s") BURST("7.6 s"), "overloaded_nodes", 1);
}

/* At 99 % the relay is saturated, but keeps up.  Only a queue without a limit can grow. */
static void a_saturated_relay_keeps_up_falls_behind_or_drops(void)
{
    static const struct {
        const char *text;
        double overloaded, overflowing;
    } rows[] = {
        { RELAY("2.02 Mbit/s"), 0, 0 },
        { RELAY("1.9 Mbit/s"), 1, 0 },
        { RELAY_WITH("queue = 30 kB", "1.9 Mbit/s"), 0, 1 },
        { RELAY("2.02 Mbit/s") "[scenario]\ndeadline = 5 ms\n", 0, 0 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        assert_metric(rows[i].text, "overloaded_nodes", rows[i].overloaded);
        assert_metric(rows[i].text, "overflowing_nodes", rows[i].overflowing);
    }
}

static double series_value(const RunResult *result, const char *name, double time_s)
{
    for (guint i = 0; i < result->series->len; i++) {
        const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
        if (g_str_equal(row->name, name) && row->time_s == time_s)
            return row->value;
    }
    return NAN;
}

/* From 10 ms on, the relay gets 2 s of work per second.  The leaf sends nothing, and the source has no limit. */
static void the_mean_queue_covers_limited_nodes_that_are_up(void)
{
    static const char text[] = "[nodes leaf]\nmembers = 2..2\nnetwork.upload = 1 Mbit/s\n"
                               "[plot p]\nx = time\ny = upload_queue_mean_ms\n" RELAY("1 Mbit/s") CRASH("2", "3 s");
    g_autoptr(RunResult) result = run_text(text, 0);

    g_assert_cmpfloat_with_epsilon(series_value(result, "upload_queue_mean_ms", 2), 2010.0 / 2, 1e-6);
    g_assert_cmpfloat_with_epsilon(series_value(result, "upload_queue_mean_ms", 4), 4010, 1e-6);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    g_test_add_func("/period/warmup", the_warmup_does_not_count);
    g_test_add_func("/period/crashed-node", a_crashed_node_is_not_overloaded);
    g_test_add_func("/period/late-peak", a_peak_in_the_last_quarter_is_no_overload);
    g_test_add_func("/period/mean-queue", the_mean_queue_covers_limited_nodes_that_are_up);
    g_test_add_func("/period/saturated", a_saturated_relay_keeps_up_falls_behind_or_drops);
    return g_test_run();
}
