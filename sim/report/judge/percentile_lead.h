/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether the smaller of two percentiles is a real lead.  `winner` is the row that has it. */
#pragma once
#include "report/stored/row_pair.h"

/* True if the winner delivers or completes significantly less, and its lead vanishes once the missing cases count as
 * infinitely late.  False for a metric without METRIC_PERCENTILE. */
bool lead_comes_from_misses(const Samples *samples, const char *metric, RowId winner, RowId rival);

/* True if the winner has at most half as many receivers, and its lead vanishes once the runs are pooled.  The 99th
 * percentile of ten receivers is their maximum, which is usually below that of a hundred. */
bool lead_comes_from_few_cases(const Samples *samples, const char *metric, RowId winner, RowId rival);
