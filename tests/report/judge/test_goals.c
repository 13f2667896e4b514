/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When a goal is met or a difference is significant, and when such a verdict is in doubt. */
#include "core/fault.h"
#include "report/described.h"
#include "report/judge/comparison.h"
#include "report/goal/sentences.h"
#include "report/goal/violation.h"
#include "world/features/note_topics.h"

#define GOAL(metric, op, value) "metric = " #metric ";op = " #op ";value = " #value
#define AGAINST ";against = a"
#define TEN_MORE "messages: 10 20 30; row b; messages: 19 30 41" /* 10 ± 2.48 */
#define GAP(first, second) \
    "delivery_gap_max_ms: 10 10; delivery_gap_open: 0 " #first "; row b; delivery_gap_max_ms: 20 20; " \
    "delivery_gap_open: 0 " #second
#define ROUNDS_LEFT "; remark(topic) VALUES ('" REMARK_ROUNDS_LEFT "')"
#define EXACT "; run_facts(deterministic) VALUES (1)"
#define WIDE "row b; messages: 10 20 30"
#define WIDE_SCORE "row b; score_mean: 10 20 30"
#define SWEEP ";[sweep];overlay.nodes = 4, 5"
#define PENDING "row b; delivery_ratio: 1/2*5; remark(topic) VALUES ('" REMARK_END "')"
#define COVERS(share) "latency_mean_ms: 5; delivery_ratio: " #share ";"
#define NO_MISS(runs) \
    "row b; delivery_ratio: 100/100*" #runs "; publications: 10*" #runs "; [failure f]; kind = crash; count = 1"
#define MID_STREAM "row b; delivery_ratio: 3/4; delivery_ratio_during: 1/2; worst_window_s: 10; delivery_ratio_worst: "

/* The goal is about variant b. */
static const struct {
    const char *goal, *results;
    bool holds;
    const char *words; /* of its error or notes; NULL: it has none */
} goals[] = {
    { GOAL(messages, eq, 1000), "row b; messages: 1000.0000001", true, NULL },
    { GOAL(messages, eq, 1000), "row b; messages: 1000.001", false, "is 1000.001" },
    { GOAL(messages, eq, 0), "row b; messages: 0", true, NULL },
    { GOAL(messages, le, 1000), "row b; messages: 1000.0000000001" EXACT, true, NULL },
    { GOAL(messages, within, 1..2), "row b; messages: 3", false, "is 3" },
    { GOAL(delivery_ratio, le, 0.5), "row b; delivery_ratio: 0.9999999", false, "is 0.9999999" },
    { GOAL(bytes_per_byte, le, 2), "row b; bytes_per_byte: 2/1 12/3", false, "(mean of the runs) is 3" },
    { GOAL(bytes_per_byte, le, 2) ";use = pooled", "row b; bytes_per_byte: 2/1 12/3", false, "byte is 3.5" },
    { GOAL(messages, le, 2), "row b; messages: 3 3", false, "messages is 3, expected ≤ 2 (variant b)" },
    { GOAL(messages, le, 2), "row b; messages: 1234567", false, "is 1234567," },
    { GOAL(messages, le, 2), "messages: 1", false, "no data" },
    { GOAL(messages, le, 2), "row b; bytes: 1", false, "no data" },
    { GOAL(messages, le, 2) AGAINST, "row b; messages: 1", false, "difference to a has no data" },
    { GOAL(messages, le, 2) AGAINST, "messages: 1 1; row b; messages: 4 4", false, "is 3, " },
    { GOAL(delivery_ratio, ge, 0.5), "row b; publications: 1; run_facts(first_due_s, without_receiver) VALUES (0, 1)",
      false, "(no receiver)" },
    { GOAL(messages, le, 2) SWEEP, AT(b, 4) "messages: 2" AT(b, 5) "messages: 3", false, "nodes = 5" },
    { GOAL(messages, le, 2) SWEEP, AT(b, 4) "messages: 3" AT(b, 5) "messages: 4", false, "nodes = 4" },
    { GOAL(messages, le, 2) ";where = overlay.nodes=5" SWEEP, AT(b, 4) "messages: 3" AT(b, 5) "messages: 2" EXACT, true,
      NULL },
    { GOAL(messages, le, 2) SWEEP, AT(b, 5) "messages: 2", false, "no data" },
    { GOAL(messages, le, 2) SWEEP, AT(b, 5) "messages: 2" EXACT META("planned", "4 0 0"), true, NULL },
    { GOAL(bytes_per_byte, le, 2), "row b; bytes_per_byte: 3/1", false, "byte is 3" },

    /* A metric that only sections have needs a section's name only if there are several. */
    { GOAL(rpc_utilisation, le, 0.5), "row b; rpc_utilisation[api]: 0.4" EXACT, true, NULL },
    { GOAL(rpc_utilisation, le, 0.5), "row b; rpc_utilisation[api]: 0.6", false, "rpc_utilisation[api] is 0.6" },
    { GOAL(rpc_utilisation, le, 0.5), "row b; rpc_utilisation[api]: 0.4; rpc_utilisation[web]: 0.4", false,
      "2 sections (name one, as in rpc_utilisation[api])" },
    { GOAL(rpc_calls, le, 2), "row b; rpc_calls[api]: 1; rpc_calls: 3", false, "rpc_calls is 3" },

    /* The whole interval of a difference must meet the goal. */
    { GOAL(messages, eq, 10) AGAINST, TEN_MORE, true, NULL },
    { GOAL(messages, lt, 12) AGAINST, TEN_MORE, false, "7.52 to 12.5" },
    { GOAL(messages, ne, 9) AGAINST, TEN_MORE, false, "7.52 to 12.5" },
    { GOAL(messages, ne, 7) AGAINST, TEN_MORE, true, NULL },
    { GOAL(messages, ne, 13) AGAINST, TEN_MORE, true, NULL },
    { GOAL(messages, gt, 0) AGAINST, "messages: 1; row b; messages: 2", false, "no confidence interval" },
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
    { GOAL(outage_ms, ne, 1), "row b; outage_ms: 5*3; recovered_share: 1 0 1", true, "lower bound" },
    { GOAL(interruption_ms, le, 9),
      "row b; interruption_ms: 5; interruption_final_loss: 0.5; interruption_final_error: 0", false,
      "mean was still growing" },
    { GOAL(delivery_ratio, le, 1), PENDING, true, NULL },
    { GOAL(delivery_ratio, le, 0.9), PENDING, true, "lower bound" },
    { GOAL(delivery_ratio, ne, 0.9), PENDING, true, "lower bound" },
    { GOAL(delivery_ratio, gt, 0) AGAINST, "delivery_ratio: 1/4*5;" PENDING, true, "pending" },
    { GOAL(outage_ms, ge, 1), "row b; outage_ms: 5*3; recovered_share: 1 0 1", true, NULL },
    { GOAL(outage_ms, gt, 1), "row b; outage_ms: 5*3; recovered_share: 1 0 1", true, NULL },
    { GOAL(delivery_drop_ms, le, 9), "row b; delivery_drop_ms: 5 5; delivery_recovered: 1 1", true, NULL },
    { GOAL(delivery_drop_ms, le, 9), "row b; delivery_drop_ms: 5 - -; delivery_recovered: 1 0 0", false,
      "2 of 3 runs" },
    { GOAL(bytes_per_byte, le, 2), "row b; bytes_per_byte: 3/1" ROUNDS_LEFT, false, "lower bound" },
    { GOAL(bytes_per_byte, ge, 1) AGAINST, "bytes_per_byte: 1/1*2" ROUNDS_LEFT "; row b; bytes_per_byte: 3/1*2", true,
      "lower bound" },

    /* A lower limit must also hold in the worst window. */
    { GOAL(delivery_ratio, ge, 0.5), MID_STREAM "1/2" EXACT, true, NULL },
    { GOAL(delivery_ratio, ge, 0.6), MID_STREAM "1/2" EXACT, false, "in the worst 10 s is 0.5" },
    { GOAL(delivery_ratio, ge, 0.8), MID_STREAM "1/1" EXACT, false, "delivery_ratio is 0.75" },
    { GOAL(delivery_ratio, ge, 0.8), MID_STREAM "0/2" EXACT, false, "in the worst 10 s is 0," },
    { GOAL(delivery_ratio_during, ge, 0.5), MID_STREAM "1/2" EXACT, true, NULL },

    /* A latency says little if it covers few deliveries. */
    { GOAL(latency_mean_ms, le, 9),
      "delivery_ratio: 0.5; latency_mean_ms: 5; row b; latency_mean_ms: 5; delivery_ratio: 0.9" EXACT, true, NULL },
    { GOAL(latency_mean_ms, le, 9), "row b; latency_mean_ms: 5; delivery_ratio: 0.89", false,
      "89 % arrive; expected 90 %" },
    { GOAL(latency_mean_ms, within, 1..9), "row b; latency_mean_ms: 5; delivery_ratio: 0.89", true, "only 89 %" },
    { GOAL(latency_mean_ms, within, 1..9) SWEEP, AT(b, 4) COVERS(0.8) AT(b, 5) COVERS(0.57), true,
      "57 % of the observations (variant b, nodes = 5); add" },
    { GOAL(latency_mean_ms, within, 1..9) SWEEP, AT(b, 4) COVERS(0.5) AT(b, 5) COVERS(0.5), true, "nodes = 4" },
    { GOAL(latency_mean_ms, le, 9) ";[expect f];of = b;" GOAL(delivery_ratio, ge, 0.5), "row b;" COVERS(0.5) EXACT,
      true, NULL },
    { GOAL(latency_mean_ms, le, 9) ";[expect f];of = a;" GOAL(delivery_ratio, ge, 0.5),
      COVERS(0.5) "row b;" COVERS(0.5), false, "50 % arrive" },
    { GOAL(latency_mean_ms[workload.w], le, 9), "row b; latency_p100_ms: 1;" COVERS(1), false,
      "runs have latency_mean_ms" },
    { GOAL(latency_p99_ms, le, 9), "row b; latency_p99_ms: 5; delivery_ratio: 0.98", false, "98 % arrive" },

    /* The whole interval must meet any inequality.  This one is 20 ± 4.303 × 10 / √3. */
    { GOAL(messages, le, 44), WIDE, true, "is 0 to 44.84" },
    { GOAL(messages, le, 45), WIDE, true, NULL },
    { GOAL(messages, lt, 44), WIDE, true, "not proven" },
    { GOAL(messages, gt, 1), WIDE, true, "not proven" },
    { GOAL(messages, ne, 44), WIDE, true, "not proven" },
    { GOAL(messages, ne, 45), WIDE, true, NULL },
    { GOAL(score_mean, ne, -4), WIDE_SCORE, true, "not proven" },
    { GOAL(score_mean, ne, -5), WIDE_SCORE, true, NULL },
    { GOAL(messages, within, -5..44), WIDE, true, "not proven" },
    { GOAL(messages, within, -5..45), WIDE, true, NULL },
    { GOAL(messages, eq, 20), WIDE, true, NULL },
    { GOAL(messages, le, 44) ";where = overlay.nodes=5" SWEEP, AT(b, 4) "messages: 1 1" AT(b, 5) "messages: 10 20 30",
      true, "for nodes = 5" },
    { GOAL(messages, le, 44) SWEEP, AT(b, 4) "messages: 10 20 30" AT(b, 5) "messages: 10 20 30", true,
      "for nodes = 4" },

    /* Values that a metric cannot have cause no doubt. */
    { GOAL(messages, within, 0..45), WIDE, true, NULL },
    { GOAL(messages, within, 0..44), WIDE, true, "is 0 to 44.84" },
    { GOAL(messages, gt, 0), WIDE, true, "is 0 to 44.84" },
    { GOAL(connections_broken, ge, 0), "row b; connections_broken: 10 20 30", true, NULL },
    { GOAL(score_mean, within, 0..45), WIDE_SCORE, true, "-4.841 to 44.84" },
    { GOAL(messages, within, 0..45) AGAINST, "messages: 0 0 0; " WIDE, false, "-4.84 to 44.8" },
    { GOAL(available_mean, within, 0.1..1), "row b; available_mean: 0.8 0.9 1", true, NULL }, /* Student: to 1.148 */
    { GOAL(upload_use_max, within, 0.1..1), "row b; upload_use_max: 0.7 0.9 1.1", true, "to 1.397" },

    { GOAL(messages, le, 44) ";where = overlay.nodes=4" SWEEP, AT(b, 4) "messages: 1 1" AT(b, 5) "messages: 10 20 30",
      true, NULL },

    /* One run proves something only if it draws nothing. */
    { GOAL(messages, le, 9), "row b; messages: 1", true, "single run" },
    { GOAL(messages, le, 9), "row b; messages: 1" EXACT, true, NULL },
    { GOAL(atomic_ratio, ge, 1), "row b; atomic_ratio: 5/5", true, "single run" },
    { GOAL(atomic_ratio, ge, 0.5), "row b; atomic_ratio: 500/500", true, "single run" },
    { GOAL(atomic_ratio, ge, 1), "row b; atomic_ratio: 5/5" EXACT, true, NULL },

    /* 100 trials without a miss show 96.4 %, and 99 % need 368.  The last interval is 99.6 ± 0.25 %. */
    { GOAL(atomic_ratio, ge, 0.99), "row b; atomic_ratio: 20/20*5", true, "support 96.3 %" },
    { GOAL(atomic_ratio, gt, 0.99), "row b; atomic_ratio: 20/20*5", true, "--replications 19" },
    { GOAL(atomic_ratio, within, 0.9..1), "row b; atomic_ratio: 5/5*2", true, "support 69 %" },
    { GOAL(atomic_ratio, ge, 0.7), "row b; atomic_ratio: 5/5*2", true, "support 69 %" },
    { GOAL(atomic_ratio, ge, 0.69), "row b; atomic_ratio: 5/5*2", true, NULL },
    { GOAL(atomic_ratio, ge, 1), "row b; atomic_ratio: 5/5*2", true, NULL },
    { GOAL(atomic_ratio, ge, 0.96), "row b; atomic_ratio: 20/20*5", true, NULL },
    { GOAL(atomic_ratio, ge, 0.99), "row b; atomic_ratio: 5/5*2" EXACT, true, NULL },
    { GOAL(available_mean, ge, 0.99), "row b; available_mean: 1 1", true, NULL },
    { GOAL(reach_all_share, ge, 0.99), "row b; reach_all_share: 20/20*5", true, "not proven" },
    { GOAL(atomic_ratio, ge, 0.95), "row b; atomic_ratio: 95/100 96/100 97/100", true, "not proven" },
    { GOAL(atomic_ratio, ge, 0.99) SWEEP, AT(b, 5) "atomic_ratio: 20/20*5" AT(b, 4) "atomic_ratio: 50/50*5", true,
      "for nodes = 5" },
    { GOAL(atomic_ratio, ge, 0.99) SWEEP, AT(b, 5) "atomic_ratio: 50/50*5" AT(b, 4) "atomic_ratio: 20/20*5", true,
      "for nodes = 4" },
    { GOAL(atomic_ratio, ge, 0.99999), "row b; atomic_ratio: 2e4/2e4*5", true, "support 99.9963 %" },
    /* Wilson's limit reaches the goal if n >= 1.11 t^2, and t is 2.45 for seven runs. */
    { GOAL(atomic_ratio, ge, 0.99), "row b; atomic_ratio: 990/1000 991/1000 992/1000", true, "--replications 7" },
    { GOAL(atomic_ratio, ge, 0.9921875), "row b; atomic_ratio: 126/128 128/128", true, "use more replications" },
    { GOAL(atomic_ratio, le, 0.999), "row b; atomic_ratio: 126/128 128/128", true, "interval of atomic_ratio" },
    { GOAL(atomic_ratio, ge, 0.995), "row b; atomic_ratio: 995/1000 996/1000 997/1000", true, "support 99." },

    /* One unseen event costs one of 10 receivers, so 99 % need 3.69 / 10 / 0.01 runs. */
    { GOAL(delivery_ratio, ge, 0.99), NO_MISS(36), true, "--replications 37" },
    { GOAL(delivery_ratio, ge, 0.99), NO_MISS(37), true, NULL },
    { GOAL(delivery_ratio, ge, 0.98), NO_MISS(5), true, "--replications 19" },
};

static Plan *plan_with(const char *goal)
{
    g_autofree char *text = g_strconcat("[network];latency = 1 ms;[overlay];kind = chain;nodes = 4;[protocol];"
                                        "kind = flood;[workload w];kind = publish;[failure f];kind = crash;nodes = 1;"
                                        "at = 2 s;[variant a];[variant b];[expect e];of = b;",
                                        goal, ";", NULL);
    g_strdelimit(text, ";", '\n');

    g_autoptr(GError) error = NULL;
    Plan *plan = plan_parse_with(faults_of_stored("s.ini"), text, strlen(text), "s.ini", NULL, &error);
    g_assert_no_error(error);
    return plan;
}

static void a_goal_has_its_verdict(void)
{
    EACH_ROW (row, goals) {
        g_autoptr(Plan) plan = plan_with(row->goal);
        g_autoptr(Samples) samples = invent(row->results);
        g_autoptr(Goals) verdicts = goals_judge(plan, samples);
        g_autoptr(GError) error = goals_error(verdicts, false);
        g_autoptr(GPtrArray) notes = goals_notes(verdicts);
        const Goal *verdict = verdicts->all->pdata[0];

        g_ptr_array_add(notes, NULL);
        g_autofree char *noted = g_strjoinv("\n", (char **)notes->pdata);
        g_autofree char *said = g_strconcat(error ? error->message : "", noted, NULL);
        g_test_message("%s: %s", row->goal, said);
        g_assert_cmpint(verdict->holds, ==, row->holds);
        g_assert_true(row->words ? strstr(said, row->words) != NULL : !*said);
        g_assert_cmpint(goal_is_proven(verdict), ==, row->holds && !strstr(said, "not proven"));
    }
}

#define ALSO(name) ";[expect " #name "];of = b;" GOAL(messages, le, 21)

static void all_doubts_share_one_note(void)
{
    g_autoptr(Plan) plan = plan_with(GOAL(messages, le, 50) ALSO(f) ALSO(g) ALSO(h) ALSO(i) ALSO(j));
    g_autoptr(Samples) samples = invent(WIDE);
    g_autoptr(Goals) verdicts = goals_judge(plan, samples);
    g_autoptr(GPtrArray) notes = goals_notes(verdicts);

    g_assert_cmpuint(notes->len, ==, 1);
    g_assert_true(
        g_pattern_match_simple("*[expect f]*44.84*[expect g]*[expect h]*[expect i]*[expect j]*", notes->pdata[0]));
    g_assert_false(g_pattern_match_simple("*44.84*44.84*", notes->pdata[0]));
    g_assert_null(strstr(notes->pdata[0], "[expect e]"));
}

/* The runs differ so much in their worst windows that these prove nothing. */
static void the_whole_stream_can_prove_a_miss(void)
{
    static const struct {
        const char *whole;
        bool is_proven;
    } rows[] = {
        { "700/1000 701/1000 702/1000", true },
        { "500/1000 900/1000 900/1000", false },
    };
    g_autoptr(Plan) plan = plan_with(GOAL(delivery_ratio, ge, 0.8));
    EACH_ROW (row, rows) {
        g_autofree char *results = g_strconcat(
            "worst_window_s: 10*3; delivery_ratio_worst: 1/100 70/100 70/100; delivery_ratio: ", row->whole, NULL);
        g_autoptr(Samples) samples = invent(results);
        Verdict judgement = goal_judge(plan->expects->pdata[0], samples, (RowId){ 0, 0 });
        g_assert_true(!judgement.worst.holds && judgement.worst.is_of_window);
        g_assert_cmpint(judgement.is_proven, ==, row->is_proven);
    }
}

/* The misses of one window may still arrive.  But the mean of another is too high, and could only rise. */
static void a_proven_miss_needs_no_longer_run(void)
{
    g_autoptr(Plan) plan = plan_with(GOAL(latency_mean_ms, le, 15));
    g_autoptr(Samples) samples =
        invent("worst_window_s: 10; latency_mean_ms: 11; delivery_ratio: 950/1000; latency_worst_mean_ms: 20;"
               "delivery_ratio_worst: 50/100; remark(topic) VALUES ('" REMARK_END "')" EXACT);
    Verdict verdict = goal_judge(plan->expects->pdata[0], samples, (RowId){ 0, 0 });
    g_assert_false(verdict.worst.holds);
    g_assert_true(verdict.is_proven);
    g_assert_false(verdict.rests_on_bound);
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
        Finding finding = finding_of_rows(DIFFERENCE_REPORTED, samples, (RowPair){ { 1, 0 }, { 0, 0 } }, 0);
        g_assert_cmpstr(finding_significance(&finding), ==, row->significance);
        g_assert_true(isnan(row->p) ? isnan(finding.p) : fabs(finding.p - row->p) < 1e-9);
        g_assert_cmpint(finding.is_void, ==, row->is_void);
    }
}

static void describe_violations(Samples *samples, GString *out)
{
    g_autoptr(Plan) plan = plan_with(GOAL(fifo_violations, le, 1) SWEEP);
    g_autoptr(Goals) verdicts = goals_judge(plan, samples);
    describe_texts(out, violation_texts(samples, plan, verdicts));
}

#define VIOLATES(count) "fifo_violations: " #count "; violation(metric, text) VALUES ('fifo_violations', 'x')"

static void one_violation_is_quoted_from_the_row_that_fails(void)
{
    static const Described rows[] = {
        { AT(b, 4) VIOLATES(1) AT(b, 5) VIOLATES(2), "*(b, *5, replication 0): x|" },
        { AT(a, 4) VIOLATES(2) AT(b, 4) VIOLATES(1) AT(b, 5) VIOLATES(1), "*(b, *4, replication 0): x|" },
        { AT(a, 4) VIOLATES(2), "" },
        { AT(a, 4) VIOLATES(2) "; [scenario]; answer = fifo_violations", "*(a, *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_violations);
}

#define CASE(name) g_test_add_func("/goals/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_goal_has_its_verdict);
    CASE(all_doubts_share_one_note);
    CASE(the_whole_stream_can_prove_a_miss);
    CASE(a_proven_miss_needs_no_longer_run);
    CASE(a_difference_has_its_significance);
    CASE(one_violation_is_quoted_from_the_row_that_fails);
    return g_test_run();
}
