/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The marks of cells and rows, the words in empty cells, and the metrics that lead. */
#include "report/described.h"
#include "report/judge/cell.h"
#include "report/judge/departures.h"
#include "report/judge/overload.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/absence.h"
#include "report/stored/headline.h"
#include "world/features/note_topics.h"
#include "world/features/notes.h"

#define MARK(name) (1U << MARK_##name)
#define REMARK(topic) "; remark(topic) VALUES ('" REMARK_##topic "')"
#define ONLY_IN_FIRST "; DELETE FROM remark WHERE run > 100"
#define NO_RECEIVER(count) "; run_facts(first_due_s, without_receiver) VALUES (0, " #count ")"
#define DURING(due, skipped, without_receiver) \
    "; run_facts(first_due_s, has_failure, publications_due_during, skipped_during, without_receiver_during) " \
    "VALUES (0, 1, " #due ", " #skipped ", " #without_receiver ")"
#define SOME_LACK_RECEIVERS "; UPDATE run_facts SET without_receiver = 2"
#define PART_NAMED(part, receivers, reached) \
    "delivery_ratio" part ": 1/" #receivers "; delivery_ratio_all" part ": 1/4; publications" part \
    ": 4; reach_50_share" part ": 1/" #reached
#define PART(receivers, reached) PART_NAMED("[nodes.x]", receivers, reached)
#define CRASH "; [failure f]; kind = crash; nodes = 1"

/* Each row is about its first metric. */
static void a_cell_has_its_marks(void)
{
    static const struct {
        const char *results;
        guint marks;
    } rows[] = {
        { "latency_p99_ms: -", MARK(NO_VALUE) },
        { "latency_p99_ms: 5; delivery_ratio: 99/100", 0 },
        { "latency_p99_ms: 5; delivery_ratio: 989/1000", MARK(DELIVERED_ONLY) },
        { "latency_max_ms: 5; delivery_ratio: 999/1000", MARK(PARTIAL) },
        { "latency_max_ms: 5; delivery_ratio: 9/9", 0 },
        { "latency_p99_ms[nodes.x]: 5; delivery_ratio[nodes.x]: 1/1; delivery_ratio: 1/2", 0 },
        { "latency_p99_ms: 5 5; delivery_ratio: 99/110*2; missed_by_departure: 10 10", 0 },
        { "latency_p99_ms: 5 5; delivery_ratio: 99/110*2; missed_by_departure: 10 9", MARK(DELIVERED_ONLY) },
        { "latency_failure_p99_ms: 5; delivery_ratio_failure: 1/2; delivery_ratio: 8/9; missed_by_departure: 1", 0 },
        { "delivery_drop_ms: 9 1 -; delivery_recovered: 1 1 0", MARK(PARTIAL) },
        { "recovery_ms: 5; recovered_share: 1/2; delivery_ratio: 8/9; missed_by_departure: 1", MARK(PARTIAL) },
        { "due_to_done_mean_ms: 5; completed_ratio: 1/2; received_ratio: 2/2", MARK(PARTIAL) },
        { "due_to_done_mean_ms: 5; completed_ratio: 2/2; received_ratio: 1/2", 0 },

        { "latency_p99_ms: 5 -; delivery_ratio: 1/1 -", MARK(SOME_RUNS) },
        { "latency_p99_ms: 5 -; delivery_ratio: 1/1 -" NO_RECEIVER(1), MARK(ABSENCE) },
        { "latency_p99_ms: 5 -; delivery_ratio: 1/1*2" NO_RECEIVER(1), MARK(SOME_RUNS) },
        { "delivery_ratio: 1/2; publications_skipped: 1", 0 },
        { "delivery_ratio_before: 1/1" NO_RECEIVER(1), 0 },
        { "delivery_ratio_after: 1/1" NO_RECEIVER(1), 0 },
        { "delivery_ratio_end: 1/1" NO_RECEIVER(1), 0 },
        { "delivery_ratio_end: 1/1 -" NO_RECEIVER(1), MARK(ABSENCE) },
        { "delivery_ratio: 1/1" NO_RECEIVER(1), MARK(ABSENCE) },
        { PART(3, 3) NO_RECEIVER(0) "; [nodes x]", MARK(ABSENCE) },
        { PART(3, 3) NO_RECEIVER(0), MARK(ABSENCE) }, /* a set without a section, such as `core` */
        { PART_NAMED("[group.x]", 3, 3) NO_RECEIVER(1), MARK(ABSENCE) },
        { PART_NAMED("[group.x]", 3, 3) NO_RECEIVER(0), 0 },
        { PART(4, 3) NO_RECEIVER(1), 0 },
        { PART(3, 4) NO_RECEIVER(1), 0 },
        { PART(3, 3) "; [nodes x]", 0 },
        { "delivery_ratio_all: 1/2" NO_RECEIVER(1), 0 },
        { "delivery_ratio_failure: 1/1" DURING(5, 0, 0) SOME_LACK_RECEIVERS, 0 },
        { "delivery_ratio_failure: 1/1" DURING(0, 0, 0) SOME_LACK_RECEIVERS, MARK(ABSENCE) },
        { "delivery_ratio: 1/1" DURING(0, 0, 0), 0 },

        { "delivery_ratio: 1/2", 0 },
        { "delivery_ratio: 1/2" REMARK(END), MARK(CUT_OFF) },
        { "delivery_ratio: 1/2*3" REMARK(END_OVERLOADED) ONLY_IN_FIRST, MARK(CUT_OFF) },
        { "delivery_ratio_before: 1/2; delivery_ratio: 1/2" REMARK(END), 0 },
        { "delivery_ratio_during: 2/2; delivery_ratio: 1/2" REMARK(END), 0 },
        { "delivery_ratio_all: 1/2; delivery_ratio: 1/1" REMARK(END), 0 },
        { "available_mean: 0.5; delivery_ratio: 1/2" REMARK(END), 0 },
        { "latency_p99_ms: 5; delivery_ratio: 999/1000" REMARK(END), MARK(CUT_OFF) },
        { "latency_p99_ms: 5; delivery_ratio: 9/9" REMARK(END), 0 },
        { "delivery_gap_max_ms: 5 5; delivery_gap_open: 0 1", MARK(UNENDED) },
        { "delivery_gap_max_ms: 5 5; delivery_gap_open: 0 0", 0 },

        { "bytes_per_byte: 2/1 9/2" REMARK(ROUNDS_LEFT), MARK(ROUNDS_LEFT) },
        { "bytes_per_byte: 2/1" REMARK(ENDLESS_ROUNDS), MARK(ROUNDS_LEFT) },
        { "useful_ratio: 1/2" REMARK(ROUNDS_LEFT), 0 },
        { "bytes_per_byte: 2/1" REMARK(RESTART_CUTS_COST), MARK(UNTIL_RESTART) },
        { "messages: 2" REMARK(RESTART_CUTS_COST) REMARK(ROUNDS_LEFT), 0 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_autofree char *metric = g_strndup(row->results, strcspn(row->results, ":"));
        JudgedCell cell = cell_judge(samples, (RowId){ 1, 1 }, metric);
        bool is_bound = row->marks & (MARK(CUT_OFF) | MARK(UNENDED) | MARK(ROUNDS_LEFT));
        g_assert_cmphex(cell.marks, ==, row->marks);
        g_assert_cmpint(cell.estimate.cut, ==, is_bound);
    }
}

static void a_row_has_the_marks_of_most_runs(void)
{
    static const struct {
        const char *results;
        guint marks;
    } rows[] = {
        { "overloaded_nodes: 1 0", 0 },
        { "overloaded_nodes: 1 0 1", MARK(OVERLOADED) },
        { "overloaded_nodes: 1 - -" REMARK(LOAD_PASSED), MARK(OVERLOADED) },
        { "overloaded_nodes[nodes.x]: 1", 0 },
        { "upload_use_max: 1.5", 0 },
        { "upload_use_max: 1.6", MARK(OVERLOADED) },
        { "upload_use_max: 1.6; overloaded_nodes: 0" REMARK(LOAD_PASSED), 0 },
        { "messages: 1 1" REMARK(UNCHECKED_EXCESS), MARK(BRIEF_OVERLOAD) },
        { "messages: 1 1" REMARK(UNCHECKED_EXCESS) ONLY_IN_FIRST, MARK(LOAD_UNCHECKED) },
        { "messages: 1" REMARK(START), MARK(STARTS_WITH_CRASH) },
        { "messages: 1" REMARK(FORMING), MARK(STARTS_UNFORMED) },
        { "messages: 1" REMARK(LATE_REPAIR), MARK(LATE_REPAIR) },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_assert_cmphex(marks_of_row(samples, (RowId){ 1, 1 }), ==, row->marks);
    }
}

static void an_empty_cell_has_a_reason(void)
{
    static const struct {
        const char *metric, *results, *reason;
    } rows[] = {
        { "latency_p99_ms", "publications: 3" NO_RECEIVER(3), ABSENCE_RECEIVER },
        { "delivery_ratio", "publications: 0; run_facts(has_failure) VALUES (0)", ABSENCE_PUBLICATION },
        { "delivery_ratio", "publications_skipped: 2", "not measured" },
        { "delivery_ratio_during", "delivery_ratio: 1/1" DURING(2, 0, 2), ABSENCE_RECEIVER },
        { "delivery_ratio_end", "delivery_ratio: 1/1" DURING(2, 0, 2) SOME_LACK_RECEIVERS, ABSENCE_RECEIVER },
        { "delivery_ratio_end", "delivery_ratio: 1/1" NO_RECEIVER(1), "no failure" },
        { "delivery_ratio_after", "delivery_ratio: 1/1" NO_RECEIVER(1), "no failure" },
        { "delivery_ratio_stayed", "delivery_ratio: 1/1" NO_RECEIVER(1), "not measured" },
        { "latency_p99_ms", "delivery_ratio: 0/9", "no delivery" },
        { "bytes_per_byte", "delivery_ratio: 0/9", "no delivery" },
        { "bytes_per_byte", "delivery_ratio: 1/9", "not measured" },
        { "messages", "delivery_ratio: 0/9", "not measured" },
        { "delivery_ratio_stayed", "publications: 1" NO_RECEIVER(1), ABSENCE_RECEIVER },
        { "delivery_ratio_after", "delivery_ratio: 1/1" CRASH, "no phase" },
        { "interruption_ms", "delivery_ratio: 1/1", "no failure" },
        { "interruption_ms", "delivery_ratio: 1/1" CRASH, CELL_NOT_MID_STREAM },
        { "interruption_ms", "interruption_ms: 0/0; delivery_ratio: 1/1" CRASH, CELL_UNDEFINED },
        { "interruption_ms", "interruption_ms: 0/0; delivery_ratio: 1/1" CRASH DURING(2, 0, 2) SOME_LACK_RECEIVERS,
          ABSENCE_RECEIVER },
        { "interruption_ms", "interruption_ms: 0/0; delivery_ratio: 1/1; delivery_ratio_end: 1/1" CRASH DURING(2, 0, 2),
          CELL_UNDEFINED },
        { "completion_mean_ms", "completed_ratio: 0/2; publications_skipped: 2" NO_RECEIVER(0), "none done" },
        { "completion_mean_ms", "completed_ratio: 1/2", "not measured" },
        { "rpc_planned[c]", "messages: 1; [rpc-client d]", "not used" },
        { "rpc_planned[c]", "messages: 1; [rpc-client c]", "not measured" },
        { "completion_p99_ms", "completed_ratio: 2/2; [rpc-client c]", "not measured" },
        { "completion_p99_ms[c]", "completed_ratio: 2/2; [rpc-client d]", "not used" },
        { "recovery_ms", "recovered_share: 0/1", "no event" },
        { "latency_p99_ms[w]", "delivery_ratio: 2/4; delivery_ratio[w]: 0/2", "no delivery" },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_assert_cmpstr(cell_why_empty(samples, (RowId){ 1, 1 }, row->metric), ==, row->reason);
    }
}

static void a_footnote_counts_the_absences(void)
{
    static const struct {
        const char *results, *count;
    } rows[] = {
        { "publications: 7 7; publications_skipped: 3 3" NO_RECEIVER(3), "for 3 of 10 publications" },
        { "publications: 10*3" NO_RECEIVER(3) "; UPDATE run_facts SET without_receiver = 4 WHERE run < 100",
          "for about 3 of 10 publications" },
        { PART(3, 3) NO_RECEIVER(0) "; [nodes x]", "in a node set" },
        { "publications: 10 10" NO_RECEIVER(3) "; UPDATE run_facts SET without_receiver = 0 WHERE run < 100",
          "in 1 of 2 runs" },
        { "publications: 10" NO_RECEIVER(3) "; row b {\"overlay.nodes\": 5}; publications: 10" NO_RECEIVER(5),
          "3-5 of 10" },
        { "publications: 10" NO_RECEIVER(3) "; row b {\"overlay.nodes\": 5}; publications: 12" NO_RECEIVER(3),
          "for some" },
        { "publications: 9" NO_RECEIVER(2) "; row b {\"overlay.nodes\": 5}; publications: 5",
          "for 2 of 9 publications" },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_autofree char *sentence = absence_sentence(samples);
        g_assert_true(sentence && strstr(sentence, row->count));
    }
}

static void a_caveat_names_the_lowest_share(void)
{
    static const struct {
        const char *results, *words;
    } rows[] = {
        { "latency_p99_ms: 5; delivery_ratio: 3/4; row b; latency_p99_ms: 5; delivery_ratio: 1/2", "for b" },
        { "latency_p99_ms: 5; delivery_ratio: 3/4; row b; delivery_ratio: 0/2", "for a" },
        { "latency_p99_ms: 5; delivery_ratio: 99/100", NULL },
        { "latency_max_ms: 5; delivery_ratio: 995/1000", "only: 99.5" },
        { "latency_max_ms: 5; delivery_ratio: 1/2; missed_by_departure: 1", NULL },
        { "messages: 5 5 - -", "2 of 4 runs have" },
        { "bytes_per_byte: 5/1 5/0", NULL },
        { "delivery_ratio: 0.8; delivery_ratio_stayed: 0.91", "later" },
        { "delivery_ratio: 0.8; delivery_ratio_stayed: 0.89", NULL },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        g_autoptr(GArray) chosen = g_array_new(FALSE, FALSE, sizeof(guint));
        g_array_append_vals(chosen, &(guint){ 0 }, 1);
        g_auto(GStrv) caveats = caveat_list(samples, chosen);
        g_assert_true(*caveats ? row->words && strstr(*caveats, row->words) : !row->words);
    }
}

#define CALM "delivery_ratio: 3/4; delivery_ratio_worst: 1/2;"
#define EVENT CALM "worst_window_s: 10;"

static void the_window_leads_if_some_row_has_an_event(void)
{
    static const struct {
        const char *results;
        bool has_window;
    } rows[] = {
        { EVENT, true },
        { CALM, false },
        { CALM "row b;" EVENT, true },
        { "delivery_ratio: 3/4; delivery_ratio_since: 1/2; window_start_s: 2", false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        g_assert_cmpstr(headline_metric(samples), ==, row->has_window ? HEADLINE_WORST : "delivery_ratio");
        g_assert_cmpstr(headline_latency(samples), ==, row->has_window ? HEADLINE_LATENCY : "latency_p99_ms");
    }
}

static void describe_run_count(Samples *samples, GString *out)
{
    RunCount count = run_count_of_all(samples, samples_metric(samples, 0));
    g_string_assign(out, run_count_text(count));
}

static void runs_count_if_they_have_a_value(void)
{
    static const Described rows[] = {
        { "messages: 1 1 -; row b; bytes: 1", "2 runs" },
        { "messages: 1*3; row b; messages: 1*2; row c; messages: 1*4", "2 to 4 runs" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_run_count);
}

static void describe_spread(Samples *samples, GString *out)
{
    Estimate shown = cell_as_shown(samples, (RowId){ 0, 0 }, "messages").estimate;
    if (isnan(shown.low))
        g_string_assign(out, "none");
    else
        g_string_printf(out, "%.1f to %.1f, %s", shown.low, shown.high,
                        run_count_spread(run_count_of_all(samples, "messages")));
}

/* The interval is 30 ± 2.776 × √(250 / 5). */
static void two_to_four_runs_show_their_range(void)
{
    static const Described rows[] = {
        { "messages: 10", "none" },
        { "messages: 10 20", "10.0 to 20.0, *range*" },
        { "messages: 10 20 30 40", "10.0 to 40.0, *range*" },
        { "messages: 10 20 30 40 50", "10.4 to 49.6, *confidence*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_spread);
}

static void describe_three_of_twelve_runs(Samples *samples, GString *out)
{
    g_autofree char *text = runs_share_text(samples, 3, 12);
    g_string_assign(out, text);
}

static void a_sweep_counts_runs_in_percent(void)
{
    static const Described rows[] = {
        { "messages: 1*12", "3 of 12 runs" },
        { AT(a, 4) "messages: 1*6" AT(a, 5) "messages: 1*6", "25 % of the runs" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_three_of_twelve_runs);
}

static void describe_interval(Samples *samples, GString *out)
{
    JudgedCell cell = cell_judge(samples, (RowId){ 0, 0 }, samples_metric(samples, 0));
    g_string_printf(out, "%s%s%s", cell.estimate.low < cell.estimate.high ? "interval" : "number",
                    cell_has_equal_runs(&cell) ? ", equal" : "", cell.estimate.exact ? ", exact" : "");
}

#define EXACT "; run_facts(deterministic) VALUES (1)"

static void equal_runs_show_no_interval(void)
{
    static const Described rows[] = {
        { "delivery_ratio: 1/2", "number" },
        { "delivery_ratio: 1/2 2/2", "interval" },
        { "delivery_ratio: 1/2*2", "number, equal" },
        { "delivery_ratio: 1e6/1e6*2; risk(cut_off, tries) VALUES (0.01, 1)", "number, equal" },
        { "delivery_ratio: 0/2*2", "interval, equal" },
        { "delivery_ratio: 1/2*2" EXACT, "number, exact" },
        { "delivery_ratio: 1/2" EXACT REMARK(END), "number" },
        { "bytes_per_byte: 2/1 2/1 6/0", "interval" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_interval);
}

static void a_search_judges_single_runs(void)
{
    static const MetricRow values[] = {
        { .name = "delivery_ratio", .value = 0.5, .numerator = 6, .denominator = 12 },
        { .name = "upload_use_max", .value = 1.6 },
        { .name = "overloaded_nodes", .value = 0 },
    };
    g_autoptr(RunResult) run = result_new();
    g_array_append_vals(run->metrics, values, G_N_ELEMENTS(values));
    g_assert_false(headline_differs_in_run(run));
    g_assert_cmpfloat(overload_peak_load(run), ==, 1.6);
    g_assert_true(overload_of_result(run));

    result_remark(run, REMARK_LOAD_PASSED, "passed");
    g_assert_false(overload_of_result(run));
}

#define CASE(name) g_test_add_func("/cells/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_cell_has_its_marks);
    CASE(a_row_has_the_marks_of_most_runs);
    CASE(an_empty_cell_has_a_reason);
    CASE(a_footnote_counts_the_absences);
    CASE(a_caveat_names_the_lowest_share);
    CASE(the_window_leads_if_some_row_has_an_event);
    CASE(runs_count_if_they_have_a_value);
    CASE(two_to_four_runs_show_their_range);
    CASE(a_sweep_counts_runs_in_percent);
    CASE(equal_runs_show_no_interval);
    CASE(a_search_judges_single_runs);
    return g_test_run();
}
