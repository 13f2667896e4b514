/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The dip of invented curves.  Step n ends at n seconds. */
#include "report/answer/answered.h"
#include "report/answer/quote_private.h"

#define FAILS(name, at) "; event(failure, time_s, kind) VALUES ('" #name "', " #at ", 'down');"
#define CURVE(steps) "; delivery_ratio: 1; series delivery_ratio: " steps ";"
#define RATE(steps) "; completed_ratio: 1; series completed_per_s: " steps ";"
#define COMPLETED(steps) "; completed_ratio: 1; series completed_ratio: " steps ";"
#define OVER_TIME PLOT(time, delivery_ratio)

#define AFTER_10(steps) OVER_TIME CURVE(steps) FAILS(f, 10)
#define RATE_AFTER_10(steps) PLOT(time, completed_per_s) RATE(steps) FAILS(f, 10)
#define DIP CURVE("1*10 0.5*3 1*7")
#define HIT DIP FAILS(f, 10)
#define FLAT CURVE("1*20")

/* The level is 80 %, and the standard deviation half the difference of the two values. */
#define NOISY(low, high, steps) OVER_TIME CURVE("0.8 " #low " " #high " " #low " " #high " 0.8*4 " steps) FAILS(f, 9)

static void describe_dip(Samples *samples, GString *out)
{
    g_autoptr(Overview) overview = overview_of(samples);
    g_autoptr(Document) document = document_new();
    if (!dip_add(document, overview))
        g_string_append(out, "none");
    describe_document(document, out);
}

static void describe_rate(Samples *samples, GString *out)
{
    g_autofree char *text = dip_of_rate(samples, (RowId){ 0 });
    g_string_append(out, text ? text : "none");
}

static void a_fall_exceeds_one_percent_and_the_noise(void)
{
    static const Described rows[] = {
        { OVER_TIME HIT, "Delivered over time, *: falls from 100.0 % to 50.0 %, and recovers after 3 s" },
        { AFTER_10("0.5*10 0.496 0.5*9"), "none" },
        { AFTER_10("0.5*10 0.494 0.5*9"), "* from 50.0 % to 49.4 %, and recovers after 1 s" },
        { AFTER_10("1*10 0.99 1*9"), "none" },
        { NOISY(0.79, 0.81, "0.765 0.8*9"), "none" },
        { NOISY(0.79, 0.81, "0.755 0.8*9"), "* from 80.0 % to 75.5 %, *" },
        { NOISY(0.761, 0.839, "0.1 0.8*9"), "* from 80.0 % to 10.0 %, *" },
        { NOISY(0.759, 0.841, "0.1 0.8*9"), "none" },
        { NOISY(0.759, 0.841, "0.1 0.8*9") "row b" HIT, "none" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void the_level_omits_the_first_step_and_those_in_flight(void)
{
    static const Described rows[] = {
        { AFTER_10("0 0.8*5 0.1*4 0.4*2 0.8*8"), "* from 80.0 % to 40.0 %, and recovers after 2 s" },
        { AFTER_10("1 0.79 0.8*3 0.81 1*4 0.4*10"), "* from 80.0 % to 40.0 %, *" },
        { OVER_TIME CURVE("1*6 0.5*9") FAILS(f, 6), "* from 100.0 % to 50.0 %, *" },
        { OVER_TIME CURVE("1*5 0.5*9") FAILS(f, 5), "none" },
        { OVER_TIME HIT "row b" CURVE("1*5 0.5*9") FAILS(f, 5), "none" },
        { OVER_TIME HIT "row b" FLAT FAILS(f, 20), "none" },
        { OVER_TIME DIP FAILS(f, 10.5), "* recovers after 2.5 s" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void a_recovery_lasts(void)
{
    static const Described rows[] = {
        { AFTER_10("1*10 0.6 0.5 0.7*7 0.8"), "* to 50.0 %, and does not recover (80.0 % at the end)" },
        { AFTER_10("1*10 0.5*8 1*2"), "* recovers after 8 s" },
        { AFTER_10("1*10 0.5 1*4 0.98 1*20"), "* recovers after 6 s" },
        { AFTER_10("1*10 0.5 1*5 0.98 1*20"), "* recovers after 1 s" },
        { AFTER_10("1*10 0.5 1*5 0.6*2 1*10"), "* recovers after 8 s" },
        { AFTER_10("1*10 0.6 1*60 0.59 1*10"), "* to 59.0 %, and recovers after 62 s" },
        { AFTER_10("1*10 0.5*123 1*5"), "* recovers after 120 s" },
        { AFTER_10("1*10 0.5 0.99"), "* recovers after 1 s" },
        { AFTER_10("0.5*10 0.1 0.496*9"), "* recovers after 1 s" },
        { NOISY(0.79, 0.81, "0.5 0.765 0.8*9"), "* recovers after 1 s" },
        { NOISY(0.79, 0.81, "0.5 0.755 0.8*9"), "* recovers after 2 s" },
        { NOISY(0.79, 0.81, "0.5 0.785*9"), "* recovers after 1 s" },
        { NOISY(0.79, 0.81, "0.5 0.775*9"), "* does not recover (77.5 % at the end)" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void the_curve_is_the_mean_of_the_runs(void)
{
    static const Described rows[] = {
        { AFTER_10("1*10 0.4*2 1*8 | 1*10 0.7*4 1*6 | 1*20"), "* to 70.0 %, and recovers after 4 s" },
        { AFTER_10("1*10 0.9 1*9 | 1*5 0.5 1*4") "UPDATE series SET time_s = 2 * time_s WHERE run > 100",
          "* to 70.0 %, and recovers after 2 s" },
        { AFTER_10("1*20 | 1*10 0.5*2"), "* does not recover (75.0 % at the end)" },
        { AFTER_10("- | 1*10 0.5 1*9 | - | 1*20"), "* to 75.0 %, and recovers after 1 s" },
        { AFTER_10("1*10 - 0.5 1*8"), "* to 50.0 %, and recovers after 2 s" },
        { AFTER_10("1*3 1e999 1*6 0.5*3 1*7"), "* to 50.0 %, and recovers after 3 s" },
        { AFTER_10("1*10 0.5 1*9 | 0*20") "UPDATE run SET status = 'failed' WHERE id > 100", "* 100.0 % to 50.0 %, *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void the_recovery_begins_with_the_first_good_step(void)
{
#define SPARSE(steps) AFTER_10(steps) "DELETE FROM series WHERE value ISNULL OR value < 0;"
    static const Described rows[] = {
        { SPARSE("1*10 0.5 -1*3 1*6"), "* recovers after 4 s" },
        { SPARSE("-1 1*9 0.5 -1*3 1*6") "series available: 1*20", "* recovers after 4 s" },
        { SPARSE("-1 1*9 0.5 -1*3 1*6") "run_length(first_length_s, step_s) VALUES (100, 2)", "* recovers after 4 s" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

/* Ten calls are due in each step. */
static void the_end_of_the_run_is_no_fall(void)
{
#define DUE "series work_planned: 10*20;" FAILS(f, 10) PLOT(time, completed_ratio)
#define CUT_OFF(steps, open, p99_ms) DUE COMPLETED(steps) "work_unfinished: " #open "; completion_p99_ms: " #p99_ms
    static const Described rows[] = {
        { CUT_OFF("1*10 0.8*2 1*7 0.5", 5, 50), "* to 80.0 %, and recovers after 2 s" },
        { CUT_OFF("1*10 0.8*2 1*7 0.5", 0, 50), "* to 50.0 %, and does not recover *" },
        { CUT_OFF("1*10 0.8*2 1*5 0.7 0.5 0", 18, 1200), "* to 80.0 %, and recovers after 2 s" },
        { CUT_OFF("1*10 0.8*2 1*5 0.7 0.5 0", 18, 900), "* to 70.0 %, and does not recover *" },
        { CUT_OFF("1*10 0.5*8 1 0.9", 1, 9000), "* to 50.0 %, and recovers after 8 s" },
        { CUT_OFF("1*10 0*10", 100, 50), "* to 0.0 %, and does not recover (0.0 % at the end)" },
        { CUT_OFF("1*10 0.5 0*9", 95, 4400), "none" },
        { CUT_OFF("1*10 0.5 0*9", 95, 2400), "* to 0.0 %, and does not recover *" },
        { DUE COMPLETED("1*10 0.8*2 1*8 | 1*10 0.8*2 1*7 0") "series work_planned: - | 10*20; work_unfinished: 0 10;"
                                                             "completion_p99_ms: 50 50",
          "* to 80.0 %, and recovers after 2 s" },
        { AFTER_10("1*10 0.8*2 1*7 0.5") "delivery_ratio: 0.9" PENDING, "none" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void each_row_has_one_start_or_no_failure(void)
{
    static const Described rows[] = {
        { OVER_TIME DIP, "none" },
        { OVER_TIME HIT FAILS(f, 13) FAILS(g, 10) FAILS(h, 0), "* recovers after 3 s" },
        { OVER_TIME HIT FAILS(g, 12), "none" },
        { AFTER_10("1*10 0.5*10 | 1*11 0.5*9") "UPDATE event SET time_s = 11 WHERE run > 100", "none" },
        { OVER_TIME HIT "row b" CURVE("1*12 0.5*3 1*5") FAILS(f, 12), "*: a falls * after 3 s b falls * after 3 s" },
        { OVER_TIME HIT "row b" FLAT, "*: a falls * b does not fall below 100.0 % (late deliveries count)" },
        { "[scenario]; deadline = 1 s" OVER_TIME HIT "row b" FLAT, "* b does not fall below 100.0 %" },
        { OVER_TIME HIT "row b" DIP, "none" },
        { OVER_TIME HIT "row b" FLAT FAILS(f, 15) "row c" DIP, "none" },
        { OVER_TIME AT(a, 4) HIT AT(a, 5) FLAT, "*: nodes = 4 falls * nodes = 5 does not fall *" },
        { OVER_TIME AT(a, 4) HIT AT(a, 5) HIT AT(b, 4) HIT AT(b, 5) FLAT, "* b with nodes = 5 does not fall *" },
        { OVER_TIME FOUR(x, HIT) FOUR(y, FLAT) FOUR(z, FLAT), "*: x1 falls * z4 does not fall *" },
        { OVER_TIME FOUR(x, HIT) FOUR(y, FLAT) FOUR(z, FLAT) "row w" FLAT, "none" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void the_first_plot_asks_for_it(void)
{
    static const Described rows[] = {
        { HIT, "none" },
        { PLOT(variant, delivery_ratio) HIT, "none" },
        { "[plot p]; x = time" HIT, "none" },
        { "[plot p]; x = time; y =" HIT, "none" },
        { "[plot first]; x = time; y = available" OVER_TIME HIT "series available: 1*10 0.5*10", "none" },
        { PLOT(time, misses(delivery_ratio)) HIT, "Delivered * from 100.0 % to 50.0 %, *" },
        { OVER_TIME HIT OVERLOADED, "none" },
        { PLOT(time, completed_ratio) COMPLETED("1*10 0.5*3 1*7") OVERLOADED FAILS(f, 10),
          "Completed over time, * from 100.0 % to 50.0 %, and recovers after 3 s" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void a_rate_is_judged_by_the_mean_of_five_steps(void)
{
    static const Described rows[] = {
        { RATE_AFTER_10("20*10 0*3 20*12"), "Completed * from 20.0 /s to 0 /s, and recovers after 3 s" },
        { RATE_AFTER_10("20*10 0*3 19.9*12"), "* recovers after 3 s" },
        { RATE_AFTER_10("20*10 0*5 10 30 20*12"), "* recovers after 6 s" },
        { RATE_AFTER_10("20*10 0*5 5 15 10 5 15"), "* does not recover (10.0 /s at the end)" },
        { RATE_AFTER_10("10 30 20*3 10 30 20*3 0*5 20*9"), "* from 20.0 /s to 0 /s, and recovers after 5 s" },
        { RATE_AFTER_10("20*10 10 30 20*3 10 30 20*3"), "none" },
        { RATE_AFTER_10("20*10 0*9") "row b" RATE("20*20"), "* b does not fall below 20.0 /s" },
        { RATE_AFTER_10("20*10 0*5"), "* to 0 /s, *" },
        { RATE_AFTER_10("20*10 0*4"), "none" },
        { RATE_AFTER_10("20*3"), "none" },

        /* 440 calls at a mean of 17.6 /s end after 25 s. */
        { RATE_AFTER_10("20*10 0*3 20*12 0*9") "completed_per_s: 17.6; work_completed: 440", "* recovers after 3 s" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_dip);
}

static void the_report_describes_any_rate(void)
{
    static const Described rows[] = {
        { RATE("20*10 0*3 20*12") FAILS(f, 10), "falls from 20.0 /s to 0 /s, and recovers after 3 s" },
        { RATE("20*10 0*3 20*12") FAILS(f, 10) FAILS(g, 12) FAILS(h, 0), "* recovers after 3 s" },
        { RATE("0*4 20*6 0*3 20*12") FAILS(f, 10), "falls from 20.0 /s to 0 /s, and recovers after 3 s" },
        { RATE("20*20") FAILS(f, 10), "does not fall below 20.0 /s" },
        { RATE("20 40 0 40 0 40 0 40 0 40 0 90*12 15*8") FAILS(f, 11),
          "has a mean of 15.0 /s in its last quarter, against 20.0 /s before the failure" },
        { RATE("20 40 0 40 0 40 0 40 0 40 0 15*5") FAILS(f, 11), "has a mean of 15.0 /s *" },
        { RATE("0*5 20*5 0*3 20*12") FAILS(f, 10), "none" },
        { RATE("0*20") FAILS(f, 10), "none" },
        { RATE("20*20"), "none" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_rate);
}

static void the_dip_is_the_subject_unless_there_is_a_goal(void)
{
#define TWO HIT MEAN(10) "row b" FLAT MEAN(20)
#define SWEPT AT(a, 4) HIT MEAN(10) AT(a, 5) FLAT MEAN(20)
    static const Described rows[] = {
        { OVER_TIME TWO, "Delivered over time, *" },
        { OVER_TIME TWO GOAL(latency_mean_ms, le, 15), "!*over time*" },
        { OVER_TIME SWEPT, "!*by nodes*" },
        { ASK("latency_mean_ms") OVER_TIME SWEPT, "Delivered over time, * by nodes from 4 to 5: rises from 10.0 ms *" },
        { RATE_AFTER_10("20*10 0*9") "completed_per_s: 10; row b" RATE("20*19") "completed_per_s: 20",
          "* b does not fall below 20.0 /s" },
        { OVER_TIME HIT "bytes_per_byte: 1/1; row b" FLAT "bytes_per_byte: 1/1", "!*Cost*" },
        { OVER_TIME HIT "UPDATE metric SET value = 0.9; row b" FLAT, "* Other results, the best first: Delivery b *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

#define CASE(name) g_test_add_func("/dip/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_fall_exceeds_one_percent_and_the_noise);
    CASE(the_level_omits_the_first_step_and_those_in_flight);
    CASE(a_recovery_lasts);
    CASE(the_curve_is_the_mean_of_the_runs);
    CASE(the_recovery_begins_with_the_first_good_step);
    CASE(the_end_of_the_run_is_no_fall);
    CASE(each_row_has_one_start_or_no_failure);
    CASE(the_first_plot_asks_for_it);
    CASE(a_rate_is_judged_by_the_mean_of_five_steps);
    CASE(the_report_describes_any_rate);
    CASE(the_dip_is_the_subject_unless_there_is_a_goal);
    return g_test_run();
}
