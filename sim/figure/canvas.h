/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A drawing made of lines, shapes and texts, for figures that have no axes: overlays and sequence charts.
 *
 * Lengths are in px of an SVG: 1/96 inch, or 0.2646 mm on paper.  x goes right, y goes down.  This module writes the
 * SVG itself; plots/canvas.gp draws the other formats.
 */
#pragma once
#include "figure/plot_sheet.h"

#define CANVAS_MM (96 / 25.4)           /* px per mm */

typedef struct Canvas Canvas;

/* How lines, shapes and discs are drawn.  Colours are "#rrggbb"; NULL means no line or no filling. */
typedef struct {
    const char *stroke, *fill;
    double width;               /* thickness of the line, px */
    bool dashed;
} CanvasLook;

typedef struct {
    double size;
    const char *colour;
    bool bold;
    bool halo;                  /* draw a white edge around the letters, so that a text over lines is readable */
    enum { CANVAS_LEFT, CANVAS_CENTER, CANVAS_RIGHT } anchor;
} CanvasFont;

/* Makes an empty drawing, `width` px wide.  On paper, the drawing is scaled to the width of one column (85 mm), or of
 * two columns (175 mm) if `width` is more than 100 * CANVAS_MM. */
Canvas *canvas_new(double width);
void canvas_free(Canvas *canvas);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Canvas, canvas_free)

/* Scales the drawing to this size on paper, in mm, instead.  If `height` is 0, the drawing determines it. */
void canvas_paper(Canvas *canvas, double width, double height);

/* Starts a new layer on top of the others.  The next lines, shapes and discs are drawn in this layer with this look. */
void canvas_layer(Canvas *canvas, const CanvasLook *look);

void canvas_line(Canvas *canvas, double x0, double y0, double x1, double y1);
void canvas_disc(Canvas *canvas, double x, double y, double radius);

/* Draws a closed polygon; `corners` holds `count` pairs of x and y. */
void canvas_shape(Canvas *canvas, const double *corners, guint count);

/* Draws a text; y is its baseline. */
void canvas_text(Canvas *canvas, double x, double y, const CanvasFont *font, const char *text);

/* Returns the table of the values that the drawing shows, which is empty at first.  It begins the data of the sheet. */
GString *canvas_values(Canvas *canvas);

/* Returns the finished drawing, which is `height` px high. */
PlotSheet *canvas_sheet(const Canvas *canvas, double height);
