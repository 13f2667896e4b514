/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places the texts and panels of a figure with axes, so that no text touches another or leaves the paper.
 *
 * Lengths are in mm; x goes right and y down, from the top left corner below the title.  Texts are broken into lines,
 * never cut.  The functions write sheet->layout, which plots/frame.gp draws.
 *
 * A sheet holds the data and the layout of one figure.  A look is a numbered line style (frame_look()), and a guide is
 * a reference line (FrameGuide). */
#pragma once
#include <math.h>

#include "figure/frame/axis.h"
#include "report/paint.h"

#define FRAME_LINE 3.4       /* distance between two lines of text */
#define FRAME_EDGE 0.8       /* margin of the paper */
#define FRAME_TICKS 5.0      /* height of the numbers below an axis */
#define FRAME_TICK_GAP 1.5   /* from the y axis to its tick labels */
#define FRAME_LONG_AXIS 1000 /* an axis of this length has room for all its ticks */
#define FRAME_SMALL 0.875    /* size of the letters of frame_small(), as a share of the usual size */
#define FRAME_BOUND 3.4      /* length of the arrow of a lower bound, from the middle of its mark */
#define FRAME_BOUND_ROOM 1.1 /* an axis extends to this multiple of a lower bound, to have room for its arrow */
#define FRAME_HIGHEST 209.0  /* greatest height of a figure in one column, unless the scenario sets its size */

/* Colours of texts and lines.  Positive numbers come from frame_look(). */
enum { FRAME_INK = 0, FRAME_SOFT = -1, FRAME_DOWN = -2, FRAME_WHITE = -3, FRAME_FAINT = -4, FRAME_DASHED = -5 };
typedef struct {
    double left, top, width, height;
} FrameBox;
typedef enum { FRAME_LEFT, FRAME_CENTER, FRAME_RIGHT } FrameAnchor;

/* Where a value of a horizontal or a vertical axis lies in a panel. */
double frame_x(const FrameBox *box, const PlotAxis *axis, double value);
double frame_y(const FrameBox *box, const PlotAxis *axis, double value);

double frame_width(const char *text);

/* The width of the longest line of a text in lines that are at most `room` wide. */
double frame_wrapped_width(const char *text, double room);

/* The height of a text in lines that are at most `room` wide; 0 for "". */
double frame_height(const char *text, double room);

/* Writes a text in lines that are at most `room` wide, and returns its height. */
double frame_text(PlotSheet *sheet, double x, double top, double room, FrameAnchor anchor, int colour,
                  const char *text);

/* Writes one line of text, whose middle is at the height `y`. */
void frame_word(PlotSheet *sheet, double x, double y, FrameAnchor anchor, int colour, const char *text);

/* Like frame_word(), in smaller letters. */
void frame_small(PlotSheet *sheet, double x, double y, FrameAnchor anchor, int colour, const char *text);

/* Writes one line of text from the bottom to the top; its middle is at x and y. */
void frame_upright(PlotSheet *sheet, double x, double y, const char *text);

/* Declares the colour, dash and mark of a curve, and returns their number.  If `width` is above 0, the line is solid
 * and this wide, in pt. */
int frame_look(PlotSheet *sheet, const Paint *paint, double width);

/* The same for a thin black line without marks, with the dashes of the paint `number`. */
int frame_thin_look(PlotSheet *sheet, guint number);

/* Draws the last block of the data, which must be hollow, as a line on top of the next `panels` panels. */
void frame_formula(PlotSheet *sheet, int look, guint panels);

/* Fills a box behind the data with the colour 0xrrggbb.  White lies in front, and hides the grid. */
void frame_fill(PlotSheet *sheet, const FrameBox *box, uint32_t rgb);

void frame_ring(PlotSheet *sheet, double x, double y); /* a black ring around a mark */

/* Draws an arrow from the mark of a lower bound towards greater values, which lie above it or to its right.  On
 * an axis of misses, the mark is an upper bound, and the arrow is reversed. */
void frame_bound_on(PlotSheet *sheet, const PlotAxis *axis, double x, double y, bool vertical, int colour);

void frame_line(PlotSheet *sheet, double x0, double y0, double x1, double y1, int colour);
void frame_mark(PlotSheet *sheet, double x, double y, int look); /* FRAME_SOFT: a hollow circle */

/* Writes the heading of the figure: `left` and `right` in one line if they fit.  Returns the height below them. */
double frame_head(PlotSheet *sheet, const char *left, const char *right);

/* The height of the title of the x axis, and of the sentences on what the figure leaves out. */
double frame_foot_height(const PlotSheet *sheet, const char *title);

/* Writes these texts from `top` downwards, the title as near to `center` as possible, and ends the paper below them. */
void frame_foot(PlotSheet *sheet, const char *title, double center, double top);

/* Returns the height of each of `count` parts, such as rows of panels, when the rest of the figure is `rest` high.  It
 * is `usual` unless the scenario sets the size or the figure would not fit on a page, and never less than `least`. */
double frame_share_height(PlotSheet *sheet, double rest, guint count, double usual, double least);

/* Starts the next block of the data, such as a curve, which is drawn with this look. */
void frame_block(PlotSheet *sheet, int look, bool hollow);

/* Adds a panel that shows the blocks `first` to `last` of the data, counted from 1. */
void frame_panel(PlotSheet *sheet, const FrameBox *box, guint first, guint last);

/* Sets the range and the grid of the axis 'x' or 'y' in the next panels.  `ticks` may be NULL. */
void frame_axis(PlotSheet *sheet, char name, const PlotAxis *axis, const GArray *ticks);

/* Writes the texts of the ticks below a panel, or to the left of it. */
void frame_x_ticks(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const GArray *ticks);
void frame_y_ticks(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const GArray *ticks);

/* Draws an interval on the vertical `axis` at `x` mm, for a point that has no neighbor to share a band with. */
void frame_error_bar(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, double x, Extent interval, int look);

/* A line across the panels, such as a deadline. */
typedef struct {
    double at; /* in the unit of its axis */
    bool vertical;
    bool floor;              /* no value can be lower: the line is solid, and the area below it grey */
    bool asked;              /* the axis grows by any length to show it */
    const char *word, *text; /* a short and a complete name, such as "goal" and "goal: at most 400 ms" */
    const char *about;       /* a sentence for the caption, or NULL */
    const char *written;     /* interned: identifies a line of the key `marks`; else NULL */
} FrameGuide;

/* Draws the line in a panel; `axis` is the one that it crosses. */
void frame_guide(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const FrameGuide *guide);

/* The same for an array of them: the vertical ones cross `x`, and the others `y`. */
void frame_guides(PlotSheet *sheet, const FrameBox *box, const PlotAxis *x, const PlotAxis *y, const GArray *guides);

/* ---- the names of curves (names.c) ---- */

typedef struct {
    const char *text;
    int look;
    double end;  /* height at which the curve ends */
    guint panel; /* in which it ends, from 0 */
} FrameName;

/* The width of a legend with line samples in one line, and of the gap after it. */
double frame_legend_width(const GArray *names);

/* Writes the names (an array of FrameName) as a legend from `top` downwards, and returns its height. */
double frame_legend(PlotSheet *sheet, const GArray *names, double top, bool lines, bool marks);

/* A colour of areas, and what it means. */
typedef struct {
    const char *text;
    uint32_t rgb;
} FrameSwatch;

/* Writes `count` colours as a legend from `top` downwards, between `left` and `right` if they fit there in one line.
 * Returns its height. */
double frame_swatches(PlotSheet *sheet, const FrameSwatch *swatches, guint count, double left, double right,
                      double top);

/* The width that the names need to the right of a panel, and their height in this width. */
double frame_ends_width(const PlotSheet *sheet, const GArray *names);
double frame_ends_height(const PlotSheet *sheet, const GArray *names);

/* Writes each name to the right of the panel, as near as possible to the end of its curve.  Sorts `names`.  With
 * `as_samples`, the line that leads to a name looks like its curve. */
void frame_ends(PlotSheet *sheet, GArray *names, const FrameBox *box, bool as_samples);
