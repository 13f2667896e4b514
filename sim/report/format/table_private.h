/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The content of a table.  table.c fills it, and the writers read it. */
#pragma once
#include "report/format/table.h"

/* All texts are printable, and may be "". */
typedef struct {
    char *text;
    char *unbroken;   /* `text` with its no-break spaces, for wrapping */
    char *subheading; /* in row 0 */
    char *mark;       /* a footnote symbol */
} TableCell;

/* Where a writer puts the text of an annex. */
typedef enum { ANNEXES_APART, ANNEXES_BESIDE, ANNEXES_BELOW } AnnexPlace;

struct Table {
    GArray *columns;   /* TableColumn */
    GArray *cells;     /* TableCell, row by row; row 0 has the headings */
    guint labels;      /* the number of columns that name the rows */
    guint joined;      /* the number of last columns that must share a part */
    guint first_total; /* the row at which the totals begin, or 0 */
    GPtrArray *notes;  /* ResultNotice * */
    AnnexPlace annexes;
    const char *hint; /* of table_join_annexes() */
};

static inline guint table_columns(const Table *table)
{
    return table->columns->len;
}

static inline TableColumn *table_column_at(const Table *table, guint column)
{
    return &g_array_index(table->columns, TableColumn, column);
}

/* Returns the table without its first `count` columns, and without its notes.  It borrows the texts, and must be cleared
 * with table_view_clear(). */
Table table_view(const Table *table, guint count);
void table_view_clear(Table *view);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Table, table_view_clear)

/* Returns 1 if the first column heads its rows, and leaves them another label; else 0. */
static inline guint table_heading_columns(const Table *table)
{
    return table->labels > 1 && table_column_at(table, 0)->heads_rows;
}

/* Returns the view that Markdown and LaTeX show: the annexes are joined, and the column of headings is left out. */
Table table_paper_view(const Table *table);

static inline TableCell *table_cell(const Table *table, guint row, guint column)
{
    return &g_array_index(table->cells, TableCell, row * table_columns(table) + column);
}
