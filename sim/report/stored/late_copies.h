/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A deadline lowers the delivery ratios, but takes no copy out of the latencies and costs.  So the cases of these are
 * counted by a ratio with the late copies, such as arrival_ratio (METRIC_WITH_LATE). */
#pragma once
#include "core/units.h"
#include "report/stored/samples.h"

/* SIM_NEVER if the row has no deadline. */
SimTime row_deadline(const Samples *samples, RowId row);

/* Returns the metric that is like `ratio` with the late copies; `ratio` itself if the results have none.  It may also be
 * the count `deliveries`. */
const char *ratio_with_late(const Samples *samples, const char *ratio);

/* True for a share that ignores the deadline, such as arrival_ratio, reach_all_share and within(). */
bool counts_late_copies(const char *ratio);

/* If some rows have such a metric, gives the others their delivery ratio under its name. */
void late_copies_complete(Samples *samples);

/* True if runs from before 2.3.0 have a deadline.  They left the late copies out of latencies, hops and costs. */
bool late_copies_are_omitted(const Samples *samples);
