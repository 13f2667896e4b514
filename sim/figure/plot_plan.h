/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks before the first run whether each [plot] suits its axes and the sweep.  scenario/plot_possible.c checks whether
 * it will have data. */
#pragma once
#include "scenario/plan.h"

/* Adds a note to the plan for each key that would keep `plot` from drawing a figure. */
void plot_plan_note(Plan *plan);
