/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An upper limit on a percentile is a goal on a share: "p99 at most 400 ms" asks that 99 % of the expected deliveries,
 * calls or messages arrive within 400 ms.  A miss never arrives, but misses by departure do not count. */
#pragma once
#include "report/goal/limit.h"

bool goal_limits_percentile(const Expect *goal);

/* The same, if the results also have the histograms. */
bool goal_counts_misses(const Expect *goal, const Samples *samples);

/* Returns the minimum of the share, whose metric is the ratio of the cases; for other goals, a copy. */
Expect goal_as_share(const Expect *goal);

/* Returns a Sample for each run of the row, with its share in time among the cases of `percentile`.  That is the goal's
 * metric, or the percentile of a window.  Free the array. */
GArray *goal_shares(const Expect *goal, const char *percentile, const Samples *samples, RowId row);
