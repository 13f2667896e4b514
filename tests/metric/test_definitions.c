/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The definitions of the metrics: which members are expected, and what counts as delivery, latency and duplicate. */
#include "run_text.h"
#include "scenario/metrics.h"

/* A chain 0-1-2-3 with 10 ms per hop; node 0 publishes at 1 s, and all nodes flood. */
static RunResult *chain(const char *settings, const char *publish, const char *rest)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = 10 s\n%s\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 4\n"
        "[protocol]\nkind = flood\n[workload w]\nkind = publish\nstart = 1 s\n%s\n%s\n", settings, publish, rest);
    return run_text(text, 0);
}

#define CRASH(nodes, at) "[failure f" nodes "]\nkind = crash\nnodes = " nodes "\nat = " at "\n"
#define ONE "publications = 1"

static void assert_ratio(const RunResult *result, const char *name, double numerator, double denominator)
{
    const MetricRow *row = metric_row(result, name);
    g_assert_nonnull(row);
    g_test_message("%s: %g / %g", name, row->numerator, row->denominator);
    g_assert_cmpfloat(row->numerator, ==, numerator);
    g_assert_cmpfloat(row->denominator, ==, denominator);
}

/* delivery_ratio, its alias, delivery_ratio_stayed and delivery_ratio_all. */
static void assert_ratios(const RunResult *result, const double up[2], const double stayed[2], const double all[2])
{
    assert_ratio(result, "delivery_ratio", up[0], up[1]);
    assert_ratio(result, "delivery_ratio_stayed", stayed[0], stayed[1]);
    assert_ratio(result, "delivery_ratio_all", all[0], all[1]);
}

#define OF(numerator, denominator) (const double[]){ numerator, denominator }

static void a_node_that_is_down_at_publication_is_not_expected(void)
{
    g_autoptr(RunResult) result = chain("", ONE, CRASH("2", "500 ms"));
    assert_ratios(result, OF(1, 2), OF(1, 2), OF(1, 3));
    assert_ratio(result, "atomic_ratio", 0, 1);
    g_assert_cmpfloat(metric_value(result, "dropped_node_down"), ==, 1);
}

/* A later crash changes nothing, whether the node has received the publication (node 1) or not (node 3). */
static void expected_members_do_not_depend_on_deliveries(void)
{
    g_autoptr(RunResult) before = chain("", ONE, CRASH("3", "1025 ms"));
    assert_ratios(before, OF(2, 3), OF(2, 2), OF(2, 3));
    assert_ratio(before, "atomic_ratio", 1, 1);
    g_autoptr(RunResult) after = chain("", ONE, CRASH("1", "5 s"));
    assert_ratios(after, OF(3, 3), OF(2, 2), OF(3, 3));
    g_autoptr(RunResult) both = chain("", ONE, CRASH("1", "5 s") CRASH("3", "1025 ms"));
    assert_ratios(both, OF(2, 3), OF(1, 1), OF(2, 3));
}

/* The publication at 1 s reaches all members.  They crash before the deadline of the one at 3 s, and are down at 5 s. */
static void atomic_ratio_needs_a_member_that_stayed_up(void)
{
    g_autoptr(RunResult) result = chain("deadline = 1 s", "publications = 3\ninterval = 2 s",
                                        "[failure f]\nkind = crash\nnodes = 1..3\nat = 3500 ms\n");
    g_assert_cmpfloat(metric_value(result, "publications"), ==, 3);
    assert_ratio(result, "atomic_ratio", 1, 1);
}

/* Under churn without any losses, every member that is down when the message arrives is a miss of delivery_ratio, and
 * only of it. */
static void churn_does_not_improve_the_ratio(void)
{
    g_autoptr(RunResult) result = run_text("[scenario]\nduration = 100 s\ndeadline = 3 s\n[network]\nlatency = 2 s\n[overlay]\nkind = star\nnodes = 201\n"
        "[protocol]\nkind = unicast\n[workload w]\nkind = publish\npublications = 40\n"
        "[failure f]\nkind = churn\nsession = exponential(5 s)\ndowntime = exponential(5 s)\nspare = source\n", 0);
    const MetricRow *row = metric_row(result, "delivery_ratio");
    double expected = 0.5 + 0.5 * exp(-2 * 2 / 5.), error = sqrt(expected * (1 - expected) / row->denominator);     /* up again after 2 s */
    g_test_message("delivery ratio %g, expected %g", row->value, expected);
    g_assert_cmpfloat(fabs(row->value - expected), <, 4 * error);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio_stayed"), ==, 1);
}

static void a_failure_happens_before_a_message_at_the_same_time(void)
{
    g_autoptr(RunResult) result = chain("", ONE, CRASH("3", "1030 ms"));
    assert_ratio(result, "delivery_ratio", 2, 3);
    g_assert_cmpfloat(metric_value(result, "dropped_node_down"), ==, 1);
}

static void a_publication_of_a_source_that_is_down_is_missed(void)
{
    g_autoptr(RunResult) result = chain("", "publications = 2\ninterval = 2 s", CRASH("0", "500 ms") "recover-after = 1500 ms\n");
    assert_ratios(result, OF(3, 6), OF(3, 6), OF(3, 6));
    assert_ratio(result, "atomic_ratio", 1, 2);
    assert_ratio(result, "reach_99_share", 1, 2);
    g_assert_cmpfloat(metric_value(result, "publications"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "publications_skipped"), ==, 1);
    g_autoptr(RunResult) none = chain("", ONE, CRASH("0", "500 ms"));
    assert_ratios(none, OF(0, 3), OF(0, 3), OF(0, 3));
    g_assert_cmpfloat(metric_value(none, "publications_skipped"), ==, 1);
}

static void random_sources_can_be_up(void)
{
    static const char text[] = "[scenario]\nduration = 100 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = complete\nnodes = 20\n"
        "[protocol]\nkind = flood\n[workload w]\nkind = publish\nsource = %s\npublications = 200\ninterval = 500 ms\n"
        "[failure f]\nkind = churn\nsession = exponential(5 s)\ndowntime = exponential(5 s)\n";
    g_autofree char *any = g_strdup_printf(text, "random"), *up = g_strdup_printf(text, "random-up");
    g_autoptr(RunResult) redrawn = run_text(any, 0), result = run_text(up, 0);
    g_assert_cmpfloat(metric_value(redrawn, "publications_skipped"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "publications_skipped"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "publications"), ==, 200);
    bool used[20] = { false };
    for (guint i = 0; i < result->publications->len; i++) used[g_array_index(result->publications, PublicationRow, i).source] = true;
    for (int v = 0; v < 20; v++) g_assert_true(used[v]);
}

/* Node 2 is down from 1.005 to 6.005 s and pulls the publication afterwards. */
static void members_that_were_down_have_no_latency(void)
{
    g_autoptr(RunResult) result = run_text("[scenario]\nduration = 20 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = complete\nnodes = 3\n"
        "[protocol]\nkind = gossip\nmode = push-pull\nfanout = 2\ninfect = forever\nrounds = 15\ninterval = 1 s\n"
        "[workload w]\nkind = publish\nstart = 1 s\npublications = 1\n[failure f]\nkind = crash\nnodes = 2\nat = 1005 ms\nrecover-after = 5 s\n", 0);
    assert_ratio(result, "delivery_ratio", 2, 2);
    assert_ratio(result, "delivery_ratio_stayed", 1, 1);
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), <, 1100);
    g_assert_cmpfloat(metric_value(result, "caught_up"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "reach_50_ms"), <, 1100);
    g_assert_cmpfloat(metric_value(result, "reach_99_ms"), >=, 5005);  /* node 2 is an expected member */
}

/* In a chain no message is a duplicate. */
static void a_chain_has_no_duplicates(void)
{
    static const struct { const char *settings, *publish, *rest; } rows[] = {
        { "", "publications = 3", "" }, { "deadline = 15 ms", "publications = 3", "" },
        { "warmup = 2005 ms", "publications = 3", "" }, { "", "publications = 3\ngroup = g", "[group g]\nmembers = 3..3\n" },
        { "", "publications = 3\npackets = 4", "" },
        { "", "publications = 3", "[failure f]\nkind = crash\nnodes = 1\nat = 1500 ms\nrecover-after = 100 ms\n" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = chain(rows[i].settings, rows[i].publish, rows[i].rest);
        g_test_message("%s %s %s", rows[i].settings, rows[i].publish, rows[i].rest);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
        g_assert_cmpfloat(metric_value(result, "redundancy"), ==, 0);
    }
}

/* Messages to nodes that are down are no duplicates, and a restarted node needs the publication again. */
static void duplicates_depend_on_the_last_start(void)
{
    g_autoptr(RunResult) down = run_text("[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 4\n[protocol]\nkind = flood\n"
        "[workload w]\nkind = publish\npublications = 1\n[failure f]\nkind = crash\nnodes = 2\nat = 5 ms\n", 0);
    g_assert_cmpfloat(metric_value(down, "duplicates"), ==, 0);
    g_assert_cmpfloat(metric_value(down, "dropped_node_down"), ==, 2);
    /* Node 1 answers both copies from nodes 0 and 2 of a slow ring; it restarts in between. */
    static const char slow[] = "[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 3\n[protocol]\nkind = flood\n"
        "[workload w]\nkind = publish\npublications = 1\n%s";
    g_autofree char *same = g_strdup_printf(slow, ""), *restarted = g_strdup_printf(slow,
        "[failure f]\nkind = crash\nnodes = 1\nat = 12 ms\nrecover-after = 2 ms\n");
    g_autoptr(RunResult) two = run_text(same, 0), one = run_text(restarted, 0);
    g_assert_cmpfloat(metric_value(two, "duplicates"), ==, 2);
    g_assert_cmpfloat(metric_value(one, "duplicates"), ==, 2);          /* of node 2, and of node 0, to which node 1 forwards again */
    g_assert_cmpfloat(metric_value(one, "deliveries"), ==, 2);
}

static void a_late_copy_is_a_miss_with_a_latency(void)
{
    g_autoptr(RunResult) late = chain("deadline = 25 ms", ONE, "");
    assert_ratios(late, OF(2, 3), OF(2, 3), OF(2, 3));
    g_assert_cmpfloat(metric_value(late, "latency_max_ms"), ==, 30);
    g_autoptr(RunResult) just = chain("deadline = 30 ms", ONE, "");
    assert_ratio(just, "delivery_ratio", 3, 3);
    g_autoptr(RunResult) after = chain("deadline = 25 ms", ONE, CRASH("3", "2 s"));
    assert_ratios(after, OF(2, 3), OF(2, 3), OF(2, 3));                        /* node 3 was up until the deadline */
    g_autoptr(RunResult) before = chain("deadline = 25 ms", ONE, CRASH("3", "1020 ms"));
    assert_ratios(before, OF(2, 3), OF(2, 2), OF(2, 3));
}

static void nodes_outside_the_group_forward(void)
{
    g_autoptr(RunResult) result = chain("", ONE "\ngroup = g", "[group g]\nmembers = 3..3\n");
    assert_ratios(result, OF(1, 1), OF(1, 1), OF(1, 1));
    g_assert_cmpfloat(metric_value(result, "hops_mean"), ==, 3);
    g_assert_cmpfloat(metric_value(result, "latency_mean_ms"), ==, 30);
}

/* Only metrics of deliveries and costs exist per group, workload and class of nodes. */
static void metrics_of_parts_can_be_named(void)
{
    g_assert_cmpstr(metric_find("delivery_ratio[group.few]")->name, ==, "delivery_ratio");
    g_assert_cmpstr(metric_find("latency_p99_ms[workload.w]")->name, ==, "latency_p99_ms");
    g_assert_cmpstr(metric_find("bytes[class.home]")->name, ==, "bytes");
    g_assert_null(metric_find("delivery_ratio[few]"));
    g_assert_null(metric_find("available_mean[group.few]"));
}

static void the_warmup_is_not_counted(void)
{
    g_autoptr(RunResult) result = chain("warmup = 2 s", "publications = 3\ninterval = 1 s", "");
    assert_ratio(result, "delivery_ratio", 6, 6);
    g_assert_cmpfloat(metric_value(result, "publications"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "messages"), ==, 6);
    g_assert_cmpfloat(metric_value(result, "load_max"), ==, 2);
}

static void availability_is_a_mean_until_the_end(void)
{
    g_autoptr(RunResult) result = chain("", ONE, CRASH("3", "5 s"));
    g_assert_cmpfloat_with_epsilon(metric_value(result, "available_mean"), 0.875, 1e-12);
}

static void a_node_with_two_failures_restarts_after_the_last(void)
{
    g_autoptr(RunResult) result = chain("", ONE,
        CRASH("3", "2 s") "recover-after = 4 s\n[failure g]\nkind = crash\nnodes = 3\nat = 3 s\nrecover-after = 5 s\n");
    g_assert_cmpfloat_with_epsilon(metric_value(result, "available_mean"), 1 - 0.6 / 4, 1e-12);   /* down from 2 s to 8 s */
}

static void reach_counts_expected_members_only(void)
{
    g_autoptr(RunResult) result = chain("", ONE, CRASH("3", "500 ms"));
    g_assert_cmpfloat(metric_value(result, "reach_50_ms"), ==, 10);
    g_assert_cmpfloat(metric_value(result, "reach_99_ms"), ==, 20);
    assert_ratio(result, "reach_99_share", 1, 1);
    g_autoptr(RunResult) cut = chain("", ONE, CRASH("2", "500 ms"));
    g_assert_cmpfloat(metric_value(cut, "reach_50_ms"), ==, 10);
    g_assert_true(isnan(metric_value(cut, "reach_99_ms")));
}

static void jitter_keeps_the_order_of_messages_by_default(void)
{
    const char *base = "[scenario]\nduration = 30 s\n[network]\nlatency = 10 ms\njitter = uniform(0 ms, 50 ms)\nreorder = %s\n"
                       "[overlay]\nkind = chain\nnodes = 10\n[protocol]\nkind = flood\n"
                       "[workload w]\nkind = publish\npublications = 1000\ninterval = 5 ms\n";
    for (int reorder = 0; reorder < 2; reorder++) {
        g_autofree char *text = g_strdup_printf(base, reorder ? "yes" : "no");
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        if (reorder) g_assert_cmpfloat(metric_value(result, "out_of_order_ratio"), >, 0.3);
        else g_assert_cmpfloat(metric_value(result, "out_of_order_ratio"), ==, 0);
    }
}

/* On a ring of three, the first publication takes the slow link 0-2, because 0-1 is cut.  The second, 50 ms later,
 * overtakes it at both nodes. */
static void overtaken_deliveries_are_out_of_order(void)
{
    g_autoptr(RunResult) result = run_text("[scenario]\nduration = 3 s\n[network]\nlatency = 10 ms\n"
        "[link 0-2]\nlatency = 100 ms\n[overlay]\nkind = ring\nnodes = 3\n[protocol]\nkind = flood\n"
        "[workload w]\nkind = publish\nstart = 1 s\npublications = 2\ninterval = 50 ms\n"
        "[failure f]\nkind = link-cut\nlinks = 0-1\nuntil = 1020 ms\n", 0);
    assert_ratio(result, "out_of_order_ratio", 2, 4);
}

static void without_expected_members_there_is_no_ratio(void)
{
    g_autoptr(RunResult) result = chain("", ONE, CRASH("1..3", "0 s"));
    g_assert_null(metric_row(result, "delivery_ratio"));
    assert_ratio(result, "delivery_ratio_all", 0, 3);
}

#define CASE(name) g_test_add_func("/definitions/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_node_that_is_down_at_publication_is_not_expected);
    CASE(expected_members_do_not_depend_on_deliveries);
    CASE(atomic_ratio_needs_a_member_that_stayed_up);
    CASE(churn_does_not_improve_the_ratio);
    CASE(a_failure_happens_before_a_message_at_the_same_time);
    CASE(a_publication_of_a_source_that_is_down_is_missed);
    CASE(random_sources_can_be_up);
    CASE(members_that_were_down_have_no_latency);
    CASE(a_chain_has_no_duplicates);
    CASE(duplicates_depend_on_the_last_start);
    CASE(a_late_copy_is_a_miss_with_a_latency);
    CASE(nodes_outside_the_group_forward);
    CASE(metrics_of_parts_can_be_named);
    CASE(the_warmup_is_not_counted);
    CASE(availability_is_a_mean_until_the_end);
    CASE(a_node_with_two_failures_restarts_after_the_last);
    CASE(reach_counts_expected_members_only);
    CASE(jitter_keeps_the_order_of_messages_by_default);
    CASE(overtaken_deliveries_are_out_of_order);
    CASE(without_expected_members_there_is_no_ratio);
    return g_test_run();
}
