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

/* A point with a name, in the units of the axes.  `joined`: a line leads to it from the point before. */
typedef struct { double x, y; const char *text; guint block; bool joined; } GridPoint;

typedef struct {
    const PlotAxis *x, *y;
    const char *where;          /* what holds for the whole figure, such as "nodes crashed: 20 %" */
    GArray *panels;             /* array of GridPanel */
    GArray *names;              /* array of FrameName; `end` is the last value in the last panel, or NaN */
    GArray *failures;           /* array of GridFailure, or NULL */
    GArray *points;             /* array of GridPoint, or NULL */
    bool lines, marks;          /* the curves have lines; they have marks */
    const double *guides;       /* a vertical and two horizontal lines, in the units of the axes (NaN: none), or NULL */
} Grid;

void grid_place(PlotSheet *sheet, const Grid *grid);

/* Writes the names of the points of a panel (points.c).  Returns false if some have no room. */
bool grid_name_points(PlotSheet *sheet, const Grid *grid, const GridPanel *panel, const FrameBox *box);

/* Returns how many of `count` panels stand next to each other if at most `most` fit: as few as give the fewest rows. */
guint grid_across(guint count, double most);
