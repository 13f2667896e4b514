/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables as different programs write them. */
#include <math.h>
#include <string.h>

#include "core/table/sheet.h"

static bool open_text(Sheet *table, const char *data, GError **error)
{
    table->own = (Text){ .file = g_strdup("x.csv"), .data = g_strdup(data), .size = strlen(data) };
    table->own.next = table->own.data;
    return sheet_read(table, &table->own, 2, error);
}

static void cells_are_split_like_in_other_programs(void)
{
    static const struct {
        const char *data, *cells;
    } rows[] = {
        { "a,b\r\n1, 2 \r\n", "a|b\n1|2\n" },
        { ",source,target\n0,a,b\n", "|source|target\n0|a|b\n" },         /* pandas with its index */
        { "\"a\" \"b\"\n\"1\" \"New York\" 5\n", "a|b\n1|New York|5\n" }, /* R: write.table */
        { "a;b\n\"x;\"\"y\"\"\";1,5\n;\n", "a|b\nx;\"y\"|1,5\n" },        /* Excel in Germany */
        { "sep=;\na,b;c\n", "a,b|c\n" },
        { "a\tb c\n\t\t5\n", "a|b c\n||5\n" },
        { "# comment\n\na  b c\n% comment\n1 2 3  \n", "a|b|c\n1|2|3\n" },
        { "a b 1,5\n", "a|b|1,5\n" },
        { "New York,Los Angeles,5\n", "New York|Los Angeles|5\n" },
        { "a,\"two\nlines\"\nb,c", "a|two\nlines\nb|c\n" },
        { "", "" },
        { "\"a,b,\"\"1,5\"\"\"\r\n\"b,c,2\"\r\n", "a|b|1,5\nb|c|2\n" }, /* CSV in one column of Excel */
        { "Delays, in March\na;b;1,5\nb;c;2\n", "a|b|1,5\nb|c|2\n" },
        { "Frankfurt (Main, DE),\t50.1,\t8.7\n", "Frankfurt (Main, DE)|50.1|8.7\n" },
        { "a b 5 ms # slow\n2024-03-25 12:00 b c\n", "a|b|5 ms\n2024-03-25 12:00|b|c\n" },
        { "from       to     rtt\nNew York   Oslo   5\nOslo       Riga   6\n",
          "from|to|rtt\nNew York|Oslo|5\nOslo|Riga|6\n" },
        { " a | b \n---+---\n 1 | 2\n 3 | 4\n(2 rows)\n", "a|b\n1|2\n3|4\n" }, /* psql */
        { "city,weight,lat\nOslo,1,59\nRiga,2,57\nTotal,3,\n", "city|weight|lat\nOslo|1|59\nRiga|2|57\n" },
        { "{\"a\": {\"0\": 1, \"1\": 2}, \"b\": {\"0\": 3, \"1\": null}}", "a|b\n1|3\n2|\n" }, /* pandas */
        { "{\"columns\": [\"a\", \"b\"], \"index\": [\"x\"], \"data\": [[1, 2]]}", "|a|b\nx|1|2\n" },
        { "{\"data\": {\"p\": {\"q\": {\"avg\": 5}}, \"q\": {\"p\": {\"avg\": 6}}}}", "name|p|q\np||5\nq|6|\n" },
        { "{\"a\": 1, \"b\": 2}\n#*** second day ***\n{\"a\": 3, \"b\": 4}\n", "a|b\n1|2\n3|4\n" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Sheet) table = { 0 };
        g_autoptr(GString) out = g_string_new(NULL);
        g_assert_true(open_text(&table, rows[i].data, NULL));
        for (guint row = 0; row < table.rows; row++)
            for (guint c = 0, count = sheet_count(&table, row); c < count; c++)
                g_string_append_printf(out, "%s%s", sheet_cell(&table, row, c), c + 1 < count ? "|" : "\n");
        g_assert_cmpstr(out->str, ==, rows[i].cells);
    }
    g_auto(Sheet) table = { 0 };
    g_autoptr(GError) error = NULL;
    g_assert_false(open_text(&table, "a,b\n\"c,d\ne\n", &error));
    g_assert_cmpstr(error->message, ==, "x.csv:2: closing quote missing");
}

static void only_a_ruler_below_new_titles_begins_a_second_table(void)
{
#define TABLE "| a | b |\n|---|---|\n| 1 | 2 |\n"
    g_auto(Sheet) grid = { 0 };
    g_assert_true(open_text(&grid, "+---+---+\n" TABLE "+---+---+\n| 3 | 4 |\n+---+---+\n", NULL));
    g_assert_cmpuint(grid.rows, ==, 3);

    g_auto(Sheet) two = { 0 };
    g_autoptr(GError) error = NULL;
    g_assert_false(open_text(&two, TABLE "\n" TABLE, &error));
    g_assert_true(g_pattern_match_simple("x.csv:5: *several tables*line 1*", error->message));
}

static void the_table_decides_what_a_comma_means(void)
{
    static const struct {
        const char *data;
        double value;
        bool note;
    } rows[] = {
        { "1.5,2", 1.5, false },
        { "1,5;2", 1.5, false },
        { "\"1,5\",2", 1.5, false },
        { "-3;2", -3, false },
        { "1e3 2", 1000, false },
        { "1.234,5;2", 1234.5, false },
        { "1 234,5;2", 1234.5, false },
        { "1'234.5;2", 1234.5, false },
        { "1,234,567;2", 1234567, false },
        { "1.234,2", 1.234, false },
        { "1.234;2", 1.234, true },
        { "1.234;2\n0.5;2", 1.234, false },
        { "1,234;2", 1.234, true },
        { "1,234;0,5", 1.234, false },
        { "1,234;0.5", 1234, true },
        { "1.234;0,5", 1234, true },
        { "1,234;2\n950;2", 1234, true },
        { "1.234;2\n950;2", 1.234, true },
        { "\"1,234\",2", 1234, true },
        { "1,2,3;2", NAN, false },
        { "x;2", NAN, false },
        { "192.168.100.200;2", NAN, false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Sheet) table = { 0 };
        double value = NAN;
        g_test_message("%s", rows[i].data);
        g_assert_true(open_text(&table, rows[i].data, NULL));
        g_assert_true(sheet_number(&table, 0, 0, "delay", &value, NULL) == !isnan(rows[i].value));
        if (!isnan(rows[i].value))
            g_assert_cmpfloat(value, ==, rows[i].value);
        g_assert_true((strstr(table.notes->str, "ambiguous") != NULL) == rows[i].note);
    }
}

static void decimal_points_and_commas_are_not_mixed(void)
{
    g_auto(Sheet) table = { .is_matrix = true };
    double value;
    g_autoptr(GError) error = NULL;
    g_assert_true(open_text(&table, "1,5;2\n3;4.5\n", NULL) && sheet_number(&table, 0, 0, "delay", &value, NULL));
    g_assert_false(sheet_number(&table, 1, 1, "delay", &value, &error));
    g_assert_cmpstr(error->message, ==,
                    "x.csv:2: this number has a decimal point, but line 1 has a decimal comma; "
                    "use the same character in the whole file");
}

/* `date -u -d '2024-03-05 13:04:05' +%s` prints 1709643845. */
static void dates_are_read_in_their_usual_forms(void)
{
    static const char *const forms[] = {
        "2024-03-05 13:04:05",
        "2024-03-05T14:04:05+01:00",
        "2024-03-05 08:04:05 -0500",
        "2024/03/05 13:04:05.000",
        "05.03.2024 13:04:05",
        "5.3.24 13:04:05",
        "20240305T130405Z",
        "Tue, 05 Mar 2024 13:04:05 GMT",
        "Mar 5, 2024 1:04:05 PM",
        "3/5/2024 1:04:05 PM;x\n3/13/2024 0:00",
        "5/3/2024 13:04:05;x\n13/3/2024 0:00",
    };
    SimTime time;
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++) {
        g_auto(Sheet) table = { 0 };
        g_autofree char *data = g_strconcat(forms[i], ";x\n", NULL);
        g_test_message("%s", forms[i]);
        g_assert_true(open_text(&table, data, NULL) && sheet_date(&table, 0, 0, &time, NULL));
        g_assert_cmpint(time, ==, 1709643845 * SIM_S);
    }
    g_auto(Sheet) table = { 0 };
    g_autoptr(GError) error = NULL;
    g_assert_true(open_text(&table, "01/02/2024;x\n01/03/2024;x\n", NULL));
    g_assert_false(sheet_date(&table, 0, 0, &time, &error));
    g_assert_nonnull(strstr(error->message, "x.csv:1: '01/02/2024' can be day/month or month/day"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/sheet/" #name, name)
    CASE(cells_are_split_like_in_other_programs);
    CASE(only_a_ruler_below_new_titles_begins_a_second_table);
    CASE(the_table_decides_what_a_comma_means);
    CASE(decimal_points_and_commas_are_not_mixed);
    CASE(dates_are_read_in_their_usual_forms);
    return g_test_run();
}
