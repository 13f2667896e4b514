/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which deliveries count, and in which phase, if a failure begins or ends exactly at a publication or a deadline. */
#include "run_text.h"

#define CRASH(name, node, at) "[failure " #name "];kind = crash;nodes = " #node ";at = " #at " s;"
#define OUTAGE(name, node, at, length) CRASH(name, node, at) "recover-after = " #length " s;"
#define IDLE(at) "[failure idle];kind = crash;fraction = 0;at = " #at " s;"

/* Node 0 floods a chain of three nodes at 0, 1, … 11 s.  A hop takes 100 ms.  Node 2 misses all while node 1 is down. */
static Plan *plan_of(const char *sections)
{
    g_test_message("%s", sections);
    g_autofree char *text = g_strconcat("[network];latency = 100 ms;[overlay];kind = chain;nodes = 3;[protocol];"
                                        "kind = flood;[workload w];kind = publish;publications = 12;interval = 1 s;"
                                        "start = 0 s;",
                                        sections, NULL);
    return plan_text(g_strdelimit(text, ";", '\n'));
}

static RunResult *run(const char *sections)
{
    g_autoptr(Plan) plan = plan_of(sections);
    return run_plan(plan, 0, true);
}

/* `wanted` is "delivered/expected", or "" for no value. */
static void assert_ratio(const RunResult *result, const char *metric, const char *wanted)
{
    const MetricRow *row = metric_row(result, metric);
    g_autofree char *found =
        row && !isnan(row->value) ? g_strdup_printf("%g/%g", row->numerator, row->denominator) : NULL;
    g_assert_cmpstr(found ? found : "", ==, wanted);
}

static void a_publication_has_one_phase(void)
{
    static const struct {
        const char *sections, *before, *during, *after, *end;
        uint32_t periods;
    } rows[] = {
        { CRASH(f, 1, 0), "", "", "", "", 0 },
        { CRASH(f, 1, 4), "8/8", "0/8", "", "0/2", 1 },
        { CRASH(f, 1, 11), "22/22", "0/1", "", "0/1", 1 },
        { OUTAGE(f, 1, 4, 3), "8/8", "0/3", "10/10", "4/4", 1 },
        { OUTAGE(f, 1, 4, 3) IDLE(2), "8/8", "0/3", "10/10", "4/4", 1 },
        { OUTAGE(f, 1, 4, 3) OUTAGE(g, 2, 0, 2), "6/6", "0/3", "10/10", "4/4", 1 },
        { OUTAGE(f, 1, 4, 3) "[scenario];warmup = 2 s", "4/4", "0/3", "10/10", "4/4", 1 },
        { OUTAGE(f, 1, 4, 3) "[scenario];warmup = 4 s", "", "", "", "", 0 },
        { OUTAGE(f, 1, 8, 2) OUTAGE(g, 2, 2, 2), "4/4", "2/4", "12/12", "2/2", 2 },
        { OUTAGE(f, 2, 2, 6) OUTAGE(g, 1, 4, 1), "4/4", "5/5", "8/8", "2/2", 2 },
        { OUTAGE(f, 2, 2, 6) OUTAGE(g, 1, 2, 1), "4/4", "5/5", "8/8", "2/2", 2 },
        { OUTAGE(f, 2, 2, 6) "[failure g];kind = link-cut;links = 0-1;at = 2 s;until = 8 s", "4/4", "0/6", "8/8", "2/2",
          1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run(rows[i].sections);
        assert_ratio(result, "delivery_ratio_before", rows[i].before);
        assert_ratio(result, "delivery_ratio_during", rows[i].during);
        assert_ratio(result, "delivery_ratio_after", rows[i].after);
        assert_ratio(result, "delivery_ratio_end", rows[i].end);
        g_assert_cmpuint(g_array_index(result->facts, RunFactsRow, 0).periods, ==, rows[i].periods);
    }
}

/* Only the publication at 4 s is made during the failure, and it reaches only node 1. */
static void the_latency_of_a_failure_has_its_publications(void)
{
    static const char *const rows[] = {
        OUTAGE(f, 2, 4, 1) IDLE(2),
        "[failure f];kind = link-cut;links = 1-2;at = 4 s;until = 5 s",
        "[failure f];kind = loss;loss = 100 %;nodes = 2;at = 4 s;until = 5 s",
        OUTAGE(f, 2, 4, 1) "[failure g];kind = slow;nodes = 2;delay = 100 ms;at = 0 s",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run(rows[i]);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_failure_p99_ms"), 100, 1);
    }
}

static void a_run_records_why_publications_do_not_count(void)
{
    g_autoptr(RunResult) result = run(OUTAGE(f, 0, 4, 2) OUTAGE(g, 1..2, 5, 4) OUTAGE(h, 1..2, 0, 1));
    const RunFactsRow *facts = &g_array_index(result->facts, RunFactsRow, 0);
    g_assert_true(facts->first_due == 0 && facts->last_due == 11 * SIM_S);
    g_assert_true(facts->first_due_during == 4 * SIM_S && facts->last_due_during == 8 * SIM_S);
    g_assert_cmpuint(facts->publications_due_during, ==, 5);
    g_assert_cmpuint(facts->skipped_during, ==, 2);
    g_assert_cmpuint(facts->without_receiver_during, ==, 3);
    g_assert_cmpuint(facts->without_receiver, ==, 4);
}

/* The copies for node 2 are too late.  It has stayed for the last one only if it is up until after its deadline.
 * It has departed if it goes down before the copy comes, and never gets one. */
static void a_receiver_stays_beyond_the_deadline(void)
{
    static const struct {
        const char *sections, *stayed;
        double departed;
    } rows[] = {
        { CRASH(f, 2, 11.05), "12/23", 1 }, { OUTAGE(f, 2, 11.05, 0.01), "12/23", 0 },
        { CRASH(f, 2, 11.15), "12/23", 1 }, { CRASH(f, 2, 11.151), "12/24", 1 },
        { CRASH(f, 2, 11.3), "12/24", 0 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *sections = g_strconcat(rows[i].sections, "[scenario];deadline = 150 ms", NULL);
        g_autoptr(RunResult) result = run(sections);
        assert_ratio(result, "delivery_ratio", "12/24");
        assert_ratio(result, "delivery_ratio_stayed", rows[i].stayed);
        g_assert_cmpfloat(fmax(metric_value(result, "missed_by_departure"), 0), ==, rows[i].departed);
    }
}

#define CUT(at) "[failure c];kind = link-cut;links = 1-2;at = " #at " s;"

/* A wait lasts from the first missed publication to the next delivery, or else to the last publication. */
static void a_gap_is_the_longest_wait_of_a_member_that_stays(void)
{
    static const struct {
        const char *sections;
        double ms;
        bool is_open;
    } rows[] = {
        { OUTAGE(f, 1, 4, 3), 3200, false },
        { OUTAGE(f, 1, 4, 3) CUT(8), 3200, false },
        { OUTAGE(f, 1, 2, 3) CUT(7), 4000, true },
        { OUTAGE(f, 1, 4, 3) "[scenario];warmup = 5 s", 2200, false },
        { OUTAGE(f, 1, 4, 3) OUTAGE(g, 2, 0, 1.75) "[scenario];warmup = 1.5 s", 3200, false },
        { OUTAGE(f, 1, 2, 2) CUT(9) "[variant v];network.latency = 0 s", 2000, true },
        { OUTAGE(f, 2, 4, 3), 100, false },
        { OUTAGE(f, 0, 4, 3), 3200, false },
        { "group = g;[group g];members = 0, 1;" CUT(4), 100, false },
        { "group = g;[group g];members = 0, 2;" CUT(4), 7000, true },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run(rows[i].sections);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "delivery_gap_max_ms"), rows[i].ms, 1e-6);
        g_assert_cmpint(metric_value(result, "delivery_gap_open") > 0, ==, rows[i].is_open);
    }
}

static void a_set_counts_only_its_receivers(void)
{
    static const struct {
        const char *sections, *ratio, *stayed, *all;
    } rows[] = {
        { CUT(4), "4/12", "4/12", "4/12" },
        { "source = 1;" CUT(4), "16/24", "16/24", "16/24" },
        { "source = 1;group = g;[group g];members = 1, 2;" CUT(4), "4/12", "4/12", "4/12" },
        { "group = g;[group g];members = 1, 2;" CUT(4), "4/12", "4/12", "4/12" },
        { OUTAGE(f, 2, 0, 3), "9/9", "9/9", "9/12" },
        { CRASH(f, 2, 4.1) "[scenario];deadline = 500 ms", "4/5", "4/4", "4/12" },
        { CUT(4) "[scenario];deadline = 150 ms", "0/12", "0/12", "0/12" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *sections =
            g_strconcat(rows[i].sections, ";[nodes ends];members = 0, 2;[nodes near];members = 0, 1", NULL);
        g_autoptr(RunResult) result = run(sections);
        assert_ratio(result, "delivery_ratio[nodes.ends]", rows[i].ratio);
        assert_ratio(result, "delivery_ratio_stayed[nodes.ends]", rows[i].stayed);
        assert_ratio(result, "delivery_ratio_all[nodes.ends]", rows[i].all);
    }
}

/* Node 2 is down at 3 s, but returns in time for that copy.  It is up at the last eight publications. */
static void a_node_counts_from_the_warmup_to_the_end(void)
{
    g_autoptr(RunResult) result = run(OUTAGE(f, 2, 0, 1) OUTAGE(g, 2, 1.5, 1.55) CRASH(
        h, 2, 11.15) "[scenario];warmup = 2 s;duration = 15 s;[record];nodes = yes");
    const NodeResultRow *node = &g_array_index(result->node_results, NodeResultRow, 2);
    g_assert_cmpuint(node->expected, ==, 8);
    g_assert_cmpuint(node->delivered, ==, 7);
    g_assert_cmpfloat(node->latency_mean_ms, ==, 200);
    g_assert_cmpint(node->down, ==, (1050 + 3850) * SIM_MS);
}

#define HEALED(at, until) CUT(at) "until = " #until " s;"
#define CHURN(until) \
    "[failure churn];kind = churn;begin = up;nodes = 2;session = 0.9 s;downtime = 0.1 s;at = 1.5 s;until = " #until \
    " s;"

typedef struct {
    const char *sections, *metric;
    double value; /* NAN: none */
} Value;

static void check_values(const Value *rows, size_t count)
{
    for (const Value *row = rows; row < rows + count; row++) {
        g_autoptr(RunResult) result = run(row->sections);
        double found = metric_value(result, row->metric);
        if (isnan(row->value))
            g_assert_true(isnan(found));
        else
            g_assert_cmpfloat(round(found * 1e6) / 1e6, ==, row->value);
    }
}

static void an_interruption_can_meet_the_ends_of_the_stream(void)
{
    static const Value rows[] = {
        { CRASH(f, 1, 11), "interruption_ms", 1000 },
        { CRASH(f, 1, 1) "[scenario];deadline = 1 s", "interruption_ms", 11000 },
        { CRASH(f, 1, 0.999) "[scenario];deadline = 1 s", "interruption_ms", NAN },
        { CUT(4) "[scenario];deadline = 200 ms;drain = 200 ms", "interruption_ms", 4000 },
        { CUT(4) "[scenario];deadline = 200 ms;drain = 199 ms", "interruption_ms", 3500 },
        { OUTAGE(f, 1, 4, 3) "[scenario];warmup = 4 s", "interruption_ms", NAN },

        /* Node 2 has missed a publication only if it stays beyond the deadline. */
        { CUT(4) CRASH(f, 2, 4.5) "[scenario];deadline = 500 ms", "interruption_ms", 0 },
        { CUT(4) CRASH(f, 2, 4.501) "[scenario];deadline = 500 ms", "interruption_ms", 500 },
        { CUT(4) CRASH(f, 2, 11.5) "[scenario];deadline = 500 ms;drain = 500 ms", "interruption_ms", 3500 },
        { CUT(4) OUTAGE(f, 2, 3.5, 0.5) CRASH(g, 2, 4.25), "interruption_ms", 0 },
        { CUT(4) "[variant v];network.latency = 3 ns", "interruption_ms", 4000 },
        { "[failure f];kind = slow;nodes = 2;delay = 1 ms;at = 4 s;[variant v];network.latency = 3 ns",
          "interruption_ms", 4000 },
    };
    check_values(rows, G_N_ELEMENTS(rows));
}

#define JOIN(at) "group = g;[group g];members = 2..2;overlay = all;join = " #at " s;"

static void a_join_counts_if_a_publication_is_due_during_it(void)
{
    static const Value rows[] = {
        { JOIN(0) "session = 5 s", "first_delivery_share", NAN },
        { JOIN(3.5), "first_delivery_mean_ms", 700 },
        { JOIN(11), "first_delivery_max_ms", 200 },
        { JOIN(3.5) "session = 500 ms", "first_delivery_share", NAN },
        { JOIN(3.5) "session = 501 ms", "first_delivery_share", 0 },
        { JOIN(3.5) "[scenario];warmup = 4 s", "first_delivery_share", NAN },
        { JOIN(3.5) CRASH(f, 0, 4), "first_delivery_share", 0 },
        { JOIN(0) "session = 4.5 s;" CUT(4) "[scenario];deadline = 500 ms", "delivery_ratio_stayed", 1 },
        { JOIN(0) "session = 4.501 s;" CUT(4) "[scenario];deadline = 500 ms", "delivery_ratio_stayed", 0.8 },
    };
    check_values(rows, G_N_ELEMENTS(rows));
}

/* A sample has the middles of equal parts of the earlier publications that are in the same state as the last one. */
static void figures_get_the_last_publication_of_a_failure(void)
{
    static const struct {
        const char *sections, *publications;
    } rows[] = {
        { "", " 2 8 11" },
        { "[scenario];warmup = 7 s", " 8 10 11" },
        { OUTAGE(f, 2, 4, 1) IDLE(8), " 4" },
        { OUTAGE(f, 2, 2, 2) HEALED(3, 7), " 3 5 6" },
        { OUTAGE(f, 2, 1, 2) HEALED(6, 9), " 2 7 8" },
        { "[failure f];kind = partition;nodes = 2;at = 4 s;until = 6 s", " 4 5" },
        { "[failure f];kind = slow;nodes = 2;delay = 1 ms;at = 4 s;until = 6 s", " 2 8 11" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(Plan) plan = plan_of(rows[i].sections);
        Recording recording = { .deliveries = DELIVERIES_LAST, .sample = 2 };
        g_autoptr(RunResult) result = world_run(plan->scenarios[0], 1, &recording, NULL);

        g_autoptr(GString) found = g_string_new("");
        for (guint d = 0; d < result->deliveries->len; d++) {
            const DeliveryRow *delivery = &g_array_index(result->deliveries, DeliveryRow, d);
            if (delivery->node == 1)
                g_string_append_printf(found, " %u", delivery->publication);
        }
        g_assert_cmpstr(found->str, ==, rows[i].publications);
    }
}

/* The first row of a sweep from 0 % needs the metrics of the others. */
static void a_loss_of_zero_keeps_its_phases(void)
{
    static const struct {
        const char *sections;
        bool has_during, has_after;
    } rows[] = {
        { "[failure f];kind = loss;loss = 0 %;at = 11 s", true, false },
        { "[failure f];kind = loss;loss = 0 %;at = 11.001 s", false, false },
        { "[failure f];kind = loss;loss = 0 %;at = 4 s;until = 11 s", true, true },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run(rows[i].sections);
        g_assert_cmpint(metric_row(result, "delivery_ratio_during") != NULL, ==, rows[i].has_during);
        g_assert_cmpint(metric_row(result, "delivery_ratio_after") != NULL, ==, rows[i].has_after);
    }
}

#define CASE(name) g_test_add_func("/boundaries/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_publication_has_one_phase);
    CASE(the_latency_of_a_failure_has_its_publications);
    CASE(a_run_records_why_publications_do_not_count);
    CASE(a_receiver_stays_beyond_the_deadline);
    CASE(a_gap_is_the_longest_wait_of_a_member_that_stays);
    CASE(a_set_counts_only_its_receivers);
    CASE(a_node_counts_from_the_warmup_to_the_end);
    CASE(an_interruption_can_meet_the_ends_of_the_stream);
    CASE(a_join_counts_if_a_publication_is_due_during_it);
    CASE(figures_get_the_last_publication_of_a_failure);
    CASE(a_loss_of_zero_keeps_its_phases);
    return g_test_run();
}
