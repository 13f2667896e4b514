/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The budget of events that the trials of one question share. */
#include "world/why/suspects.h"

struct WhyBudgetSize why_budget_size = { .events = 120000000, .runs = 40 };

bool why_budget_allows(WhyBudget *budget, uint64_t runs, uint64_t events)
{
    if (!budget)
        return true;

    budget->largest = MAX(budget->largest, events);
    return budget->spent + runs * events <= MAX(why_budget_size.events, why_budget_size.runs * budget->largest);
}

void why_budget_skip(WhyBudget *budget, const Edit *edit)
{
    if (!budget)
        return;

    budget->skipped++;
    g_autofree char *name = edit ? suspect_name(edit) : NULL;
    if (!budget->examples[0])
        budget->examples[0] = g_intern_string(name);
    else if (!budget->examples[1] && g_intern_string(name) != budget->examples[0])
        budget->examples[1] = g_intern_string(name);
}

char *why_budget_note(const WhyBudget *budget)
{
    if (!budget->skipped)
        return NULL;

    g_autofree char *keys = g_strjoin(" and ", budget->examples[0], budget->examples[1], NULL);
    const char *before = budget->skipped > 1 ? ", such as changes of " : ", a change of ";
    return g_strdup_printf("the budget left out %u trial%s of possible causes and remedies%s%s; --force runs all",
                           budget->skipped, budget->skipped > 1 ? "s" : "", *keys ? before : "", keys);
}

void why_budget_charge(WhyBudget *budget, const Trial *trial)
{
    if (budget && trial->result)
        budget->spent += trial->result->event_count;
    else if (budget && trial->end == TRIAL_TOO_LARGE)
        budget->spent += trial->recording.budget.events;
}
