/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The budget of events that the trials of one question share.
 *
 * A message that is dropped on its way counts as an event.  After the end of a run, a trial waits for the copies in
 * flight, but gives up after many events without a delivery. */
#include <math.h>

#include "core/intern.h"
#include "world/features/budget.h"
#include "world/why/why.h"

struct WhyBudgetSize why_budget_size = { .events = 20000000, .studies = 2 };

double why_budget_left(WhyBudget *budget, uint64_t events)
{
    if (!budget)
        return INFINITY;

    if (!budget->run_events)
        budget->run_events = events;
    double study = (double)budget->study_runs * (double)budget->run_events;
    return fmax((double)why_budget_size.events, (double)why_budget_size.studies * study) - (double)budget->spent;
}

double why_trial_events(const Scenario *unchanged, RunBudget used, const Scenario *changed)
{
    double events = (double)used.events * fmax(world_event_seconds(changed) / world_event_seconds(unchanged), 1);
    return events > (double)trial_budget(used).events ? INFINITY : events;
}

void why_budget_skip(WhyBudget *budget, const char *name)
{
    if (!budget)
        return;

    budget->skipped++;
    intern_add_once(budget->keys, name);
}

char *why_budget_note(const WhyBudget *budget)
{
    if (!budget->skipped)
        return NULL;

    GString *text = g_string_new("");
    g_string_printf(text, "the budget left out %u trial%s of possible causes and remedies", budget->skipped,
                    budget->skipped > 1 ? "s" : "");
    for (guint i = 0; i < budget->keys->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : ": ", (const char *)budget->keys->pdata[i]);
    return g_string_free(g_string_append(text, "; --force runs all"), FALSE);
}

void why_budget_charge(WhyBudget *budget, const Trial *trial)
{
    if (budget && trial->result)
        budget->spent += trial->result->event_count;
    else if (budget && trial->end == TRIAL_TOO_LARGE)
        budget->spent += trial->recording.budget.events;
}
