/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a table for the terminal. */
#include "report/format/grid_private.h"
#include "report/format/layout.h"

static void line_free(gpointer line)
{
    g_string_free(line, TRUE);
}

/* Appends a text to one of the lines (GString *), so that it begins at column `x`. */
static void put(GPtrArray *lines, guint index, guint x, const char *text)
{
    while (lines->len <= index)
        g_ptr_array_add(lines, g_string_new(""));

    GString *line = lines->pdata[index];
    layout_pad(line, "", x - MIN(x, layout_width(line->str)), true);
    g_string_append(line, text);
}

static guint column_x(const TableGrid *part, guint c)
{
    return c ? grid_span_width(part, 0, c) + part->spacing.gap : 0;
}

static char *rule_new(guint width)
{
    GString *rule = g_string_new("");
    for (guint i = 0; i < width; i++)
        g_string_append(rule, "─");
    return g_string_free(rule, FALSE);
}

/* The lines of headings count from the bottom.  Returns how many this one takes. */
static guint put_heading(GPtrArray *lines, const TableGrid *part, guint c)
{
    const GridColumn *column = &part->columns[c];
    g_autoptr(GPtrArray) texts = layout_wrap_cell(column->heading, column->width);
    for (guint i = 0; i < texts->len; i++) {
        guint space = column->width - MIN(column->width, layout_width(texts->pdata[i]));
        put(lines, texts->len - 1 - i, column_x(part, c) + (grid_aligns_left(column) ? 0 : space), texts->pdata[i]);
    }
    return texts->len;
}

static void put_group_headings(GPtrArray *lines, const TableGrid *part, guint first)
{
    guint end = grid_group_end(part, first);
    guint height = 0;
    for (guint c = first; c < end; c++) {
        guint own = put_heading(lines, part, c);
        height = MAX(height, own);
    }
    if (!part->columns[first].group)
        return;

    guint width = grid_span_width(part, first, end);
    g_autofree char *rule = rule_new(width);
    put(lines, height, column_x(part, first), rule);

    g_autoptr(GPtrArray) texts = layout_wrap_cell(part->columns[first].group, width);
    for (guint i = 0; i < texts->len; i++) {
        guint space = width - MIN(width, layout_width(texts->pdata[i]));
        put(lines, height + texts->len - i, column_x(part, first) + space / 2, texts->pdata[i]);
    }
}

static void write_headings(GString *out, const TableGrid *part)
{
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(line_free);
    for (guint c = 0; c < part->count; c = grid_group_end(part, c))
        put_group_headings(lines, part, c);

    for (guint i = lines->len; i > 0; i--)
        layout_end_line(g_string_append(out, ((GString *)lines->pdata[i - 1])->str));
}

/* Leaves out the first `omitted` cells. */
static void write_row(GString *out, const TableGrid *part, guint row, guint omitted)
{
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(line_free);
    for (guint c = omitted; c < part->count; c++) {
        const GridColumn *column = &part->columns[c];
        g_autofree char *text = grid_cell_text(part->table, column, row);
        guint x = column_x(part, c);

        if (column->annex == ANNEX_WORDS) {
            g_autofree char *words = grid_annex_text(part->table, column, row);
            bool is_below = part->table->annexes == ANNEXES_BELOW;
            put(lines, 0, is_below ? x : x + column->cell_width - layout_width(text),
                is_below ? g_strchug(text) : text);
            if (is_below)
                put(lines, 1, x, words);
        } else if (!column->is_left) {
            put(lines, 0, x + column->width + column->overhang - layout_width(text), text);
        } else if (layout_width(text) <= column->width) {
            put(lines, 0, x, text);
        } else {
            g_autoptr(GPtrArray) texts = layout_wrap_cell(text, column->width);
            for (guint i = 0; i < texts->len; i++)
                put(lines, i, x, texts->pdata[i]);
        }
    }

    for (guint i = 0; i < lines->len; i++)
        layout_end_line(g_string_append(out, ((GString *)lines->pdata[i])->str));
}

/* Returns the first `count` labels of a row with their headings, such as "nodes: 10, degree: 4".  Free the text. */
static char *subheading_of(const Table *table, guint row, guint count)
{
    GString *text = g_string_new("");
    for (guint c = 0; c < count; c++)
        g_string_append_printf(text, "%s%s: %s", c ? ", " : "", table_cell(table, 0, c)->text,
                               table_cell(table, row, c)->unbroken);
    return g_string_free(text, FALSE);
}

/* Returns false if the row has the subheading of the previous one, or none. */
static bool write_subheading(GString *out, const Table *table, guint row, guint count, guint width)
{
    g_autofree char *text = subheading_of(table, row, count);
    g_autofree char *previous = row > 1 ? subheading_of(table, row - 1, count) : g_strdup("");
    if (g_str_equal(text, previous))
        return false;

    layout_paragraph(out, text, width);
    return true;
}

/* The part may lack the first columns of `whole`.  They then stand above their rows. */
static void write_part(GString *out, const TableGrid *part, const Table *whole, guint lifted)
{
    guint width = grid_span_width(part, 0, part->count);
    g_autofree char *rule = rule_new(width);
    write_headings(out, part);

    for (guint row = 1; row <= table_rows(part->table); row++) {
        if (row == 1 || row == part->table->first_total)
            g_string_append_printf(out, "%s\n", rule);

        bool has_subheading = write_subheading(out, whole, row, lifted, width);
        write_row(out, part, row, has_subheading ? 0 : grid_repeated_labels(part, row));
    }
}

/* True if the table is one part without its first `lifted` columns. */
static bool is_one_part(const Table *table, guint lifted, guint width, bool may_wrap_labels)
{
    g_auto(Table) rest = table_view(table, lifted);
    g_autoptr(GArray) parts = grid_parts(&rest, width);
    return parts->len == 1 && (may_wrap_labels || !g_array_index(parts, TableGrid, 0).wraps_labels);
}

/* Returns how many labels must become subheadings so that the table is not divided, or else so that its joined columns are
 * not.  The last label always remains.  Returns 0 if neither helps. */
static guint labels_to_lift(const Table *table, guint width)
{
    for (guint lifted = 0; table->joined && lifted < table->labels; lifted++)
        if (is_one_part(table, lifted, width, false))
            return lifted;
    if (table->joined && table->labels && is_one_part(table, table->labels - 1, width, true))
        return table->labels - 1;

    for (guint lifted = 0; table->joined && lifted < table->labels; lifted++) {
        g_auto(Table) rest = table_view(table, lifted);
        g_autoptr(GArray) parts = grid_parts(&rest, width);
        const TableGrid *last = &g_array_index(parts, TableGrid, parts->len - 1);
        if (last->count - last->labels >= table->joined)
            return lifted;
    }
    return 0;
}

bool table_fits(const Table *table, guint width)
{
    return is_one_part(table, table_heading_columns(table), width, false);
}

bool table_is_divided(const Table *table, guint width)
{
    return !is_one_part(table, labels_to_lift(table, width), width, true);
}

void table_write_screen(const Table *table, guint width, GString *out)
{
    guint lifted = labels_to_lift(table, width);
    g_auto(Table) rest = table_view(table, lifted);
    g_autoptr(GArray) parts = grid_parts(&rest, width);
    for (guint i = 0; i < parts->len; i++) {
        if (i)
            g_string_append_c(out, '\n');
        write_part(out, &g_array_index(parts, TableGrid, i), table, lifted);
    }
}

/* ---- line by line, as the rows become known ---- */

static void append_field(GString *line, TableColumn column, const char *text)
{
    layout_pad(line, "", column.gap, true);
    if (column.width)
        layout_pad(line, text, column.width, column.align == 'l');
    else
        g_string_append(line, text);
}

char *table_line(const TableColumn *columns, const char *const *texts)
{
    GString *line = g_string_new("");
    for (guint c = 0; texts[c]; c++)
        append_field(line, columns[c], texts[c]);
    return g_string_free(line, FALSE);
}
