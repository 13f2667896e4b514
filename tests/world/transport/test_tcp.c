/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Connections against TCP: the results of ns-3 and of Linux for a flood, and two laws for a long transfer. */
#include <stdlib.h>

#include "core/compare.h"
#include "run_text.h"

/* Median latencies in ms from ns-3 3.37 (tests/real/tcp/flood.cc): of the first publication, and of those from the
 * third on.  The networks are tests/real/tcp/NAME.edges and NAME.classes. */
static const struct {
    const char *network;
    uint32_t bytes, publications, interval_ms;
    double ms[2];
} reference[] = {
    { "home", 10000, 6, 10000, { 170, 198 } },     { "mixed", 10000, 6, 10000, { 154, 144 } },
    { "equal", 30000, 12, 10, { 282, 347 } },      { "equal", 50000, 6, 10000, { 431, 249 } },
    { "home", 50000, 6, 10000, { 560, 635 } },     { "mixed", 50000, 6, 10000, { 645, 316 } },
    { "home", 200000, 4, 10000, { 2166, 1822 } },  { "mixed", 200000, 4, 10000, { 1372, 1098 } },
    { "equal", 500000, 6, 10000, { 1731, 1615 } },
};

static double median_ms(const RunResult *result, uint32_t first, uint32_t last)
{
    g_autoptr(GArray) times = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        uint64_t took = (uint64_t)(row->delivered - row->published);
        if (row->publication >= first && row->publication <= last)
            g_array_append_val(times, took);
    }
    g_assert_cmpuint(times->len, ==, 59 * (last - first + 1));
    g_array_sort(times, compare_u64);
    uint64_t median = g_array_index(times, uint64_t, times->len / 2);
    return (double)median / SIM_MS;
}

static void a_flood_takes_as_long_as_in_ns3(void)
{
    g_autofree char *directory = g_canonicalize_filename("tests/real/tcp", NULL);
    uint32_t close = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(reference); i++) {
        uint32_t last = reference[i].publications - 1;
        g_autofree char *text = g_strdup_printf(
            "[network]\nlatency = link(weight, ms)\nclasses = %s/%s.classes\n[overlay]\nkind = file\n"
            "path = %s/%s.edges\n[protocol]\nkind = flood\nover = connection\n[workload w]\nkind = publish\n"
            "source = 0..%u\nstart = 2 s\nsize = %u B\npublications = %u\ninterval = %u ms\n",
            directory, reference[i].network, directory, reference[i].network, last, reference[i].bytes, last + 1,
            reference[i].interval_ms);
        g_autoptr(RunResult) result = run_text(text, 0);
        for (int warm = 0; warm < 2; warm++) {
            double ms = warm ? median_ms(result, 2, last) : median_ms(result, 0, 0);
            double error = ms / reference[i].ms[warm] - 1;
            g_test_message("%s, %u B, %s: %.0f ms, %+.1f %%", reference[i].network, reference[i].bytes,
                           warm ? "warm" : "cold", ms, 100 * error);
            g_assert_cmpfloat(fabs(error), <, 0.35);
            close += fabs(error) < 0.25;
        }
    }
    g_assert_cmpuint(close, >=, 16);
}

/* M. Mathis, J. Semke, J. Mahdavi, T. Ott, "The macroscopic behavior of the TCP congestion avoidance algorithm",
 * CCR 27(3), 1997.  The 50 MB are one message or many, on a link with or without a limit. */
static void loss_limits_the_throughput(void)
{
    static const struct {
        const char *network;
        uint32_t messages;
    } forms[] = {
        { "", 1 },
        { "upload = 100 Mbit/s\ndownload = 100 Mbit/s", 1 },
        { "upload = 100 Mbit/s", 500 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++)
        for (uint32_t permille = 5; permille <= 20; permille *= 2) {
            g_autofree char *text = g_strdup_printf(
                "[scenario]\ndrain = 2000 s\n[network]\nlatency = 50 ms\nloss = 0.%03u\n%s\n[overlay]\nkind = chain\n"
                "nodes = 2\n[protocol]\nkind = flood\nover = connection\n[workload w]\nkind = publish\n"
                "interval = 0 s\npublications = %u\nsize = %u B\n",
                permille, forms[i].network, forms[i].messages, 50000000 / forms[i].messages);
            g_autoptr(RunResult) result = run_text(text, 0);
            g_assert_cmpuint(result->deliveries->len, ==, forms[i].messages);
            SimTime end = g_array_index(result->deliveries, DeliveryRow, forms[i].messages - 1).delivered;
            double ratio = 50e6 * SIM_S / (double)end / (1.22 * 1448 / (0.1 * sqrt(permille / 1000.0)));
            g_test_message("%u messages, loss %.1f %%: %.3f of the law", forms[i].messages, permille / 10.0, ratio);
            g_assert_cmpfloat_with_epsilon(ratio, 1, 0.3);
        }
}

/* Latencies of a flood over CUBIC in Linux 7.3, with 50 ms on each link.  Node 0 publishes.  The first rows are one run
 * each; the last is the value of three equal runs whose emulated links were punctual to 0.3 ms. */
static void a_flood_takes_as_long_as_on_linux(void)
{
#define TREE "kind = kary-tree\narity = 2\nnodes = 15"
    static const struct {
        const char *overlay, *network;
        uint32_t bytes, count, gap_ms;
        double p50, p99, tolerance;
    } rows[] = {
        { "kind = star\nnodes = 7", "classes = %s/one-slow.classes", 500000, 3, 8000, 2367, 4907, 0.25 },
        { TREE, "loss = 1 %\nupload = 10 Mbit/s\ndownload = 50 Mbit/s", 200, 1000, 20, 155, 308, 0.25 },
        { "kind = file\npath = %s/twelve.edges", "loss = 1 %\nupload = 10 Mbit/s\ndownload = 50 Mbit/s", 100000, 12,
          3000, 1007, 1968, 0.25 },
        { TREE, "upload = 50 Mbit/s\ndownload = 50 Mbit/s", 200000, 8, 4000, 1128, 1162, 0.05 },
    };
    enum { RUNS = 10 };
    g_autofree char *directory = g_canonicalize_filename("tests/real/tcp", NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GString) text = g_string_new(NULL);
        g_string_printf(text,
                        "[scenario]\ndrain = 30 s\n[network]\nlatency = 50 ms\n%s\n[overlay]\n%s\n[protocol]\n"
                        "kind = flood\nover = connection\nover-idle = restart\n[workload w]\nkind = publish\n"
                        "size = %u B\npublications = %u\ninterval = %u ms\n",
                        rows[i].network, rows[i].overlay, rows[i].bytes, rows[i].count, rows[i].gap_ms);
        (void)g_string_replace(text, "%s", directory, 1);
        double p50 = 0, p99 = 0;
        for (uint32_t r = 0; r < RUNS; r++) {
            g_autoptr(RunResult) result = run_text(text->str, r);
            p50 += metric_value(result, "latency_p50_ms") / RUNS;
            p99 += metric_value(result, "latency_p99_ms") / RUNS;
        }
        g_test_message("Linux %.0f / %.0f ms, here %.0f / %.0f ms", rows[i].p50, rows[i].p99, p50, p99);
        g_assert_cmpfloat_with_epsilon(p50 / rows[i].p50, 1, rows[i].tolerance);
        g_assert_cmpfloat_with_epsilon(p99 / rows[i].p99, 1, rows[i].tolerance);
    }
}

/* RFC 9438 gives a mean window of 1.054 · (round trip / loss)^0.75 segments, here 1,054.  Reno has 380. */
static void rare_loss_gives_the_window_of_cubic(void)
{
    enum { RUNS = 20 };
    g_autoptr(Plan) plan = plan_text(
        "[scenario]\ndrain = 2000 s\n[network]\nlatency = 50 ms\nloss = 0.001 %\nupload = 1 Gbit/s\n"
        "download = 1 Gbit/s\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\nkind = flood\nover = connection\n"
        "over-start = warm\n[workload w]\nkind = publish\npublications = 1\nsize = 4 GB\n");
    double segments = 0;
    for (uint32_t r = 0; r < RUNS; r++) {
        g_autoptr(RunResult) result = run_plan(plan, r, false);
        segments += 4e9 / 1448 / (metric_value(result, "latency_mean_ms") / 100) / RUNS;
    }
    g_test_message("a mean window of %.0f segments", segments);
    g_assert_cmpfloat_with_epsilon(segments / 1054, 1, 0.35);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    g_test_add_func("/tcp/a_flood_takes_as_long_as_in_ns3", a_flood_takes_as_long_as_in_ns3);
    g_test_add_func("/tcp/loss_limits_the_throughput", loss_limits_the_throughput);
    g_test_add_func("/tcp/a_flood_takes_as_long_as_on_linux", a_flood_takes_as_long_as_on_linux);
    g_test_add_func("/tcp/rare_loss_gives_the_window_of_cubic", rare_loss_gives_the_window_of_cubic);
    return g_test_run();
}
