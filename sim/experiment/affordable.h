/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rule of `replications = auto`: the most replications that fit a budget of simulated events.
 *
 * It reads the cost of the first runs, and never a difference, a goal or a clock.  So the confidence intervals stay
 * valid, and all machines choose the same number. */
#pragma once
#include <sqlite3.h>

#include "scenario/replications.h"

/* Returns the number of replications for a plan whose runs are stored in `db`.  With `auto`, that is 0 as long as one
 * of the first runs is missing, has failed, or is from a version without the metric `events_total`. */
uint32_t affordable_replications(sqlite3 *db, const Plan *plan);

/* Returns the number that `auto` would choose for results with so many variants and sweep points, without
 * `replications-max`.  With fewer than ten stored replications, that is a guess.  0: they are exact, or lack the metric. */
uint32_t affordable_estimate(sqlite3 *db, uint64_t rows);
