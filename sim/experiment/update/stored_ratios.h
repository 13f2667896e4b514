/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gives reused runs the sections [metric] of the plan, by dividing their stored metrics.  Only a run can compute the
 * sections that ratios_bound_to_runs() counts, and time series. */
#pragma once
#include "experiment/database/database.h"
#include "scenario/plan.h"

/* Returns the name of a changed or new [metric] that a figure draws over time; NULL if there is none. */
const char *stored_ratios_missing_series(const char *stored, const Plan *plan);

/* `runs` (ReusedRun) have been copied into `db` from results with the scenario `stored`.  sql_check() reports errors. */
void stored_ratios_renew(sqlite3 *db, const GArray *runs, const char *stored, const Plan *plan);
