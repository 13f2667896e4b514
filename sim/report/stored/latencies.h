/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The share of the expected deliveries that arrive within a time, from the stored histogram of each run.
 *
 * `ratio` selects the deliveries: it is "delivery_ratio" or HEADLINE_OF_FAILURE.  A delivery counts at the lower end of
 * its bucket, which is less than 1 % too early.  The histograms are read at the first call. */
#pragma once
#include "core/units.h"
#include "report/stored/row_pair.h"

/* False if some run lacks the histogram.  Those from before 1.5.0 have none for HEADLINE_OF_FAILURE.  The other
 * functions need it to be true. */
bool latencies_are_stored(const Samples *samples, const char *ratio);

/* Returns a Sample for each run that has the ratio, sorted by replication.  With the limit SIM_NEVER, its value is the
 * ratio itself.  Free the array. */
GArray *latencies_within(const Samples *samples, const char *ratio, RowId row, SimTime limit);

/* Subtracts these shares as row_pair_difference() subtracts a metric.  The limit is at most the smaller deadline. */
Paired latencies_difference(const Samples *samples, const char *ratio, RowPair rows, SimTime limit);

/* The nearest-rank quantile of the deliveries of all runs together; SIM_NEVER if there are none. */
SimTime latencies_quantile(const Samples *samples, const char *ratio, RowId row, double share);

/* SIM_NEVER if the row has no deadline. */
SimTime row_deadline(const Samples *samples, RowId row);
