/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The stored curves: for each limit on the latency, the lowest share that any window of a run delivers within it. */
#pragma once
#include "report/stored/times.h"

/* Returns the curves of the set, group or workload that `metric` names, or else of the whole run; NULL if some run has
 * none.  times_within() reads them.  `of_staying`: the share at a limit leaves out the members that have departed within
 * it.  The result lives until metrics are added. */
const RowTimes *curve_of_row(const Samples *samples, RowId row, const char *metric, bool of_staying);

/* The time in ms at which the mean of the runs' curves reaches a share; infinite if it never does. */
double curve_time_to(const RowTimes *curves, double share);

/* The share that it reaches in the end. */
double curve_end(const RowTimes *curves);

/* Counts the expected members of a run that have departed without a copy within `limit` ms of the publication. */
double departures_within(const Samples *samples, RowId row, const char *metric, uint32_t replication, double limit);
