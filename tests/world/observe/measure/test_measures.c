/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures and counters of a protocol and a live overlay, and [metric], against values that are computed by hand. */
#include "overlay/measures.h"
#include "protocol/measures.h"
#include "run_text.h"
#include "world/threads.h"

enum { LEVEL, NOISE, LAST, UNUSED };

static const MetricName measures[] = { { "level", "1", "level", BETTER_NEITHER, 0, "the id minus 3, times the second" },
                                       { "noise", "1", "noise", BETTER_LOWER, 0,
                                         "random values of very different sizes" },
                                       { "last", "s", "last", BETTER_NEITHER, 0, "the time of at_end()" },
                                       { "unused", "1", "unused", BETTER_NEITHER, 0, "never measured" },
                                       METRIC_END };
static const MetricName counters[] = { { "ticks", "1", "ticks", BETTER_NEITHER, 0, "timers" }, METRIC_END };

static void start(Node *self)
{
    node_after(self, SIM_S, 0);
}

static void timer(Node *self, uint32_t tag)
{
    node_measure(self, LEVEL, ((double)node_id(self) - 3) * (double)node_now(self) / SIM_S);
    node_counter_add(self, 0, 1);
    node_after(self, SIM_S, 0);
}

static void publish(Node *self, const Message *message)
{
    node_send_neighbors(self, NODE_NONE, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    double size = exp(40 * random_unit(node_random(self)));
    node_measure(self, NOISE, size * (random_unit(node_random(self)) - 0.5));
    if (node_deliver(self, message))
        node_send_neighbors(self, from, message);
}

static void at_end(Node *self)
{
    node_measure(self, LAST, (double)node_now(self) / SIM_S);
    node_counter_add(self, 0, 100);
}

static const Protocol meter = {
    .variant = { .name = "meter", .summary = "measures each second" },
    .measures = measures,
    .counters = counters,
    .start = start,
    .timer = timer,
    .publish = publish,
    .receive = receive,
    .at_end = at_end,
};

static const MetricName view[] = { { "view", "1", "view", BETTER_NEITHER, 0, "neighbors at the end" }, METRIC_END };
static const MetricName linked[] = { { "linked", "1", "linked", BETTER_NEITHER, 0, "links added" }, METRIC_END };

static void link_to(Node *self, NodeId other)
{
    overlay_counter_add(self, 0, overlay_neighbor_add(self, other));
}

static void line_start(Node *self)
{
    if (node_id(self) > 0)
        link_to(self, node_id(self) - 1);
    if (node_id(self) + 1 < node_count(self))
        link_to(self, node_id(self) + 1);
}

static void line_receive(Node *self, NodeId from, const Message *message)
{
}
static void line_at_end(Node *self)
{
    overlay_measure_value(self, 0, overlay_degree(self));
}
static double no_control(const void *config, double nodes, double seconds)
{
    return 0;
}

static const Overlay line = {
    .variant = { .name = "line", .summary = "a chain that measures" },
    .live = &(const LiveOverlay){ .start = line_start,
                                  .receive = line_receive,
                                  .control = no_control,
                                  .measures = view,
                                  .counters = linked,
                                  .at_end = line_at_end },
};

static double series_at(const RunResult *result, const char *name, double time)
{
    for (guint i = 0; i < result->series->len; i++) {
        const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
        if (strcmp(row->name, name) == 0 && fabs(row->time_s - time) < 1e-9)
            return row->value;
    }
    return NAN;
}

#define IS(name, value) g_assert_cmpfloat(metric_value(result, name), ==, value)
#define TEN_NODES \
    "[network]\nlatency = 10 ms\n[overlay]\nkind = line\nnodes = 10\n[protocol]\nkind = meter\n" \
    "[workload news]\nkind = publish\npublications = 1\n[plot p]\nx = time\ny = ticks\n"

/* Each of the nodes 0 to 9 measures (id - 3) × t for t = 1 to 4.  Of the 40 values, 12 are negative and 4 are 0; then
 * come 1, 2, 2, 3, 3. */
static void test_by_hand(void)
{
    g_autoptr(RunResult) result = run_text("[scenario]\nsettle = 0 s\nduration = 4 s\n" TEN_NODES, 0);
    IS("level_mean", 1.5 * 2.5);
    IS("level_min", -12);
    IS("level_max", 24);
    IS("level_p50", 3);
    IS("level_p99", 24);
    g_assert_cmpfloat(metric_row(result, "level_mean")->denominator, ==, 40);
    IS("last_min", 4);
    IS("ticks", 40 + 1000);
    IS("view_mean", 1.8);
    IS("linked", 18);
    g_assert_null(metric_row(result, "unused_mean"));
    g_assert_cmpfloat(series_at(result, "level_mean", 2), ==, 3);
    g_assert_cmpfloat(series_at(result, "level_max", 3), ==, 18);
    g_assert_true(isnan(series_at(result, "level_mean", 2.04)));
    g_assert_cmpfloat(series_at(result, "ticks", 1), ==, 10);
    g_assert_cmpfloat(series_at(result, "ticks", 1.04), ==, 0);
    g_assert_cmpfloat(series_at(result, "ticks", 4), ==, 1010);
    g_assert_cmpfloat(series_at(result, "linked", 0.04), ==, 18);
}

/* The metrics count t = 3 and 4, and node 9 is down then.  The series have the warm-up too. */
static void test_warmup_and_crash(void)
{
    g_autoptr(RunResult) result = run_text("[scenario]\nsettle = 0 s\nduration = 4 s\nwarmup = 3 s\n" TEN_NODES
                                           "[failure f]\nkind = crash\nnodes = 9\nat = 2.5 s\n",
                                           0);
    IS("level_mean", 1 * 3.5);
    IS("level_max", 20);
    IS("ticks", 18 + 900);
    IS("linked", 0);
    g_assert_cmpfloat(metric_row(result, "last_mean")->denominator, ==, 9);
    g_assert_cmpfloat(series_at(result, "level_max", 2), ==, 12);
}

static void test_sets_and_ratios(void)
{
    g_autoptr(RunResult) result =
        run_text("[scenario]\nsettle = 0 s\nduration = 4 s\n" TEN_NODES
                 "[nodes low]\nmembers = 0..3\n[nodes middle]\nmembers = 3..5\n"
                 "[metric each]\nof = ticks\nper = linked\n[metric twice]\nof = level_max\nper = each\n"
                 "[metric gain]\nof = level_max[nodes.others]\nper = level_max[nodes.middle]\n"
                 "[metric none]\nof = ticks\nper = duplicates\n[metric peak]\nof = level_max\nper = ticks\n",
                 0);
    IS("level_mean[nodes.low]", -1.5 * 2.5);
    IS("level_max[nodes.low]", 0);
    IS("level_mean[nodes.middle]", 2.5);
    IS("level_min[nodes.others]", 3);
    IS("linked[nodes.middle]", 6);
    IS("each", 1040.0 / 18);
    IS("each[nodes.middle]", 312.0 / 6);
    IS("twice[nodes.middle]", 8 / 52.0);
    IS("gain", 3);
    g_assert_null(metric_row(result, "none"));
    g_assert_cmpfloat(series_at(result, "level_mean[nodes.others]", 2), ==, 9);
    g_assert_cmpfloat(series_at(result, "peak", 2), ==, 1.2);
    g_assert_cmpfloat(series_at(result, "peak[nodes.middle]", 3), ==, 2);
}

#define PLUMTREE \
    "[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 10\n[protocol]\nkind = plumtree\nfirst-flood = off\n" \
    "[workload news]\nkind = publish\npublications = 1\n"

/* The publication builds the tree.  Its two waves on the ring meet once, so one link is pruned from both sides. */
static void test_built_in_counter(void)
{
    g_autoptr(RunResult) plain = run_text(PLUMTREE, 0);
    g_autoptr(RunResult) drawn = run_text(PLUMTREE "[plot p]\nx = time\ny = prunes\n", 0);
    g_autofree char *rows = result_rows(plain);
    g_assert_null(strstr(rows, "series prunes"));
    double sum = 0;
    for (guint i = 0; i < drawn->series->len; i++) {
        const SeriesRow *row = &g_array_index(drawn->series, SeriesRow, i);
        if (strcmp(row->name, "prunes") == 0)
            sum += row->value;
    }
    g_assert_cmpfloat(sum, ==, 2);
}

/* A sum of doubles would depend on the order of the values of `noise`. */
static void test_threads(void)
{
    static const char text[] =
        "[scenario]\nsettle = 0 s\nduration = 4 s\nwarmup = 500 ms\n[network]\nlatency = uniform(5 ms, 50 ms)\n"
        "[overlay]\nkind = random-regular\nnodes = 400\ndegree = 6\n[protocol]\nkind = meter\n"
        "[workload news]\nkind = publish\npublications = 8\ninterval = 300 ms\nsource = random\n"
        "[failure f]\nkind = churn\nsession = exponential(5 s)\ndowntime = exponential(1 s)\n"
        "[nodes some]\nmembers = 30 %\n[metric m]\nof = noise_mean\nper = ticks\n[plot p]\nx = time\ny = m\n";
    g_autoptr(RunResult) one = run_threads(text, 0, 1);
    g_autofree char *expected = result_rows(one);
    g_assert_nonnull(strstr(expected, "series m[nodes.some]"));
    threads_busy_from = 1;
    for (uint32_t threads = 2; threads <= 3; threads++) {
        g_autoptr(RunResult) several = run_threads(text, 0, threads);
        g_autofree char *rows = result_rows(several);
        g_assert_null(several->one_thread);
        g_assert_true(strcmp(rows, expected) == 0);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_assert_true(registry_add("protocol", &meter.variant, NULL));
    g_assert_true(registry_add("overlay", &line.variant, NULL));
    g_test_add_func("/measures/by-hand", test_by_hand);
    g_test_add_func("/measures/warmup-and-crash", test_warmup_and_crash);
    g_test_add_func("/measures/sets-and-ratios", test_sets_and_ratios);
    g_test_add_func("/measures/built-in-counter", test_built_in_counter);
    g_test_add_func("/measures/threads", test_threads);
    return g_test_run();
}
