/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The longest delivery gap, and outages at the end of a run: by hand, and recomputed from the stored deliveries. */
#include "run_text.h"

#define GAP "delivery_gap_max_ms"

/* Node 1 relays for the nodes 3 and 4. */
#define TREE "[network]\nlatency = 30 ms\n[overlay]\nkind = kary-tree\narity = 2\nnodes = 7\n[protocol]\nkind = tree\n"
#define REPAIR "repair = grandparent\nmax-degree = 0\nclock = synchronous\n"
#define STREAM "[workload w]\nkind = publish\npublications = 60\n"
#define VIDEO "[workload w]\nkind = publish\npublications = 1500\ninterval = 40 ms\n"
#define CRASH "[failure f]\nkind = crash\nnodes = 1\nat = 10 s\n"

static double value_of(const char *text, const char *metric)
{
    g_autoptr(RunResult) result = run_text(text, 0);
    return metric_value(result, metric);
}

static void a_stall_is_a_gap_even_if_nothing_is_lost(void)
{
    /* The last heartbeat arrives at 9.03 s.  After the timeout, the repair and the request take two round trips. */
#define RESEND TREE REPAIR "timeout = 30 s\nrecover = yes\n" STREAM CRASH
    g_assert_cmpfloat(value_of(RESEND, GAP), ==, 9030 + 30000 + 4 * 30 - 10000);
    g_assert_cmpfloat(value_of(RESEND, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(value_of(RESEND "[scenario]\ndeadline = 1 ms\n", GAP), ==, value_of(RESEND, GAP));
}

static void an_open_wait_ends_at_the_last_publication(void)
{
    g_assert_cmpfloat(value_of(TREE STREAM CRASH, GAP), ==, 59000 - 10000);
    g_assert_cmpfloat(value_of(TREE STREAM CRASH, "delivery_gap_open"), ==, 1);
    g_assert_cmpfloat(value_of(TREE STREAM CRASH "[scenario]\nwarmup = 20 s\n", GAP), ==, 59000 - 20000);
}

static void a_partition_is_a_gap_for_gossip_that_loses_nothing(void)
{
    const char *text = "[network]\nlatency = 30 ms\n"
                       "[overlay]\nkind = complete\nnodes = 20\n[protocol]\nkind = gossip\nmode = push-pull\n" STREAM
                       "[failure f]\nkind = partition\nat = 5 s\nuntil = 10 s\n[scenario]\ndrain = 30 s\n";
    g_assert_cmpfloat(value_of(text, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(value_of(text, GAP), >, 5000);
}

static void only_a_failure_after_the_first_publication_gives_a_value(void)
{
    g_assert_true(isnan(value_of(TREE STREAM, GAP)));
    g_assert_true(isnan(value_of(TREE STREAM "[failure f]\nkind = crash\nnodes = 1\n", GAP)));
    g_assert_true(isnan(value_of(TREE STREAM "start = 11 s\n" CRASH, GAP)));

    /* A sweep point without crashes has a value too: the latency of two hops, not the interval. */
    g_assert_cmpfloat(value_of(TREE STREAM "[failure f]\nkind = crash\nfraction = 0 %\nat = 10 s\n", GAP), ==, 60);
}

static void members_that_join_before_the_stream_count(void)
{
    /* The publications from 10 s to the last one at 61 s miss both members. */
#define LATE_GROUP TREE CRASH STREAM "start = 2 s\ngroup = g\n[group g]\nmembers = 3..4\n"
    g_assert_cmpfloat(value_of(LATE_GROUP "join = 1 s\n", GAP), ==, 61000 - 10000);
    g_assert_cmpfloat(value_of(LATE_GROUP "join = 5 s\n[scenario]\nwarmup = 6 s\n", GAP), ==, 61000 - 10000);
    g_assert_true(isnan(value_of(LATE_GROUP "join = 5 s\n", GAP)));
}

static void immediate_deliveries_leave_no_gap(void)
{
    const char *text = "[network]\nlatency = 0 ms\n"
                       "[overlay]\nkind = star\nnodes = 3\n[protocol]\nkind = flood\n" STREAM CRASH;
    g_assert_cmpfloat(value_of(text, GAP), ==, 0);
}

enum { NODES = 130, GROUP_LAST = 69 };

/* Sets *interval to that of the workload "all", in ms. */
static char *random_scenario(GRand *random, int *interval)
{
    static const char *const designs[] = { "flood", "tree", "tree\nrepair = root\nrecover = yes", "mesh-pull",
                                           "gossip\nmode = push-pull" };
    static const char *const faults[] = {
        "crash\nfraction = 30 %",
        "crash\nfraction = 30 %\nrecover-after = 1 s",
        "partition\nuntil = 4 s",
        "loss\nloss = 70 %\nuntil = 5 s",
        "pause\nfraction = 20 %\nuntil = 3 s",
        "churn\nsession = exponential(20 s)\ndowntime = 1 s",
    };
    int protocol = g_rand_int_range(random, 0, G_N_ELEMENTS(designs));
    int failure = g_rand_int_range(random, 0, G_N_ELEMENTS(faults));
    int warmup = g_rand_int_range(random, 0, 4);
    *interval = g_rand_int_range(random, 300, 800);

    return g_strdup_printf("[scenario]\nduration = 9 s\nwarmup = %d s\n[network]\nlatency = uniform(10 ms, 200 ms)\n"
                           "[overlay]\nkind = random-regular\ndegree = 4\nnodes = %d\n[protocol]\nkind = %s\n"
                           "[group g]\nmembers = 0..%d\n[failure f]\nkind = %s\nat = 2 s\n"
                           "[workload all]\nkind = publish\npublications = 12\ninterval = %d ms\n"
                           "[workload some]\nkind = publish\npublications = 8\ngroup = g\nsource = random\n"
                           "interval = uniform(1 ms, 1200 ms)\n",
                           warmup, NODES, designs[protocol], GROUP_LAST, faults[failure], *interval);
}

/* The workload "all" has only one source, so its skipped publications count too. */
static GArray *awaited_times(const RunResult *result, NodeId node, SimTime interval)
{
    GArray *times = g_array_new(FALSE, FALSE, sizeof(SimTime));
    for (guint i = 0; i < result->publications->len; i++) {
        const PublicationRow *row = &g_array_index(result->publications, PublicationRow, i);
        bool is_to_all = strcmp(row->workload, "all") == 0;
        if (!is_to_all && node <= GROUP_LAST && row->source != node && row->expected)
            g_array_append_val(times, row->published);
    }

    for (SimTime due = 0; node != 0 && due < 12 * interval; due += interval)
        g_array_append_val(times, due);
    return times;
}

/* From each publication for the node to its next delivery, or else to the last such publication. */
static SimTime longest_wait(const RunResult *result, NodeId node, SimTime warmup, SimTime interval)
{
    g_autoptr(GArray) times = g_array_new(FALSE, FALSE, sizeof(SimTime));
    for (guint i = 0; i < result->deliveries->len; i++)
        if (g_array_index(result->deliveries, DeliveryRow, i).node == node)
            g_array_append_val(times, g_array_index(result->deliveries, DeliveryRow, i).delivered);

    SimTime longest = 0;
    SimTime first_open = SIM_NEVER;
    SimTime last = 0;
    g_autoptr(GArray) awaited = awaited_times(result, node, interval);
    for (guint i = 0; i < awaited->len; i++) {
        SimTime due = g_array_index(awaited, SimTime, i);
        if (due < warmup)
            continue;

        SimTime next = SIM_NEVER;
        for (guint t = 0; t < times->len; t++)
            if (g_array_index(times, SimTime, t) >= due)
                next = MIN(next, g_array_index(times, SimTime, t));

        last = MAX(last, due);
        if (next == SIM_NEVER)
            first_open = MIN(first_open, due);
        else
            longest = MAX(longest, next - due);
    }
    return MAX(longest, last - first_open);
}

/* True if the node is down at some time from the first publication after the warm-up on. */
static bool went_down(const RunResult *result, NodeId node, SimTime warmup)
{
    const PublicationRow *first = &g_array_index(result->publications, PublicationRow, 0);
    while (first->published < warmup)
        first++;

    bool down = false;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        bool fails = strcmp(row->kind, "down") == 0 || strcmp(row->kind, "absent") == 0;
        if (row->node == node && (fails || row->time_s <= (double)first->published / SIM_S))
            down = fails;
    }
    return down;
}

static void the_gap_follows_from_the_stored_deliveries(void)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    for (uint32_t i = 0; i < lighter(100); i++) {
        int interval;
        g_autofree char *text = random_scenario(random, &interval);
        g_autoptr(Plan) plan = plan_text(text);
        g_autoptr(RunResult) result = run_plan(plan, i, true);
        g_autoptr(RunResult) threaded = run_plan_threads(plan, i, false, 2);

        SimTime warmup = plan->scenarios[0]->settings.warmup;
        SimTime longest = 0;
        for (NodeId v = 0; v < NODES; v++)
            if (!went_down(result, v, warmup))
                longest = MAX(longest, longest_wait(result, v, warmup, interval * SIM_MS));

        g_assert_null(threaded->one_thread);
        g_assert_cmpfloat(metric_value(result, GAP), ==, (double)longest / 1e6);
        g_assert_cmpfloat(metric_value(threaded, GAP), ==, (double)longest / 1e6);
    }
}

/* The pause rules out the uplinks without events, which must give the same result, also with a spammer. */
static void a_failure_after_the_end_changes_nothing(void)
{
#define SPAM \
    "[network]\nlatency = 25 ms\n" \
    "upload = 1 Mbit/s\njitter = uniform(0 ms, 20 ms)\nloss = 20 %\n[overlay]\nkind = complete\nnodes = 8\n" \
    "[protocol]\nkind = flood\n" STREAM "[failure s]\nkind = spammer\nfraction = 50 %\nrate = 20 /s\n"
    g_assert_cmpfloat(value_of(SPAM, "latency_mean_ms"), ==,
                      value_of(SPAM "[failure p]\nkind = pause\nfraction = 50 %\nat = 1 h\n", "latency_mean_ms"));
}

#define CASE(name) g_test_add_func("/gap/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_stall_is_a_gap_even_if_nothing_is_lost);
    CASE(an_open_wait_ends_at_the_last_publication);
    CASE(a_partition_is_a_gap_for_gossip_that_loses_nothing);
    CASE(only_a_failure_after_the_first_publication_gives_a_value);
    CASE(members_that_join_before_the_stream_count);
    CASE(immediate_deliveries_leave_no_gap);
    CASE(the_gap_follows_from_the_stored_deliveries);
    CASE(a_failure_after_the_end_changes_nothing);
    return g_test_run();
}
