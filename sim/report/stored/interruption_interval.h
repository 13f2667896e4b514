/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lets the confidence interval of the interruption allow for a costly failure that no run has had. */
#pragma once
#include "report/stored/samples.h"

/* The mean time between the publications of a row, in seconds; 0 if it is not known. */
double row_publication_interval(const Samples *samples, RowId row);

/* Returns the time in ms that a receiver would miss in addition, at the lower end of `ratio`.  That is the delivery
 * ratio during the failure, in all or some runs of the row. */
double interruption_unseen_cost(const Samples *samples, RowId row, Estimate ratio);

/* Raises the upper end by this cost.  `mean.cut` must say whether the interruption is still growing. */
Estimate interruption_interval(Estimate mean, double unseen_cost);
