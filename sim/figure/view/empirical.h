/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The empirical distribution of a quantity in the runs of a cell, for CDFs, histograms, box plots and rank plots.
 *
 * A cell (PlotCell) is a variant at a sweep point, for all nodes or one node set.  "Spread" in names means such a
 * distribution. */
#pragma once
#include "core/owner.h"
#include "figure/view/view.h"

#define EMPIRICAL_ZERO_ROOM 3.0 /* on a logarithmic axis, 0 stands this factor below the lowest power of ten */

typedef struct {
    double value, count;
    double from, to; /* the edges of a bin; equal if the value is exact */
} EmpiricalStep;     /* `count` values; of a bin, `value` is its upper end */

typedef struct {
    GArray *steps;   /* array of EmpiricalStep, sorted by value, which has the unit of Quantity.like */
    double total;    /* sum of all counts */
    double expected; /* the same, with the deliveries that did not happen if Quantity.of_expected is set */
} EmpiricalValues;

typedef struct {
    EmpiricalValues all; /* of all runs together */
    GArray *runs; /* array of EmpiricalValues: each run that has values, or expected some; with PER_RUN, only `all` */
    Owner *owner; /* of it and its arrays */
} Empirical;

/* Describes a built-in quantity, runs(METRIC), or a measure that the results have.  If there is none, its name is NULL. */
Quantity spread_quantity(const Samples *samples, const char *name);

/* Returns an Empirical * for each cell.  If no cell has values, returns NULL and sets samples->error. */
GPtrArray *empirical_of_cells(Owner *owner, Samples *samples, const PlotRoles *roles, const Quantity *quantity);

/* The quantile for a share from 0 to 1 (0.5: the median); NaN if there are no values. */
double empirical_quantile(const EmpiricalValues *values, double share);

/* The mean of this quantile over the runs.  Latencies and completion times are pooled instead.  If a metric measures this
 * quantile, returns its value. */
double empirical_mean_quantile(const Samples *samples, const PlotCell *cell, const Quantity *quantity,
                               const Empirical *spread, double share);

/* The axis of the values, with the label `noun`. */
PlotAxis empirical_axis(const Quantity *quantity, const char *noun, double most, const AxisWish *wish);

/* Adds the sentences on the quantity to the caption. */
void empirical_explain(PlotSheet *sheet, const Samples *samples, const Quantity *quantity);

/* Says so if nodes that are down look idle in this quantity. */
void empirical_remark_down(PlotSheet *sheet, const PlotRoles *roles, const Quantity *quantity);
