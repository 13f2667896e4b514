/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which runs, variants and sweep points the warnings, notes and footnotes name. */
#include "report/judge/causes.h"

#include "report/described.h"
#include "report/judge/cell.h"
#include "report/judge/interruption.h"
#include "report/judge/result_warnings.h"
#include "report/judge/survivor_bias.h"
#include "world/features/note_topics.h"

#define RUNS "; messages: 1 1;"
#define SAYS(topic, text) "; remark(topic, text) VALUES ('" topic "', '" text "');"
#define X RUNS SAYS("t", "x")
#define Y RUNS SAYS("t", "y")
#define ONLY_IN_FIRST "DELETE FROM remark WHERE run > 100;"
#define FULL "; overloaded_nodes: 1 1;"
#define B "; row b;"

static void describe_notices(GString *out, const GPtrArray *notices)
{
    for (guint i = 0; i < notices->len; i++) {
        const ResultNotice *notice = notices->pdata[i];
        g_autofree char *text = notice_with_advice(notice);
        g_string_append_printf(out, "%s%s|", notice->kind == NOTICE_NOTE ? "note: " : notice->mark, text);
    }
}

static void describe_cautions(Samples *samples, GString *out)
{
    g_autoptr(GPtrArray) notices = caution_notices(samples);
    describe_notices(out, notices);
}

static void a_cause_names_its_runs(void)
{
    static const Described rows[] = {
        { X, "x|" },
        { X B X, "x|" },
        { X B RUNS, "a: x|" },
        { RUNS B X, "b: x|" },
        { X ONLY_IN_FIRST, "in 1 of 2 runs: x|" },
        { X ONLY_IN_FIRST B X, "a (1 of 2 runs), b: x|" },
        { X B X "DELETE FROM remark WHERE run = 102", "a (2 of 2 runs), b (1 of 2 runs): x|" },
        { X B Y, "in all variants: with a, x|" },
        { RUNS B X "row c" Y, "b, c: with b, x|" },
        { AT(a, 5) X AT(a, 9) X, "x|" },
        { AT(a, 5) X ONLY_IN_FIRST, "in 1 of 2 runs: x|" },
        { AT(a, 5) X AT(a, 9) Y, "for example, with nodes = 5, x|" },
        { AT(a, 5) X AT(a, 7) X AT(a, 9) RUNS, "in 66.7 % of the runs: for example, with nodes = 5, x|" },
        { AT(a, 5) RUNS AT(a, 9) X, "in 50 % of the runs: with nodes = 9, x|" },
        { AT(a, 5) X AT(a, 9) Y AT(b, 5) RUNS, "a: for example, with nodes = 5, x|" },
        { RUNS FOUR(b, X) FOUR(c, X), "b1, *, c4: x|" },
        { RUNS FOUR(b, X) FOUR(c, X) B X, "b1, *, c4 and 1 more: x|" },

        /* Warnings come first, and then the frequent causes. */
        { X ONLY_IN_FIRST SAYS(REMARK_NOTE "n", "y"), "*x|note: y|" },
        { X ONLY_IN_FIRST SAYS("u", "y"), "y|*x|" },
        { X ONLY_IN_FIRST SAYS("s", "y"), "y|*x|" },
        { X SAYS("u", "y"), "x|y|" },

        { RUNS SAYS("chance: t", "x") ONLY_IN_FIRST, "" },
        { RUNS SAYS("failure f", "x") B RUNS SAYS("failure f", "y"), "a: x|b: y|" },
        { RUNS SAYS("chance: failure f", "x") B RUNS SAYS("chance: failure f", "y"), "a: x|b: y|" },
        { RUNS SAYS("failure f", "x 1.5") "UPDATE remark SET text = 'x 2' WHERE run > 100", "x 1.5|" },
        { RUNS SAYS("failure f", "x") "UPDATE remark SET text = 'y' WHERE run > 100", "in 1 *x|in 1 *y|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_cautions);
}

#define PEAK SAYS(REMARK_PEAK_LOAD, "peak")
#define OVER SAYS(REMARK_OVERLOAD, "over")
#define CROWDED SAYS(REMARK_CROWDED, "advice")
#define RECENT META("version", "0.7")

static void all_remarks_on_load_are_one_cause(void)
{
    static const Described rows[] = {
        { RUNS PEAK, "note: high load: peak|" },
        { RECENT FULL PEAK OVER SAYS(REMARK_OVERFLOW, "flow"), "note: overloaded: over|" },
        { FULL OVER META("version", "0.6.0"), "note: over|" },
        { FULL SAYS(REMARK_OVERFLOW, "flow") META("version", "0.6.0"), "note: flow|" },
        { RECENT FULL OVER SAYS(REMARK_END_OVERLOADED, "end"), "overloaded: over|" },
        { FULL X, "x|" },
        { "overloaded_nodes: 1 1 0" PEAK, "note: in 2 of 3 runs: overloaded: peak|" },
        { FULL B FULL PEAK, "note: b: overloaded: peak|" },
        { RUNS PEAK B FULL PEAK, "note: a: high load: peak|note: b: overloaded: peak|" },
        { RECENT AT(a, 5) RUNS AT(a, 9) RUNS AT(b, 5) RUNS OVER AT(b, 9) FULL PEAK,
          "note: b (50 % of the runs): overloaded: with nodes = 9, peak|" },
        { AT(a, 5) RUNS AT(a, 7) FULL AT(a, 9) FULL PEAK,
          "note: in 66.7 % of the runs: overloaded: for example, with nodes = 9, peak|" },
        { RUNS CROWDED, "note: high load: advice|" },
        { RUNS PEAK CROWDED ONLY_IN_FIRST, "note: in 1 of 2 runs: high load: peak  Advice|" },
        { RUNS PEAK B RUNS CROWDED, "*with a, peak  With b, advice|" },
        { RUNS B RUNS PEAK, "note: b: high load: peak|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_cautions);
}

#define ENDS RUNS SAYS(REMARK_END, "x")
#define DRAIN(name) "[variant " #name "]; scenario.drain = 1 s;"
#define DRAINS(name) FOUR(name, ENDS) DRAIN(name##1) DRAIN(name##2) DRAIN(name##3) DRAIN(name##4)

static void advice_names_the_place_that_overrides_its_key(void)
{
    static const Described rows[] = {
        { ENDS "[variant a]", "x|" },
        { X DRAIN(a), "x|" },
        { ENDS B RUNS DRAIN(a) DRAIN(b), "a: x * scenario.drain in [variant a], *" },
        { ENDS B ENDS DRAIN(a) DRAIN(b) DRAIN(c), "x *drain in [variant a] and in [variant b], *" },
        { ENDS B ENDS DRAIN(a) DRAIN(b) "[sweep]; scenario.drain = 2 s", "x *drain in [sweep], *" },
        { DRAINS(c) DRAINS(d), "* and in [variant d4], *" },
        { DRAINS(c) DRAINS(d) B ENDS DRAIN(b), "*drain in each *" },
        { RUNS SAYS(REMARK_FORMING, "x") "[workload w]; [variant a]; workload.w.start = 1 s",
          "* workload.w.start in *" },
        { RUNS PEAK CROWDED "[variant a]; protocol.max-degree = 9", "* protocol.max-degree in *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_cautions);
}

static void describe_prose(Samples *samples, GString *out)
{
    g_autoptr(GPtrArray) notices = notices_new();
    causes_of_results(samples, "ignored", notices);
    const ResultNotice *first = notices->pdata[0];
    g_string_append(out, first->prose ? first->prose : "");
}

static void a_page_names_the_same_runs(void)
{
    static const Described rows[] = {
        { X, "" },
        { RUNS PEAK B RUNS PEAK SAYS("ignored", "y"), "* high in all runs: peak" },
        { X ONLY_IN_FIRST, "* 1 of 2 runs: x" },
        { X B RUNS, "* all runs of \"a\": x" },
        { X ONLY_IN_FIRST B X, "* 1 of 2 runs of \"a\" and all runs of \"b\": x" },
        { X B Y, "* all runs. * in \"a\", x" },
        { AT(a, 5) X AT(a, 9) RUNS, "* 50 % of the runs. *, with nodes = 5, x" },
        { AT(a, 5) X AT(a, 9) X AT(b, 5) RUNS, "* of \"a\": x" },
        { RUNS FOUR(b, X) FOUR(c, X), "* and all runs of \"c4\": x" },
        { RUNS FOUR(b, X) FOUR(c, X) B X, "*\"c4\" and runs of 1 more: x" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_prose);
}

/* Ten failures with the chance p need 10 / p runs. */
#define RARE(p) "delivery_ratio: 1e6/1e6*2; risk(cut_off, tries) VALUES (" #p ", 1);"
#define SHARE(asked, got) "failure_f_node_share_asked: " #asked "*2; failure_f_node_share: " #got

static void a_note_names_the_row_that_needs_it(void)
{
    static const Described rows[] = {
        { RARE(0.01), "* runs: * outage * 1000*" },
        { RARE(0.02) B RARE(0.01) "row c" RUNS, "* for b (and 1 more setting): * 1000*" },
        { AT(a, 5) RARE(0.02) AT(a, 9) RARE(0.02) AT(b, 9) RARE(0.01),
          "* for b with nodes = 9 (and 2 more settings): *" },

        { AT(a, 9) SHARE(0.3, 0.25 0.25) AT(a, 5) SHARE(0.2, 0.25 0.25), "*nodes = 5 *nodes = 9* 25*" },
        { AT(a, 5) SHARE(0.2, 0.25 0.25) AT(a, 9) SHARE(0.2, 0.25 0.25), "" },
        { AT(a, 5) SHARE(0.2, 0.25 0.5) AT(a, 9) SHARE(0.3, 0.25 0.25), "" },
        { AT(a, 5) SHARE(0.2, 0.25 0.25) AT(a, 9) SHARE(0.3, 0.25 0.5), "" },
        { AT(a, 5) SHARE(0.01, 0 0) AT(a, 9) SHARE(0.02, 0 0), "" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_cautions);
}

/* ---- footnotes ---- */

static void describe_marks(Samples *samples, GString *out)
{
    guint marks = 0;
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            for (guint m = 0; m < samples->metrics->len; m++) {
                JudgedCell cell = cell_judge(samples, (RowId){ v, p }, samples_metric(samples, m));
                cell_symbols(samples, (RowId){ v, p }, &cell, &marks);
            }

    g_autoptr(GPtrArray) footnotes = notices_new();
    marks_explain(samples, marks | 1U << MARK_NO_VALUE, footnotes);
    describe_notices(out, footnotes);
}

#define START RUNS SAYS(REMARK_START, "")
#define FIVE_POINTS AT(a, 1) START AT(a, 2) START AT(a, 3) START AT(a, 4) START AT(a, 5) START AT(a, 9) RUNS
#define TWELVE RUNS FOUR(c, START) FOUR(d, START) FOUR(e, START)
#define GROWS "; interruption_ms: 5*3; interruption_open: 1 1 0;"
#define UNDEFINED "; interruption_ms: 5 5 -;"
#define SWEEPS_NODES "[overlay]; kind = chain; [sweep]; overlay.nodes = 5, 9;"

static void a_footnote_names_the_marked_rows(void)
{
    static const Described rows[] = {
        { RUNS, "" },
        { AT(a, 5) START AT(a, 9) START AT(b, 5) START AT(b, 9) START, "!*\"a\"*" },
        { START B RUNS, "* \"a\".|" },
        { AT(a, 5) RUNS AT(a, 9) START, "* row at 9.|" },
        { AT(a, 5) START AT(a, 9) START AT(b, 9) START, "* \"a\" and \"b\" at 9.|" },
        { FIVE_POINTS, "* rows at 1, 2, 3, 4 and 5.|" },
        { FIVE_POINTS AT(a, 6) START, "* at 6 of the 7 *" },
        { TWELVE, "* and \"e4\".|" },
        { TWELVE B START, "*\"e4\" and 1 more.|" },
        { RARE(0.02), "* outage, *; use --replications 500.|" },
        { RARE(0.02) "[failure f]; kind = crash; count = 1", "2 runs *500.|" },
        { RUNS SAYS(REMARK_UNCHECKED, "") B RUNS SAYS(REMARK_UNCHECKED_EXCESS, ""), "!*|*|" },
        { "latency_p99_ms: 5; delivery_ratio: 1/2", "* 1 %*" },
        { "latency_p99_ms: 5; delivery_ratio: 1/2; publications: 4; run_facts(without_receiver) VALUES (1)",
          "* 1 of 4 *|* 1 %*" },

        { GROWS, ">* 2 of 3 runs.|" },
        { "interruption_ms: 5; interruption_open: 1", ">* the run.|" },
        { "interruption_ms: 5; interruption_final_loss: 0.5; interruption_final_error: 0", ">* the run.|" },
        { GROWS "interruption_final_loss: 0.5 0.5 0; interruption_final_error: 0*3", ">* 2 of 3 runs.|" },
        { GROWS "interruption_final_loss: 0.5*3; interruption_final_error: 0*3", ">* some or all runs.|" },
        { GROWS B GROWS "interruption_final_loss: 0.1 0.1 0; interruption_final_error: 1*3",
          ">* in 2 of 3 runs of \"a\".|" },
        { SWEEPS_NODES AT(a, 5) GROWS AT(a, 9) GROWS, ">* 66.7 % of the runs.|" },
        { AT(a, 5) GROWS AT(a, 9) GROWS AT(b, 5) RUNS, ">* 66.7 % of the runs of \"a\".|" },
        { FOUR(c, GROWS) FOUR(d, GROWS), ">*\"d4\".|" },
        { FOUR(c, GROWS) FOUR(d, GROWS) B GROWS, ">* one run.|" },
        { AT(a, 5) UNDEFINED AT(a, 9) RUNS, "* 33.3 % of the runs, *" },
        { AT(a, 5) UNDEFINED AT(a, 9) UNDEFINED AT(b, 5) RUNS, "* 33.3 % of the runs of \"a\", *" },
        { UNDEFINED "messages: 1", "*.|* 1 of 3 runs, *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_marks);
}

static void describe_lateness(Samples *samples, GString *out)
{
    g_autoptr(GPtrArray) footnotes = notices_new();
    interruption_explain_limits(samples, footnotes);
    describe_notices(out, footnotes);
}

static void the_common_deadline_is_rounded_up_to_two_digits(void)
{
    static const Described rows[] = {
        { "interruption_limit_ms: 0.0042", "*= 0.005 ms*" },
        { "interruption_limit_ms: 99; [scenario]; deadline = 1 s", "*= 99 ms*" },
        { AT(a, 5) RUNS AT(b, 9) "interruption_limit_ms: 121; [variant b]; scenario.deadline = 1 s", "*= 130 ms*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_lateness);
}

static void describe_coverage(Samples *samples, GString *out)
{
    const char *metric = samples_metric(samples, 0);
    g_autofree char *caveat = caveat_of(samples, metric) ? caveat_with_share(samples, metric) : g_strdup("");
    g_string_printf(out, "%g|%s|%s", caveat_coverage(samples, (RowId){ 0, 0 }, metric),
                    caveat_condition(samples, (RowId){ 0, 0 }, metric), caveat);
}

#define CONSUMED "consumer_completed: 6; consumer_planned: 12;"

static void a_time_covers_its_share_of_the_cases(void)
{
    static const Described rows[] = {
        { "latency_p99_ms: 5; delivery_ratio: 99/100", "0.99|* 99 %|" },
        { "latency_max_ms: 5; delivery_ratio: 99/100", "0.99|* 100 %|*: 99*%." },
        { "latency_p99_ms: 5; delivery_ratio: 1/2" B "latency_p99_ms: 5; delivery_ratio: 1/2", "0.5|* for a." },
        { "latency_p99_ms: 5; delivery_ratio: 6/12; missed_by_departure: 4", "0.75|*|*: 50*" },
        { "latency_p99_ms: 5; delivery_ratio: 99/110; missed_by_departure: 10", "0.99|*|" },
        { "queue_wait_mean_ms: 5; queue_published: 8; queue_queued: 2", "0.75|* over 1 % *|*: 75*" },
        { "queue_wait_mean_ms: 5; queue_published: 8; queue_queued: 6", "0.25|*" },
        { "queue_wait_mean_ms: 5; queue_published: 8", "*nan|*|" },
        { "mq_wait_mean_ms[m.q]: 5; mq_published[q@m]: 8; mq_queued[q@m]: 2", "0.75|*" },
        { "consumer_latency_mean_ms[relay]: 5;" CONSUMED, "0.5|*" },
        { "consumer_latency_mean_ms: 5;" CONSUMED
          "work_planned: 12; work_completed: 7; work_rejected: 2; work_consumer_crashed: 1",
          "0.75|*" },
        { "due_to_done_mean_ms: 5; received_ratio: 1/4", "0.25|*" },
        { "due_to_done_mean_ms: 5; received_ratio: 1/4; completed_ratio: 1/2", "0.5|*" },
        { "due_to_done_mean_ms: 5; received_ratio: 1/4" B "completed_ratio: 1/2", "0.25|*" },
        { "completion_mean_ms: 5; received_ratio: 1/4", "*nan|*|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_coverage);
}

#define CASE(name) g_test_add_func("/causes/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_cause_names_its_runs);
    CASE(all_remarks_on_load_are_one_cause);
    CASE(advice_names_the_place_that_overrides_its_key);
    CASE(a_page_names_the_same_runs);
    CASE(a_note_names_the_row_that_needs_it);
    CASE(a_footnote_names_the_marked_rows);
    CASE(the_common_deadline_is_rounded_up_to_two_digits);
    CASE(a_time_covers_its_share_of_the_cases);
    return g_test_run();
}
