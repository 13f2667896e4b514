/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Arranges low panels below each other.  They share their axes, and each has a name and a value. */
#pragma once
#include "figure/frame/grid.h"

enum { STRIP_NOTES = 3 };

/* Each text may be "". */
typedef struct {
    const char *name;
    int look; /* of the name */
    const char *value;
    const char *notes[STRIP_NOTES]; /* a few words on the value */
} Strip;

typedef struct {
    const PlotAxis *x, *y;
    const char *where;   /* the fixed parameters */
    const char *heading; /* of the values */
    const Strip *strips; /* number i shows block i + 1 of the data */
    guint count;
    const GArray *failures; /* array of GridFailure, or NULL */
    const GArray *guides;   /* array of FrameGuide */
    const GArray *formulas; /* array of FrameName */
    const FrameSwatch *legend;
    guint colours; /* of the legend */
} Strips;

void strips_place(PlotSheet *sheet, const Strips *figure);
