/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which deliveries count, and in which phase, if a failure begins or ends exactly at a publication or a deadline. */
#include "run_text.h"

#define CRASH(name, node, at) "[failure " #name "];kind = crash;nodes = " #node ";at = " #at " s;"
#define OUTAGE(name, node, at, length) CRASH(name, node, at) "recover-after = " #length " s;"
#define IDLE(at) "[failure idle];kind = crash;fraction = 0;at = " #at " s;"

/* Node 0 floods a chain of three nodes at 0, 1, … 11 s.  A hop takes 100 ms.  Node 2 misses all while node 1 is down. */
static RunResult *run(const char *sections)
{
    g_test_message("%s", sections);
    g_autofree char *text = g_strconcat("[network];latency = 100 ms;[overlay];kind = chain;nodes = 3;[protocol];"
                                        "kind = flood;[workload w];kind = publish;publications = 12;interval = 1 s;"
                                        "start = 0 s;",
                                        sections, NULL);
    return run_text(g_strdelimit(text, ";", '\n'), 0);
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

/* The copies for node 2 are too late.  It has stayed for the last one only if it is up until after its deadline. */
static void a_receiver_stays_beyond_the_deadline(void)
{
    static const struct {
        const char *sections, *stayed;
        double departed;
    } rows[] = {
        { CRASH(f, 2, 11.05), "12/23", 1 },   { OUTAGE(f, 2, 11.05, 0.01), "12/23", 1 },
        { CRASH(f, 2, 11.15), "12/23", NAN }, { CRASH(f, 2, 11.151), "12/24", 0 },
        { CRASH(f, 2, 11.3), "12/24", 0 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *sections = g_strconcat(rows[i].sections, "[scenario];deadline = 150 ms", NULL);
        g_autoptr(RunResult) result = run(sections);
        assert_ratio(result, "delivery_ratio", "12/24");
        assert_ratio(result, "delivery_ratio_stayed", rows[i].stayed);
        if (!isnan(rows[i].departed))
            g_assert_cmpfloat(fmax(metric_value(result, "missed_by_departure"), 0), ==, rows[i].departed);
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
    return g_test_run();
}
