/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The layout of screens, against texts that were typed from its rules. */
#include <string.h>

#include "report/format/layout.h"
#include "report/document/document.h"

static void assert_prints(const Document *document, guint width, const char *expected)
{
    g_autofree char *text = document_terminal(document, width, false);
    g_assert_cmpstr(text, ==, expected);
}

static void parts_have_their_order(void)
{
    g_autoptr(Document) document = document_new();
    document_command(document, "draw", "banyan plot a");
    document_note(document, "*", "Marked.");
    document_note(document, "", "Plain.");
    document_note(document, "", "Plain.");
    document_closing(document, "Done.");
    document_field(document, "Network", "latency %d ms, unlimited bandwidth", 10);
    document_named_field(document, "Variants", "tree", "no repair");
    document_named_field(document, "Variants", "hybrid", "a\033b");

    assert_prints(document, 40,
                  "Network    latency 10 ms, unlimited\n"
                  "           bandwidth\n"
                  "Variants   tree     no repair\n"
                  "           hybrid   a?b\n"
                  "\n"
                  "* Marked.\n"
                  "Plain.\n"
                  "\n"
                  "Done. Next:\n"
                  "  banyan plot a   draw\n");
}

static void add_noted_table(Document *document, const char *note)
{
    Table *table = table_new("r");
    table_row(table, "n", "1", NULL);
    table_note(table, "*", "%s", note)->advice = g_strdup("Act.");
    document_table(document, NULL, table);
}

static void latest_note_explains_a_mark(void)
{
    g_autoptr(Document) document = document_new();
    add_noted_table(document, "A.");
    add_noted_table(document, "A.");
    add_noted_table(document, "B.");
    add_noted_table(document, "A.");

    assert_prints(document, 40,
                  "n\n─\n1\n\n* A. Act.\n\n"
                  "n\n─\n1\n\n"
                  "n\n─\n1\n\n* B. Act.\n\n"
                  "n\n─\n1\n\n* A. Act.\n");
}

static void advice_stays_on_the_terminal(void)
{
    g_autoptr(Document) document = document_new();
    add_noted_table(document, "Caveat.");
    document_command(document, "Act", "banyan plot a");

    DocumentFrame frame = { .form = FORM_FLOATS, .stem = "a" };
    char *texts[] = { document_markdown(document, frame), document_latex(document, frame),
                      document_html_body(document) };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_assert_nonnull(strstr(texts[i], "* Caveat."));
        g_assert_null(strstr(texts[i], "Act"));
        g_free(texts[i]);
    }
}

static void numbers_align_beside_marks(void)
{
    Table *table = table_new("");
    table_column(table, 'r', "loss", "");
    table_column(table, 'l', "variant", "");
    table_column(table, 'r', "latency", "p50");
    table_column(table, 'r', "latency", "p99");
    table_set_labels(table, 2);
    table_row(table, "1 %", "tree", NULL);
    table_add_marked(table, "9.5", "*");
    table_add_marked(table, "391", "*");
    table_row(table, "1 %", "mesh", "10.25", "92", NULL);

    g_autoptr(Document) document = document_new();
    document_table(document, NULL, table);
    assert_prints(document, 80,
                  "                   latency\n"
                  "                 ───────────\n"
                  "loss   variant     p50   p99\n"
                  "────────────────────────────\n"
                  " 1 %   tree       9.5*   391*\n"
                  "       mesh      10.25    92\n");
}

static void wide_table_continues_below(void)
{
    Table *table = table_new("lrrr");
    table_row(table, "variant", "a", "b", "c", NULL);
    table_row(table, "tree", "111,111,111", "222,222,222", "333,333,333", NULL);

    g_autoptr(Document) document = document_new();
    document_table(document, "Title", table);
    assert_prints(document, 40,
                  "Title\n"
                  "\n"
                  "variant             a             b\n"
                  "───────────────────────────────────\n"
                  "tree      111,111,111   222,222,222\n"
                  "\n"
                  "variant             c\n"
                  "─────────────────────\n"
                  "tree      333,333,333\n");
}

static void every_width_keeps_every_number(void)
{
    enum { COLUMNS = 12 };
    g_autofree char *label = g_strnfill(90, 'x');
    Table *table = table_new("");
    table_column(table, 'l', "variant", "");
    for (int c = 0; c < COLUMNS; c++)
        table_column(table, 'r', c < 9 ? "a heading of many columns" : "another", "value");
    table_add(table, label);
    for (int c = 0; c < COLUMNS; c++)
        table_take(table, g_strdup_printf("%d.5", 1000 + c));

    g_autoptr(Document) document = document_new();
    document_table(document, NULL, table);
    for (guint width = 40; width <= 220; width++) {
        g_autofree char *text = document_terminal(document, width, false);
        g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
        for (char **line = lines; *line; line++)
            g_assert_cmpuint(layout_width(*line), <=, width);

        for (int c = 0; c < COLUMNS; c++) {
            g_autofree char *number = g_strdup_printf(" %d.5", 1000 + c);
            g_assert_nonnull(strstr(text, number));
        }
    }
}

static void long_heading_breaks_after_hyphens(void)
{
    Table *table = table_new("lr");
    table_row(table, "cause", "binary-tree-without-repair-or-recovery", NULL);
    table_row(table, "loss", "1", NULL);

    g_autoptr(Document) document = document_new();
    document_table(document, NULL, table);
    assert_prints(document, 40,
                  "           binary-tree-\n"
                  "        without-repair-\n"
                  "cause       or-recovery\n"
                  "───────────────────────\n"
                  "loss                  1\n");
}

static void color_stays_in_its_cell(void)
{
    Table *table = table_new("lr");
    table_row(table, "variant", "value", NULL);
    table_take(table, layout_variant("binary-tree-without-repair-or-recovery", 0));
    table_add(table, "1");

    g_autoptr(Document) document = document_new();
    document_table(document, NULL, table);
    g_autofree char *text = document_terminal(document, 40, true);
    g_assert_nonnull(strstr(text, "without-\033[0m       1\n\033[38;5;25mrepair"));
}

static void name_stays_whole_beside_two_keys(void)
{
    Table *table = table_new("rrlrrr");
    table_set_labels(table, 3);
    table_row(table, "messages lost", "nodes crashed", "variant", "a", "b", "c", NULL);
    table_row(table, "1 %", "2 %", "tree-with-repair", "111,111,111,111", "222,222,222,222", "333,333,333,333", NULL);

    g_autoptr(Document) document = document_new();
    document_table(document, NULL, table);
    g_autofree char *text = document_terminal(document, 80, false);
    g_assert_nonnull(strstr(text, "tree-with-repair  333"));
}

static void numbers_stay_readable(void)
{
    g_autofree char *numbers = digits_grouped("−1234567.12345 to 999, ±1800, 1e-06");
    g_autoptr(Document) document = document_new();
    document_paragraph(document, "%s 5 %%", numbers);
    assert_prints(document, 40, "−1,234,567.12345 to 999, ±1,800, 1e-06\n5 %\n");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/screen/parts-have-their-order", parts_have_their_order);
    g_test_add_func("/screen/latest-note-explains-a-mark", latest_note_explains_a_mark);
    g_test_add_func("/screen/advice-stays-on-the-terminal", advice_stays_on_the_terminal);
    g_test_add_func("/screen/numbers-align-beside-marks", numbers_align_beside_marks);
    g_test_add_func("/screen/wide-table-continues-below", wide_table_continues_below);
    g_test_add_func("/screen/every-width-keeps-every-number", every_width_keeps_every_number);
    g_test_add_func("/screen/long-heading-breaks-after-hyphens", long_heading_breaks_after_hyphens);
    g_test_add_func("/screen/color-stays-in-its-cell", color_stays_in_its_cell);
    g_test_add_func("/screen/name-stays-whole-beside-two-keys", name_stays_whole_beside_two_keys);
    g_test_add_func("/screen/numbers-stay-readable", numbers_stay_readable);
    return g_test_run();
}
