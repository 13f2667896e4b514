/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables as different programs write them. */
#include <math.h>
#include <string.h>

#include "core/csv.h"

static Text text_of(const char *data)
{
    Text text = { .file = g_strdup("x.csv"), .data = g_strdup(data), .size = strlen(data) };
    text.next = text.data;
    return text;
}

/* All fields: | between the fields of a line, and a line end after each line. */
static char *all_fields(const char *data, GError **error)
{
    Text text = text_of(data);
    Csv table;
    GString *out = g_string_new(NULL);
    csv_start(&table, &text);
    bool ok;
    while ((ok = csv_next(&table, error)) && table.fields->len)
        for (guint i = 0; i < table.fields->len; i++)
            g_string_append_printf(out, "%s%s", csv_field(&table, i), i + 1 < table.fields->len ? "|" : "\n");
    csv_clear(&table);
    text_clear(&text);
    return g_string_free(out, !ok);
}

static void fields_are_split_like_in_other_programs(void)
{
    static const struct { const char *data, *fields; } rows[] = {
        { "a,b\r\n1, 2 \r\n", "a|b\n1|2\n" },
        { ",source,target\n0,a,b\n", "|source|target\n0|a|b\n" },                       /* pandas with its index */
        { "\"a\" \"b\"\n\"1\" \"New York\" 5\n", "a|b\n1|New York|5\n" },               /* R: write.table */
        { "a;b\n\"x;\"\"y\"\"\";1,5\n;\n", "a|b\nx;\"y\"|1,5\n|\n" },                   /* Excel in Germany */
        { "sep=;\na,b;c\n", "a,b|c\n" },
        { "a\tb c\n\t\t5\n", "a|b c\n||5\n" },
        { "# comment\n\na  b c\n% comment\n1 2 3  \n", "a|b|c\n1|2|3\n" },
        { "a b 1,5\n", "a|b|1,5\n" }, { "New York,Los Angeles,5\n", "New York|Los Angeles|5\n" },
        { "a,\"two\nlines\"\nb,c", "a|two\nlines\nb|c\n" }, { "", "" }, { "a,", "a|\n" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *fields = all_fields(rows[i].data, NULL);
        g_assert_cmpstr(fields, ==, rows[i].fields);
    }
    g_autoptr(GError) error = NULL;
    g_assert_null(all_fields("a,b\n\"c,d\ne\n", &error));
    g_assert_cmpstr(error->message, ==, "x.csv:2: closing quote missing");
}

static void numbers_can_have_a_decimal_comma(void)
{
    static const struct { const char *data; double value; } rows[] = {
        { "1.5,2", 1.5 }, { "1,5;2", 1.5 }, { "1,234;2", 1.234 }, { "\"1,5\",2", 1.5 }, { "-3;2", -3 },
            { "1e3 2", 1000 },
        { "\"1,234\",2", NAN }, { "1.234,5;2", NAN }, { "1,2,3;2", NAN }, { "x;2", NAN }, { ";2", NAN },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Text text = text_of(rows[i].data);
        Csv table;
        double value = NAN;
        csv_start(&table, &text);
        g_assert_true(csv_next(&table, NULL));
        g_assert_true(csv_is_number(&table, csv_field(&table, 0), &value) == (rows[i].value == rows[i].value));
        if (rows[i].value == rows[i].value) g_assert_cmpfloat(value, ==, rows[i].value);
        csv_clear(&table);
        text_clear(&text);
    }
}

static void decimal_points_and_commas_are_not_mixed(void)
{
    Text text = text_of("1,5;2\n3;4.5\n");
    Csv table;
    double value;
    g_autoptr(GError) error = NULL;
    csv_start(&table, &text);
    g_assert_true(csv_next(&table, NULL) && csv_number(&table, csv_field(&table, 0), "delay", &value, NULL));
    g_assert_true(csv_next(&table, NULL) && csv_number(&table, csv_field(&table, 0), "delay", &value, NULL));
    g_assert_false(csv_number(&table, csv_field(&table, 1), "delay", &value, &error));
    g_assert_cmpstr(error->message, ==, "x.csv:2: this number has a decimal point, but line 1 has a decimal comma; "
                    "use the same character in the whole file");
    csv_clear(&table);
    text_clear(&text);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/csv/" #name, name)
    CASE(fields_are_split_like_in_other_programs);
    CASE(numbers_can_have_a_decimal_comma);
    CASE(decimal_points_and_commas_are_not_mixed);
    return g_test_run();
}
