/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Times in stored results: which are lower bounds, the interval of the interruption, and the shares within a limit. */
#include "report/described.h"
#include "report/stored/final_losses.h"
#include "report/stored/interruption_interval.h"
#include "report/stored/latencies.h"

static const RowId last_row = { 1, 1 };

#define LOSSES(runs, losses, errors) \
    "interruption_ms: 5*" #runs "; interruption_final_loss: " losses "; interruption_final_error: " errors

static void a_final_loss_must_exceed_its_error(void)
{
    static const struct {
        const char *results;
        bool persists;
    } rows[] = {
        { "messages: 1", false },
        { LOSSES(1, "0.01", "0"), false },
        { LOSSES(4, "0.011 0*3", "0*4"), true },
        { LOSSES(2, "0.1 -0.1", "0*2"), false },
        { LOSSES(4, "0.15*4", "0.2 0*3") "; interruption_open: 1*4", false }, /* three standard errors */
        { LOSSES(4, "0.151*4", "0.2 0*3"), true },
        { LOSSES(16, "0.1*16", "0.1*16"), false }, /* the error of one run */
        { LOSSES(16, "0.101*16", "0.1*16"), true },
        { LOSSES(2, "0 -", "0 0") "; interruption_open: 0 1", true },
        { LOSSES(2, "0 0", "0 -") "; interruption_open: 0 1", true },
        { LOSSES(2, "0.5 -", "0 -") "; interruption_open: 0 0", false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_assert_cmpint(final_losses_persist(final_losses_of_row(samples, last_row)), ==, row->persists);
    }
}

#define ENDED_EARLY "; remark(topic) VALUES ('end')"

static void the_end_of_a_run_cuts_times_off(void)
{
    static const struct {
        const char *metric, *results;
        Bound bound;
    } rows[] = {
        { "completion_mean_ms", "completion_growing: 0.5", BOUND_NONE },
        { "completion_mean_ms[c]", "completion_growing: 0; completion_growing[c]: 0.6", BOUND_BACKLOG },
        { "latency_p99_ms", "completion_growing: 1", BOUND_NONE },
        { "latency_p99_ms[w]", "delivery_ratio: 1; delivery_ratio[w]: 0.999" ENDED_EARLY, BOUND_PENDING },
        { "latency_p99_ms", "delivery_ratio: 1" ENDED_EARLY, BOUND_NONE },
        { "hops_mean", "delivery_ratio: 0.5" ENDED_EARLY, BOUND_NONE },
        { "outage_ms", "recovered_share: 0.9", BOUND_UNENDED },
        { "outage_ms", "recovered_share: 1", BOUND_NONE },
        { "recovery_ms", "recovered_share: 0.5" ENDED_EARLY, BOUND_NONE },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_assert_cmpint(row_bound(samples, last_row, row->metric), ==, row->bound);
    }
}

static void a_period_can_lack_its_end(void)
{
    static const struct {
        const char *metric, *results;
        bool holds;
    } rows[] = {
        { "recovery_ms", "recovered_share: 0.9", true },     { "recovery_ms", "recovered_share: 1", false },
        { "interruption_ms", "interruption_open: 1", true }, { "interruption_ms", "interruption_open: 0", false },
        { "latency_p99_ms", "delivery_ratio: 0.5", false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        RunsOfRow run = { samples, last_row, 0 };
        g_assert_cmpint(time_lacks_end(row->metric, run), ==, row->holds);
    }
}

/* Eleven publications are due, one every 2 s, and four of them during the failure. */
#define STREAM \
    "publications: 8*3; publications_skipped: 3*3;" \
    "run_facts(first_due_s, last_due_s, has_failure, publications_due_during) VALUES (5, 25, 1, 4);"
#define SPARED STREAM "UPDATE run_facts SET publications_due_during = 0; [failure f]; kind = crash; probability = 1 %;"

static void a_lower_ratio_costs_its_share_of_the_failure(void)
{
    static const struct {
        const char *results;
        double low, cost_ms;
    } rows[] = {
        { STREAM, 0.8, 800 },
        { STREAM, NAN, 0 },
        { STREAM "UPDATE run_facts SET publications_due_during = 0 WHERE run > 200", 0.8, 800 },
        { STREAM "UPDATE run_facts SET publications_due_during = 0, has_failure = 0 WHERE run > 200", 0.8, 800 },
        { STREAM "UPDATE run_facts SET publications_due_during = 0", 0.8, 0 },
        { SPARED "risk(cut_off, tries) VALUES (0, 0)", 0.8, 2200 },
        { SPARED "risk(cut_off, tries) VALUES (0, 0); failure_f_downs: 0*3", 0.8, 2200 },
        { SPARED "risk(cut_off, tries) VALUES (0, 0); failure_f_downs: 1*3", 0.8, 0 },
        { SPARED "risk(tries) VALUES (1)", 0.8, 0 },
        { SPARED "risk(cut_off, tries, source_loss) VALUES (0, 0, 0)", 0.8, 0 },
        { SPARED "risk(cut_off, tries, source_loss) VALUES (0, 0, 0.1)", 0.8, 0 },
        { STREAM "UPDATE metric SET value = (name = 'publications')", 0.8, 0 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        Estimate ratio = { .value = 0.9, .low = row->low };
        g_assert_cmpfloat_with_epsilon(interruption_unseen_cost(samples, last_row, ratio), row->cost_ms, 1e-6);
    }
}

static void passing_damage_is_at_most_twice_the_worst_run(void)
{
    static const struct {
        Estimate mean;
        double cost, high;
    } rows[] = {
        { { .value = 10, .high = 12, .most = 15 }, 1, 12 },
        { { .value = 10, .high = 12, .most = 15 }, 7, 17 },
        { { .value = 10, .high = 12, .most = 15 }, 90, 30 },
        { { .value = 10, .high = 40, .most = 15 }, 90, 40 },
        { { .value = 10, .high = 12, .most = 15, .cut = true }, 90, 100 },
        { { .value = 0 }, 90, 90 },
    };
    EACH_ROW (row, rows)
        g_assert_cmpfloat(interruption_interval(row->mean, row->cost).high, ==, row->high);
}

#define WHOLE "delivery_ratio"
#define WORST "delivery_ratio_worst"
#define BOTH "; histogram latency: 0 20 30; histogram latency_worst: 20 30 30"

static void shares_count_the_latencies_up_to_the_limit(void)
{
    static const struct {
        const char *results; /* they begin with the ratio */
        double share;        /* of the last run, within 20 ns; NaN: not stored */
        SimTime median;
    } rows[] = {
        { WHOLE ": 3/4" BOTH, 0.5, 20 },
        { WORST ": 3/4; " WHOLE
                ": 4/5; histogram latency: 0 20 30 30; histogram window_curve: 20 30 30 4611686018427387904",
          0.25, 30 },
        { WORST ": 3/4; " WHOLE ": 3/4; histogram latency: 0 20 30", 0.5, 20 },
        { WHOLE ": 4/4" BOTH, 0.5, 20 },
        { WHOLE ": 1/4" BOTH, 0.25, 20 },
        { WHOLE ": 0.5" BOTH, NAN, 0 },
        { WHOLE ": 3/4 3/4" BOTH, NAN, 0 },
        { WHOLE ": 0/4", 0, SIM_NEVER },
        { WHOLE ": -", NAN, 0 },
        { WHOLE ": 3/3 - 2/5; histogram latency: 7*3 | 1*9 | 20 21", 0.2, 7 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_autofree char *ratio = g_strndup(row->results, strcspn(row->results, ":"));
        g_assert_cmpint(latencies_are_stored(samples, ratio), ==, !isnan(row->share));
        if (isnan(row->share))
            continue;

        g_autoptr(GArray) runs = latencies_within(samples, ratio, last_row, 20);
        g_assert_cmpfloat(g_array_index(runs, Sample, runs->len - 1).value, ==, row->share);
        g_assert_cmpint(latencies_quantile(samples, ratio, last_row, 0.5), ==, row->median);
    }
}

static void earlier_catch_ups_have_other_times(void)
{
    static const struct {
        const char *results;
        bool are_old;
    } rows[] = {
        { "catch_up_mean_ms: 2" META("version", "2.0.0"), true },
        { "catch_up_mean_ms: 2" META("version", "2.1.0"), false },
        { "caught_up: 0" META("version", "2.0.0"), false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_assert_cmpint(catch_ups_have_old_times(samples), ==, row->are_old);
    }
}

#define CASE(name) g_test_add_func("/times/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_final_loss_must_exceed_its_error);
    CASE(the_end_of_a_run_cuts_times_off);
    CASE(a_period_can_lack_its_end);
    CASE(a_lower_ratio_costs_its_share_of_the_failure);
    CASE(passing_damage_is_at_most_twice_the_worst_run);
    CASE(shares_count_the_latencies_up_to_the_limit);
    CASE(earlier_catch_ups_have_other_times);
    return g_test_run();
}
