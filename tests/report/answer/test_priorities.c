/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the answer puts first, what it adds about other points, and what it leaves out. */
#include "report/answer/answered.h"

#define COST(bytes) "; bytes_per_byte: " #bytes "/1*5;"
#define DELIVERS(count) "; delivery_ratio: " #count "/100*5" EXACT
#define AT_LEAST_90 "; [expect e]; metric = delivery_ratio; op = ge; value = 90 %"

static void designs_that_meet_the_goals_come_first(void)
{
    static const Described rows[] = {
        { DELIVERS(50) COST(1) "row b" DELIVERS(95) COST(5) "row c" DELIVERS(99) COST(3) AT_LEAST_90,
          "* Cheapest c sends 3.00 bytes per byte delivered; b 5.00. Missing the goal: a 1.00." },
        { DELIVERS(50) COST(1) "row b" DELIVERS(95) COST(5) AT_LEAST_90,
          "* Cost b sends 5.00 bytes per byte delivered. Missing the goal: a 1.00." },
        { DELIVERS(50) COST(1) "row b" DELIVERS(60) COST(5) AT_LEAST_90, "* Cost a sends 1.00 *; b 5.00*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void a_proven_reversal_is_named(void)
{
#define ONE \
    AT(a, 4) DELIVERS(99) COST(2) AT(a, 5) DELIVERS(90) COST(9) AT(b, 5) DELIVERS(80) COST(3) AT(b, 4) DELIVERS(80)
    static const Described rows[] = {
        { ONE COST(3), "* Cost b sends 3.00 *. But with nodes = 4, a is cheaper than b." },
        { ONE COST(1), "!*But*" },
        { ONE "bytes_per_byte: 1/1 6/1 1/1 6/1 1/1", "!*But*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void a_sweep_describes_what_changes(void)
{
    static const Described rows[] = {
        { AT(a, 4) DELIVERS(100) COST(6) AT(a, 5) DELIVERS(100) COST(3),
          "Bytes per byte, by *: falls from 6.00 to 3.00." },
        { AT(a, 4) DELIVERS(100) COST(6) AT(a, 5) DELIVERS(80) COST(3),
          "Delivered, * Bytes per byte: falls from 6.00 to 3.00." },
        { AT(a, 4) DELIVERS(100) COST(6) AT(a, 5) DELIVERS(80) COST(6), "!*ytes*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void describe_columns(Samples *samples, GString *out)
{
    g_autoptr(Overview) overview = overview_of(samples);
    for (guint i = 0; i < overview->columns->len; i++) {
        const OverviewColumn *column = overview->columns->pdata[i];
        g_autofree char *heading = overview_heading(samples, column, false);
        g_string_append_printf(out, "%s%s|", heading, column->has_difference ? "+" : "");
    }
}

static void one_quantity_has_one_column(void)
{
    static const Described rows[] = {
        { REACHES(10, 20) "row b" STOPS_AT(70, 10), "delivered+|time to 50 %|time to 99 %|" },
        { REACHES(10, 20) "row b" REACHES(10, 30), "delivered|time to 50 %|time to 99 %|" },
        { REACHES(10, 20) "latency_p99_ms: 20; row b" REACHES(
              10, 30) "latency_p99_ms: 30; [expect e]; metric = latency_p99_ms; op = le; value = 25",
          "delivered|time to 50 %|latency, 99th percentile|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_columns);

    check_description(&(Described){ REACHES(10, 20) "row b" REACHES(10, 30), "!*Speed*" }, describe_answer);
}

#define CASE(name) g_test_add_func("/priorities/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(designs_that_meet_the_goals_come_first);
    CASE(a_proven_reversal_is_named);
    CASE(a_sweep_describes_what_changes);
    CASE(one_quantity_has_one_column);
    return g_test_run();
}
