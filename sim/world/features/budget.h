/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Stops a run that exceeds Recording.budget or Recording.event_limit. */
#pragma once
#include "world/world_private.h"

/* Returns what the run has needed so far.  It does not depend on the machine. */
RunBudget budget_used(const World *world);

/* The events that this World has counted.  With threads, that of the whole run and those of the threads add up. */
uint64_t budget_events(const World *world);

static inline bool exceeds_event_limit(const World *world, uint64_t events)
{
    return world->recording.event_limit && events > world->recording.event_limit;
}

bool budget_is_exceeded(const World *world);

/* From now on, world_advance() handles no more events once the budget is exceeded. */
void budget_enforce(World *world);
bool budget_is_enforced(const World *world); /* false if that function has no effect on this run */

/* Returns false and sets *error (SIM_ERROR_TOO_LARGE) if the budget is exceeded. */
bool budget_was_kept(const World *world, GError **error);

/* The part of world_seconds() that grows with the events, to predict whether a changed run fits a budget.  It omits a
 * try that only waits for stragglers, and the communication models. */
double world_event_seconds(const Scenario *scenario);
