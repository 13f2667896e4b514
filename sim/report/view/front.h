/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One metric against another with a mark per variant, and the front: the variants that no other beats in both. */
#pragma once
#include "report/figure/plot_roles.h"

typedef struct {
    const char *name;
    Estimate x, y;              /* in the units of the database */
    bool hollow;                /* it fails in another way, and is on the front only if all are hollow */
} FrontPoint;

/* Draws the points; ask->x and ask->y name the metrics.  Lower values are better, unless the metric says otherwise.
 * `hollow_means` explains a hollow mark, as in "misses the goal".  Returns NULL and sets samples->error if no point has
 * both values. */
PlotSheet *plot_front(Samples *samples, const PlotAsk *ask, const FrontPoint *points, guint count,
                      const char *hollow_means);

/* True if several curves are compared, and both metrics say which values are better. */
bool plot_front_suits(const PlotAsk *ask, const PlotRoles *roles);

/* Draws a point for each cell; those that reach less than 99 % of the nodes are hollow.  *named tells whether all
 * points have room for their name. */
PlotSheet *plot_front_of_roles(Samples *samples, const PlotAsk *ask, const PlotRoles *roles, bool *named);
