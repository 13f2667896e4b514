/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The budget of events that the trials of one question share. */
#include "world/why/why.h"

enum { BUDGET_EVENTS = 120000000, BUDGET_RUNS = 40 }; /* the larger applies */

bool why_budget_allows(WhyBudget *budget, uint64_t runs, uint64_t events)
{
    if (!budget)
        return true;

    budget->largest = MAX(budget->largest, events);
    return budget->spent + runs * events <= MAX((uint64_t)BUDGET_EVENTS, BUDGET_RUNS * budget->largest);
}

void why_budget_charge(WhyBudget *budget, const Trial *trial)
{
    if (budget && trial->result)
        budget->spent += trial->result->event_count;
    else if (budget && trial->end == TRIAL_TOO_LARGE)
        budget->spent += trial->recording.budget.events;
}
