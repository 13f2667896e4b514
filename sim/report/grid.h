/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables for a terminal: headings over groups of columns, aligned decimal points, limited width. */
#pragma once
#include "report/table.h"

typedef struct Grid Grid;

Grid *grid_new(void);
void grid_free(Grid *grid);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Grid, grid_free)

/* Adds a column with the heading `group` and, below it, the heading `name`.  Neighboring columns with the same `group`
 * share this heading.  A heading may be "".  The text in the first column is aligned left, in the others right. */
void grid_column(Grid *grid, const char *group, const char *name);

/* Adds the next cell, row by row.  `half` is the confidence interval of the number in `text`, such as "± 6", or "". */
void grid_cell(Grid *grid, const char *text, const char *half);

/* Returns the table as text; free it.  If it is wider than `width`, leaves out groups of columns at the right, but
 * keeps at least two groups. */
char *grid_text(const Grid *grid, guint width);

/* Converts the grid to a Table, which can be written as HTML, Markdown or LaTeX. */
Table *grid_table(const Grid *grid);
