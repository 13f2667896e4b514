/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides, before the first run, whether this machine can do a plan. */
#pragma once
#include "scenario/plan.h"

/* Set by the option --force: nothing is refused or stopped because of its cost. */
extern gboolean budget_forced;

#define FORCE_OPTION \
    { \
        "force", 0, 0, G_OPTION_ARG_NONE, &budget_forced, \
            "run even if memory seems insufficient, a very short period causes too many events, or a Python run does " \
            "not seem to terminate", \
            NULL \
    }

/* Returns false and sets *error if a period below 1 us causes more than 10^9 events in a run (SIM_ERROR_SCENARIO), or
 * if a run needs more memory than is available (SIM_ERROR_MACHINE).  The message names the key. */
bool budget_check(const Plan *plan, GError **error);

/* Returns how many runs can take place at once: `wanted`, or with 0 as many as the cores allow with this number of
 * threads; fewer if memory is short. */
unsigned budget_workers(const Plan *plan, unsigned wanted, unsigned threads);

/* Prints a note if the memory of this machine is too small for a run on each of so many MPI ranks. */
void budget_note_ranks(const Plan *plan, int ranks);

/* Prints a note if `runs` runs of the plan are expected to take more than an hour on `cores` cores. */
void budget_announce(const Plan *plan, double runs, unsigned cores);
