/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/table.h"

#include <string.h>

#include "report/format/latex.h"
#include "report/format/layout.h"

struct Table {
    GString *aligns;            /* 'l' or 'r' for each column */
    GPtrArray *texts;           /* main text of each heading and cell (char *), row by row */
    GPtrArray *extras;          /* for each element of `texts`: a subheading, a confidence interval, or "" */
    GPtrArray *ranges;          /* like `extras`, with each interval as a range */
    GPtrArray *marks;           /* for each element of `texts`: its footnote mark, or "" */
    GByteArray *lopsided;       /* for each element of `texts`: 1 if its interval is not symmetric */
};

Table *table_new(const char *columns)
{
    Table *table = g_new(Table, 1);
    *table = (Table){ .aligns = g_string_new(columns), .texts = g_ptr_array_new_with_free_func(g_free),
                      .extras = g_ptr_array_new_with_free_func(g_free),
                      .ranges = g_ptr_array_new_with_free_func(g_free),
                      .marks = g_ptr_array_new_with_free_func(g_free),
                      .lopsided = g_byte_array_new() };
    return table;
}

void table_free(Table *table)
{
    g_string_free(table->aligns, TRUE);
    g_ptr_array_unref(table->texts);
    g_ptr_array_unref(table->extras);
    g_ptr_array_unref(table->ranges);
    g_ptr_array_unref(table->marks);
    g_byte_array_unref(table->lopsided);
    g_free(table);
}

char *table_clean(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *out = g_string_new("");
    for (const char *p = valid; *p; p = g_utf8_next_char(p)) {
        gunichar c = g_utf8_get_char(p);
        if (c == 0xa0) g_string_append_c(out, ' ');
        else if (g_unichar_isprint(c)) g_string_append_unichar(out, c);
        else g_string_append_c(out, '?');
    }
    return g_string_free(out, FALSE);
}

static void add_cell(Table *table, const char *text, const char *extra, const char *range, bool lopsided)
{
    g_ptr_array_add(table->texts, table_clean(text));
    g_ptr_array_add(table->extras, table_clean(extra));
    g_ptr_array_add(table->ranges, table_clean(range));
    g_ptr_array_add(table->marks, g_strdup(""));
    g_byte_array_append(table->lopsided, &(guint8){ lopsided }, 1);
}

void table_add_pair(Table *table, const char *number, const char *rest) { add_cell(table, number, rest, rest, false); }

void table_printed(Table *table, Printed printed, const char *mark)
{
    const char *space = *printed.range && *mark ? " " : "";
    g_autofree char *own = g_strconcat(printed_interval(&printed, false), space, mark, NULL);
    g_autofree char *range = g_strconcat(printed.range, space, mark, NULL);
    add_cell(table, printed.number, own, range, !printed.around);
    printed_clear(&printed);
}

void table_column(Table *table, char align, const char *heading, const char *subheading)
{
    g_string_append_c(table->aligns, align);
    table_add_pair(table, heading, subheading);
}

void table_estimate(Table *table, const Estimate *estimate, Scale scale)
{
    table_printed(table, measure_printed(estimate, scale, -1), "");
}

void table_add(Table *table, const char *text) { table_add_pair(table, text, ""); }

void table_add_marked(Table *table, const char *number, const char *mark)
{
    table_add(table, number);
    g_ptr_array_remove_index(table->marks, table->marks->len - 1);
    g_ptr_array_add(table->marks, table_clean(mark));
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

static guint columns_of(const Table *table) { return (guint)table->aligns->len; }

guint table_rows(const Table *table) { return table->texts->len / columns_of(table) - 1; }

/* Returns a view of the table in which the first `rows` rows and `columns` columns have one notation. */
static Table in_one_notation(const Table *table, guint rows, guint columns)
{
    Table view = *table;
    for (guint i = 0; i < (rows + 1) * columns_of(table); i++)
        if (i % columns_of(table) < columns && table->lopsided->data[i]) view.extras = table->ranges;
    return view;
}

/* ---- documents and plain text ---- */

/* Escapes all characters that Markdown could read as markup, HTML or a formula.  Also escapes a first character that
 * would begin a list, and web addresses, because some programs turn them into links. */
static void append_markdown(GString *out, const char *text)
{
    for (const char *c = text; *c; c++) {
        bool address = g_str_has_prefix(c, "://") || (c - text >= 3 && g_ascii_strncasecmp(c - 3, "www.", 4) == 0);
        bool special = strchr("\\`*_{}[]>#|~!@$", *c) || (c == text && strchr("+-=", *c));
        if (*c == '<') g_string_append(out, "&lt;");
        else if (*c == '&') g_string_append(out, "&amp;");
        else if (special || address) g_string_append_printf(out, "\\%c", *c);
        else g_string_append_c(out, *c);
    }
}

char *table_escape(const char *text, TableStyle style)
{
    g_autofree char *clean = table_clean(text);
    if (style == TABLE_HTML) return g_markup_escape_text(clean, -1);
    if (style == TABLE_PLAIN) return g_steal_pointer(&clean);
    GString *out = g_string_new("");
    if (style == TABLE_LATEX) latex_append(out, clean);
    else append_markdown(out, clean);
    return g_string_free(out, FALSE);
}

/* What each style writes before, between and after the cells of a row. */
static const struct { const char *before, *between, *after; } frames[] = {
    [TABLE_HTML] = { "<tr>", "", "</tr>\n" }, [TABLE_MARKDOWN] = { "| ", " | ", " |\n" },
    [TABLE_LATEX] = { "", " & ", " \\\\\n" }, [TABLE_PLAIN] = { "", "  ", NULL },
};

/* Returns the whole text of cell `i`, with special characters escaped.  Free it. */
static char *cell_text(const Table *table, guint i, TableStyle style)
{
    const char *text = table->texts->pdata[i], *extra = table->extras->pdata[i];
    g_autofree char *both = g_strconcat(text, *text && *extra ? " " : "", extra, table->marks->pdata[i], NULL);
    return table_escape(both, style);
}

/* Writes cell `i`.  In plain text, it gets the width of its column. */
static void write_cell(const Table *table, TableStyle style, guint i, guint width, GString *out)
{
    bool right = table->aligns->str[i % columns_of(table)] == 'r';
    const char *tag = i < columns_of(table) ? "th" : "td";
    g_autofree char *text = cell_text(table, i, style);
    if (style == TABLE_PLAIN) layout_pad(out, text, width, !right);
    else if (style == TABLE_HTML)
        g_string_append_printf(out, "<%s%s>%s</%s>", tag, right ? " class=\"r\"" : "", text, tag);
    else g_string_append(out, text);
}

/* Writes the line between the headings and the other rows, if the style has such a line. */
static void write_rule(const Table *table, TableStyle style, GString *out)
{
    if (style == TABLE_LATEX) g_string_append(out, "\\hline\n");
    if (style != TABLE_MARKDOWN) return;
    for (const char *c = table->aligns->str; *c; c++) g_string_append(out, *c == 'r' ? "| ---: " : "| --- ");
    g_string_append(out, "|\n");
}

static void write_table(const Table *table, TableStyle style, GString *out)
{
    guint columns = columns_of(table);
    g_autofree guint *widths = g_new0(guint, columns);
    for (guint i = 0; i < table->texts->len; i++) {
        g_autofree char *text = cell_text(table, i, TABLE_PLAIN);
        widths[i % columns] = MAX(widths[i % columns], layout_width(text));
    }
    if (style == TABLE_HTML) g_string_append(out, "<div class=\"scroll\"><table>\n");
    if (style == TABLE_LATEX) g_string_append_printf(out, "\\begin{tabular}{%s}\n\\hline\n", table->aligns->str);
    for (guint i = 0; i < table->texts->len; i++) {
        g_string_append(out, i % columns ? frames[style].between : frames[style].before);
        write_cell(table, style, i, widths[i % columns], out);
        if (i % columns != columns - 1) continue;
        if (style == TABLE_PLAIN) layout_end_line(out);
        else g_string_append(out, frames[style].after);
        if (i == columns - 1) write_rule(table, style, out);
    }
    if (style == TABLE_HTML) g_string_append(out, "</table></div>\n");
    if (style == TABLE_LATEX) g_string_append(out, "\\hline\n\\end{tabular}\n");
}

void table_end(Table *table, TableStyle style, GString *out)
{
    g_assert(table->texts->len % columns_of(table) == 0);
    Table view = in_one_notation(table, table_rows(table), columns_of(table));
    write_table(&view, style, out);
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
    for (guint i = column + columns_of(table); i < table->texts->len; i += columns_of(table)) {
        g_autofree char *cell = cell_text(table, i, TABLE_PLAIN);
        width = MAX(width, layout_width(cell));
    }

    g_autofree char *heading = cell_text(table, column, TABLE_PLAIN);
    g_autoptr(GPtrArray) lines = layout_wrap(heading, width);
    g_string_append_printf(out, "\\begin{tabular}[b]{@{}%c@{}}", table->aligns->str[column]);
    for (guint i = 0; i < lines->len; i++) {
        g_string_append(out, i ? "\\\\" : "");
        latex_append(out, lines->pdata[i]);
    }
    g_string_append(out, "\\end{tabular}");
}

/* A footnote mark takes no room, so that the digits stay aligned. */
static void write_printed_row(const Table *table, guint row, GString *out)
{
    for (guint c = 0, i = row * columns_of(table); c < columns_of(table); c++, i++) {
        const char *mark = table->marks->pdata[i];
        g_string_append(out, c ? " & " : "");
        if (!row) {
            write_wrapped_heading(table, c, out);
        } else if (*mark) {
            latex_append(out, table->texts->pdata[i]);
            g_string_append(out, "\\rlap{");
            latex_append(out, mark);
            g_string_append_c(out, '}');
        } else {
            write_cell(table, TABLE_LATEX, i, 0, out);
        }
    }
    g_string_append(out, row ? " \\\\\n" : " \\\\\n\\hline\n");
}

GPtrArray *table_end_pages(Table *table)
{
    guint rows = table_rows(table);
    Table view = in_one_notation(table, rows, columns_of(table));
    GPtrArray *pages = g_ptr_array_new_with_free_func(g_free);
    for (guint first = 1; first <= rows; first += PAGE_ROWS) {
        GString *out = g_string_new("");
        g_string_printf(out, "\\begin{tabular}{%s}\n\\hline\n", table->aligns->str);
        write_printed_row(&view, 0, out);
        for (guint row = first; row <= rows && row < first + PAGE_ROWS; row++)
            write_printed_row(&view, row, out);
        g_string_append(out, "\\hline\n\\end{tabular}");
        g_ptr_array_add(pages, g_string_free(out, FALSE));
    }

    table_free(table);
    return pages;
}

/* ---- tables that must fit a terminal ---- */

enum { GAP = 3 };                       /* number of spaces between two columns */
enum { NARROWEST = 12 };                /* a heading is not wrapped to fewer characters per line than this */

/* The layout of a column.  Widths are in characters. */
typedef struct {
    guint width;
    guint decimals;                     /* width of the longest decimal part, such as ".25" */
    guint interval;                     /* width of the longest confidence interval, with the space before it */
    guint span;                         /* number of columns under the heading that begins here; 0: none begins here */
    GPtrArray *heading;                 /* lines of the heading (char *); NULL if `span` is 0 */
} Column;

/* Returns the width of the decimal point and the text after it: 3 for "7.25". */
static guint decimals_of(const char *text)
{
    const char *point = strchr(text, '.');
    return point && g_ascii_isdigit(text[strlen(text) - 1]) ? layout_width(point) : 0;
}

static Column measure_column(const Table *table, guint c, guint rows)
{
    Column column = { 0 };
    guint integer = 0;
    bool numbers = table->aligns->str[c] == 'r';            /* numbers with units are not aligned at their points */
    for (guint row = 1; row <= rows; row++) {
        const char *unit = strrchr(table->texts->pdata[row * columns_of(table) + c], ' ');
        numbers &= !unit || g_ascii_isdigit(unit[1]);
    }
    for (guint row = 1; row <= rows; row++) {
        guint i = row * columns_of(table) + c, interval = layout_width(table->extras->pdata[i]);
        guint decimals = numbers ? decimals_of(table->texts->pdata[i]) : 0;
        integer = MAX(integer, layout_width(table->texts->pdata[i]) - decimals);
        column.decimals = MAX(column.decimals, decimals);
        if (interval) column.interval = MAX(column.interval, interval + 1);
    }
    column.width = MAX(integer + column.decimals + column.interval, layout_width(table->extras->pdata[c]));
    return column;
}

/* Returns the width of `count` neighboring columns, with the gaps between them. */
static guint total_width(const Column *columns, guint count)
{
    guint width = GAP * (count - 1);
    for (guint c = 0; c < count; c++) width += columns[c].width;
    return width;
}

/* Wraps the heading that begins at column `c`.  Widens the last column below it if a word is too long. */
static void wrap_heading(const Table *table, Column *columns, guint c)
{
    const char *text = table->texts->pdata[c];
    Column *first = &columns[c];
    first->span = 1;
    while (*text && c + first->span < columns_of(table) && strcmp(table->texts->pdata[c + first->span], text) == 0)
        first->span++;
    guint room = total_width(first, first->span), needed = room;
    first->heading = layout_wrap(text, MAX(room, NARROWEST));
    for (guint i = 0; i < first->heading->len; i++) needed = MAX(needed, layout_width(first->heading->pdata[i]));
    first[first->span - 1].width += needed - room;
}

static void write_field(const Table *table, guint c, const char *text, guint width, GString *out)
{
    g_string_append_printf(out, "%*s", c ? GAP : 0, "");
    layout_pad(out, text, width, table->aligns->str[c] == 'l');
}

/* Writes the headings of the first `count` columns, and their subheadings if there are any. */
static void write_headings(const Table *table, const Column *columns, guint count, GString *out)
{
    guint height = 0;
    for (guint c = 0; c < count; c += columns[c].span) height = MAX(height, columns[c].heading->len);
    for (guint left = height; left; left--) {
        for (guint c = 0; c < count; c += columns[c].span) {
            const GPtrArray *lines = columns[c].heading;
            const char *text = left > lines->len ? "" : lines->pdata[lines->len - left];
            write_field(table, c, text, total_width(&columns[c], columns[c].span), out);
        }
        layout_end_line(out);
    }
    g_autoptr(GString) line = g_string_new("");
    for (guint c = 0; c < count; c++) write_field(table, c, table->extras->pdata[c], columns[c].width, line);
    layout_end_line(line);
    if (line->len > 1) g_string_append(out, line->str);
}

static void write_row(const Table *table, const Column *columns, guint count, guint row, GString *out)
{
    for (guint c = 0, i = row * columns_of(table); c < count; c++, i++) {
        const char *text = table->texts->pdata[i];
        int missing = columns[c].decimals ? (int)(columns[c].decimals - decimals_of(text)) : 0;
        g_autofree char *padded = g_strdup_printf("%s%*s", text, missing, "");
        g_autofree char *interval = g_strconcat(columns[c].interval ? " " : "", table->extras->pdata[i], NULL);
        write_field(table, c, padded, columns[c].width - columns[c].interval, out);
        layout_pad(out, interval, columns[c].interval, true);
    }
    layout_end_line(out);
}

/* Lays out those of the first `most` columns that fit into `width`, and sets *shown to their number. */
static Column *columns_new(const Table *table, guint rows, guint width, guint most, guint *shown)
{
    Column *columns = g_new(Column, columns_of(table));
    for (guint c = 0; c < columns_of(table); c++) columns[c] = measure_column(table, c, rows);
    *shown = 0;
    for (guint headings = 0; *shown < most; headings++) {
        wrap_heading(table, columns, *shown);
        if (headings >= 2 && total_width(columns, *shown + columns[*shown].span) > width) break;
        *shown += columns[*shown].span;
    }
    return columns;
}

static void columns_free(const Table *table, Column *columns)
{
    for (guint c = 0; c < columns_of(table); c++) g_clear_pointer(&columns[c].heading, g_ptr_array_unref);
    g_free(columns);
}

/* Ranges need more room.  So the columns that fit with their own notations decide the notation, and then fewer may
 * fit. */
guint table_columns_shown(const Table *table, guint rows, guint width)
{
    guint shown;
    columns_free(table, columns_new(table, rows, width, columns_of(table), &shown));
    Table view = in_one_notation(table, rows, shown);
    columns_free(table, columns_new(&view, rows, width, shown, &shown));
    return shown;
}

char *table_screen(const Table *table, guint rows, guint width)
{
    guint shown = table_columns_shown(table, rows, width);
    Table view = in_one_notation(table, rows, shown);
    Column *columns = columns_new(&view, rows, width, shown, &shown);
    GString *out = g_string_new("");
    write_headings(&view, columns, shown, out);
    for (guint row = 1; row <= rows; row++) write_row(&view, columns, shown, row, out);
    columns_free(table, columns);
    return g_string_free(out, FALSE);
}
