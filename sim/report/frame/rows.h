/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Arranges values in rows: a name at the left, a mark with its interval, and the value in words at the right. */
#pragma once
#include "report/frame/frame.h"

typedef struct {
    const char *name, *words;   /* `words` is NULL in a row that is only the title of the rows below it */
    Paint paint;
    double value, low, high, inner_low, inner_high;     /* in the unit of the axis; NaN: not drawn */
    bool hollow;
} FrameRow;

typedef struct {
    GArray *rows;               /* array of FrameRow, from the top */
    PlotAxis axis;
    const char *heading;        /* of the names */
    const char *where;          /* what holds for the whole figure */
    const char *sides[2];       /* what values below and above 0 mean; NULL: no line at 0 */
    const char *wanted;         /* text of a dashed line at `wanted_at`; NULL: none */
    double wanted_at;
} FrameRows;

/* Writes the data and the layout for plots/rows.gp. */
void rows_place(PlotSheet *sheet, const FrameRows *rows);
