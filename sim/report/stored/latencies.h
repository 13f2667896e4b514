/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The share of the expected deliveries that arrive within a time, from the stored histogram of each run.
 *
 * `ratio` selects the deliveries: it is "delivery_ratio" or HEADLINE_OF_FAILURE, or WORK_COMPLETED for calls and messages.
 * A delivery counts at the lower end of its bucket, which is less than 1 % too early.  The histograms are read at the
 * first call. */
#pragma once
#include "core/units.h"
#include "report/stored/row_pair.h"

/* False if some run lacks the histogram.  Those from before 1.5.0 have none for HEADLINE_OF_FAILURE.  The other
 * functions need it to be true. */
bool latencies_are_stored(const Samples *samples, const char *ratio);

/* True if the histograms have exactly the cases that the ratio counts.  It may be any metric. */
bool latencies_match_ratio(const Samples *samples, const char *ratio);

/* The ratio by which rows are compared in time: headline_metric(), or else that of all publications; NULL if neither has
 * its histograms. */
const char *latencies_ratio(const Samples *samples);

/* Returns a Sample for each run that has the ratio, sorted by replication.  With the limit SIM_NEVER, its value is the
 * ratio itself.  Free the array. */
GArray *latencies_within(const Samples *samples, const char *ratio, RowId row, SimTime limit);

/* Subtracts these shares as row_pair_difference() subtracts a metric.  The limit is at most the smaller deadline. */
Paired latencies_difference(const Samples *samples, const char *ratio, RowPair rows, SimTime limit);

/* The time at which the mean of these shares reaches `share`; SIM_NEVER if it stays below. */
SimTime latencies_time_to(const Samples *samples, const char *ratio, RowId row, double share);

/* Subtracts the shares of two rows at the time when the first of them reaches `share`, or else at the end. */
Paired latencies_race(const Samples *samples, const char *ratio, RowPair rows, double share);

/* The nearest-rank quantile of the deliveries of all runs together; SIM_NEVER if there are none. */
SimTime latencies_quantile(const Samples *samples, const char *ratio, RowId row, double share);

/* The time in ns within which this share of the expected cases of one run arrives; infinite if too many are missing.
 * `cases` is the run's value of the ratio.  If it is that of a section, the time is an upper bound. */
double latencies_percentile(const Samples *samples, const char *ratio, RowId row, const Sample *cases, double share);

/* SIM_NEVER if the row has no deadline. */
SimTime row_deadline(const Samples *samples, RowId row);
