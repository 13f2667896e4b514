/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The content of a table.  table.c fills it and writes documents; table_text.c writes it for a terminal. */
#pragma once
#include "report/format/table.h"

/* All texts are printable, and may be "". */
typedef struct {
    char *text;
    char *unbroken;   /* `text` with its no-break spaces, for wrapping */
    char *extra;      /* a subheading or a confidence interval */
    char *range;      /* like `extra`, with an interval as a range */
    char *mark;       /* a footnote symbol */
    bool is_lopsided; /* its interval is not symmetric */
} TableCell;

struct Table {
    GArray *columns;   /* TableColumn */
    GArray *cells;     /* TableCell, row by row; row 0 has the headings */
    guint labels;      /* the number of columns that name the rows */
    guint first_total; /* the row at which the totals begin, or 0 */
    GPtrArray *notes;  /* ResultNotice * */
    bool has_ranges;   /* all intervals are written as ranges */
};

static inline guint table_columns(const Table *table)
{
    return table->columns->len;
}

static inline TableColumn *table_column_at(const Table *table, guint column)
{
    return &g_array_index(table->columns, TableColumn, column);
}

static inline TableCell *table_cell(const Table *table, guint row, guint column)
{
    return &g_array_index(table->cells, TableCell, row * table_columns(table) + column);
}

/* Returns the subheading or interval of a cell, in the notation of the table. */
static inline const char *table_extra(const Table *table, guint row, guint column)
{
    const TableCell *cell = table_cell(table, row, column);
    return table->has_ranges ? cell->range : cell->extra;
}

/* Returns a view of the table in which the first `rows` rows and `columns` columns have one notation. */
Table table_in_one_notation(const Table *table, guint rows, guint columns);

/* Returns the whole text of a cell, with special characters escaped.  Free it. */
char *table_cell_text(const Table *table, guint row, guint column, TableStyle style);

/* Writes the style TABLE_PLAIN. */
void table_write_plain(const Table *table, GString *out);
