/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plan with `replications = auto`.  Its Plan.replications are done first; experiment/affordable.h then says how many
 * it gets in all. */
#pragma once
#include "scenario/plan.h"

/* The value of Settings.replications for `auto`. */
#define REPLICATIONS_AUTO PARAM_NO_COUNT

#define REPLICATIONS_DEFAULT 10 /* the first runs of `auto`, and the number where it does not apply */
#define REPLICATIONS_AUTO_MOST 400
#define REPLICATIONS_MAX_DEFAULT 1000

static inline bool replications_are_auto(const Plan *plan)
{
    return plan->scenarios[0]->settings.replications == REPLICATIONS_AUTO;
}

/* The largest number that `auto` can choose; without it, Plan.replications. */
uint32_t replications_most(const Plan *plan);

/* Sets Plan.replications from the settings of its scenarios.  Needs Plan.replications_max. */
void replications_take(Plan *plan);

/* Replaces `auto` by this number.  A written number stays. */
void replications_replace_auto(Plan *plan, uint32_t count);
