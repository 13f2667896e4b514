/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which of two rows wins, and when a better number is no lead.  Each case is compared in both directions. */
#include "report/judge/winner.h"

#include "report/invented.h"

#define B "; row b;"
#define EXACT "; run_facts(deterministic) VALUES (1)"

/* Compares the rows a and b by their first metric. */
static Finding compare(const Samples *samples, guint base)
{
    return comparison_finding(DIFFERENCE_REPORTED, samples, 1 - base, base, 0, 0);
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
            Finding finding = compare(samples, base);
            g_assert_cmpint(names[finding_winner(&finding)], ==, row->winner);
        }
    }
}

#define HALF "; delivery_ratio: 5/10"
#define DEPARTED HALF "; missed_by_departure: 5"
#define CATCHES_UP "; caught_up: 5; catch_up_mean_ms: 900"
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
#define ARRIVES(ratio, ms) "; " ratio ": 1/1*5; histogram(name, low, count) VALUES ('latency', " #ms "000000, 1)"
#define AFTER(ms) ARRIVES("delivery_ratio_failure", ms)
#define NO_SOURCE \
    "; publications_skipped: 2*5; run_facts(first_due_s, has_failure, publications_due_during, skipped_during) " \
    "VALUES (0, 1, 2, 2)"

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

    { "latency_p99_ms: 1" DEPARTED B "latency_p99_ms: 2" CATCHES_UP, OBSTACLE_CATCH_UP },
    { "latency_p99_ms: 1" DEPARTED B "latency_p99_ms: 2" HALF CATCHES_UP, OBSTACLE_CATCH_UP },
    { "latency_p99_ms: 2" DEPARTED B "latency_p99_ms: 2" CATCHES_UP, OBSTACLE_CATCH_UP },
    { "latency_p99_ms: 3" DEPARTED B "latency_p99_ms: 2" CATCHES_UP, OBSTACLE_NONE },
    { "latency_p50_ms: 3" DEPARTED B "latency_p50_ms: 2" CATCHES_UP, OBSTACLE_CATCH_UP },
    { "latency_p50_ms: 1" DEPARTED B "latency_p50_ms: 2", OBSTACLE_NONE },
    { "latency_p50_ms: 1" B "latency_p50_ms: 2" CATCHES_UP, OBSTACLE_NONE },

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
      OBSTACLE_LENIENT },
    { SMALL LIMIT(50) ARRIVES("delivery_ratio", 40) LARGE LIMIT(10) ARRIVES("delivery_ratio", 60), OBSTACLE_NONE },
    { SMALL LIMIT(50) AFTER(40) LARGE LIMIT(10) NO_SOURCE, OBSTACLE_NONE },
    { SMALL LIMIT(50) NO_SOURCE LARGE LIMIT(10) NO_SOURCE, OBSTACLE_LENIENT },
};

static void an_unfair_comparison_has_an_obstacle(void)
{
    EACH_ROW (row, obstacles) {
        g_autoptr(Samples) samples = invent(row->results);
        for (guint base = 0; base < 2; base++) {
            Finding finding = compare(samples, base);
            g_assert_cmpint(finding_obstacle(samples, &finding), ==, row->obstacle);
        }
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
        for (guint base = 0; base < 2; base++) {
            Finding finding = compare(samples, base);
            g_assert_cmpint(finding_is_provisional(samples, &finding), ==, row->is_provisional);
        }
    }
}

#define CASE(name) g_test_add_func("/winner/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_winner_needs_a_significant_difference);
    CASE(an_unfair_comparison_has_an_obstacle);
    CASE(a_lead_that_may_shrink_is_provisional);
    return g_test_run();
}
