/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The latencies or completion times of several runs together, from the histogram of each run.  All times are in ms.
 *
 * Within a bucket, the times are taken to be spread evenly.  But constant latencies give many equal times, so a bucket
 * that is far fuller than its neighbors is taken to hold a single time.  The runs' own percentiles say which.
 *
 * The interval of a percentile has the times whose share of the arrivals could be its level, with whole runs as the
 * observations: C. A. Francisco and W. A. Fuller, "Quantile estimation with a complex survey design", Ann. Statist. 19,
 * 1991. */
#pragma once
#include "experiment/statistics.h"
#include "world/result.h"

/* ---- one run ---- */

typedef struct RunTimes RunTimes;

/* `bins` are rows of one histogram, in any order.  Free the result with g_free(). */
RunTimes *run_times_new(const HistogramRow *bins, guint count);

/* Adds a percentile that the run has computed itself, and which is more exact than its bucket. */
void run_times_know(RunTimes *run, double level, double time);

/* These two take NULL as a run without arrivals. */
double run_times_count(const RunTimes *run);

/* Counts the bucket of `limit` whole.  So rounding treats all runs alike, as a test between two rows needs it. */
double run_times_up_to_bucket(const RunTimes *run, double limit);

/* ---- all runs ---- */

typedef struct PooledTimes PooledTimes;

/* Copies the array of `runs`, which may contain NULL.  No time is above `longest`. */
PooledTimes *pooled_times_new(const RunTimes *const *runs, guint count, double longest);
void pooled_times_free(PooledTimes *pool);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PooledTimes, pooled_times_free)

double pooled_times_count(const PooledTimes *pool);
bool pooled_times_are_equal(const PooledTimes *pool);

/* The time within which this share of the arrivals lies; NaN if there are none.  If the runs agree on a percentile, it
 * is their value. */
double pooled_times_quantile(const PooledTimes *pool, double level);

/* The number of the arrivals of one of the runs that take at most `limit`. */
double pooled_times_within(const PooledTimes *pool, const RunTimes *run, double limit);

/* By how many that number, for all runs together, may be too high or too low, because the times in the bucket of `limit`
 * are a guess.  A guess that equals the limit is trusted. */
void pooled_times_doubt(const PooledTimes *pool, double limit, double *fewer, double *more);

/* `estimate` is the mean of the runs' own percentiles.  Gives it the value and the interval of the pooled one. */
void pooled_times_estimate(const PooledTimes *pool, double level, double confidence, Estimate *estimate);

/* Returns a value for each run, such that their mean and Student's interval have the value and the width of `estimate`.
 * A run with a large share of late arrivals gets a large value.  Free the array. */
double *pooled_times_contributions(const PooledTimes *pool, const Estimate *estimate, double confidence);
