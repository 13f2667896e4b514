/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Results in which no run has finished yet, so that a plan can be described like stored results. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

#define PLANNED_ALL_POINTS UINT32_MAX

/* They have all variants at one sweep point or at all, and exist only in memory.  On failure returns NULL and sets
 * *error. */
Samples *samples_of_plan(const Plan *plan, uint32_t point, GError **error);

/* Finds the row of a variant and sweep point of the plan.  Returns false if the results lack it. */
static inline bool plan_find_row(const Plan *plan, uint32_t variant, uint32_t point, const Samples *samples, RowId *row)
{
    return samples_find_row(samples, plan->variants[variant], plan->points[point].json, row);
}

/* The reverse.  Returns false if the plan lacks the row. */
bool plan_locate_row(const Plan *plan, const Samples *samples, RowId row, uint32_t *variant, uint32_t *point);
