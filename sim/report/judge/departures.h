/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A member that goes down before a copy can reach it lowers the delivery ratio, but does not bias the latency.
 *
 * Runs count such misses in missed_by_departure, for the whole run only.  For a group, node set or phase, all other
 * misses of the run are assumed to lie within it. */
#pragma once
#include "report/stored/samples.h"

/* Returns the mean of the metric `share` in a row.  If it is a delivery ratio, leaves out the misses by departure. */
double share_without_departures(const Samples *samples, RowId row, guint share);

/* The denominator of `run`, which is a value of `share` in the row, without these misses. */
double expected_without_departures(const Samples *samples, RowId row, const char *share, const Sample *run);
