/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The distribution of a metric over the runs, as in cdf(runs(METRIC)). */
#pragma once
#include "figure/view/empirical.h"

/* Describes a quantity such as "runs(delivery_ratio)".  For any other text, its name is NULL. */
Quantity over_runs_quantity(const char *text);

/* Returns a step for each run of the cell that has a value, unsorted.  All its runs are expected.  Free the steps. */
EmpiricalValues over_runs_read(const Samples *samples, const PlotCell *cell, const Quantity *quantity);

/* Sets the statistics of the caption, and says below the figure which runs have no value or only a bound. */
void over_runs_explain(PlotSheet *sheet, const PlotRoles *roles, const Quantity *quantity, LookForm form);
