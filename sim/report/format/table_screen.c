/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a table for the terminal. */
#include "report/format/grid_private.h"
#include "report/format/layout.h"
#include "report/format/layout_cell.h"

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
        put(lines, texts->len - 1 - i, column_x(part, c) + (column->is_left ? 0 : space), texts->pdata[i]);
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

static void write_row(GString *out, const TableGrid *part, guint row)
{
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(line_free);
    for (guint c = grid_repeated_labels(part, row); c < part->count; c++) {
        const GridColumn *column = &part->columns[c];
        g_autofree char *text = grid_cell_text(part->table, column, row);
        guint x = column_x(part, c);

        if (!column->is_left) {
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

static void write_part(GString *out, const TableGrid *part)
{
    g_autofree char *rule = rule_new(grid_span_width(part, 0, part->count));
    write_headings(out, part);
    for (guint row = 1; row <= table_rows(part->table); row++) {
        if (row == 1 || row == part->table->first_total)
            g_string_append_printf(out, "%s\n", rule);
        write_row(out, part, row);
    }
}

void table_write_screen(const Table *table, guint width, GString *out)
{
    g_autoptr(GArray) parts = grid_parts(table, width);
    for (guint i = 0; i < parts->len; i++) {
        if (i)
            g_string_append_c(out, '\n');
        write_part(out, &g_array_index(parts, TableGrid, i));
    }
}
