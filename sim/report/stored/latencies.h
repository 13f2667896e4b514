/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The share of the expected deliveries that arrive within a time, from the stored histogram of each run.
 *
 * `ratio` selects the deliveries: it is "delivery_ratio" or HEADLINE_WORST, or WORK_COMPLETED for calls and messages.
 * With HEADLINE_WORST, the shares are those of the curve (curve.h). */
#pragma once
#include "core/units.h"
#include "report/stored/times.h"

/* False if some run lacks the histogram.  The other functions need it to be true. */
bool latencies_are_stored(const Samples *samples, const char *ratio);

/* True if the histograms have the cases that the ratio counts, except catch-ups.  It may be any metric. */
bool latencies_match_ratio(const Samples *samples, const char *ratio);

/* The ratio by which rows are compared in time: headline_metric(); NULL if the results lack its histograms. */
const char *latencies_ratio(const Samples *samples);

/* Returns a Sample for each run that has the ratio, sorted by replication.  With the limit SIM_NEVER, its value is the
 * ratio with the late copies.  Free the array. */
GArray *latencies_within(const Samples *samples, const char *ratio, RowId row, SimTime limit);

/* Subtracts these shares as row_pair_difference() subtracts a metric. */
Paired latencies_difference(const Samples *samples, const char *ratio, RowPair rows, SimTime limit);

/* The time in ms within which this share of the expected cases of all runs arrives; infinite if too many are missing. */
double latencies_time_to(const Samples *samples, const char *ratio, RowId row, double share);

/* Subtracts the shares of two rows at the time when the first of them reaches `share`, or else at the end. */
Paired latencies_race(const Samples *samples, const char *ratio, RowPair rows, double share);

/* The quantile of the deliveries of all runs together; SIM_NEVER if there are none. */
SimTime latencies_quantile(const Samples *samples, const char *ratio, RowId row, double share);

/* Like latencies_race(), for the cases of a percentile, if the first function allows it. */
bool percentile_can_race(const Samples *samples, const char *percentile, RowPair rows);
Paired percentile_race(const Samples *samples, const char *percentile, RowPair rows, double share);

/* The share of the publications missed while down that restarted members receive, and the time that 99 % need. */
#define CAUGHT_UP "caught_up_ratio"
#define CATCH_UP_TIME "catch_up_p99_ms"

/* True if runs from before 2.1.0 have deliveries after a restart.  They timed these from the publication. */
bool catch_ups_have_old_times(const Samples *samples);
