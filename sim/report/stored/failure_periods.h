/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compares the periods of the failures between the rows of an experiment. */
#pragma once
#include "report/stored/samples.h"

/* True if two rows of one case differ in the written times of a failure, so that "during the failure" means other
 * publications in each.  Drawn times do not count, because they differ between the runs of every row.
 * `only_keys` is NULL, or lists the keys that alone count as times, and ends with NULL. */
bool failure_periods_differ(const Samples *samples, const char *const *only_keys);
