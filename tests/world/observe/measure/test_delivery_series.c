/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Metrics of deliveries over time, which a run records because a [plot] draws them. */
#include "run_text.h"

/* Node 0 of a chain publishes once in each of the 100 steps.  Node n is n hops away, so the mean is (1 + 127) / 2.
 * A thread gets at least 64 nodes. */
static void every_step_has_the_deliveries_of_all_threads(void)
{
    const char *text = "[scenario]\nduration = 100 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = chain\nnodes = 128\n"
                       "[protocol]\nkind = flood\n[workload w]\nkind = publish\nstart = 500 ms\npublications = 100\n"
                       "[plot hops]\nx = time\ny = hops_mean\n";

    for (uint32_t threads = 1; threads <= 2; threads++) {
        g_autoptr(RunResult) result = run_threads(text, 0, threads);
        g_assert_cmpstr(result->one_thread, ==, NULL);

        guint steps = 0;
        for (guint i = 0; i < result->series->len; i++) {
            const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
            if (strcmp(row->name, "hops_mean") != 0)
                continue;

            steps++;
            g_assert_cmpfloat(row->time_s, ==, steps);
            g_assert_cmpfloat(row->value, ==, 64);
        }
        g_assert_cmpuint(steps, ==, 100);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/delivery_series/every_step_has_the_deliveries_of_all_threads",
                    every_step_has_the_deliveries_of_all_threads);
    return g_test_run();
}
