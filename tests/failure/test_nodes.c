/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failures of nodes: attacks, correlated failures, misbehaving nodes. */
#include "fixture.h"

#define RING "kind = ring\nnodes = 10"
#define KARY "kind = kary-tree\narity = 2\nnodes = 15"

static void an_attack_crashes_the_root_first(void)
{
    g_autoptr(RunResult) result = failing(KARY, "kind = attack\nby = root\ncount = 3\nat = 2 s\nevery = 1 s\n"
                                                "recover-after = 9 s\nspare = none");
    g_autofree char *events = events_text(result);
    g_assert_true(g_str_has_prefix(events, "down 0 2, down "));
    g_assert_nonnull(strstr(events, "down 1 "));
    g_assert_nonnull(strstr(events, "down 2 "));
    g_assert_nonnull(strstr(events, "up 0 11"));
    g_autoptr(RunResult) all = failing("kind = chain\nnodes = 6", "kind = attack\nby = root\ncount = 6\nat = 1 s\n"
                                                                  "every = 1 s\nspare = none");
    assert_events(all, "down 0 1, down 1 2, down 2 3, down 3 4, down 4 5, down 5 6");
    /* 2 of 14 */
    g_autoptr(RunResult) spared = failing(KARY, "kind = attack\nby = root\nfraction = 14 %\nspare = source");
    g_assert_cmpuint(count_events(spared, "down"), ==, 2);
    g_assert_cmpfloat(metric_value(spared, "deliveries"), ==, 0);
    g_assert_cmpfloat_with_epsilon(metric_value(spared, "failure_f_fallen"), 1. / 7, 1e-12);
    g_assert_cmpfloat(metric_value(spared, "failure_f_fallen_asked"), ==, 0.14);
}

/* The members 4 to 9 form a ring.  The first of them is the root, so all others are below it. */
static void without_a_fixed_source_the_tree_starts_inside_the_overlay(void)
{
    g_autoptr(RunResult) result =
        run_text("[network]\nlatency = 10 ms\n[overlay]\n" RING "\n[protocol]\nkind = flood\n"
                 "[group g]\nmembers = 4..9\noverlay = members\n"
                 "[workload w]\nkind = publish\ngroup = g\nsource = random-up\n"
                 "[failure f]\nkind = region\nbelow = 4\nat = 1 s\n",
                 0);

    assert_events(result, "down 4 1, down 5 1, down 6 1, down 7 1, down 8 1, down 9 1");
}

static void an_attack_by_degree_or_betweenness(void)
{
    /* two stars with centers 0 and 10, connected by node 20, which is on all paths between them */
    GString *edges = g_string_new(NULL);
    for (int i = 1; i < 10; i++) g_string_append_printf(edges, "0 %d\n10 %d\n", i, 10 + i);
    g_string_append(edges, "0 20\n10 20\n");
    g_autofree char *path = given_file("stars.edgelist", edges->str, -1);
    g_string_free(edges, TRUE);
    g_autofree char *overlay = g_strdup_printf("kind = file\nformat = edgelist\npath = %s", path);
    g_autoptr(RunResult) degree = failing(overlay, "kind = attack\ncount = 2\nat = 1 s\nspare = none");
    g_autofree char *events = events_text(degree);
    g_assert_cmpstr(events, ==, "down 0 1, down 10 1");
    g_autoptr(RunResult) between = failing(overlay, "kind = attack\nby = betweenness\ncount = 3\nat = 1 s\nspare = none");
    g_autofree char *three = events_text(between);
    g_assert_cmpstr(three, ==, "down 0 1, down 10 1, down 20 1");
}

/* After the crash of node 0 its neighbors have fewer links left, so node 4 is next. */
static void an_adaptive_attack_recomputes_degrees(void)
{
    g_autofree char *path = given_file("a.edgelist", "0 1\n0 2\n0 3\n1 2\n1 3\n4 5\n4 6\n", -1);
    g_autofree char *overlay = g_strdup_printf("kind = file\nformat = edgelist\npath = %s\ndisconnected = keep", path);
    g_autoptr(RunResult) plain = failing(overlay, "kind = attack\ncount = 2\nat = 1 s\nspare = none");
    assert_events(plain, "down 0 1, down 1 1");
    g_autoptr(RunResult) adaptive = failing(overlay, "kind = attack\nadaptive = yes\ncount = 3\nat = 1 s\nevery = 1 s\n"
                                                     "spare = none");
    g_autofree char *events = events_text(adaptive);
    g_assert_nonnull(strstr(events, "down 4 "));            /* it still has 2 links */
    assert_fault("kind = attack", "number of nodes missing; set 'fraction' or 'count'");
    assert_fault("kind = attack\ncount = 1\nadaptive = yes\nby = root", "adaptive: only supported if 'by' is degree");
}

/* The failure rate is 1/interval for every share of common failures. */
static void shocks_do_not_change_the_failure_rate(void)
{
    static const double common[] = { 0, 0.3, 1 };
    for (size_t i = 0; i < G_N_ELEMENTS(common); i++) {
        g_autofree char *failure = g_strdup_printf("kind = correlated\ninterval = 50 s\ncommon = %g\nhit = 50 %%\n"
                                                   "groups = 20\ndowntime = 1 s", common[i]);
        g_autofree char *text = failing_text("kind = ring\nnodes = 400", failure);
        g_autoptr(Plan) plan = plan_text(text);
        double crashes = 0, squares = 0, common_crashes = 0;
        enum { RUNS = 60 };
        for (uint32_t r = 0; r < RUNS; r++) {
            g_autoptr(RunResult) result = run_plan(plan, r, false);
            double n = count_events(result, "down");
            double share = metric_value(result, "failure_f_common");
            crashes += n, squares += n * n, common_crashes += n * (isnan(share) ? 0 : share);
        }
        double mean = crashes / RUNS, error = sqrt((squares / RUNS - mean * mean) / RUNS);
        g_test_message("common %g: %g failures per run, standard error %g; share %g", common[i], mean, error,
                       common_crashes / crashes);
        g_assert_cmpfloat(fabs(mean - 160), <, 4 * error + 1e-9);
        if (common[i] == 0 || common[i] == 1) g_assert_cmpfloat(common_crashes / crashes, ==, common[i]);
        else g_assert_cmpfloat(fabs(common_crashes / crashes - common[i]), <, 0.06);
    }
    assert_fault("kind = correlated\ninterval = 1 s\ndowntime = 1 s\nhit = 0", "hit: value is 0, so no node fails");
}

static void shocks_reach_all_nodes_if_there_are_more_groups_than_nodes(void)
{
    g_autoptr(RunResult) result = failing("kind = ring\nnodes = 10", "kind = correlated\ninterval = 1 s\n"
                                          "common = 100 %\ngroups = 20\ndowntime = 1 ms");
    g_autofree char *events = events_text(result);
    g_assert_nonnull(strstr(events, "down 9 "));
}

static void very_long_intervals_of_a_workload_do_not_overflow(void)
{
    g_autoptr(RunResult) result = failing("kind = ring\nnodes = 10", "kind = crash\ncount = 0\n[workload rare]\n"
                                          "kind = publish\ninterval = uniform(1000000 h, 1100000 h)");
    g_assert_cmpfloat(metric_value(result, "publications_unmade"), ==, 9);
}

/* Packets of communication models are no load of the overlay, sent or not. */
static void mute_nodes_send_no_packets(void)
{
    g_autoptr(RunResult) result = run_text("[scenario]\nduration = 20 s\n[network]\nlatency = 5 ms\n[overlay]\nkind = ring\n"
        "nodes = 6\n[process server]\nnode = 0\n[process client]\nnode = 3\n[rpc print]\nserver = server\n"
        "[rpc-client c]\nprocesses = client\nrpc = print\narrivals = 1 s\ncalls = 5\n"
        "[failure f]\nkind = mute\nnodes = 3\nkeeps = all\nat = 3 s\n", 0);
    g_assert_cmpfloat(metric_value(result, "packets_lost"), >, 0);
    g_assert_cmpfloat(metric_value(result, "load_max"), ==, 0);
}

static void mute_nodes_receive_but_never_forward(void)
{
    g_autoptr(RunResult) result = failing("kind = chain\nnodes = 4", "kind = mute\nnodes = 2\nat = 9500 ms\n"
                                                                     "until = 14500 ms");
    assert_events(result, "mute 2 9.5, normal 2 14.5");
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 20 * 3 - 5);
    g_assert_cmpfloat(metric_value(result, "dropped_withheld"), ==, 5);
    /* messages that are not sent are no load and no cost */
    g_assert_cmpfloat(metric_value(result, "load_mean"), ==, (20 * 3 - 5) / 4.);
    g_assert_cmpfloat(metric_value(result, "messages"), ==, 20 * 3 - 5);
    g_assert_cmpfloat(metric_value(result, "bytes[workload.w]"), ==, (20 * 3 - 5) * 1000);
    g_assert_cmpfloat(metric_value(result, "messages_per_delivery"), ==, 1);
    g_autoptr(RunResult) own = failing("kind = chain\nnodes = 4", "kind = mute\nnodes = 0");
    /* it still sends its own publications */
    g_assert_cmpfloat(metric_value(own, "deliveries"), ==, 60);
    g_autoptr(RunResult) all = failing("kind = chain\nnodes = 4", "kind = mute\nnodes = 0\nkeeps = all");
    g_assert_cmpfloat(metric_value(all, "deliveries"), ==, 0);
    assert_fault("kind = mute", "no nodes selected; set one of: nodes, fraction, count");
}

static void free_riders_forward_a_share(void)
{
    g_autoptr(RunResult) none = failing("kind = chain\nnodes = 3", "kind = free-rider\nnodes = 1");
    g_assert_cmpfloat(metric_value(none, "deliveries"), ==, 20);
    g_autofree char *text = failing_text("kind = star\nnodes = 401", "kind = free-rider\nnodes = 0\nforwards = 25 %");
    g_autoptr(GString) far = g_string_new(text);
    g_string_replace(far, "publications = 20", "publications = 20\nsource = 1", 0);
    g_autoptr(RunResult) some = run_text(far->str, 0);
    double share = (metric_value(some, "deliveries") - 20) / (20 * 399);
    g_assert_cmpfloat(fabs(share - 0.25), <, 4 * sqrt(0.25 * 0.75 / (20 * 399)));
}

static void delayers_delay_forwarded_messages(void)
{
    g_autoptr(RunResult) result = failing("kind = chain\nnodes = 3", "kind = delayer\nnodes = 0..1\ndelay = 100 ms");
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_max_ms"), 120, 1e-9);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_mean_ms"), 65, 1e-9);
    assert_fault("kind = delayer\nnodes = 1", "'delay' is missing");
}

static void spammers_send_spam(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = spammer\ncount = 5\nrate = 50 /s\nsize = 100 B\nuntil = 10 s");
    double spam = metric_value(result, "control_messages");
    g_assert_cmpfloat(fabs(spam - 2500), <, 4 * 50);
    g_assert_cmpfloat(metric_value(result, "control_bytes"), ==, 100 * spam);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpuint(count_events(result, "spam"), ==, 5);
    assert_fault("kind = spammer\ncount = 1\nrate = 0 /s", "rate: the rate is 0");
}

static void drawn_and_specified_values_are_reported(void)
{
    g_autoptr(RunResult) share = failing(RING, "kind = crash\nfraction = 25 %\nspare = source");
    g_assert_cmpfloat(metric_value(share, "failure_f_crashed_share"), ==, 2. / 9);
    g_assert_cmpfloat(metric_value(share, "failure_f_crashed_share_asked"), ==, 0.25);
    g_autoptr(RunResult) count = failing(RING, "kind = crash\ncount = 12");
    g_assert_cmpfloat(metric_value(count, "failure_f_crashed"), ==, 10);
    g_assert_cmpfloat(metric_value(count, "failure_f_crashed_asked"), ==, 12);
    g_autoptr(RunResult) named = failing(RING, "kind = crash\nnodes = 0..3\nspare = source");
    g_assert_cmpfloat(metric_value(named, "failure_f_crashed"), ==, 3);
    g_assert_null(metric_row(named, "failure_f_crashed_asked"));
    g_autoptr(RunResult) cut = failing(RING, "kind = link-cut\nfraction = 25 %");
    g_assert_cmpfloat(metric_value(cut, "failure_f_cut_share"), ==, 0.3);
    g_assert_cmpfloat(metric_value(cut, "failure_f_cut_share_asked"), ==, 0.25);
}

#define CASE(name) g_test_add_func("/nodes/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(an_attack_crashes_the_root_first);
    CASE(without_a_fixed_source_the_tree_starts_inside_the_overlay);
    CASE(an_attack_by_degree_or_betweenness);
    CASE(an_adaptive_attack_recomputes_degrees);
    CASE(shocks_do_not_change_the_failure_rate);
    CASE(shocks_reach_all_nodes_if_there_are_more_groups_than_nodes);
    CASE(very_long_intervals_of_a_workload_do_not_overflow);
    CASE(mute_nodes_receive_but_never_forward);
    CASE(mute_nodes_send_no_packets);
    CASE(free_riders_forward_a_share);
    CASE(delayers_delay_forwarded_messages);
    CASE(spammers_send_spam);
    CASE(drawn_and_specified_values_are_reported);
    int status = g_test_run();
    given_remove();
    return status;
}
