/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The headline of calls and messages, and the reasons why a metric has no value. */
#include "report/stored/work.h"

#include "report/invented.h"
#include "report/stored/unmeasured.h"

#define COMPLETED WORK_COMPLETED ": 3/4 5/8;"
#define RECEIVED WORK_RECEIVED ": 1/2;"

static void the_headline_has_what_all_rows_measure(void)
{
    static const struct {
        const char *results, *metrics;
    } rows[] = {
        { "messages: 1", NULL },
        { COMPLETED WORK_RATE ": 1", WORK_COMPLETED " " WORK_RATE " " WORK_TIME },
        { COMPLETED RECEIVED, WORK_COMPLETED " " WORK_TIME },
        { RECEIVED, WORK_RECEIVED " " WORK_TIME_FROM_DUE },
        { COMPLETED "row b;" RECEIVED, WORK_COMPLETED " " WORK_RECEIVED " " WORK_TIME_FROM_DUE },
        { COMPLETED WORK_TIME ": 1; row b;" RECEIVED, WORK_COMPLETED " " WORK_TIME },
        { WORK_TIME_FROM_DUE ": 1;" WORK_TIME ": 1;" RECEIVED, WORK_RECEIVED " " WORK_TIME_FROM_DUE },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        g_autofree char *found = work_is_measured(samples) ? g_strjoinv(" ", (char **)work_metrics(samples)) : NULL;
        g_assert_cmpstr(found, ==, row->metrics);
        g_assert_false(work_lacks_ratio(samples, 0, 0, work_metrics(samples)[0]));
    }
}

static void counts_are_means_over_the_runs(void)
{
    g_autoptr(Samples) samples =
        invent_last_row(COMPLETED "received_ratio[p]: 1/2; work_completed: 3 5; completed_per_s: 1.5 0.5");
    g_autofree char *counts = work_counts(samples, 1, 1, WORK_COMPLETED);
    g_assert_cmpstr(counts, ==, "4 of 6");
    g_assert_cmpfloat(work_planned(samples, 1, 1, NULL), ==, 6);
    g_assert_cmpfloat(work_planned(samples, 1, 1, "p"), ==, 2);
    g_assert_cmpfloat(work_active_time(samples, 1, 1, NULL), ==, 4);

    g_assert_null(work_counts(samples, 0, 0, WORK_COMPLETED));
    g_assert_true(work_lacks_ratio(samples, 0, 0, WORK_TIME));
    g_assert_false(work_lacks_ratio(samples, 0, 0, "messages"));
}

static void plans_differ_in_their_denominators(void)
{
    static const struct {
        const char *results;
        bool differ;
    } rows[] = {
        { COMPLETED "row b; completed_ratio: 1/6; row c; messages: 1", false },
        { COMPLETED "row b; completed_ratio: 4/7", true },
        { "received_ratio[p]: 1/2; row b; received_ratio[p]: 1/3", true },
        { "delivery_ratio: 1/2; row b; delivery_ratio: 1/3", false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        g_assert_cmpint(work_plans_differ(samples, samples_metric(samples, 0)), ==, row->differ);
    }
}

/* Ten items at four per second take 2.5 s. */
static void a_rate_ends_with_its_last_full_step(void)
{
    static const struct {
        const char *rates;
        double last;
    } rows[] = { { "4 4 2 0", 2 }, { "0 4 4 2 0", 3 }, { "2 2 6 0", 3 }, { "4 4 2", INFINITY } };
    EACH_ROW (row, rows) {
        g_autofree char *results =
            g_strconcat("work_completed: 10; completed_per_s: 4; series completed_per_s: ", row->rates, NULL);
        g_autoptr(Samples) samples = invent(results);
        g_assert_cmpfloat(work_last_step(samples, 1, WORK_RATE), ==, row->last);
    }
}

#define PUBLISHES "[workload w]; kind = publish; [protocol]; kind = flood;"

static void a_missing_metric_has_its_first_cause(void)
{
    static const struct {
        const char *metric, *scenario, *version, *words;
    } rows[] = {
        { "rpc_planned", PUBLISHES, "1.4.0", "not used" },
        { "rpc_planned", "[rpc r]; [rpc-client c];", "1.4.0", "explain rpc_planned" },
        { "grafts", PUBLISHES, "1.4.0", "plumtree" },
        { "grafts", "", "1.4.0", "plumtree" },
        { "grafts", PUBLISHES "[variant a]; protocol.kind = plumtree; [variant b];", "1.4.0", "explain grafts" },
        { "latency_p99_ms", "[network];", "1.4.0", "kind = publish" },
        { "latency_p99_ms[w]", PUBLISHES, "1.4.0", "nothing to count" },
        { "interruption_ms", PUBLISHES, "1.3.0", "new in Banyan 1.4" },
        { "interruption_ms", PUBLISHES, "1.4.0", "failure" },
        { "interruption_ms", "", "1.10.0", "failure" },
    };
    EACH_ROW (row, rows) {
        g_autofree char *results = g_strconcat(row->scenario, "messages: 1; row b; messages: 1", NULL);
        g_autoptr(Samples) samples = invent(results);
        invent_sql(&(Invention){ .db = samples->db }, "INSERT INTO meta VALUES ('version', %Q)", row->version);

        g_autofree char *message = unmeasured_message(samples, row->metric);
        g_test_message("%s", message);
        g_assert_nonnull(strstr(message, row->words));
    }
}

#define CASE(name) g_test_add_func("/work/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_headline_has_what_all_rows_measure);
    CASE(counts_are_means_over_the_runs);
    CASE(plans_differ_in_their_denominators);
    CASE(a_rate_ends_with_its_last_full_step);
    CASE(a_missing_metric_has_its_first_cause);
    return g_test_run();
}
