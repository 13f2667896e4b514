/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When a goal is met or a difference is significant, and when such a verdict is in doubt. */
#include "report/invented.h"
#include "report/judge/comparison.h"
#include "report/judge/expectation.h"
#include "world/features/note_topics.h"

#define GOAL(metric, op, value) "metric = " #metric ";op = " #op ";value = " #value
#define AGAINST ";against = a"
#define TEN_MORE "messages: 10 20 30; row b; messages: 19 30 41" /* 10 ± 2.48 */
#define GAP(first, second) \
    "delivery_gap_max_ms: 10 10; delivery_gap_open: 0 " #first "; row b; delivery_gap_max_ms: 20 20; " \
    "delivery_gap_open: 0 " #second
#define ROUNDS_LEFT "; remark(topic) VALUES ('" REMARK_ROUNDS_LEFT "')"
#define EXACT "; run_facts(deterministic) VALUES (1)"
#define MID_STREAM "row b; delivery_ratio: 3/4; delivery_ratio_during: 1/2; delivery_ratio_failure: "

/* The goal is about variant b. */
static const struct {
    const char *goal, *results;
    bool holds;
    const char *words; /* of its error, warning or note; NULL: it has none */
} goals[] = {
    { GOAL(messages, eq, 1000), "row b; messages: 1000.0000001", true, NULL },
    { GOAL(messages, eq, 1000), "row b; messages: 1000.001", false, "is 1000.001" },
    { GOAL(messages, eq, 0), "row b; messages: 0", true, NULL },
    { GOAL(messages, le, 1000), "row b; messages: 1000.0000000001", true, NULL },
    { GOAL(messages, within, 1..2), "row b; messages: 3", false, "is 3" },
    { GOAL(delivery_ratio, le, 0.5), "row b; delivery_ratio: 0.9999999", false, "is 0.9999999" },
    { GOAL(bytes_per_byte, le, 2), "row b; bytes_per_byte: 2/1 12/3", false, "(mean of the runs) is 3" },
    { GOAL(bytes_per_byte, le, 2), "row b; bytes_per_byte: 3/1", false, "byte is 3" },

    /* The whole interval of a difference must meet the goal. */
    { GOAL(messages, eq, 10) AGAINST, TEN_MORE, true, NULL },
    { GOAL(messages, lt, 12) AGAINST, TEN_MORE, false, "7.52 to 12.5" },
    { GOAL(messages, ne, 9) AGAINST, TEN_MORE, false, "7.52 to 12.5" },
    { GOAL(messages, ne, 7) AGAINST, TEN_MORE, true, NULL },
    { GOAL(messages, ne, 13) AGAINST, TEN_MORE, true, NULL },
    { GOAL(messages, gt, 0) AGAINST, "messages: 1; row b; messages: 2", false, "add replications" },
    { GOAL(delivery_ratio, gt, 0) AGAINST, "delivery_ratio: 1/2*4; row b; delivery_ratio: 2/2*4", true, "4 equal" },
    { GOAL(delivery_ratio, ge, 0) AGAINST, "delivery_ratio: 1/2*4; row b; delivery_ratio: 2/2*4", true, NULL },
    { GOAL(delivery_ratio, gt, 0) AGAINST, "delivery_ratio: 1/2*5; row b; delivery_ratio: 2/2*5", true, NULL },

    /* A lower bound proves only one direction. */
    { GOAL(delivery_gap_max_ms, gt, 5) AGAINST, GAP(0, 1), true, NULL },
    { GOAL(delivery_gap_max_ms, ge, 5) AGAINST, GAP(0, 1), true, NULL },
    { GOAL(delivery_gap_max_ms, ge, 5) AGAINST, GAP(1, 0), false, "lower bound" },
    { GOAL(delivery_gap_max_ms, lt, 15) AGAINST, GAP(1, 0), true, NULL },
    { GOAL(delivery_gap_max_ms, le, 15) AGAINST, GAP(1, 0), true, NULL },
    { GOAL(delivery_gap_max_ms, le, 15) AGAINST, GAP(0, 1), false, "lower bound" },
    { GOAL(delivery_gap_max_ms, eq, 10) AGAINST, GAP(0, 1), false, "lower bound" },
    { GOAL(delivery_gap_max_ms, eq, 10) AGAINST, GAP(1, 0), false, "lower bound" },
    { GOAL(delivery_gap_max_ms, le, 30), GAP(0, 1), true, "lower bound" },
    { GOAL(delivery_gap_max_ms, ge, 5), GAP(0, 1), true, NULL },
    { GOAL(delivery_gap_max_ms, gt, 5), GAP(0, 1), true, NULL },
    { GOAL(outage_ms, le, 9), "row b; outage_ms: 5*3; recovered_share: 1 0 1", false, "1 of 3 runs" },
    { GOAL(outage_ms, ge, 1), "row b; outage_ms: 5*3; recovered_share: 1 0 1", true, NULL },
    { GOAL(outage_ms, gt, 1), "row b; outage_ms: 5*3; recovered_share: 1 0 1", true, NULL },
    { GOAL(delivery_drop_ms, le, 9), "row b; delivery_drop_ms: 5 5; delivery_recovered: 1 1", true, NULL },
    { GOAL(delivery_drop_ms, le, 9), "row b; delivery_drop_ms: 5 - -; delivery_recovered: 1 0 0", false,
      "2 of 3 runs" },
    { GOAL(delivery_drop_ms, le, 9) AGAINST,
      "delivery_drop_ms: 5 5 -; delivery_recovered: 1 1 0; row b; delivery_drop_ms: 5*3; delivery_recovered: 1*3",
      false, "1 of 3 runs of a" },
    { GOAL(bytes_per_byte, le, 2), "row b; bytes_per_byte: 3/1" ROUNDS_LEFT, false, "lower bound" },
    { GOAL(bytes_per_byte, ge, 1) AGAINST, "bytes_per_byte: 1/1*2" ROUNDS_LEFT "; row b; bytes_per_byte: 3/1*2", true,
      "lower bound" },

    /* A note says if the table shows another ratio. */
    { GOAL(delivery_ratio, ge, 0.5), MID_STREAM "1/2", true, "whole stream" },
    { GOAL(delivery_ratio, ge, 0.5), MID_STREAM "3/4", true, NULL },
    { GOAL(delivery_ratio_during, ge, 0.5), MID_STREAM "1/2", true, NULL },

    /* A latency says little if it covers few deliveries. */
    { GOAL(latency_mean_ms, le, 9),
      "delivery_ratio: 0.5; latency_mean_ms: 5; row b; latency_mean_ms: 5; delivery_ratio: 0.9", true, NULL },
    { GOAL(latency_mean_ms, le, 9), "row b; latency_mean_ms: 5; delivery_ratio: 0.89", true, "only 89 %" },
    { GOAL(latency_p99_ms, le, 9), "row b; latency_p99_ms: 5; delivery_ratio: 0.98", true, "only 98 %" },

    /* 100 trials without a miss show 96.4 %, and 99 % need 368.  The last interval is 99.6 ± 0.25 %. */
    { GOAL(atomic_ratio, ge, 0.99), "row b; atomic_ratio: 20/20*5", true, "only 96 %" },
    { GOAL(atomic_ratio, gt, 0.99), "row b; atomic_ratio: 20/20*5", true, "about 19 replications" },
    { GOAL(atomic_ratio, within, 0.9..1), "row b; atomic_ratio: 5/5*2", true, "in 10 cases" },
    { GOAL(atomic_ratio, ge, 0.89), "row b; atomic_ratio: 5/5*2", true, NULL },
    { GOAL(atomic_ratio, ge, 1), "row b; atomic_ratio: 5/5*2", true, NULL },
    { GOAL(atomic_ratio, ge, 0.96), "row b; atomic_ratio: 20/20*5", true, NULL },
    { GOAL(atomic_ratio, ge, 0.99), "row b; atomic_ratio: 5/5*2; run_facts(deterministic) VALUES (1)", true, NULL },
    { GOAL(available_mean, ge, 0.99), "row b; available_mean: 1 1", true, NULL },
    { GOAL(reach_all_share, ge, 0.99), "row b; reach_all_share: 20/20*5", true, "not proven" },
    { GOAL(atomic_ratio, ge, 0.95), "row b; atomic_ratio: 95/100 96/100 97/100", true, NULL },
    { GOAL(atomic_ratio, ge, 0.995), "row b; atomic_ratio: 995/1000 996/1000 997/1000", true, "down to 99." },
};

static Plan *plan_with(const char *goal)
{
    g_autofree char *text = g_strconcat("[network];latency = 1 ms;[overlay];kind = chain;nodes = 4;[protocol];"
                                        "kind = flood;[workload w];kind = publish;[failure f];kind = crash;nodes = 1;"
                                        "at = 2 s;[variant a];[variant b];[expect e];of = b;",
                                        goal, ";", NULL);
    g_strdelimit(text, ";", '\n');

    g_autoptr(GError) error = NULL;
    Plan *plan = plan_parse(text, strlen(text), "s.ini", NULL, &error);
    g_assert_no_error(error);
    return plan;
}

static void a_goal_has_its_verdict(void)
{
    EACH_ROW (row, goals) {
        g_autoptr(Plan) plan = plan_with(row->goal);
        g_autoptr(Samples) samples = invent(row->results);
        g_autoptr(GArray) verdicts = expectation_judge(plan, samples);
        g_autoptr(GError) error = expectation_error(plan, samples, verdicts);
        g_autoptr(GPtrArray) notes = expectation_notes(plan, samples);
        const Verdict *verdict = &g_array_index(verdicts, Verdict, 0);

        g_autofree char *said = g_strconcat(error ? error->message : "", verdict->warning ? verdict->warning : "",
                                            notes->len ? notes->pdata[0] : "", NULL);
        g_test_message("%s: %s", row->goal, said);
        g_assert_cmpint(verdict->holds, ==, row->holds);
        g_assert_true(row->words ? strstr(said, row->words) != NULL : !*said);
    }
}

/* n equal differences have the p-value 2 / 2^n of the sign test. */
static void a_difference_has_its_significance(void)
{
    static const struct {
        const char *results, *significance;
        double p;
        bool is_void;
    } rows[] = {
        { "messages: 1 2 3; row b; messages: 2 3 4", "no", 0.25, false },
        { "messages: 1 2 3; row b; messages: 1 2 3", "equal", 1, false },
        { "messages: 1 2 3; row b; messages: 3 2 1", "no", 1, false },
        { "messages: 1; row b; messages: 2", "unknown", NAN, false },
        { "delivery_ratio: 1/2" EXACT "; row b; delivery_ratio: 2/2" EXACT, "yes", 0, false },
        { "delivery_ratio: 1/2" EXACT "; row b; delivery_ratio: 1/2" EXACT, "equal", 1, false },
        { "delivery_ratio: 1/2*2" EXACT "; row b; delivery_ratio: 2/2*2", "no", 0.5, false },
        { "delivery_ratio: 1/2*2; row b; delivery_ratio: 2/2*2" EXACT, "no", 0.5, false },
        { GAP(0, 1), "unknown", NAN, true },
        { GAP(1, 0), "unknown", NAN, true },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        Finding finding = comparison_finding(DIFFERENCE_REPORTED, samples, 1, 0, 0, 0);
        g_assert_cmpstr(finding_significance(&finding), ==, row->significance);
        g_assert_true(isnan(row->p) ? isnan(finding.p) : fabs(finding.p - row->p) < 1e-9);
        g_assert_cmpint(finding.is_void, ==, row->is_void);
    }
}

#define CASE(name) g_test_add_func("/goals/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_goal_has_its_verdict);
    CASE(a_difference_has_its_significance);
    return g_test_run();
}
