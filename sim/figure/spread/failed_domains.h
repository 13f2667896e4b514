/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names the failure domains that a recorded run has lost. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"

/* Returns the stored scenario; NULL if it has no domains, or if its input files are missing or have changed. */
Plan *plan_with_domains(Samples *samples);

/* Returns an interned list of the domains that are down or paused at a time, such as "rack a and rack b"; NULL if there
 * are none.  `plan` is the result of plan_with_domains(). */
const char *failed_domains(Samples *samples, const Plan *plan, RowId row, gint64 run, double seconds);
