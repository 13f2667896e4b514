/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether the smaller of two percentiles is a real lead.  `winner` is the row that has it. */
#pragma once
#include "report/stored/row_pair.h"

/* True if the winner delivers or completes significantly less, and its lead vanishes once the missing cases count as
 * infinitely late.  False for a metric without METRIC_PERCENTILE. */
bool lead_comes_from_misses(const Samples *samples, const char *metric, RowId winner, RowId rival);
