/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/table.h"

static void tables_align_and_escape(void)
{
    g_autoptr(Table) table = table_new("lr");
    table_row(table, "name", "a|b_c", "Grüße", "1 ± 2", "日本", "50 %", "esc\x1b[2J\n", "−3", NULL);

    g_autoptr(GString) out = g_string_new("");
    table_write_screen(table, 80, out);
    g_assert_cmpstr(out->str, ==,
                    "name       a|b_c\n────────────────\nGrüße      1 ± 2\n日本        50 %\nesc?[2J?      −3\n");

    table_write_markdown(table, g_string_truncate(out, 0));
    g_assert_true(g_str_has_prefix(out->str, "| name | a\\|b\\_c |\n"));
    g_assert_true(g_str_has_suffix(out->str, "-: |\n| Grüße | 1 ± 2 |\n| 日本 | 50\u00a0% |\n| esc?\\[2J? | −3 |\n"));

    g_autoptr(GArray) tabulars = table_tabulars(table, false);
    static const char *const pieces[] = { "name & a\\textbar{}b\\_", "Grüße & 1 \\ensuremath{\\pm} 2",
                                          "\\ifdefined\\Umathcode 日\\else{[}U+65E5{]}\\fi{}", " & 50~\\%",
                                          "esc?[2J? & \\ensuremath{-}3" };
    for (size_t i = 0; i < G_N_ELEMENTS(pieces); i++)
        g_assert_nonnull(strstr(g_array_index(tabulars, Tabular, 0).latex, pieces[i]));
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

static void latex_has_typographic_quotes(void)
{
    static const char *const rows[][2] = {
        { "in \"tree\", 5 %", "in ``tree'', 5~\\%" },
        { "\"a \"b\" c\" and \"d\"", "``a ``b'' c'' and ``d''" },
        { "\"\"a\" or \"b\"\"", "````a'' or ``b''''" },
        { "\"a=\"b\" c\"", "``a=``b'' c''" },
        { "\"a node's 'b'\"", "``a node's `b'{}''" },
        { "19\" of the nodes' \"a\"", "19{\\ttfamily\\symbol{34}} of the nodes' ``a''" },
        { "a?“b”", "a?{}``b''" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = table_markup(rows[i][0], TABLE_LATEX);
        g_assert_cmpstr(text, ==, rows[i][1]);
    }
}

static void fixed_columns_move_the_rest_of_a_row(void)
{
    static const TableColumn columns[] = { { .align = 'r', .width = 3 }, { .align = 'l', .gap = 1 } };
    g_autofree char *fitting = table_line(columns, (const char *[]){ "1", "a", NULL });
    g_autofree char *longer = table_line(columns, (const char *[]){ "12345", "bc", NULL });
    g_assert_cmpstr(fitting, ==, "  1 a");
    g_assert_cmpstr(longer, ==, "12345 bc");
}

static void long_marks_keep_the_digits_aligned(void)
{
    g_autoptr(Table) table = table_new("");
    table_add_column(table, (TableColumn){ .align = 'r' }, "n");
    table_add_marked(table, "7", "**");
    table_add(table, "8");

    g_autoptr(GString) out = g_string_new("");
    table_write_screen(table, 80, out);
    g_assert_true(g_str_has_suffix(out->str, "\n7**\n8\n"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/table/tables_align_and_escape", tables_align_and_escape);
    g_test_add_func("/table/markdown_from_names_stays_text", markdown_from_names_stays_text);
    g_test_add_func("/table/latex_has_typographic_quotes", latex_has_typographic_quotes);
    g_test_add_func("/table/fixed_columns_move_the_rest_of_a_row", fixed_columns_move_the_rest_of_a_row);
    g_test_add_func("/table/long_marks_keep_the_digits_aligned", long_marks_keep_the_digits_aligned);
    return g_test_run();
}
