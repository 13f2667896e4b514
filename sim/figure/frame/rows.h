/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Arranges values in rows: a name at the left; a mark with its interval, a bar or a box; and numbers at the right. */
#pragma once
#include "figure/frame/frame.h"

enum { ROWS_PARTS = 10 }; /* most parts of a bar */

typedef struct {
    const char *name, *words; /* `words` is NULL in a row that is only the title of the rows below it */
    const char *more;         /* a further number, left of `words`; NULL: none */
    const char *printed;      /* the formatted value, for the data file; NULL: none */
    Paint paint;
    double value, low, high, inner_low, inner_high; /* in the unit of the axis; NaN: not drawn */
    double stored;                                  /* the value itself if the axis shows the share missed */
    double parts[ROWS_PARTS];                       /* the lengths of the parts of a bar */
    bool hollow;
    bool bound; /* the value is a lower bound */
} FrameRow;

typedef struct {
    GArray *rows; /* array of FrameRow, from the top */
    enum { ROWS_MARKS, ROWS_BARS, ROWS_BOXES } form;
    PlotAxis axis;
    const char *heading;               /* of the names */
    const char *where;                 /* the fixed parameters, such as "nodes: 100" */
    const char *heads[2];              /* of the columns `more` and `words`; NULL: none */
    const char *parts[ROWS_PARTS + 1]; /* names of the parts of the bars, ended by NULL */
    const char *sides[2];              /* what values below and above 0 mean; NULL: no line at 0 */
    GArray *guides;                    /* array of vertical FrameGuide */
} FrameRows;

/* Makes an empty sheet for rows_place(). */
PlotSheet *rows_sheet_new(double width, double height);

/* Writes the data and the layout for plots/rows.gp. */
void rows_place(PlotSheet *sheet, const FrameRows *rows);
