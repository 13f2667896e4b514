/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two spellings of a value are equal, and two values are not. */
#include "core/param_text.h"

typedef struct {
    ParamType type;
    const char *a, *b;
} Spellings;

static void check_all(const Spellings *cases, size_t count, bool are_equal)
{
    for (size_t i = 0; i < count; i++) {
        Param param = { .name = "key", .type = cases[i].type };
        g_test_message("'%s' and '%s'", cases[i].a, cases[i].b);
        g_assert_cmpint(param_values_equal(&param, cases[i].a, cases[i].b), ==, are_equal);
    }
}

static void spellings_are_equal(void)
{
    static const Spellings cases[] = {
        { PARAM_TEXT, "uniform(10 ms, 100 ms)", "uniform(10ms,0.1 s)" },
        { PARAM_TEXT, "matrix(a.txt, ms, missing = drop)", "matrix(a.txt,ms,missing=drop)" },
        { PARAM_TEXT, "10 ms", "constant(0.01 s)" },
        { PARAM_TEXT, "a, b", "a,b" },
        { PARAM_DURATION, "90 s", "1.5 min" },
        { PARAM_DURATION_LAW, "lognormal(1 s, 0.50)", "lognormal(1000 ms, 0.5)" },
        { PARAM_SIZE_LAW, "1 KiB", "1024 B" },
        { PARAM_BANDWIDTH_LAW, "1 Mbit/s", "1000 kbit/s" },
        { PARAM_RATE, "60 /min", "1 /s" },
        { PARAM_SHARE, "7 %", "0.07" },
        { PARAM_LOSS, "0 %", "0" },
        { PARAM_COUNT, "7", "07" },
        { PARAM_CHOICE, "after(1 s)", "after(1000ms)" },
        { PARAM_NODES, "1, 2, 3, 7", "1..3,7" },
        { PARAM_MEMBERS, "50 %", "0.5" },
        { PARAM_MEMBERS, "where(rack=1d,up=yes)", "where(rack = 1d, up = yes)" },
        { PARAM_BANDWIDTH_LAW, "1 Mibit", "1048576 bit/s" },
        { PARAM_BANDWIDTH_LAW, "1 Gibit/s", "128 MiB/s" },
        { PARAM_BANDWIDTH_LAW, "10 MBps", "80 Mbit/s" },
        { PARAM_BANDWIDTH_LAW, "2 megabits", "2000 kbit/s" },
        { PARAM_BANDWIDTH_LAW, "1 Tbit", "1000 Gbit/s" },
        { PARAM_BANDWIDTH_LAW, "8 Kibit/s", "1 KiB/s" },
        { PARAM_BANDWIDTH_LAW, "1 GiB/s", "1073741824 B/s" },
        { PARAM_FILE, "./a.csv", "a.csv" },
    };
    check_all(cases, G_N_ELEMENTS(cases), true);
}

static void values_differ(void)
{
    static const Spellings cases[] = {
        { PARAM_TEXT, "uniform(10 ms, 100 ms)", "uniform(10 ms, 101 ms)" },
        { PARAM_TEXT, "exponential(10 ms)", "10 ms" },
        { PARAM_TEXT, "matrix(a b.txt)", "matrix(ab.txt)" },
        { PARAM_TEXT, "1.1", "1.10" }, /* routing keys */
        { PARAM_DURATION, "1 h", "3600000000001 ns" },
        { PARAM_BANDWIDTH_LAW, "20 /s", "20 bit/s" },
        { PARAM_LOSS, "1 %", "1.0001 %" },
        { PARAM_WHOLE, "18446744073709551614", "18446744073709551613" },
        { PARAM_NODES, "1, 3", "1..3" },
        { PARAM_NODES, "random(2)", "random-up(2)" },
        { PARAM_MEMBERS, "1", "1.0" },
        { PARAM_MEMBERS, "1", "1..1" },
        { PARAM_MEMBERS, "where(version = 1.10)", "where(version = 1.1)" },
        { PARAM_NODES, "place(01)", "place(1)" },
        { PARAM_BANDWIDTH_LAW, "column(1d)", "column(24h)" },
        { PARAM_DURATION_LAW, "empirical(table(a.csv, value = 60s))", "empirical(table(a.csv, value = 1min))" },
        { PARAM_TEXT, "link(1d, ms)", "link(24h, ms)" },
        { PARAM_TEXT, "matrix(a.csv, value = 0.50)", "matrix(a.csv, value = 0.5)" },
        { PARAM_TEXT, "1", "100 %" },
        { PARAM_FILE, "a, b.csv", "a,b.csv" },
    };
    check_all(cases, G_N_ELEMENTS(cases), false);
}

/* Stored runs are reused if these texts are equal. */
static void titles_of_columns_stay_exact(void)
{
    Param param = { .name = "key", .type = PARAM_BANDWIDTH_LAW };
    g_autofree char *day = param_exact(&param, "column(1d)");
    g_autofree char *hours = param_exact(&param, "column(24h)");
    g_assert_cmpstr(day, !=, hours);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/canonical/spellings-are-equal", spellings_are_equal);
    g_test_add_func("/canonical/values-differ", values_differ);
    g_test_add_func("/canonical/titles-of-columns-stay-exact", titles_of_columns_stay_exact);
    return g_test_run();
}
