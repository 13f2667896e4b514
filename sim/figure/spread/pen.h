/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Collects the marks of a drawing in any order, and puts them on a canvas layer by layer.  Lengths are in mm. */
#pragma once
#include "figure/canvas.h"

#define PEN_INK "#14181d"
#define PEN_SOFT "#59626d"
#define PEN_FAINT "#a3abb5"
#define PEN_RULE "#dfe3e8"
#define PEN_WHITE "#ffffff"
#define PEN_RED "#d4260a"
#define PEN_ORANGE "#e8890c"
#define PEN_ORANGE_INK "#9a5200"
#define PEN_ORANGE_PALE "#fbdfb8"
#define PEN_HIGHLIGHT "#e6dc5a"

#define PEN_MM_PER_PT (25.4 / 72)
#define PEN_LINE 3.2 /* distance between lines of small text */

typedef struct Pen Pen;

/* The kinds of line, from the lowest to the highest.  Boxes lie above STROKE_GRID, and discs above STROKE_PATH. */
typedef enum {
    STROKE_GRID,
    STROKE_GAP,
    STROKE_HIGHLIGHT,
    STROKE_THIN,
    STROKE_AXIS,
    STROKE_DASHED,
    STROKE_PATH,
    STROKE_CROSS
} Stroke;

typedef enum { TEXT_TINY = 6, TEXT_SMALL = 7, TEXT_BIG = 8 } TextSize; /* pt */

typedef struct {
    double x, y;
} Place;

typedef struct {
    TextSize size;
    const char *colour;
    int anchor; /* CANVAS_LEFT, CANVAS_CENTER or CANVAS_RIGHT */
    bool halo;
} PenFont;

Pen *pen_new(void);

/* Draws all marks, and frees the pen. */
void pen_finish(Pen *pen, Canvas *canvas);

void pen_line(Pen *pen, Stroke stroke, const char *colour, Place from, Place to);

/* Of two boxes or discs, that with the higher `level` (0 to 31) lies on top. */
void pen_box(Pen *pen, int level, const char *colour, Place corner, Place opposite);
void pen_disc(Pen *pen, int level, const char *colour, Place centre, double radius);

/* at.y is the middle of the line. */
void pen_text(Pen *pen, const PenFont *font, Place at, const char *text);

double pen_width(const char *text, TextSize size);

/* Returns the text, shortened to the width `room` if necessary.  Free it. */
char *pen_fit(const char *text, TextSize size, double room);

/* Mixes a colour with this share of white.  The result is never freed. */
const char *pen_pale(const char *colour, double share);
