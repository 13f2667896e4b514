/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The share of the receivers that miss a publication or get it late, over time, as the mean of a row's runs. */
#pragma once
#include "figure/view/curves.h"

typedef struct {
    double step; /* s */
    guint runs;
    double area; /* below the curve, s */
    bool uneven; /* some steps lack a value of some runs */
} AffectedSteps;

/* True if each run of the row that has an interruption has its series too. */
bool affected_is_recorded(Samples *samples, RowId row);

/* Adds two points to the curve for each step, at its start and at its end. */
AffectedSteps affected_read(Samples *samples, PlotCurve *curve);

/* The highest step of such a curve, without a name.  Its share is 0 if there is none. */
PlotExtreme affected_peak(const PlotCurve *curve, double step);
