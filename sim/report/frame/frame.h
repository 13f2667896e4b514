/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places the texts and panels of a figure with axes, so that no text touches another or leaves the paper.
 *
 * Lengths are in mm; x goes right and y down, from the top left corner below the title.  Texts are broken into lines,
 * never cut.  The functions write sheet->layout, which plots/frame.gp draws. */
#pragma once
#include <math.h>

#include "report/frame/axis.h"
#include "report/paint.h"

#define FRAME_LINE 3.4          /* distance between two lines of text */
#define FRAME_EDGE 0.8          /* margin of the paper */
#define FRAME_TICKS 5.0         /* height of the numbers below an axis */

/* Colours of texts and lines.  Positive numbers come from frame_look(). */
enum { FRAME_INK = 0, FRAME_SOFT = -1, FRAME_DOWN = -2, FRAME_WHITE = -3, FRAME_FAINT = -4, FRAME_DASHED = -5 };
typedef enum { FRAME_LEFT, FRAME_CENTER, FRAME_RIGHT } FrameAnchor;

double frame_width(const char *text);

/* The height of a text in lines that are at most `room` wide; 0 for "". */
double frame_height(const char *text, double room);

/* Writes a text in lines that are at most `room` wide, and returns its height. */
double frame_text(PlotSheet *sheet, double x, double top, double room, FrameAnchor anchor, int colour,
                  const char *text);

/* Writes one line of text, whose middle is at the height `y`. */
void frame_word(PlotSheet *sheet, double x, double y, FrameAnchor anchor, int colour, const char *text);

/* Declares the colour, dash and mark of a curve, and returns their number. */
int frame_look(PlotSheet *sheet, const Paint *paint);

void frame_line(PlotSheet *sheet, double x0, double y0, double x1, double y1, int colour);
void frame_mark(PlotSheet *sheet, double x, double y, int look);

/* Writes the heading of the figure: `left` and `right` in one line if they fit.  Returns the height below them. */
double frame_head(PlotSheet *sheet, const char *left, const char *right);

/* The height of the title of the x axis, and of the sentences on what the figure leaves out. */
double frame_foot_height(const PlotSheet *sheet, const char *title);

/* Writes these texts from `top` downwards, the title as near to `center` as possible, and ends the paper below them. */
void frame_foot(PlotSheet *sheet, const char *title, double center, double top);

/* Returns the height of each of `count` parts, such as rows of panels, when the rest of the figure is `rest` high.  It
 * is `usual` unless the scenario sets the size, and never less than `least`. */
double frame_share_height(PlotSheet *sheet, double rest, guint count, double usual, double least);

/* Starts the next block of the data, such as a curve, which is drawn with this look. */
void frame_block(PlotSheet *sheet, int look, bool hollow);

typedef struct { double left, top, width, height; } FrameBox;

/* Adds a panel that shows the blocks `first` to `last` of the data, counted from 1. */
void frame_panel(PlotSheet *sheet, const FrameBox *box, guint first, guint last);

/* Sets the range and the grid of the axis 'x' or 'y' in all panels.  `ticks` may be NULL. */
void frame_axis(PlotSheet *sheet, char name, const PlotAxis *axis, const GArray *ticks);

/* Writes the texts of the ticks below a panel, or to the left of it. */
void frame_x_ticks(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const GArray *ticks);
void frame_y_ticks(PlotSheet *sheet, const FrameBox *box, const PlotAxis *axis, const GArray *ticks);

/* ---- the names of curves (names.c) ---- */

typedef struct {
    const char *text;
    int look;
    double end;                 /* height at which the curve ends */
} FrameName;

/* Writes the names (an array of FrameName) as a legend from `top` downwards, and returns its height. */
double frame_legend(PlotSheet *sheet, const GArray *names, double top, bool lines, bool marks);

/* The width that the names need to the right of a panel, and their height in this width. */
double frame_ends_width(const PlotSheet *sheet, const GArray *names);
double frame_ends_height(const PlotSheet *sheet, const GArray *names);

/* Writes each name to the right of the panel, as near as possible to the end of its curve.  Sorts `names`. */
void frame_ends(PlotSheet *sheet, GArray *names, const FrameBox *box, bool marks);
