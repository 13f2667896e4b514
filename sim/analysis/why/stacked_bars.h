/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws horizontal stacked bars on a canvas, with a legend, an axis and the total of each bar. */
#pragma once
#include "figure/canvas.h"

#define BARS_WIDTH (85 * CANVAS_MM)

typedef struct {
    const char *name, *fill;
    bool dark; /* a text on it must be white */
} BarPart;

typedef struct {
    const char *name;
    const char *colour;  /* of the name; NULL: black */
    const double *parts; /* one for each of StackedBars.parts */
} StackedBar;

typedef struct {
    const char *title; /* NULL: none */
    const char *axis;  /* its label */
    const BarPart *parts;
    guint part_count;
    GArray *bars; /* array of StackedBar */
    double unit;  /* the value that is 1 on the axis */
    bool has_shares;
} StackedBars;

/* Draws from the height `y` downwards, and returns the height at which the drawing ends. */
double stacked_bars_draw(Canvas *canvas, const StackedBars *chart, double y);

/* The same for a caption. */
double stacked_bars_caption(Canvas *canvas, const char *text, double y);
