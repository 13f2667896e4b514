/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values of a quantity in the runs of a cell, for the views that show distributions. */
#pragma once
#include "figure/view/view.h"

typedef struct {
    double value, count;
} SpreadStep; /* `count` values; of a bin, `value` is its upper end */

typedef struct {
    GArray *steps;   /* array of SpreadStep, sorted by value, which has the unit of Quantity.like */
    double total;    /* sum of all counts */
    double expected; /* the same, with the deliveries that did not happen if Quantity.of_expected is set */
} SpreadValues;

typedef struct {
    SpreadValues all; /* of all runs together */
    GArray *runs;     /* array of SpreadValues: each run that has values */
} Spread;

/* Describes a built-in quantity, or a measure that the results have.  If there is none, its name is NULL. */
Quantity spread_quantity(const Samples *samples, const char *name);

/* Returns a Spread * for each cell.  If no cell has values, returns NULL and sets samples->error. */
GPtrArray *spreads_read(Samples *samples, const PlotRoles *roles, const Quantity *quantity);

/* The quantile for a share from 0 to 1 (0.5: the median); NaN if there are no values. */
double spread_quantile(const SpreadValues *values, double share);

/* The mean of this quantile over the runs.  Where a metric gives it, this is the number that the answer prints. */
double spread_mean_quantile(const Samples *samples, const PlotCell *cell, const Quantity *quantity,
                            const Spread *spread, double share);

/* The axis of the values, with the label `noun`. */
PlotAxis spread_axis(const Quantity *quantity, const char *noun, double most, const AxisWish *wish);

/* Adds the sentences on the quantity to the caption. */
void spread_explain(PlotSheet *sheet, const Samples *samples, const Quantity *quantity);
