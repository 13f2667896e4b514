/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/table_private.h"

#include <string.h>

#include "core/formatted.h"
#include "report/format/latex.h"
#include "report/format/layout.h"

enum { SOFT_HYPHEN = 0xad, NON_JOINER = 0x200c, JOINER = 0x200d };      /* invisible parts of words */

/* Replaces control characters and invalid UTF-8 with "?". */
static char *printable(const char *text, gunichar no_break_space)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *out = g_string_new("");
    for (const char *p = valid; *p; p = g_utf8_next_char(p)) {
        gunichar c = g_utf8_get_char(p);
        if (c == SOFT_HYPHEN) continue;
        bool is_safe = g_unichar_isprint(c) || c == NON_JOINER || c == JOINER;
        g_string_append_unichar(out, c == 0xa0 ? no_break_space : is_safe ? c : '?');
    }
    return g_string_free(out, FALSE);
}

char *table_clean(const char *text) { return printable(text, ' '); }

char *table_clean_unbroken(const char *text)
{
    return printable(text, 0xa0);
}

static void cell_clear(gpointer data)
{
    TableCell *cell = data;
    g_free(cell->text);
    g_free(cell->unbroken);
    g_free(cell->subheading);
    g_free(cell->mark);
}

static void add_cell(Table *table, const char *text, const char *subheading, const char *mark)
{
    TableCell cell = { .text = table_clean(text), .unbroken = printable(text, 0xa0),
                       .subheading = table_clean(subheading), .mark = table_clean(mark) };
    g_array_append_val(table->cells, cell);
}

Table *table_new(const char *columns)
{
    Table *table = g_new0(Table, 1);
    table->labels = 1;
    table->notes = notices_new();
    table->columns = g_array_new(FALSE, FALSE, sizeof(TableColumn));
    table->cells = g_array_new(FALSE, FALSE, sizeof(TableCell));
    g_array_set_clear_func(table->cells, cell_clear);
    for (const char *align = columns; *align; align++)
        g_array_append_val(table->columns, (TableColumn){ .align = *align });
    return table;
}

void table_free(Table *table)
{
    g_array_unref(table->columns);
    g_array_unref(table->cells);
    g_ptr_array_unref(table->notes);
    g_free(table);
}

void table_column(Table *table, char align, const char *heading, const char *subheading)
{
    g_array_append_val(table->columns, (TableColumn){ .align = align });
    add_cell(table, heading, subheading, "");
}

void table_add_column(Table *table, TableColumn column, const char *heading)
{
    g_array_append_val(table->columns, column);
    table_add(table, heading);
}

void table_group_column(Table *table, const char *group, const char *heading)
{
    table_column(table, 'r', group, heading);
    table_column_at(table, table_columns(table) - 1)->is_grouped = true;
}

void table_annex_column(Table *table, TableAnnex annex, const char *subheading)
{
    guint owner = table_columns(table) - 1;
    g_assert(table_column_at(table, owner)->align == 'r');

    table_column(table, 'l', table_cell(table, 0, owner)->unbroken, subheading);
    table_column_at(table, owner + 1)->annex = annex;
}

void table_join_annexes(Table *table, const char *hint)
{
    table->annexes = ANNEXES_BESIDE;
    table->hint = hint;
}

void table_stack_annexes(Table *table)
{
    table->annexes = ANNEXES_BELOW;
}

char *table_interval_legend(const Table *table)
{
    for (guint c = 0; c < table_columns(table); c++)
        if (table_column_at(table, c)->annex == ANNEX_INTERVAL)
            return g_strdup_printf("A value is followed by the %s.", table_cell(table, 0, c)->subheading);
    return NULL;
}

void table_add(Table *table, const char *text) { add_cell(table, text, "", ""); }

void table_add_marked(Table *table, const char *number, const char *mark)
{
    add_cell(table, number, "", mark);
}

void table_take(Table *table, char *text)
{
    table_add(table, text);
    g_free(text);
}

void table_row(Table *table, ...)
{
    va_list texts;
    va_start(texts, table);
    for (const char *text; (text = va_arg(texts, const char *)); ) table_add(table, text);
    va_end(texts);
}

void table_set_labels(Table *table, guint count)
{
    table->labels = count;
}

void table_join_last_columns(Table *table, guint count)
{
    table->joined = count;
}

Table table_view(const Table *table, guint count)
{
    Table view = { .columns = g_array_remove_range(g_array_copy(table->columns), 0, count),
                   .cells = g_array_new(FALSE, FALSE, sizeof(TableCell)),
                   .labels = table->labels - MIN(count, table->labels),
                   .joined = table->joined,
                   .first_total = table->first_total,
                   .annexes = table->annexes,
                   .hint = table->hint };
    for (guint row = 0; row <= table_rows(table); row++)
        g_array_append_vals(view.cells, table_cell(table, row, count), view.columns->len);
    return view;
}

Table table_paper_view(const Table *table)
{
    Table view = table_view(table, table_heading_columns(table));
    table_join_annexes(&view, NULL);
    return view;
}

void table_view_clear(Table *view)
{
    g_array_unref(view->columns);
    g_array_unref(view->cells);
}

void table_begin_totals(Table *table)
{
    table->first_total = table_rows(table) + 1;
}

ResultNotice *table_note(Table *table, const char *mark, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);

    return notices_add_footnote(table->notes, mark, text);
}

void table_add_notes(Table *table, const GPtrArray *notices)
{
    notices_merge(table->notes, notices);
}

GPtrArray *table_notes(const Table *table)
{
    return table->notes;
}

guint table_rows(const Table *table) { return table->cells->len / table_columns(table) - 1; }

/* ---- documents ---- */

/* Returns the character that would make a text a numbered list or a caption, as in "1. ", "(a) " and "Table:"; or NULL. */
static const char *block_marker(const char *text)
{
    if (g_str_has_prefix(text, "Table:"))
        return strchr(text, ':');

    const char *number = text + (*text == '(');
    size_t length = MAX(strspn(number, G_CSET_DIGITS), strspn(number, "ivxlcdmIVXLCDM"));
    const char *end = number + (length ? length : g_ascii_isalpha(*number));
    return end > number && (*end == '.' || *end == ')') && (end[1] == ' ' || !end[1]) ? end : NULL;
}

/* Escapes all characters that Markdown could read as markup, HTML or a formula.  Also escapes a first character that
 * would begin a list, and web addresses, because some programs turn them into links. */
static void append_markdown(GString *out, const char *text)
{
    const char *marker = block_marker(text);
    for (const char *c = text; *c; c++) {
        bool address = g_str_has_prefix(c, "://") || (c - text >= 3 && g_ascii_strncasecmp(c - 3, "www.", 4) == 0);
        bool special = strchr("\\`*_{}[]>#|~!@$^", *c) || (c == text && strchr("+-=:", *c)) || c == marker;
        bool dash = *c == '-' && c[1] == '-';       /* pandoc would join the hyphens of "--seed" */
        if (*c == '<') g_string_append(out, "&lt;");
        else if (*c == '&') g_string_append(out, "&amp;");
        else if (special || address || dash) g_string_append_printf(out, "\\%c", *c);
        else g_string_append_c(out, *c);
    }
}

static char *escape_clean(const char *clean, TableStyle style)
{
    if (style == TABLE_HTML) return g_markup_escape_text(clean, -1);
    if (style == TABLE_PLAIN) return g_strdup(clean);
    GString *out = g_string_new("");
    if (style == TABLE_LATEX) latex_append(out, clean, LATEX_LABEL);
    else append_markdown(out, clean);
    return g_string_free(out, FALSE);
}

char *table_escape(const char *text, TableStyle style)
{
    g_autofree char *clean = table_clean(text);
    return escape_clean(clean, style);
}

char *table_markup(const char *text, TableStyle style)
{
    g_autofree char *clean = layout_prose(text);
    g_autofree char *plain = layout_without_marks(clean);
    if (style != TABLE_LATEX)
        return escape_clean(plain, style);

    g_autofree char *quoted = latex_pair_quotes(plain);
    GString *out = g_string_new("");
    latex_append(out, quoted, LATEX_PROSE);
    return g_string_free(out, FALSE);
}
