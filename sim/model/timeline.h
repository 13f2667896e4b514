/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures how far a closed loop is behind the same loop without failures and loss.
 *
 * The real run records when the process has planned each item.  The second run then reads this record while it plans the same
 * items, and stores nothing itself.  An item takes one byte at a steady pace. */
#pragma once
#include "ipc/host/ipc.h"

typedef struct Timeline Timeline;

/* The run owns the result. */
Timeline *timeline_new(Ipc *ipc);

/* For the real run.  The items of a process have ascending numbers, with gaps if it skips some.  Returns the position of the
 * entry, for timeline_complete(). */
uint32_t timeline_append(Timeline *timeline, uint64_t item, SimTime planned);
void timeline_complete(Timeline *timeline, uint32_t position);

/* For the second run, in ascending order of `item`. */
void timeline_compare(Timeline *timeline, uint64_t item, SimTime due);

/* Returns how much later than they were due the completed items were planned, in total; ns.  `timeline` may be NULL. */
unsigned __int128 timeline_holdup(const Timeline *timeline);
