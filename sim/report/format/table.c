/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/table_private.h"

#include <string.h>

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
    g_free(cell->extra);
    g_free(cell->range);
    g_free(cell->mark);
}

static void add_cell(Table *table, const char *text, const char *extra, const char *range, const char *mark,
                     bool lopsided)
{
    TableCell cell = { .text = table_clean(text), .unbroken = printable(text, 0xa0), .extra = table_clean(extra),
                       .range = table_clean(range), .mark = table_clean(mark), .is_lopsided = lopsided };
    g_array_append_val(table->cells, cell);
}

static void append_column(Table *table, char align)
{
    TableColumn column = { .align = align, .gap = table_columns(table) ? 2 : 0 };
    g_array_append_val(table->columns, column);
}

Table *table_new(const char *columns)
{
    Table *table = g_new0(Table, 1);
    table->labels = 1;
    table->notes = notices_new();
    table->columns = g_array_new(FALSE, FALSE, sizeof(TableColumn));
    table->cells = g_array_new(FALSE, FALSE, sizeof(TableCell));
    g_array_set_clear_func(table->cells, cell_clear);
    for (const char *align = columns; *align; align++) append_column(table, *align);
    return table;
}

void table_free(Table *table)
{
    g_array_unref(table->columns);
    g_array_unref(table->cells);
    g_ptr_array_unref(table->notes);
    g_free(table);
}

void table_add_pair(Table *table, const char *number, const char *rest)
{
    add_cell(table, number, rest, rest, "", false);
}

void table_printed(Table *table, Printed printed, const char *mark)
{
    const char *space = *printed.range && *mark ? " " : "";
    g_autofree char *own = g_strconcat(printed_interval(&printed, false), space, mark, NULL);
    g_autofree char *range = g_strconcat(printed.range, space, mark, NULL);
    add_cell(table, printed.number, own, range, "", !printed.around);
    printed_clear(&printed);
}

void table_column(Table *table, char align, const char *heading, const char *subheading)
{
    append_column(table, align);
    table_add_pair(table, heading, subheading);
}

void table_add_column(Table *table, TableColumn column, const char *heading)
{
    g_array_append_val(table->columns, column);
    table_add(table, heading);
}

void table_estimate(Table *table, const Estimate *estimate, Scale scale)
{
    table_printed(table, measure_printed(estimate, scale, -1), "");
}

void table_add(Table *table, const char *text) { table_add_pair(table, text, ""); }

void table_add_marked(Table *table, const char *number, const char *mark)
{
    add_cell(table, number, "", "", mark, false);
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

void table_begin_totals(Table *table)
{
    table->first_total = table_rows(table) + 1;
}

ResultNotice *table_note(Table *table, const char *mark, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);

    return notices_add_footnote(table->notes, mark, text);
}

void table_add_notes(Table *table, const GPtrArray *notices)
{
    notices_merge(table->notes, notices);
}

const GPtrArray *table_notes(const Table *table)
{
    return table->notes;
}

guint table_rows(const Table *table) { return table->cells->len / table_columns(table) - 1; }

Table table_in_one_notation(const Table *table, guint rows, guint columns)
{
    Table view = *table;
    for (guint row = 0; row <= rows; row++)
        for (guint c = 0; c < columns; c++) view.has_ranges |= table_cell(table, row, c)->is_lopsided;
    return view;
}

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
        if (*c == '<') g_string_append(out, "&lt;");
        else if (*c == '&') g_string_append(out, "&amp;");
        else if (special || address) g_string_append_printf(out, "\\%c", *c);
        else g_string_append_c(out, *c);
    }
}

static char *escape_clean(const char *clean, TableStyle style)
{
    if (style == TABLE_HTML) return g_markup_escape_text(clean, -1);
    if (style == TABLE_PLAIN) return g_strdup(clean);
    GString *out = g_string_new("");
    if (style == TABLE_LATEX) latex_append(out, clean);
    else append_markdown(out, clean);
    return g_string_free(out, FALSE);
}

char *table_escape(const char *text, TableStyle style)
{
    g_autofree char *clean = table_clean(text);
    return escape_clean(clean, style);
}

static char *with_typographic_quotes(const char *text)
{
    if (!strchr(text, '"'))
        return g_strdup(text);

    g_autoptr(GRegex) quotation = g_regex_new("(^|[ (])\"([^\"]+)\"", 0, 0, NULL);
    return g_regex_replace(quotation, text, -1, 0, "\\1“\\2”", 0, NULL);
}

char *table_markup(const char *text, TableStyle style)
{
    g_autofree char *clean = layout_prose(text);
    g_autofree char *plain = layout_without_marks(clean);
    if (style != TABLE_LATEX)
        return escape_clean(plain, style);

    g_autofree char *quoted = with_typographic_quotes(plain);
    GString *out = g_string_new("");
    latex_append_prose(out, quoted);
    return g_string_free(out, FALSE);
}

char *table_cell_text(const Table *table, guint row, guint column, TableStyle style)
{
    const TableCell *cell = table_cell(table, row, column);
    const char *extra = table_extra(table, row, column);
    g_autofree char *whole = g_strconcat(cell->text, *cell->text && *extra ? " " : "", extra, cell->mark, NULL);
    return table_escape(whole, style);
}

/* What each style writes before, between and after the cells of a row, and after the last row. */
static const struct { const char *before, *between, *after, *end; } frames[] = {
    [TABLE_HTML] = { "<tr>", "", "</tr>\n", "</table></div>\n" },
    [TABLE_MARKDOWN] = { "| ", " | ", " |\n", "" },
    [TABLE_LATEX] = { "", " & ", " \\\\\n", "\\hline\n\\end{tabular}\n" },
};

static void write_cell(const Table *table, TableStyle style, guint row, guint column, GString *out)
{
    bool right = table_column_at(table, column)->align == 'r';
    const char *tag = row ? "td" : "th";
    g_autofree char *text = table_cell_text(table, row, column, style);
    if (style == TABLE_HTML) g_string_append_printf(out, "<%s%s>%s</%s>", tag, right ? " class=\"r\"" : "", text, tag);
    else g_string_append(out, text);
}

static void begin_tabular(const Table *table, GString *out)
{
    g_string_append(out, "\\begin{tabular}{");
    for (guint c = 0; c < table_columns(table); c++) g_string_append_c(out, table_column_at(table, c)->align);
    g_string_append(out, "}\n\\hline\n");
}

/* Writes the line between the headings and the other rows, if the style has such a line. */
static void write_rule(const Table *table, TableStyle style, GString *out)
{
    if (style == TABLE_LATEX) g_string_append(out, "\\hline\n");
    if (style != TABLE_MARKDOWN) return;
    for (guint c = 0; c < table_columns(table); c++)
        g_string_append(out, table_column_at(table, c)->align == 'r' ? "| ---: " : "| --- ");
    g_string_append(out, "|\n");
}

static void write_document(const Table *table, TableStyle style, GString *out)
{
    if (style == TABLE_HTML) g_string_append(out, "<div class=\"scroll\"><table>\n");
    if (style == TABLE_LATEX) begin_tabular(table, out);
    for (guint row = 0; row <= table_rows(table); row++) {
        for (guint c = 0; c < table_columns(table); c++) {
            g_string_append(out, c ? frames[style].between : frames[style].before);
            write_cell(table, style, row, c, out);
        }
        g_string_append(out, frames[style].after);
        if (!row) write_rule(table, style, out);
    }
    g_string_append(out, frames[style].end);
}

void table_end(Table *table, TableStyle style, GString *out)
{
    g_assert(table->cells->len % table_columns(table) == 0);
    Table view = table_in_one_notation(table, table_rows(table), table_columns(table));
    if (style == TABLE_PLAIN) table_write_plain(&view, out);
    else write_document(&view, style, out);
    table_free(table);
}

/* ---- tables that must fit a printed page ---- */

enum {
    PAGE_ROWS = 32,     /* so many rows fit on a page, with headings, caption and footnotes */
    HEADING_WIDTH = 9,  /* characters per line of a heading, unless its cells are wider */
};

static void write_wrapped_heading(const Table *table, guint column, GString *out)
{
    guint width = HEADING_WIDTH;
    for (guint row = 1; row <= table_rows(table); row++) {
        g_autofree char *cell = table_cell_text(table, row, column, TABLE_PLAIN);
        width = MAX(width, layout_width(cell));
    }

    g_autofree char *heading = table_cell_text(table, 0, column, TABLE_PLAIN);
    g_autoptr(GPtrArray) lines = layout_wrap(heading, width);
    g_string_append_printf(out, "\\begin{tabular}[b]{@{}%c@{}}", table_column_at(table, column)->align);
    for (guint i = 0; i < lines->len; i++) {
        g_string_append(out, i ? "\\\\" : "");
        latex_append(out, lines->pdata[i]);
    }
    g_string_append(out, "\\end{tabular}");
}

/* A footnote mark takes no room, so that the digits stay aligned. */
static void write_printed_row(const Table *table, guint row, GString *out)
{
    for (guint c = 0; c < table_columns(table); c++) {
        const char *mark = table_cell(table, row, c)->mark;
        g_string_append(out, c ? " & " : "");
        if (!row) {
            write_wrapped_heading(table, c, out);
        } else if (*mark) {
            latex_append(out, table_cell(table, row, c)->text);
            g_string_append(out, "\\rlap{");
            latex_append(out, mark);
            g_string_append_c(out, '}');
        } else {
            write_cell(table, TABLE_LATEX, row, c, out);
        }
    }
    g_string_append(out, row ? " \\\\\n" : " \\\\\n\\hline\n");
}

GPtrArray *table_end_pages(Table *table)
{
    guint rows = table_rows(table);
    Table view = table_in_one_notation(table, rows, table_columns(table));
    GPtrArray *pages = g_ptr_array_new_with_free_func(g_free);
    for (guint first = 1; first <= rows; first += PAGE_ROWS) {
        GString *out = g_string_new("");
        begin_tabular(table, out);
        write_printed_row(&view, 0, out);
        for (guint row = first; row <= rows && row < first + PAGE_ROWS; row++)
            write_printed_row(&view, row, out);
        g_string_append(out, "\\hline\n\\end{tabular}");
        g_ptr_array_add(pages, g_string_free(out, FALSE));
    }

    table_free(table);
    return pages;
}
