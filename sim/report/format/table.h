/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Makes tables as HTML, Markdown, LaTeX or aligned text. */
#pragma once
#include <glib.h>

#include "report/format/measure.h"
#include "report/format/notice.h"

typedef enum { TABLE_HTML, TABLE_MARKDOWN, TABLE_LATEX, TABLE_PLAIN } TableStyle;

typedef struct Table Table;

/* An annex is a column that can share the cells of the numbers before it: "86.7 (69.1 to 91.7)", "39.4 missed". */
typedef enum { ANNEX_NONE, ANNEX_INTERVAL, ANNEX_WORDS } TableAnnex;

typedef struct {
    char align;                 /* 'l' (left) or 'r' (right) */
    guint gap;                  /* table_line(): the spaces before the column */
    guint width;                /* table_line(): a longer cell moves the rest of its row */
    bool is_prose;              /* a screen wraps its cells before it divides the table; needs the alignment 'l' */
    guint hyphen;               /* a screen may hyphenate the heading after so many bytes before it divides the table */
    bool heads_rows;            /* in the first column: on paper, its texts are headings above their rows */
    bool is_grouped;            /* by table_group_column() */
    TableAnnex annex;
} TableColumn;

/* Makes an empty table.  `columns` has one letter per column: "l" aligns the column left, "r" right.  The first cells
 * that are added become the headings. */
Table *table_new(const char *columns);
void table_free(Table *table);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Table, table_free)

/* Adds a column with its heading to a table that has no rows yet.  `align` is 'l' (left) or 'r' (right).
 * Neighboring columns with an equal `heading` share it, and `subheading` is below.  Both may be "". */
void table_column(Table *table, char align, const char *heading, const char *subheading);

/* Like table_column(), with all properties of the column. */
void table_add_column(Table *table, TableColumn column, const char *heading);

/* Adds a column of numbers below the heading of a group.  If no neighbor shares that, it follows the column's own. */
void table_group_column(Table *table, const char *group, const char *heading);

/* Adds an annex to the last column.  Markdown and LaTeX join the two; elsewhere, it stands below `subheading`. */
void table_annex_column(Table *table, TableAnnex annex, const char *subheading);

/* Lets a screen join them too.  The heading of the first interval then ends with the static `hint`, which may be NULL. */
void table_join_annexes(Table *table, const char *hint);

/* Lets a screen print the annexes below their numbers. */
void table_stack_annexes(Table *table);

/* Returns the sentence that says on paper what the intervals are; NULL if the table has none.  Free it. */
char *table_interval_legend(const Table *table);

/* Adds the next cell, row by row, with a copy of the text. */
void table_add(Table *table, const char *text);

/* Adds a cell with a number and its footnote mark, which may be "". */
void table_add_marked(Table *table, const char *number, const char *mark);

/* Like table_add(), but also frees `text`. */
void table_take(Table *table, char *text);

/* Adds several cells; the last argument is NULL. */
void table_row(Table *table, ...) G_GNUC_NULL_TERMINATED;

/* Declares that the first `count` columns name the rows.  Without this call, only the first one does. */
void table_set_labels(Table *table, guint count);

/* Declares that the last `count` columns must be read together.  If the table is too wide, a screen then prints row
 * labels above their rows.  If it must still be divided, these columns share a part. */
void table_join_last_columns(Table *table, guint count);

/* Declares that the rows that are added from now on are totals.  A screen draws a line above them. */
void table_begin_totals(Table *table);

/* Adds a note of whole sentences, unless the table has it already.  `mark` is the static symbol that it explains, or "".
 * The caller may set its `advice` if that is NULL. */
ResultNotice *table_note(Table *table, const char *mark, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* The same for each ResultNotice * of an array. */
void table_add_notes(Table *table, const GPtrArray *notices);

/* Returns the notes (ResultNotice *), which the writers of a document print. */
GPtrArray *table_notes(const Table *table);

/* Append a pipe table, or the elements <thead> and <tbody>. */
void table_write_markdown(const Table *table, GString *out);
void table_write_html(const Table *table, GString *out);

typedef struct {
    char *latex; /* needs the macros \banyanrule, \banyanspan and \banyanrise */
    double width; /* in pt, in the smallest font */
    guint lines;
} Tabular;

enum { TABLE_PAGE_LINES = 32 }; /* so many lines of cells fit on a page, with headings, caption and notes */

enum { TABLE_COLUMN_WIDTH = 228 }; /* pt; such a Tabular fits a column of 84 mm at \footnotesize */

/* Returns as many Tabular as the table needs to fit on paper.  With `seeks_column`, a table with intervals is made narrow
 * enough for one column of a paper, if possible.  Free the array. */
GArray *table_tabulars(const Table *table, bool seeks_column);

/* Appends the table as a screen shows it, with aligned decimal points.  Row labels that repeat those above them are left
 * out, except the last.  What is wider than `width` continues below, with the row labels again. */
void table_write_screen(const Table *table, guint width, GString *out);

/* True if a screen of this width has room for all columns side by side.  One that heads its rows needs none. */
bool table_fits(const Table *table, guint width);

/* True if the screen must divide the table, although it prints row labels above their rows, or wraps them. */
bool table_is_divided(const Table *table, guint width);

/* Returns the number of rows, without the headings. */
guint table_rows(const Table *table);

/* Formats one row of plain text, for output that is printed before the next row is known.  `texts` ends with NULL, and
 * is not cleaned.  A column without a width is not padded.  Free the line, which has no line feed. */
char *table_line(const TableColumn *columns, const char *const *texts);

/* Returns a copy of `text` in which the special characters of HTML, Markdown or LaTeX are escaped.  Free it. */
char *table_escape(const char *text, TableStyle style);

/* The same for a text of a document.  It keeps its no-break spaces, and loses its colours.  In LaTeX, a pair of straight
 * quotes becomes typographic. */
char *table_markup(const char *text, TableStyle style);

/* Returns a copy of `text` that cannot send commands to the terminal: "?" replaces control characters and invalid
 * UTF-8.  Also replaces no-break spaces with normal ones.  Free the result. */
char *table_clean(const char *text);

/* The same, but keeps the no-break spaces, for a text that is still to be wrapped. */
char *table_clean_unbroken(const char *text);
