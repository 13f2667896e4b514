/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes tables as plain text, with one line for each row.  All widths are in characters. */
#include "report/format/layout.h"
#include "report/format/table_private.h"

/* ---- lines ---- */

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

/* ---- plain tables: a line for each row ---- */

/* Returns the columns, each with its width.  Free the array. */
static TableColumn *plain_columns(const Table *table)
{
    TableColumn *columns = g_memdup2(table->columns->data, table_columns(table) * sizeof *columns);
    for (guint c = 0; c < table_columns(table); c++) {
        for (guint row = 0; !table_column_at(table, c)->width && row <= table_rows(table); row++) {
            g_autofree char *text = table_cell_text(table, row, c, TABLE_PLAIN);
            columns[c].width = MAX(columns[c].width, layout_width(text));
        }
    }
    return columns;
}

static GString *plain_line(const Table *table, const TableColumn *columns, guint row)
{
    GString *line = g_string_new("");
    for (guint c = 0; c < table_columns(table); c++) {
        g_autofree char *text = table_cell_text(table, row, c, TABLE_PLAIN);
        append_field(line, columns[c], text);
    }
    return line;
}

void table_write_plain(const Table *table, GString *out)
{
    g_autofree TableColumn *columns = plain_columns(table);
    for (guint row = 0; row <= table_rows(table); row++) {
        g_autoptr(GString) line = plain_line(table, columns, row);
        layout_end_line(line);
        if (row || line->len > 1)
            g_string_append(out, line->str);
    }
}
