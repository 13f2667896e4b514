/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the key `formula` of [plot] as dashed curves.  Gnuplot gets only their points.
 *
 * If a figure has several y axes, the formulas belong to the first. */
#pragma once
#include "figure/plot_parts.h"

/* Adds the values of the formulas to the `values` of a y axis that is not fitted yet, unless they would squeeze the
 * data.  `along` is the extent of the data on the x axis.  `is_log`: the y axis will be logarithmic. */
void formulas_extend(const PlotAsk *ask, const PlotAxis *x, Extent along, const PlotAxis *y, bool is_log,
                     Extent *values);

/* Writes the curves for fitted axes, and quotes them in the caption.  They appear in the next `panels` panels of the
 * layout.  Adds a FrameName for each to `names`, which may be NULL. */
void formulas_draw(PlotSheet *sheet, const PlotAsk *ask, const PlotAxis *x, const PlotAxis *y, guint panels,
                   GArray *names);

/* Adds only the names, for a legend that is written before the curves. */
void formulas_name(PlotSheet *sheet, const PlotAsk *ask, GArray *names);

/* For the finished figure: tells the user if it has no formulas, or has them on only one of several y axes. */
void formulas_advise(PlotSheet *sheet, const PlotAsk *ask);
