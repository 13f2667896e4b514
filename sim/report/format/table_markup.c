/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a table as Markdown or HTML.  The program that displays it breaks the lines. */
#include "report/format/grid_private.h"
#include "report/format/layout.h"

enum { UNLIMITED = G_MAXINT };

static void write_text(GString *out, const char *text, TableStyle style)
{
    g_autofree char *trimmed = g_strstrip(g_strdup(text));
    g_auto(GStrv) lines = g_strsplit(trimmed, " " LINE_BREAK " ", -1);
    for (char **line = lines; *line; line++) {
        g_autofree char *safe = table_markup(*line, style);
        if (line > lines)
            g_string_append(out, style == TABLE_HTML ? " <br>" : ", ");
        g_string_append(out, safe);
    }
}

/* ---- Markdown ---- */

/* Markdown has no spanning headings, so each column repeats that of its group.  Free the text. */
static char *whole_heading(const GridColumn *column)
{
    g_autofree char *own = table_clean(column->heading);
    return column->group ? g_strconcat(column->group, ":", own, NULL) : g_steal_pointer(&own);
}

static char *markdown_cell(const Table *table, const GridColumn *column, guint row)
{
    const TableCell *cell = table_cell(table, row, column->index);
    g_autofree char *annex = grid_annex_text(table, column, row);
    return g_strconcat(column->is_left ? cell->unbroken : cell->text, cell->mark, " ", annex, NULL);
}

/* pandoc makes the columns of a wide table as wide as their dashes, in proportion. */
static void write_dashes(GString *out, const GridColumn *column)
{
    enum { PADDING = 3, MAX_WIDTH = 40 };
    g_autofree char *heading = whole_heading(column);
    g_autoptr(GPtrArray) words = layout_wrap(heading, 1);
    guint width = MAX(MIN(column->width, MAX_WIDTH), layout_widest(words));

    g_autofree char *dashes = g_strnfill(width + PADDING, '-');
    g_string_append_printf(out, "| %s%s ", dashes, grid_aligns_left(column) ? "" : ":");
}

static void write_markdown_row(GString *out, const TableGrid *grid, guint row)
{
    for (guint c = 0; c < grid->count; c++) {
        const GridColumn *column = &grid->columns[c];
        g_autofree char *text = row ? markdown_cell(grid->table, column, row) : whole_heading(column);
        g_string_append(out, c ? " | " : "| ");
        write_text(out, text, TABLE_MARKDOWN);
    }
    g_string_append(out, " |\n");
}

static void write_markdown_heading(GString *out, const TableGrid *grid, const char *text)
{
    g_string_append(out, "| **");
    write_text(out, text, TABLE_MARKDOWN);
    g_string_append(out, "** |");
    for (guint c = 1; c < grid->count; c++)
        g_string_append(out, " |");
    g_string_append_c(out, '\n');
}

void table_write_markdown(const Table *table, GString *out)
{
    g_auto(Table) view = table_paper_view(table);
    g_autoptr(GArray) parts = grid_parts(&view, UNLIMITED);
    const TableGrid *grid = &g_array_index(parts, TableGrid, 0);

    write_markdown_row(out, grid, 0);
    for (guint c = 0; c < grid->count; c++)
        write_dashes(out, &grid->columns[c]);
    g_string_append(out, "|\n");

    for (guint row = 1; row <= table_rows(table); row++) {
        const char *label = table_cell(table, row, 0)->text;
        if (table_heading_columns(table) && (row == 1 || !g_str_equal(label, table_cell(table, row - 1, 0)->text)))
            write_markdown_heading(out, grid, label);
        write_markdown_row(out, grid, row);
    }
}

/* ---- HTML ---- */

static const char *alignment(const GridColumn *column)
{
    return column->is_left ? "" : " class=\"r\"";
}

static void write_html_heading(GString *out, const GridColumn *column, bool has_two_rows)
{
    g_string_append_printf(out, "<th%s%s>", alignment(column), has_two_rows ? " rowspan=\"2\"" : "");
    g_autofree char *heading = table_clean(column->heading);
    write_text(out, heading, TABLE_HTML);
    g_string_append(out, "</th>");
}

static void write_html_headings(GString *out, const TableGrid *grid)
{
    g_autoptr(GString) below = g_string_new("");
    for (guint c = 0; c < grid->count; c++)
        if (grid->columns[c].group)
            write_html_heading(below, &grid->columns[c], false);

    g_string_append(out, "<tr>");
    for (guint c = 0; c < grid->count; c = grid_group_end(grid, c)) {
        if (!grid->columns[c].group) {
            write_html_heading(out, &grid->columns[c], below->len > 0);
            continue;
        }

        g_string_append_printf(out, "<th class=\"span\" colspan=\"%u\">", grid_group_end(grid, c) - c);
        write_text(out, grid->columns[c].group, TABLE_HTML);
        g_string_append(out, "</th>");
    }
    g_string_append(out, "</tr>\n");

    if (below->len)
        g_string_append_printf(out, "<tr>%s</tr>\n", below->str);
}

static void write_html_cell(GString *out, const TableCell *cell, const GridColumn *column)
{
    g_string_append_printf(out, "<td%s>", alignment(column));
    write_text(out, cell->unbroken, TABLE_HTML);
    if (*cell->mark) {
        g_string_append(out, "<span class=\"mark\">");
        write_text(out, cell->mark, TABLE_HTML);
        g_string_append(out, "</span>");
    }
    g_string_append(out, "</td>");
}

void table_write_html(const Table *table, GString *out)
{
    Table apart = *table;
    apart.annexes = ANNEXES_APART;
    g_autoptr(GArray) parts = grid_parts(&apart, UNLIMITED);
    const TableGrid *grid = &g_array_index(parts, TableGrid, 0);

    g_string_append_printf(out, "<thead data-labels=\"%u\">\n", grid->labels);
    write_html_headings(out, grid);
    g_string_append(out, "</thead><tbody>\n");

    for (guint row = 1; row <= table_rows(table); row++) {
        g_string_append(out, row == table->first_total ? "<tr class=\"total\">" : "<tr>");
        for (guint c = 0; c < grid->count; c++)
            write_html_cell(out, table_cell(table, row, c), &grid->columns[c]);
        g_string_append(out, "</tr>\n");
    }
    g_string_append(out, "</tbody>");
}
