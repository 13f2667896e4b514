/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Churn and arrivals: planned events, reported values and error messages. */
#include "fixture.h"
#include "published_data.h"

#define RING "kind = ring\nnodes = 10"

static void constant_periods_alternate(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = churn\nnodes = 3\nsession = 4 s\ndowntime = 3 s\nbegin = up\n"
                                                "at = 2 s");
    assert_events(result, "down 3 6, up 3 9, down 3 13, up 3 16, down 3 20");
    g_assert_cmpfloat(metric_value(result, "failure_f_session_mean_ms"), ==, 4000);
    g_assert_cmpfloat(metric_value(result, "failure_f_session_mean_ms_asked"), ==, 4000);
    g_assert_cmpfloat(metric_value(result, "failure_f_downtime_mean_ms"), ==, 3000);
    g_assert_cmpfloat(metric_value(result, "failure_f_downs"), ==, 3);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "failure_f_down_share"), 6. / 200, 1e-12);
}

static void nodes_down_at_the_start_join_later(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = churn\nnodes = 3\nsession = 4 s\ndowntime = 3 s\nbegin = down\n"
                                                "until = 5 s");
    assert_events(result, "absent 3 0, join 3 3");          /* no departure at 7 s, because 7 s is after `until` */
    g_assert_cmpfloat(metric_value(result, "failure_f_up_at_begin"), ==, 0);
    g_autoptr(RunResult) late = failing(RING, "kind = churn\nnodes = 3\nsession = 9 s\ndowntime = 3 s\nbegin = down\n"
                                              "at = 1 s");
    assert_events(late, "down 3 1, up 3 4, down 3 13, up 3 16");
}

static void sources_are_spared(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = churn\nsession = 1 s\ndowntime = 1 s\nbegin = down\n"
                                                "spare = source");
    g_assert_cmpuint(count_events(result, "absent"), ==, 9);
    g_assert_cmpfloat(metric_value(result, "publications_skipped"), ==, 0);
}

static void a_share_of_departures_is_graceful(void)
{
    g_autoptr(RunResult) result = failing("kind = ring\nnodes = 200",
                                          "kind = churn\nsession = exponential(5 s)\ndowntime = 5 s\ngraceful = 25 %");
    double leaves = count_events(result, "leave"), downs = count_events(result, "down");
    g_assert_cmpfloat(fabs(leaves / (leaves + downs) - 0.25), <, 4 * sqrt(0.25 * 0.75 / (leaves + downs)));
}

/* More nodes do not change the sessions of the first ones. */
static void each_node_has_its_own_random_stream(void)
{
    g_autoptr(RunResult) few = failing("kind = ring\nnodes = 10", "kind = churn\nsession = exponential(5 s)\n"
                                                                  "downtime = exponential(5 s)");
    g_autoptr(RunResult) many = failing("kind = ring\nnodes = 30", "kind = churn\nsession = exponential(5 s)\n"
                                                                   "downtime = exponential(5 s)");
    guint k = 0;
    for (guint i = 0; i < many->events->len; i++) {
        const EventRow *row = &g_array_index(many->events, EventRow, i),
            *same = &g_array_index(few->events, EventRow, k);
        if (row->node >= 10) continue;
        g_assert_cmpfloat(row->time_s, ==, same->time_s);
        g_assert_cmpuint(row->node, ==, same->node);
        k++;
    }
    g_assert_cmpuint(k, ==, few->events->len);
}

static void staged_arrivals_have_equal_intervals(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = arrivals\nrate = 0.2 /s\npattern = staged\nsession = 7 s\n"
                                                "begin = down\nnodes = 4");
    /* the arrivals at 10 s and 20 s are rejected, because the only node is up */
    assert_events(result, "absent 4 0, join 4 5, down 4 12, up 4 15");
    g_assert_cmpfloat(metric_value(result, "failure_f_refused"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "failure_f_arrivals_per_s"), ==, 0.2);
}

static void a_trace_is_replayed(void)
{
    g_autofree char *path = given_file("t.trace", "0 1 JOIN\n0 2 JOIN\n10 1 LEAVE\n14 1 JOIN\n16 2 LEAVE\n", -1);
    g_autofree char *failure = g_strdup_printf("kind = churn\ntrace = %s\nspeed = 2\nmapping = in-order\nat = 1 s",
                                               path);
    g_autoptr(RunResult) result = failing(RING, failure);
    assert_events(result, "down 0 6, up 0 8, down 1 9");
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_nodes"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_nodes_asked"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_departures"), ==, 2);
    g_autofree char *sampled = g_strdup_printf("kind = churn\ntrace = %s\norigin = 10 s\nwindow = 5 s", path);
    /* ten nodes follow two machines; each machine is used at least once */
    g_autoptr(RunResult) many = failing(RING, sampled);
    guint absent = count_events(many, "absent");
    g_assert_cmpuint(absent, >=, 1);
    g_assert_cmpuint(absent, <=, 9);
    g_assert_cmpuint(count_events(many, "join"), ==, absent);
    g_assert_cmpuint(count_events(many, "down"), ==, 0);
}

/* Of three machines, 3 and 5 are selected, and only 3 is up at first. */
static void a_trace_by_name_counts_the_selected_nodes(void)
{
    g_autofree char *path = given_file("t.csv", "time,node,event\n0,3,up\n0,5,down\n0,8,up\n4,5,up\n", -1);
    g_autofree char *failure = g_strdup_printf("kind = churn\ntrace = %s\nmapping = by-name\nnodes = 1..6", path);
    g_autoptr(RunResult) result = failing(RING, failure);
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_nodes"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "failure_f_up_at_begin"), ==, 0.5);
}

/* Every shared trace can be used.  An independent script computed the expected availability from the files. */
static void shared_traces_are_replayed(void)
{
    static const struct { const char *name, *rest; guint nodes; double downs, available, allowance; } rows[] = {
        { "fta-lanl/event_trace.tab", "speed = 1e8", 2504, NAN, 1 - 354833100 / (2504 * 20e8), 1e-9 },
        { "smartphone/peersim_session_100.txt", "speed = 30240", 2688, NAN, 0.2152761801594, 1e-9 },
        { "vod-actions/eurovision.actions", "speed = 1e6", 126, 136, 1.1413452381e-4, 1e-12 },
        { "vod-actions/kerrang.actions", "speed = 1e6", 137, 144, 2.396350365e-5, 1e-12 },
        { "simgrid-profiles/faulty_host.profile", "speed = 10", 1, 3, 0.9985, 1e-12 },
        { "simgrid-profiles/link3_state.profile", "speed = 10", 1, 3, 0.9965, 1e-12 },
        { "simgrid-profiles/jupiter_state.profile", "", 1, 1, 0.995, 1e-12 },
            { "simgrid-profiles/fafard_state.profile", "", 1, 1, 0.905, 1e-12 },
        { "oversim/dht.trace", "speed = 10", 4, 2, 0.798, 1e-12 },
        { "oversim/partition.trace", "speed = 20", 0, 0, 1, 1e-12 },
    };
    if (skipped_without_data()) return;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *path = g_build_filename(with_data(DATA "churn"), rows[i].name, NULL);
        g_autofree char *failure = g_strdup_printf("kind = churn\ntrace = %s\nmapping = in-order\n%s", path,
                                                   rows[i].rest);
        g_autofree char *overlay = g_strdup_printf("kind = ring\nnodes = %u", MAX(rows[i].nodes, 10));
        g_autoptr(RunResult) result = failing(overlay, failure);
        g_test_message("%s: %u events", rows[i].name, result->events->len);
        g_assert_cmpfloat(metric_value(result, "failure_f_trace_nodes"), ==, rows[i].nodes);
        if (!isnan(rows[i].downs))
            g_assert_cmpfloat(metric_value(result, "failure_f_trace_departures"), ==, rows[i].downs);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "available_mean"), rows[i].available, rows[i].allowance);
        if (i == 0) g_assert_cmpuint(result->events->len, ==, 32770);           /* of 30452 consecutive lines */
        if (i != 1) continue;
        g_assert_cmpfloat_with_epsilon(metric_value(result, "failure_f_down_share"),
                                       1 - metric_value(result, "available_mean"), 1e-9);
    }
}

static void errors_in_the_scenario(void)
{
    g_autofree char *path = given_file("t.trace", "0 1 JOIN\n1 1 LEVE\n", -1);
    g_autofree char *broken = g_strdup_printf("kind = churn\ntrace = %s", path);
    assert_fault(broken, "t.trace:2: unknown command 'LEVE'; did you mean 'LEAVE'?");
    g_autofree char *good = given_file("g.trace", "0 1 JOIN\n1 1 LEAVE\n", -1);
    g_autofree char *both = g_strdup_printf("kind = churn\ntrace = %s\nsession = 1 s", good);
    assert_fault(both, "session: conflicts with 'trace'");
    g_autofree char *over = g_strdup_printf("kind = churn\ntrace = %s\norigin = 2 s", good);
    assert_fault(over, "origin: '2 s' is after the end of the trace");
    g_autofree char *endless = given_file("endless.trace", "0 0\n0.5 1\nLOOPAFTER 0.5\n", -1);
    g_autofree char *fast = g_strdup_printf("kind = churn\ntrace = %s\nspeed = 1e9", endless);
    assert_fault(fast, "speed: at this speed, a node leaves or joins over 1000 times per second on average; "
                       "use 500 or less");
    assert_fault("kind = churn", "session times missing");
    assert_fault("kind = churn\nsession = 1 s", "'downtime' missing");
    assert_fault("kind = churn\ndowntime = 1 s", "'session' missing");
    assert_fault("kind = churn\nsession = 1 s\ndowntime = 1 s\nspeed = 2", "speed: only used with 'trace'");
    assert_fault("kind = churn\nsession = 0 s\ndowntime = 1 s", "session: the mean is 0");
    assert_fault("kind = churn\nsession = pareto(1 s, 1)\ndowntime = 1 s", "there is no steady state");
    assert_fault("kind = churn\nsession = 1 s\ndowntime = 0 s", "downtime: the mean is 0 or infinite");
    assert_fault("kind = churn\nsession = 1 s\ndowntime = 1 s\nat = 2 s\nuntil = 1 s",
                 "until: 1 s is not after 'at' (2 s)");
    assert_fault("kind = arrivals\nrate = 0 /s\nsession = 1 s", "the rate is 0");
    assert_fault("kind = arrivals\nrate = 1 /s\nsession = pareto(1 s, 0.5)", "there is no steady state");
    assert_fault("kind = arrivals\nrate = 1 /s\nsession = 1 s\nat = 2 s\nuntil = 1 s",
                 "until: 1 s is not after 'at' (2 s)");
}

#define CASE(name) g_test_add_func("/churn/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(constant_periods_alternate);
    CASE(nodes_down_at_the_start_join_later);
    CASE(sources_are_spared);
    CASE(a_share_of_departures_is_graceful);
    CASE(each_node_has_its_own_random_stream);
    CASE(staged_arrivals_have_equal_intervals);
    CASE(a_trace_is_replayed);
    CASE(a_trace_by_name_counts_the_selected_nodes);
    CASE(shared_traces_are_replayed);
    CASE(errors_in_the_scenario);
    int status = g_test_run();
    given_remove();
    return status;
}
