/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the items of a sender (model/completion.h) in the steps of a time series, by the time at which they were due.
 *
 * A run does this only if a figure needs it.  Otherwise its DueSteps are NULL, and all functions do nothing. */
#pragma once
#include "model/built_in.h"

typedef struct DueSteps DueSteps;

typedef enum {
    DUE_ATTEMPTED,
    DUE_COMPLETED,
    DUE_REMAINING, /* planned, but attempted not even in the run without failures and loss */
    DUE_COUNTS
} DueCount;

/* For build().  The run owns the result. */
DueSteps *due_steps_new(ModelScope *scope);

void due_steps_count(DueSteps *steps, DueCount what, SimTime due, uint64_t items);

/* Adds remaining items that are due evenly between two times. */
void due_steps_spread(DueSteps *steps, SimTime from, SimTime until, uint64_t items);

/* For a closed loop: takes the plan from the same section in the run without failures and loss. */
void due_steps_follow(DueSteps *steps, const DueSteps *undisturbed);

/* Adds a finished section, which has `planned` items in all, to a sum of sections. */
void due_steps_add(DueSteps *sum, const DueSteps *section, uint64_t planned);

/* Stores a sum as the series work_planned and completed_ratio. */
void due_steps_store(const DueSteps *sum, ModelScope *scope, ModelLevel level);
