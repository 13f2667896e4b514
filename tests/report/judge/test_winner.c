/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which of two rows wins, and when a better number is no lead. */
#include "report/judge/winner.h"

#include "report/described.h"
#include "report/judge/flaw.h"
#include "report/judge/in_time.h"
#include "report/judge/round_times.h"

#define B "; row b;"
#define EXACT "; run_facts(deterministic) VALUES (1)"

/* Compares the rows a and b by their first metric. */
static Decision compare(const Samples *samples, guint base)
{
    g_autofree Finding *findings = decided_findings(samples, (Baseline){ .variant = base }, 0);
    return findings[1 - base].decision;
}

static void a_winner_needs_a_significant_difference(void)
{
    static const struct {
        const char *results;
        char winner;
    } rows[] = {
        { "latency_p99_ms: 10*3" B "latency_p99_ms: 12 13 14", 'a' }, /* t = 5.2, and 4.3 is needed */
        { "latency_p99_ms: 10*3" B "latency_p99_ms: 11 12 13", '?' }, /* t = 3.5 */
        { "latency_p99_ms: 10*3" B "latency_p99_ms: 9 10 11", '?' },
        { "latency_p99_ms: 1 2" B "latency_p99_ms: 1 2", '=' },
        { "latency_p99_ms: 1*4" B "latency_p99_ms: 2*4", '?' },
        { "latency_p99_ms: 1*5" B "latency_p99_ms: 2*5", 'a' },
        { "latency_p99_ms: 1" EXACT B "latency_p99_ms: 2" EXACT, 'a' },
        { "latency_p99_ms: 1" EXACT B "latency_p99_ms: 2", '?' },
        { "delivery_ratio: 1/4*5" B "delivery_ratio: 3/4*5", 'b' },
        { "without_direction: 1*5" B "without_direction: 2*5", 'b' },
        { "delivery_gap_max_ms: 1*3" B "delivery_gap_max_ms: 7 8 9; delivery_gap_open: 1*3", 'a' },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        for (guint base = 0; base < 2; base++) {
            const char names[] = {
                [WINNER_UNCLEAR] = '?', [WINNER_NEITHER] = '=', [WINNER_BASE] = "ab"[base], [WINNER_OTHER] = "ba"[base]
            };
            g_assert_cmpint(names[compare(samples, base).winner], ==, row->winner);
        }
    }
}

#define HALF "; delivery_ratio: 5/10"
#define DEPARTED HALF "; missed_by_departure: 5"
#define OPEN "; delivery_gap_open: 1"
#define WORK(rate, count, share) "completed_per_s: " #rate "; work_completed: " #count "; completed_ratio: " #share

#define SMALL "interruption_ms: 100*5"
#define LARGE B "interruption_ms: 200*5"
#define LOSS(share) "; interruption_final_loss: " #share "*5; interruption_final_error: 0*5"
#define STREAM(failure, last) \
    "; publications: 11*5; run_facts(first_due_s, first_due_during_s, last_due_s, publications_due_during) " \
    "VALUES (0, " #failure ", " #last ", 3)"
#define VARIANT_A "; [failure f]; kind = crash; at = 2 s; [variant a];"
#define LIMIT(ms) "; interruption_limit_ms: " #ms "*5"
#define AFTER(ms) "; delivery_ratio: 1/1*5; histogram(name, low, count) VALUES ('latency', " #ms "000000, 1)"

/* Of 200 expected cases, 197 take `fast` ms.  The 99th percentile of all of them is the fastest of the others. */
#define TAIL(metric, ratio, name, fast, slow, others) \
    metric ": " #fast "*5; " ratio "/200*5; histogram(name, low, count) " \
           "VALUES ('" name "', " #fast "000000, 197), ('" name "', " #slow "000000, " #others ")"
#define MISSES_TWO(fast, slow) TAIL("latency_p99_ms", "delivery_ratio: 198", "latency", fast, slow, 1)
#define MISSES_NONE(ms) TAIL("latency_p99_ms", "delivery_ratio: 200", "latency", ms, ms, 3)
#define CALLS(done, fast, slow, others) \
    TAIL("completion_p99_ms", "completed_ratio: " #done, "completion", fast, slow, others)
#define OF_SET(count, fast, slow, others) \
    TAIL("latency_p99_ms[nodes.x]", "delivery_ratio[nodes.x]: " #count, "latency[nodes.x]", fast, slow, others)
#define MAXIMUM(most, p99, count) "latency_max_ms: " #most "*5; latency_p99_ms: " #p99 "*5; deliveries: " #count "*5"
#define OVERLOADED "; overloaded_nodes: 1"

static const struct {
    const char *results;
    Obstacle obstacle;
} obstacles[] = {
    { "messages: 1 -" B "messages: - 2", OBSTACLE_NO_PAIR },
    { "latency_p99_ms: 1" B "latency_p99_ms: 2" HALF, OBSTACLE_TOO_GOOD },
    { "latency_p99_ms: 2" B "latency_p99_ms: 2" HALF, OBSTACLE_STAR },
    { "latency_p99_ms: 3" B "latency_p99_ms: 2" HALF, OBSTACLE_STAR },
    { "latency_p99_ms: 1" HALF B "latency_p99_ms: 2" HALF, OBSTACLE_STAR },
    { "latency_p50_ms: 1" B "latency_p50_ms: 2" HALF, OBSTACLE_STAR },
    { "delivery_gap_max_ms: 1" B "delivery_gap_max_ms: 2" OPEN, OBSTACLE_TOO_GOOD },
    { "delivery_gap_max_ms: 1" OPEN B "delivery_gap_max_ms: 2" OPEN, OBSTACLE_UNFINISHED },

    { "latency_p50_ms: 1" DEPARTED B "latency_p50_ms: 2", OBSTACLE_NONE },

    { "latency_p99_ms: 1" B "latency_p99_ms: 2" OVERLOADED, OBSTACLE_TOO_GOOD },
    { "latency_p99_ms: 1" OVERLOADED B "latency_p99_ms: 2", OBSTACLE_UNFINISHED },

    { MAXIMUM(5, 3, 50) B MAXIMUM(6, 3, 100), OBSTACLE_FEWER_CASES },
    { MAXIMUM(5, 2, 50) B MAXIMUM(6, 3, 100), OBSTACLE_NONE },
    { MAXIMUM(5, 3, 100) B MAXIMUM(6, 3, 100), OBSTACLE_NONE },
    { MAXIMUM(6, 3, 50) B MAXIMUM(5, 3, 100), OBSTACLE_NONE },

    { MISSES_TWO(10, 19) B MISSES_NONE(20), OBSTACLE_NONE },
    { MISSES_TWO(10, 20) B MISSES_NONE(20), OBSTACLE_MISSES },
    { MISSES_TWO(10, 30) B MISSES_NONE(20), OBSTACLE_MISSES },
    { MISSES_TWO(10, 30) B MISSES_TWO(20, 20), OBSTACLE_NONE },
    { MISSES_TWO(20, 20) B MISSES_NONE(10), OBSTACLE_NONE },
    { MISSES_TWO(10, 19) B MISSES_NONE(20) "; DELETE FROM histogram", OBSTACLE_MISSES },
    { CALLS(198, 10, 19, 1) B CALLS(200, 20, 20, 3), OBSTACLE_NONE },
    { CALLS(198, 10, 20, 1) B CALLS(200, 20, 20, 3), OBSTACLE_MISSES },
    { OF_SET(198, 10, 19, 1) B OF_SET(200, 20, 20, 3), OBSTACLE_NONE },
    { OF_SET(198, 10, 30, 1) B OF_SET(200, 20, 20, 3), OBSTACLE_MISSES },

    { WORK(2, 9, 1) B WORK(1, 10, 1), OBSTACLE_LESS_WORK },
    { WORK(1, 9, 1) B WORK(1, 10, 1), OBSTACLE_NONE },
    { WORK(2, 10, 0.98) B WORK(1, 10, 1), OBSTACLE_LESS_WORK },
    { WORK(2, 10, 0.99) B WORK(1, 10, 1), OBSTACLE_NONE },
    { "messages: 2;" WORK(2, 9, 1) B "messages: 1;" WORK(1, 10, 1), OBSTACLE_NONE },

    { SMALL LARGE LOSS(0.1), OBSTACLE_NONE },
    { SMALL LOSS(0.1) STREAM(2, 20) LARGE STREAM(2, 22), OBSTACLE_SHORTER_STREAM },
    { SMALL LOSS(0.1) STREAM(2, 20) LARGE STREAM(2, 21.9), OBSTACLE_NONE },
    { SMALL STREAM(2, 20) LARGE STREAM(2, 22), OBSTACLE_NONE },
    { SMALL LOSS(0.1) STREAM(4, 20) LARGE STREAM(2, 20), OBSTACLE_NONE },
    { SMALL LOSS(0.1) STREAM(4, 20) LARGE STREAM(2, 20) VARIANT_A "failure.f.at = 4 s; [variant b]",
      OBSTACLE_SHORTER_STREAM },
    { SMALL LOSS(0.1) STREAM(1, 20) LARGE STREAM(2, 22) VARIANT_A "failure.f.at = 1 s; [variant b]", OBSTACLE_NONE },

    { SMALL LIMIT(50) LARGE LIMIT(10), OBSTACLE_LENIENT },
    { SMALL LIMIT(10) LARGE LIMIT(10), OBSTACLE_NONE },
    { "interruption_ms: 0*4 900" LIMIT(50) LARGE LIMIT(10), OBSTACLE_NONE },
    { "messages: 1*5" LIMIT(50) B "messages: 2*5" LIMIT(10), OBSTACLE_NONE },
    { SMALL LIMIT(50) LARGE LIMIT(10) VARIANT_A "scenario.deadline = 50 ms; [variant b]", OBSTACLE_NONE },
    { SMALL LIMIT(50) AFTER(40) LARGE LIMIT(10) AFTER(60), OBSTACLE_NONE },
    { SMALL LIMIT(50) AFTER(40) LARGE LIMIT(10) AFTER(45), OBSTACLE_LENIENT },
    { SMALL LIMIT(50) AFTER(60) LARGE LIMIT(10) AFTER(45), OBSTACLE_LENIENT },
    { SMALL LIMIT(50) AFTER(40) LARGE LIMIT(10) AFTER(60) "; UPDATE histogram SET low = 1 WHERE run > 100",
      OBSTACLE_LENIENT },
    { SMALL LIMIT(50) AFTER(40) LARGE LIMIT(10) AFTER(60) VARIANT_A "[variant b]; scenario.deadline = 10 ms",
      OBSTACLE_NONE },
    { SMALL LIMIT(50) AFTER(40) EXACT LARGE LIMIT(10) AFTER(60) EXACT "; DELETE FROM run WHERE id > 100",
      OBSTACLE_NONE },
};

static void an_unfair_comparison_has_an_obstacle(void)
{
    EACH_ROW (row, obstacles) {
        g_autoptr(Samples) samples = invent(row->results);
        for (guint base = 0; base < 2; base++)
            g_assert_cmpint(compare(samples, base).obstacle, ==, row->obstacle);
    }
}

static void a_lead_that_may_shrink_is_provisional(void)
{
    static const struct {
        const char *results;
        bool is_provisional;
    } rows[] = {
        { SMALL LOSS(0.2) LARGE LOSS(0.1), true },
        { SMALL LOSS(0.1) LARGE LOSS(0.1), false },
        { SMALL LOSS(0.005) LARGE LOSS(0), false },
        { SMALL LOSS(0.1) LARGE, true },
        { SMALL "; interruption_open: 1*5" LARGE LOSS(0.1), true },
        { "interruption_ms: 0*4 900" LOSS(0.2) LARGE LOSS(0.1), false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        for (guint base = 0; base < 2; base++)
            g_assert_cmpint(compare(samples, base).is_provisional, ==, row->is_provisional);
    }
}

/* Each purpose has a letter: the cell has no flaw (-), is a lower bound (>), omits its tail (t) or other cases (*), or is
 * unfinished (u). */
static void each_purpose_has_its_flaws(void)
{
    static const struct {
        const char *results, *flaws; /* for a verdict, an export, a goal and a cost */
    } rows[] = {
        { "latency_p99_ms: 1", "----" },
        { "latency_p99_ms: 1" HALF, "t--t" },
        { "latency_p50_ms: 1" HALF, "*---" },
        { "latency_p99_ms: 1" HALF "; remark(topic) VALUES ('end')", ">>>>" },
        { "latency_p50_ms: 1" HALF "; remark(topic) VALUES ('end')", "u>>>" },
        { "completion_p50_ms: 1; completed_ratio: 1/2; completion_growing: 1", ">>>>" },
        { "bytes_per_byte: 2/1; remark(topic) VALUES ('note: restart cuts cost')", "*-**" },
        { "interruption_ms: 1; interruption_open: 1", "-->>" },
        { "latency_p99_ms: 1" OVERLOADED, ">---" },
        { "latency_p99_ms: 1; overloaded_nodes: 0", "----" },
        { "latency_p99_ms: 1" OVERLOADED "; overflowing_nodes: 1", "----" },
        { "latency_p99_ms: 1; latency_max_ms: 99" OVERLOADED "; [scenario]; deadline = 100 ms", ">---" },
        { "latency_failure_p99_ms: 1" OVERLOADED "; run_facts(last_due_during_s, last_due_s) VALUES (9, 9)", ">---" },
        { "latency_failure_p99_ms: 1" OVERLOADED "; run_facts(last_due_during_s, last_due_s) VALUES (5, 9)", "----" },
        { "hops_mean: 1" OVERLOADED, "----" },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        char flaws[FOR_COST + 2] = "";
        for (Purpose purpose = 0; purpose <= FOR_COST; purpose++)
            flaws[purpose] = "->t*u"[row_flaw(samples, (RowId){ 0 }, samples_metric(samples, 0), purpose)];
        g_assert_cmpstr(flaws, ==, row->flaws);
    }
}

static void describe_decisions(Samples *samples, GString *out)
{
    g_autofree Finding *findings = decided_findings(samples, (Baseline){ 0 }, 0);
    for (guint i = samples->points->len; i < samples->variants->len * samples->points->len; i++) {
        g_autofree char *text = decision_text(findings[i].decision, findings[i].against, findings[i].variant);
        g_string_append_printf(out, "%s|", text);
    }
}

/* Alone, 12 13 14 against 10 has p = 0.035, and 11 12 13 has p = 0.074. */
#define TWICE(variant, results) AT(variant, 5) results AT(variant, 9) results
#define TEN "messages: 10*3"
#define SENDS(variant, values) "; row " #variant "; messages: " values

static void two_intervals_on_one_side_make_a_winner_probable(void)
{
    static const Described rows[] = {
        { TEN SENDS(b, "12 13 14"), "a|" },
        { TEN SENDS(b, "12 13 14") SENDS(c, "11 12 13"), "unclear|unclear|" },
        { TEN SENDS(b, "12 13 14") SENDS(c, "6 7 8"), "unclear|unclear|" },
        { TEN SENDS(b, "12 13 14") SENDS(c, "14 13 12"), "probably a|probably a|" },
        { TEN SENDS(b, "6 7 8") SENDS(c, "1 1 1.1") SENDS(d, "9 10 11"), "probably b|c|unclear|" },
        { TEN SENDS(b, "6 7 8") SENDS(c, "1 1.1 -") SENDS(d, "9 10 11"), "unclear|not comparable|unclear|" },
        { TWICE(a, TEN) TWICE(b, "messages: 6 7 8") AT(c, 5) "messages: 9 10 11" AT(c, 9) "messages: 8 10 12",
          "unclear|unclear|unclear|unclear|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_decisions);
}

/* ---- shares in time ---- */

static void describe_limits(GString *out, const GArray *limits)
{
    for (guint i = 0; i < limits->len; i++)
        g_string_append_printf(out, " %" G_GINT64_FORMAT, g_array_index(limits, SimTime, i));
}

/* The verdict of the last row, and the limits in ns. */
static void describe_in_time(Samples *samples, GString *out)
{
    g_autoptr(InTime) in_time = in_time_new(samples, (Baseline){ 0 });
    const InTimeRow *row = &in_time->rows[samples->variants->len * samples->points->len - 1];

    g_autofree char *verdict = decision_text(row->decision, "a", "b");
    g_string_printf(out, "%s%s:", row->is_exact ? "" : "random, ", verdict);
    describe_limits(out, in_time->limits);
}

#define GETS(ratios, latencies) "delivery_ratio: " ratios "; histogram latency: " latencies
#define SURELY(ratio, latencies) GETS(ratio, latencies) EXACT

static void a_lead_lasts_while_more_has_arrived(void)
{
    static const Described rows[] = {
        { SURELY("1/1", "10") B SURELY("1/1", "10"), "neither: 10" },
        { SURELY("1/1", "25") B SURELY("1/1", "10"), "b: 10 12 15 20 25" },
        { SURELY("1/1", "10") B SURELY("1/1", "26"), "a: 10 15 20 30" },
        { SURELY("1/1", "10") B SURELY("1/1", "26") "; [scenario]; deadline = 27 ns", "a: 10 15 20 30" },
        { SURELY("1/1", "10") B SURELY("0/1", ""), "a: 10" },
        { SURELY("1/1", "10") B "messages: 1", "*not comparable: 10" },
        { SURELY("2/2", "40 90") B SURELY("1/2", "10"), "b up to 30 ns, then a: 10 20 50 100" },
        { SURELY("1/2", "10") B SURELY("2/2", "41 90"), "a up to 40 ns, then b:*" },
        { SURELY("2/2", "40 90") B SURELY("1/2", "10") "; remark(topic) VALUES ('end')", "not comparable:*" },
        { SURELY("2/2", "10 10") B SURELY("1/2", "20") "; remark(topic) VALUES ('end')", "a:*" },
        { SURELY("2/2", "10 10") B SURELY("1/2", "20") "; UPDATE run_facts SET without_receiver = 1 WHERE run = 2",
          "not comparable:*" },
        { SURELY("3/4", "20*3") B SURELY("4/4", "10 10 90 90"), "depends on the limit:*" },
        { SURELY("100/100", "20*100") B SURELY("99/100", "10*99"), "b up to 15 ns, then a:*" },
        { SURELY("101/101", "20*101") B SURELY("100/101", "10*100"), "b up to 15 ns, then unclear:*" }, /* 99.0 % */
        { SURELY("110/110", "20*110") B SURELY("109/110", "10*109"), "b:*" },
        { SURELY("101/101", "20*101") B SURELY("100/101", "20*100"), "a:*" },
        { GETS("1/1*2", "10 | 10") B GETS("1/1*2", "10 | 20"), "random, unclear:*" },
        { GETS("1/1*2", "10 | 20") B GETS("1/1*2", "10 | 10"), "random, unclear:*" },
        { AT(a, 5) SURELY("1/1", "10") AT(a, 9) SURELY("1/1", "20") AT(b, 5) SURELY("1/1", "12") AT(b, 9)
              SURELY("1/1", "12"),
          "b: 10 12 15 20" },

        /* The tests are at 20 ns and later.  A column before them counts if it is significant, and else raises a doubt. */
        { SURELY("4/9", "10 20*3")
              B SURELY("9/9", "20*9") "; row c;" SURELY("1/1", "10") "; row d;" SURELY("9/9", "20*9"),
          "a up to 15 ns, then b:*" },
        { GETS("4/9*5", "10 20*3 | 20*4 | 20*4 | 20*4 | 20*4")
              B GETS("1/1*5", "10|10|10|10|10") "; row c;" GETS("1/1*5", "20|20|20|20|20"),
          "random, unclear up to 15 ns, then b:*" },
        { GETS("1/2*5", "20|20|20|20|20") B GETS("2/2 1/2*4", "10 40|10|10|10|10"), "random, b:*" },
        { GETS("2/2 1/2*4", "20 40|20|20|20|20") B GETS("1/2*5", "10|10|10|10|10"),
          "random, b up to 15 ns, then unclear:*" },

        /* With t = 3√3, p is 0.035.  That suffices at the end, but not earlier. */
        { GETS("1/9*3", "10 | 10 | 10") B GETS("3/9 4/9 5/9", "10*3 | 10*4 | 10*5"), "random, b:*" },
        { GETS("9/9*3", "20*9 | 20*9 | 20*9") B GETS("9/9*3", "10*4 20*5 | 10*6 20*3 | 10*8 20"), "random, unclear:*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_in_time);
}

static void times_are_rounded_to_three_digits(void)
{
    static const SimTime rows[][2] = { { 999, 999 }, { 1004, 1000 }, { 1005, 1010 }, { 123449, 123000 } };
    EACH_ROW (row, rows)
        g_assert_cmpint(round_time_to_three_digits((*row)[0]), ==, (*row)[1]);
}

/* ---- sweeps ---- */

static void describe_crossovers(Samples *samples, GString *out)
{
    g_autofree Finding *findings = decided_findings(samples, (Baseline){ 0 }, 0);
    g_autoptr(GArray) found = crossover_find(samples, findings + samples->points->len);
    for (guint i = 0; i < found->len; i++) {
        g_autofree char *text = crossover_text(samples, &g_array_index(found, Crossover, i));
        g_string_append_printf(out, "%s|", text);
    }
}

#define GRID(variant, arity, nodes) \
    "; row " #variant " {\"overlay.arity\": " #arity ", \"overlay.nodes\": " #nodes "}; messages: "
#define LEAD(arity, nodes, values) GRID(a, arity, nodes) "0*5" GRID(b, arity, nodes) values

static void a_crossover_lies_between_opposite_leads(void)
{
    static const Described rows[] = {
        { LEAD(2, 1, "1*5") LEAD(2, 2, "-1*5") LEAD(2, 3, "-2*5") LEAD(2, 4, "1*5"), "*= 1 and 2|*= 3 and 4|" },
        { LEAD(2, 1, "1 0*4") LEAD(2, 2, "-1*5"), "*= 1 and 2; *" },
        { LEAD(2, 1, "1*5") LEAD(2, 2, "-1 0*4"), "*= 1 and 2; *" },
        { LEAD(2, 1, "1*5") LEAD(2, 2, "-") LEAD(2, 3, "-1*5"), "between nodes = 1 and 3|" },
        { LEAD(2, 1, "0*5") LEAD(2, 2, "1*5") LEAD(2, 3, "0*5") LEAD(2, 4, "-1*5"), "at nodes = 3|" },
        { LEAD(2, 1, "1*5") LEAD(2, 2, "0*5") LEAD(2, 3, "0*5") LEAD(2, 4, "-1*5"), "between nodes = 2 and 3|" },
        { LEAD(2, 1, "1*5") LEAD(3, 2, "-1*5"), "" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_crossovers);
}

/* For each comparison: the difference, and its corrected p-value. */
static void describe_findings(Samples *samples, GString *out)
{
    Baseline baseline;
    g_autoptr(GError) error = NULL;
    if (!baseline_find(samples, NULL, &baseline, &error)) {
        g_string_append(out, error->message);
        return;
    }

    g_autoptr(GArray) chosen = g_array_new(FALSE, TRUE, sizeof(guint));
    g_autoptr(GArray) list = comparison_list(DIFFERENCE_REPORTED, samples, baseline, g_array_set_size(chosen, 1));
    for (guint i = 0; i < list->len; i++) {
        const Finding *found = &g_array_index(list, Finding, i);
        if (found->is_void)
            g_string_append_printf(out, "bound p=%g|", found->of_bounds.p);
        else
            g_string_append_printf(out, "%g p=%g|", found->paired.difference.value, found->p);
    }
}

#define GAP(ms) "delivery_gap_max_ms: " #ms "*4"
#define ZIPPED "[sweep]; overlay.arity = 2, 3; overlay.nodes = 5, 9; zip = yes"

/* Four equal differences have p = 1/8, which Holm's method multiplies by the number of tests. */
static void each_distinct_pair_is_one_test(void)
{
    static const Described rows[] = {
        { GRID(a, 2, 5) "1*4" GRID(a, 2, 9) "3*4", "2 p=0.125|" },
        { ZIPPED GRID(a, 2, 5) "1*4" GRID(a, 3, 9) "3*4", "2 p=0.125|" },
        { GRID(a, 2, 5) "1*4" GRID(a, 2, 9) "3*4" GRID(a, 3, 5) "5*4" GRID(a, 3, 9) "9*4", "4 p=0.25|6 p=0.25|" },
        { TWICE(a, GAP(1)) TWICE(b, GAP(2)) AT(c, 5) GAP(3) AT(c, 9) GAP(4),
          "1 p=0.375|1 p=0.375|2 p=0.375|3 p=0.375|" },
        { TWICE(a, GAP(1)) TWICE(b, GAP(2) OPEN) AT(c, 5) GAP(3) AT(c, 9) GAP(4),
          "bound p=0.375|bound p=0.375|2 p=0.25|3 p=0.25|" },
        { AT(a, 5) GAP(1) AT(a, 9) GAP(2) TWICE(b, GAP(4)), "3 p=0.25|2 p=0.25|" },
        { GAP(1) "; [sweep]; overlay.nodes = 5", "* one variant*" },
        { GAP(1) "; [sweep]; overlay.nodes = 5, 9", "* no runs*" },
        { GAP(1) "; [variant a]; [variant b]", "* no runs*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_findings);
}

#define CASE(name) g_test_add_func("/winner/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_winner_needs_a_significant_difference);
    CASE(an_unfair_comparison_has_an_obstacle);
    CASE(a_lead_that_may_shrink_is_provisional);
    CASE(each_purpose_has_its_flaws);
    CASE(two_intervals_on_one_side_make_a_winner_probable);
    CASE(a_lead_lasts_while_more_has_arrived);
    CASE(times_are_rounded_to_three_digits);
    CASE(a_crossover_lies_between_opposite_leads);
    CASE(each_distinct_pair_is_one_test);
    return g_test_run();
}
