/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes a table line by line, as its rows become known.  All widths are in characters. */
#include "report/format/layout.h"
#include "report/format/table.h"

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
