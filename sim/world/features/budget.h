/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Stops a run that exceeds Recording.budget. */
#pragma once
#include "world/world_private.h"

/* Returns what the run has needed so far.  It does not depend on the machine. */
RunBudget budget_used(const World *world);

bool budget_is_exceeded(const World *world);

/* From now on, world_advance() handles no more events once the budget is exceeded. */
void budget_enforce(World *world);

/* Returns false and sets *error (SIM_ERROR_TOO_LARGE) if the budget is exceeded. */
bool budget_was_kept(const World *world, GError **error);
