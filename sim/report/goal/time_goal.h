/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An upper limit on a percentile is a goal on a share: "p99 at most 400 ms" asks that 99 % of the expected deliveries,
 * calls or messages arrive within 400 ms.  A miss never arrives.  But a delivery does not count if its member
 * has gone down or unsubscribed within these 400 ms, without a copy. */
#pragma once
#include "report/goal/limit.h"

bool goal_limits_percentile(const Expect *goal);

/* The same for latency_worst_p99_ms, which only the curve can judge. */
bool goal_limits_window(const Expect *goal);

/* The same for any other percentile, if the results have its histograms. */
bool goal_counts_misses(const Expect *goal, const Samples *samples);

/* Returns the minimum of the share, whose metric is the ratio of the cases; for other goals, a copy. */
Expect goal_as_share(const Expect *goal);

/* The longest time that is in time, in ms. */
double goal_time_limit(const Expect *goal);

/* Returns a Sample for each run of the row, with its share in time.  Free the array. */
GArray *goal_shares(const Expect *goal, const Samples *samples, RowId row);

/* True if these shares need the times of departures, which the release of the runs did not store. */
bool goal_lacks_departures(const Expect *goal, const Samples *samples, RowId row);
