/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Percentiles of the times of all runs together, and their differences.  Runs are a GArray of Sample. */
#pragma once
#include "report/stored/samples.h"

/* True for a percentile of a time that has a value in the row, if the results have its histograms. */
bool percentile_is_pooled(const Samples *samples, RowId row, const char *metric);

/* True if they lack the histograms, so that the value is the mean of the runs' different percentiles. */
bool percentile_is_mean(const Samples *samples, RowId row, const char *metric);

/* `mean` is that of some runs of the row.  If the metric is pooled, returns it with the pooled value and interval. */
Estimate percentile_of_runs(const Samples *samples, RowId row, const char *metric, const GArray *runs, Estimate mean);

/* Like row_pair_subtract(), for two rows whose percentile is pooled. */
Paired percentile_subtract(const Samples *samples, RowPair rows, const char *metric, GArray *runs, GArray *base);

/* Like samples_runs(), except for METRIC_RANKS_MISSES: there all runs with cases count together.  The array is empty if
 * too many are missing.  Otherwise a run that misses too many has the percentile of all runs as its value. */
GArray *percentile_runs(const Samples *samples, RowId row, guint metric);
