/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/replications.h"

uint32_t replications_most(const Plan *plan)
{
    if (!replications_are_auto(plan))
        return plan->replications;
    return MAX(plan->replications, MIN(plan->replications_max, REPLICATIONS_AUTO_MOST));
}

void replications_take(Plan *plan)
{
    plan->replications = plan->scenarios[0]->settings.replications;
    if (replications_are_auto(plan))
        plan->replications = MIN(plan->replications_max, REPLICATIONS_DEFAULT);

    /* The cost of a run on sockets is its duration, not its events. */
    if (plan_first_on_sockets(plan))
        replications_replace_auto(plan, REPLICATIONS_DEFAULT);
}

void replications_replace_auto(Plan *plan, uint32_t count)
{
    if (!replications_are_auto(plan))
        return;

    plan->replications = count;
    for (Scenario **scenario = plan->scenarios; *scenario; scenario++)
        (*scenario)->settings.replications = count;
}
