/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The stored histograms of latencies and completion times.  All are read at the first call. */
#pragma once
#include "report/interval/pooled_times.h"
#include "report/stored/late_copies.h"

/* The times behind a percentile in one row. */
typedef struct {
    GArray *cases;     /* a Sample for each run: the ratio that counts its cases, or else the percentile itself */
    GPtrArray *runs;   /* the RunTimes of these runs; NULL for a run without arrivals */
    PooledTimes *pool; /* NULL if some run lacks its histogram, as in the results of an earlier release */
    GArray *longest;   /* for each run, a time (double) that none of its arrivals exceeds; infinite if it is unknown */
    bool has_other_cases; /* some histogram of calls or messages counts more or fewer cases than the ratio */
    GArray *totals; /* of curves (curve.h): for each run, the count (double) that stands for all its cases; else NULL */
} RowTimes;

/* `metric` has METRIC_HISTOGRAM, and may name a part.  The result lives until metrics are added. */
const RowTimes *times_of_row(const Samples *samples, RowId row, const char *metric);

/* True if the metric has METRIC_HISTOGRAM, and all rows have their histograms. */
bool times_are_stored(const Samples *samples, const char *metric);

/* Returns NULL if the run has no arrivals. */
const RunTimes *times_of_run(const RowTimes *times, uint32_t replication);

/* Pools some runs (Sample) of the row. */
PooledTimes *times_pool(const RowTimes *times, const GArray *runs);

/* Returns a Sample for each run: the share of its expected cases that arrive within `limit` ms.  If no ratio counts the
 * cases, it is the share of the arrivals.  Free the array. */
GArray *times_within(const RowTimes *times, double limit);

/* The same, but the bucket of `limit` counts whole, so that rounding favors no run. */
GArray *times_up_to_bucket(const RowTimes *times, double limit);

/* Adds percentile() or within() to the metrics, if the histograms give it a value.  Ignores other names. */
void times_add_metric(Samples *samples, const char *name);

/* The same for all that the scenario names. */
void times_add_named_metrics(Samples *samples);

/* within() is not exact if its limit splits a bucket.  Then this widens the interval of equal runs, which have so many
 * cases in all.  Returns other estimates unchanged. */
Estimate times_allow_for_guess(const Samples *samples, RowId row, const char *metric, Estimate share, double cases);

/* ---- for curve.c ---- */

/* Returns a stored histogram of one run; NULL if it has none of this name. */
const RunTimes *times_find(const Samples *samples, RowId row, const char *histogram, uint32_t replication);

/* Takes over `cases`. */
RowTimes *row_times_empty(GArray *cases);

/* Calls read() at the first call for this row, this histogram, and the part that `metric` names. */
typedef RowTimes *TimesReader(const Samples *samples, RowId row, const char *metric, const char *histogram);
const RowTimes *times_once(const Samples *samples, RowId row, const char *metric, const char *histogram,
                           TimesReader *read);
