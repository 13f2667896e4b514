/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A failure that delays random nodes rarely hits several relays of one path.  Such a run can be many times as slow as
 * the others, by a factor that the runs do not show.  So the interval of a time cannot allow for it, and a note says so. */
#pragma once
#include "report/judge/expectation.h"

/* Returns the note on the first verdict (Verdict) that proves an upper limit on a time with too few such runs, or NULL.
 * Free it. */
char *rare_delay_note(const Plan *plan, const Samples *samples, const GArray *verdicts);
