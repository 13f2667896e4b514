/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a table as LaTeX.  A tabular breaks no lines, so its texts are wrapped as on a terminal. */
#include <string.h>

#include "report/format/grid_private.h"
#include "report/format/layout.h"
#include "report/format/layout_cell.h"

enum { PAPER_WIDTH = 84 }; /* so many characters of 7 pt fit into the line of a standard article */

static void write_text(GString *out, const char *text)
{
    g_autofree char *safe = table_markup(text, TABLE_LATEX);
    g_string_append(out, safe);
}

/* `anchor` is 't' or 'b'.  Returns the number of lines. */
static guint write_wrapped(GString *out, const char *text, guint width, char align, char anchor)
{
    g_autoptr(GPtrArray) lines = layout_wrap_cell(text, width);
    if (lines->len > 1)
        g_string_append_printf(out, "\\begin{tabular}[%c]{@{}%c@{}}", anchor, align);

    for (guint i = 0; i < lines->len; i++) {
        g_string_append(out, i ? "\\\\" : "");
        write_text(out, lines->pdata[i]);
    }

    if (lines->len > 1)
        g_string_append(out, "\\end{tabular}");
    return lines->len;
}

static char alignment(const GridColumn *column)
{
    return column->is_left ? 'l' : 'r';
}

static void write_group_headings(GString *out, const Grid *part)
{
    g_autoptr(GString) row = g_string_new("");
    g_autoptr(GString) rules = g_string_new("");
    for (guint c = 0; c < part->count; c = grid_group_end(part, c)) {
        g_string_append(row, c ? " & " : "");
        if (!part->columns[c].group)
            continue;

        guint end = grid_group_end(part, c);
        g_string_append_printf(row, "\\multicolumn{%u}{c}{", end - c);
        (void)write_wrapped(row, part->columns[c].group, grid_span_width(part, c, end), 'c', 'b');
        g_string_append_c(row, '}');
        g_string_append_printf(rules, "\\banyanspan{%u-%u}", c + 1, end);
    }

    if (rules->len)
        g_string_append_printf(out, "%s \\\\\n%s\n", row->str, rules->str);
}

static void write_headings(GString *out, const Grid *part)
{
    g_string_append(out, "\\begin{tabular}{");
    for (guint c = 0; c < part->count; c++)
        g_string_append_c(out, alignment(&part->columns[c]));
    g_string_append(out, "}\n\\banyanrule{.08em}\n");

    write_group_headings(out, part);
    for (guint c = 0; c < part->count; c++) {
        const GridColumn *column = &part->columns[c];
        g_string_append(out, c ? " & " : "");
        (void)write_wrapped(out, column->heading, column->width, alignment(column), 'b');
    }
    g_string_append(out, " \\\\\n");
}

/* A mark takes no room, and missing decimals do, so that the decimal points align. */
static void write_number(GString *out, const TableCell *cell, const GridColumn *column)
{
    write_text(out, cell->text);
    if (*cell->mark) {
        g_string_append(out, "\\rlap{");
        write_text(out, cell->mark);
        g_string_append_c(out, '}');
    }

    guint missing = grid_missing_decimals(column, cell->text);
    for (guint i = 0; i < missing; i++)
        g_string_append(out, i == 0 && !strchr(cell->text, '.') ? "\\ " : "\\enspace");
}

/* Returns the number of lines. */
static guint write_row(GString *out, const Grid *part, guint row)
{
    guint height = 1;
    for (guint c = 0; c < part->count; c++) {
        const GridColumn *column = &part->columns[c];
        g_string_append(out, c ? " & " : "");
        if (!column->is_left) {
            write_number(out, table_cell(part->table, row, column->index), column);
            continue;
        }

        g_autofree char *text = grid_cell_text(part->table, column, row);
        guint lines = write_wrapped(out, text, column->width, 'l', 't');
        height = MAX(height, lines);
    }

    g_string_append(out, " \\\\\n");
    return height;
}

/* Takes the rows from *row on that fit on a page, and advances *row. */
static Tabular next_tabular(const Grid *part, guint *row)
{
    GString *out = g_string_new("");
    write_headings(out, part);

    guint lines = 0;
    for (; *row <= table_rows(part->table) && lines < TABLE_PAGE_LINES; ++*row) {
        if (!lines || *row == part->table->first_total)
            g_string_append(out, "\\banyanrule{.05em}\n");
        lines += write_row(out, part, *row);
    }

    g_string_append(out, "\\banyanrule{.08em}\n\\end{tabular}");
    return (Tabular){ g_string_free(out, FALSE), grid_span_width(part, 0, part->count), lines };
}

static void tabular_clear(gpointer tabular)
{
    g_free(((Tabular *)tabular)->latex);
}

GArray *table_tabulars(const Table *table)
{
    GArray *tabulars = g_array_new(FALSE, FALSE, sizeof(Tabular));
    g_array_set_clear_func(tabulars, tabular_clear);

    g_autoptr(GArray) parts = grid_parts(table, PAPER_WIDTH);
    for (guint i = 0; i < parts->len; i++) {
        for (guint row = 1; row <= table_rows(table);) {
            Tabular tabular = next_tabular(&g_array_index(parts, Grid, i), &row);
            g_array_append_val(tabulars, tabular);
        }
    }
    return tabulars;
}
