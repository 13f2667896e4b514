/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Arranges curves in panels that share their axes. */
#pragma once
#include "report/frame/frame.h"

typedef struct {
    const char *title;          /* "": none */
    int colour;                 /* of the title */
    guint first, last;          /* its blocks of the data, counted from 1 */
} GridPanel;

typedef struct { double from, until; const char *text; } GridFailure;       /* in the unit of the x axis */

typedef struct {
    const PlotAxis *x, *y;
    const char *where;          /* what holds for the whole figure, such as "nodes crashed: 20 %" */
    GArray *panels;             /* array of GridPanel */
    GArray *names;              /* array of FrameName; `end` is the last value in the last panel, or NaN */
    GArray *failures;           /* array of GridFailure, or NULL */
    bool marks;                 /* the curves have marks */
    const double *guides;       /* a vertical and two horizontal lines, in the units of the axes (NaN: none), or NULL */
} Grid;

void grid_place(PlotSheet *sheet, const Grid *grid);

/* Returns how many of `count` panels stand next to each other if at most `most` fit: as few as give the fewest rows. */
guint grid_across(guint count, double most);
