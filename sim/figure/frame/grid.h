/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Arranges curves in panels that share their axes. */
#pragma once
#include "figure/frame/frame.h"

typedef struct {
    const char *title; /* "": none */
    int colour;        /* of the title */
    guint first, last; /* its blocks of the data, counted from 1 */
} GridPanel;

typedef struct {
    double from, until;
    const char *text; /* interned */
    bool is_shared;   /* all panels have it */
    bool is_common;   /* all curves of its panel have it */
    guint curve;      /* the first of its panel */
} GridFailure;        /* in the unit of the x axis */

/* A point of the data, which texts must not cover. */
typedef struct {
    double x, y;      /* in the units of the axes */
    const char *text; /* its name; NULL: it has neither a name nor a mark */
    guint block;
    int look;             /* of its curve */
    bool is_value;        /* `text` is a value of Grid.point_key */
    bool joined;          /* a line leads to it from the point before */
    bool ring;            /* draw a ring around it */
    int mark;             /* draw a mark with this look; 0: none */
    int colour;           /* of the name */
    Extent interval;      /* of y */
    int bar;              /* draw the interval with this look; 0: do not */
    int x_bound, y_bound; /* the coordinate is a lower bound, whose arrow has this look; 0: it is exact */
} GridPoint;

enum { GRID_COLUMNS = 5 };
typedef struct {
    const char *cells[GRID_COLUMNS];
    int look;
} GridRow; /* the look is that of the first cell */

typedef struct {
    const PlotAxis *x, *y;
    const char *where;     /* the fixed parameters, such as "nodes crashed: 20 %" */
    const char *point_key; /* the heading of the key whose values name the points; NULL: none */
    GArray *panels;        /* array of GridPanel */
    GArray *names;         /* array of FrameName; `end` is the last value in the last panel, or NaN */
    GArray *failures;      /* array of GridFailure, or NULL */
    GArray *guides;        /* array of FrameGuide */
    GArray *points;        /* array of GridPoint */
    GArray *table;         /* array of GridRow for a corner, the headings first; or NULL */
    bool lines, marks;     /* the curves have lines; they have marks */
    bool named_points;     /* points have names; those of horizontal guides then also stand inside the panel */
    bool column;           /* the panels stand below each other, and `names` has the curves of each of them */
    bool aligned;          /* it is one of several parts, whose panels have the same left and right ends */
    double height;         /* of a single panel, mm; 0: the usual one */
} Grid;

/* Returns false if the table, or the names of some points, have no room. */
bool grid_place(PlotSheet *sheet, const Grid *grid);

/* Writes the table or the names of the points into a panel (points.c).  Returns false if there is no room for all.
 * A name in `ends` (FrameName) whose curve leaves the panel is written at that place, and removed from the array. */
bool grid_fill_panel(PlotSheet *sheet, const Grid *grid, const GridPanel *panel, const FrameBox *box, GArray *ends);

/* Returns the smallest number of columns, at most `most`, that puts `count` panels into the fewest rows. */
guint grid_across(guint count, double most);
