/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names the failure domains that a recorded run has lost. */
#pragma once
#include "figure/plot_picture.h"
#include "scenario/plan.h"

/* Returns the stored scenario; NULL if it has no domains, or if its input files are missing or have changed. */
Plan *plan_with_domains(Samples *samples);

/* Returns an interned list of the domains that are down or paused in a picture, such as "rack a and rack b"; NULL if
 * there are none.  `plan` is the result of plan_with_domains().  The picture must still have all nodes of the run. */
const char *failed_domains(Samples *samples, const Plan *plan, RowId row, gint64 run, const Picture *picture);
