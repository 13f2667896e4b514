/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each notation of times, on both sides of the values at which its unit changes. */
#include "core/duration.h"

static void assert_text(char *text, const char *expected)
{
    g_assert_cmpstr(text, ==, expected);
    g_free(text);
}

static void rounded(void)
{
    assert_text(duration_plain(0), "0 s");
    assert_text(duration_plain(0.9994), "999 ms");
    assert_text(duration_plain(0.9996), "1 s");
    assert_text(duration_plain(3.134), "3.13 s");
    assert_text(duration_plain(119.4), "119 s");
    assert_text(duration_plain(119.6), "2 min 0 s");
    assert_text(duration_plain(1213), "20 min 13 s");
    assert_text(duration_plain(7199), "119 min 59 s");
    assert_text(duration_plain(7500), "2 h 5 min");
    assert_text(duration_plain(-1200), "-1200 s");

    assert_text(duration_text(613), "10\u00a0min\u00a013\u00a0s");
    assert_text(duration_of_time(212 * SIM_MS), "212\u00a0ms");
    assert_text(duration_of_time(0), "0\u00a0s");
}

static void estimated(void)
{
    assert_text(duration_estimate(0.04), "less than 0.1 s");
    assert_text(duration_estimate(1.26), "about 1.3 s");
    assert_text(duration_estimate(119), "about 119 s");
    assert_text(duration_estimate(170), "about 3 min");
    assert_text(duration_estimate(99 * 3600), "about 99 h");
    assert_text(duration_estimate(100 * 3600), "about 4 days");

    assert_text(duration_estimate_range(0.01, 0.04), "less than 0.1 s");
    assert_text(duration_estimate_range(0.04, 0.12), "up to about 0.1 s");
    assert_text(duration_estimate_range(170, 190), "about 3 min");
    assert_text(duration_estimate_range(40, 170), "about 40 s to 3 min");
}

static void exact(void)
{
    assert_text(duration_setting(60 * SIM_S), "60 s");
    assert_text(duration_setting(90 * SIM_S), "90 s");
    assert_text(duration_setting(5400 * SIM_S), "90 min");
    assert_text(duration_setting(7200 * SIM_S), "2 h");

    assert_text(duration_instant(0), "0 s");
    assert_text(duration_instant(-250 * SIM_US), "-0.25 ms");
    assert_text(duration_instant(12 * SIM_S + 125 * SIM_US), "12.000125 s");
}

static void in_a_column(void)
{
    DurationUnit unit = duration_unit(40 * SIM_MS, 20 * SIM_US);
    assert_text(duration_in_unit(1520 * SIM_US, &unit), "1.52 ms");

    unit = duration_unit(5 * SIM_S, 0);
    assert_text(duration_in_unit(20 * SIM_MS, &unit), "0.020 s");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/duration/rounded", rounded);
    g_test_add_func("/duration/estimated", estimated);
    g_test_add_func("/duration/exact", exact);
    g_test_add_func("/duration/in_a_column", in_a_column);
    return g_test_run();
}
