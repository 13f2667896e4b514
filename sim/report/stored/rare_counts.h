/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A run of a communication model stores a count such as rpc_dropped_timeout only if it is not 0. */
#pragma once
#include "report/stored/samples.h"

/* Returns the index of the metric that each run has in which `metric` could have occurred; -1 unless `metric` is such a
 * count. */
int rare_count_companion(const Samples *samples, guint metric);
