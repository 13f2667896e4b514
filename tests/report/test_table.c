/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/table.h"

static void tables_align_and_escape(void)
{
    static const struct { TableStyle style; const char *text; } rows[] = {
        { TABLE_PLAIN, "name      a|b_c\nGrüße     1 ± 2\n日本       50 %\nesc?[2J?     −3\n" },
        { TABLE_MARKDOWN, "| name | a\\|b\\_c |\n| --- | ---: |\n| Grüße | 1 ± 2 |\n| 日本 | 50 % |\n| esc?\\[2J? | −3 |\n" },
        { TABLE_LATEX, "\\begin{tabular}{lr}\n\\hline\nname & a\\textbar{}b\\_c \\\\\n\\hline\nGrüße & 1 \\ensuremath{\\pm} 2 \\\\\n"
                       "\\ifdefined\\Umathcode 日\\else{[}U+65E5{]}\\fi{}\\ifdefined\\Umathcode 本\\else{[}U+672C{]}\\fi{}"
                       " & 50 \\% \\\\\nesc?[2J? & \\ensuremath{-}3 \\\\\n\\hline\n\\end{tabular}\n" },
    };
    static const char *const cells[] = { "name", "a|b_c", "Grüße", "1 ± 2", "日本", "50 %", "esc\x1b[2J\n", "−3" };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Table *table = table_new("lr");
        for (size_t c = 0; c < G_N_ELEMENTS(cells); c++) table_add(table, cells[c]);
        g_autoptr(GString) out = g_string_new("");
        table_end(table, rows[i].style, out);
        g_assert_cmpstr(out->str, ==, rows[i].text);
    }
}

/* No name becomes a link, an image or HTML, also where a reader recognises addresses by themselves. */
static void markdown_from_names_stays_text(void)
{
    static const struct { const char *text, *escaped; } rows[] = {
        { "[a](http://x.org)", "\\[a\\](http\\://x.org)" }, { "![i](x.png)", "\\!\\[i\\](x.png)" },
        { "<b>", "&lt;b\\>" }, { "www.x.org", "www\\.x.org" }, { "a@b.c", "a\\@b.c" }, { "- item", "\\- item" },
        { "&amp;", "&amp;amp;" }, { "-0.5", "\\-0.5" }, { "0.5", "0.5" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = table_escape(rows[i].text, TABLE_MARKDOWN);
        g_assert_cmpstr(text, ==, rows[i].escaped);
    }
}

static void decimal_points_align_before_wide_characters(void)
{
    g_autoptr(Table) table = table_new("lr");
    table_row(table, "", "", NULL);
    static const char *const cells[] = { "a", "2.5 ± 0.3", "b", "12.5" };
    for (size_t i = 0; i < G_N_ELEMENTS(cells); i++) table_add(table, cells[i]);
    g_autofree char *text = table_screen(table, 2, 80);
    g_assert_cmpstr(text, ==, "a    2.5 ± 0.3\nb   12.5\n");
}

static void numbers_with_units_align_at_the_right(void)
{
    g_autoptr(Table) table = table_new("lr");
    table_row(table, "", "", "a", "2.5", "b", "10 ms", NULL);
    g_autofree char *text = table_screen(table, 2, 80);
    g_assert_cmpstr(text, ==, "a     2.5\nb   10 ms\n");
}

static void fixed_columns_move_the_rest_of_a_row(void)
{
    Table *table = table_new("");
    table_add_column(table, (TableColumn){ .align = 'r', .width = 3 }, "");
    table_add_column(table, (TableColumn){ .align = 'l', .gap = 1 }, "");
    table_row(table, "1", "a", "12345", "bc", NULL);
    g_autoptr(GString) out = g_string_new("");
    table_end(table, TABLE_PLAIN, out);
    g_assert_cmpstr(out->str, ==, "  1 a\n12345 bc\n");
}

static void last_column_wraps(void)
{
    Table *table = table_new("ll");
    table_row(table, "key", "effect", "a", "one two\u00a0three", "a-long-key", "four", NULL);
    g_autoptr(GString) out = g_string_new("");
    table_end_wrapped(table, 16, 10, out);
    g_assert_cmpstr(out->str, ==, "key   effect\na     one\n      two\u00a0three\na-long-key\n      four\n");
}

/* The last column begins after 6 characters, of which 2 are the gap. */
static void last_column_keeps_its_gap(void)
{
    Table *table = table_new("ll");
    table_row(table, "four", "a", "five5", "b", NULL);
    g_autoptr(GString) out = g_string_new("");
    table_end_wrapped(table, 16, 10, out);
    g_assert_cmpstr(out->str, ==, "four  a\nfive5\n      b\n");
}

static void compact_tables_have_groups_and_marks(void)
{
    const TableColumn grouped = { .align = 'r', .group = "ratio" };
    g_autoptr(Table) table = table_new("");
    table_add_column(table, (TableColumn){ .align = 'r', .heading_lines = 2 }, "all of it");
    table_add_column(table, (TableColumn){ .align = 'r' }, "empty");
    table_add_column(table, grouped, "a");
    table_add_column(table, grouped, "b");
    table_add_marked(table, "7", "*");
    table_row(table, "", "1", "2", NULL);

    g_autoptr(GPtrArray) lines = table_compact(table);
    g_assert_cmpuint(lines->len, ==, 3);
    g_assert_cmpstr(lines->pdata[0], ==, "   all  ratio ");
    g_assert_cmpstr(lines->pdata[1], ==, " of it  a  b  ");
    g_assert_cmpstr(lines->pdata[2], ==, "     7* 1  2  ");
}

static void long_marks_keep_the_digits_aligned(void)
{
    g_autoptr(Table) table = table_new("");
    table_add_column(table, (TableColumn){ .align = 'r' }, "n");
    table_add_marked(table, "7", "**");
    table_add(table, "8");

    g_autoptr(GPtrArray) lines = table_compact(table);
    g_assert_cmpstr(lines->pdata[1], ==, " 7**");
    g_assert_cmpstr(lines->pdata[2], ==, " 8  ");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/table/tables_align_and_escape", tables_align_and_escape);
    g_test_add_func("/table/markdown_from_names_stays_text", markdown_from_names_stays_text);
    g_test_add_func("/table/decimal_points_align_before_wide_characters", decimal_points_align_before_wide_characters);
    g_test_add_func("/table/fixed_columns_move_the_rest_of_a_row", fixed_columns_move_the_rest_of_a_row);
    g_test_add_func("/table/last_column_wraps", last_column_wraps);
    g_test_add_func("/table/compact_tables_have_groups_and_marks", compact_tables_have_groups_and_marks);
    g_test_add_func("/table/numbers_with_units_align_at_the_right", numbers_with_units_align_at_the_right);
    g_test_add_func("/table/last_column_keeps_its_gap", last_column_keeps_its_gap);
    g_test_add_func("/table/long_marks_keep_the_digits_aligned", long_marks_keep_the_digits_aligned);
    return g_test_run();
}
