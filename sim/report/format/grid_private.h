/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Fits a table into a width, for the terminal and for paper.  All widths are in characters.
 *
 * A group is a run of columns that share a heading, or a single column.  A part is what is printed side by side: the
 * row labels, and as many groups as fit. */
#pragma once
#include "report/format/table_private.h"

typedef struct {
    guint gap;           /* between two columns; a mark of one character stands in it */
    guint heading_width; /* a heading is wrapped if it is wider than this, and than its cells */
    guint group_width;   /* the same for the heading of a group */
    guint word_width;    /* a longer word in a heading is broken; 0: none is */
} GridSpacing;

typedef struct {
    guint index; /* in the table */
    bool is_left;
    bool is_prose;
    const char *group; /* the heading that it shares, or NULL */
    char *heading;     /* its own */
    guint width;
    guint cell_width;  /* of its widest cell */
    guint fraction;    /* the part of the width for the decimal point and the digits after it */
    guint extra;       /* the part of the width for marks that the gap has no room for */
    guint overhang;    /* 1 if a mark can stand in the gap after it */
    TableAnnex annex;  /* of the next column of the table, if it shares the cells of this one */
    guint annex_width; /* of its widest text */
} GridColumn;

typedef struct {
    const Table *table;
    GridSpacing spacing;
    guint labels; /* the number of columns with row labels */
    guint count;
    GridColumn *columns;
    bool wraps_labels; /* the table is too wide without that */
} TableGrid;

/* Words after a number make the whole cell a text. */
static inline bool grid_aligns_left(const GridColumn *column)
{
    return column->is_left || column->annex == ANNEX_WORDS;
}

/* Returns the parts (TableGrid) of a table, which must outlive them.  Free the array. */
GArray *grid_parts(const Table *table, guint width);

/* Returns the column after the group that begins at `first`. */
guint grid_group_end(const TableGrid *grid, guint first);

/* Returns the width of the columns from `first` to before `end`, with the gaps between them. */
guint grid_span_width(const TableGrid *grid, guint first, guint end);

/* Returns how many labels of a row only repeat those above them.  Its last label is always printed. */
guint grid_repeated_labels(const TableGrid *part, guint row);

/* Returns the room after a number that aligns its decimal point with the others of its column. */
guint grid_missing_decimals(const GridColumn *column, const char *number);

/* Returns what the annex adds to a cell, such as "(69.1 to 91.7)"; "" if nothing.  Free it. */
char *grid_annex_text(const Table *table, const GridColumn *column, guint row);

/* Returns the text of a cell.  A number is padded so that decimal points align, and ends with the overhang, or with the
 * annex beside it.  Free it. */
char *grid_cell_text(const Table *table, const GridColumn *column, guint row);
