/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/load/account.h"

#include "core/memory.h"
#include "world/publications.h"

static SimTime quarter_end(SimTime first, SimTime last, int quarters)
{
    return quarters == QUARTERS ? last : first + (last - first) / QUARTERS * quarters;
}

/* Leaves all marks at 0 if no publication is planned after the warm-up. */
static void marks_of_publications(const World *world, SimTime *marks)
{
    const PublicationState *first = world->publications, *after = first + world->publishing->planned_count;
    while (first < after && !first->counted)
        first++;

    for (const PublicationState *one = first; one < after; one++)
        for (int k = 0; k <= QUARTERS; k++)
            if (one->public.published <= quarter_end(first->public.published, after[-1].public.published, k))
                marks[k] = one->public.published;
}

static void period_classify(LoadPeriod *period)
{
    const SimTime *marks = period->marks;
    period->is_counted = true;
    for (int k = 0; k < QUARTERS; k++)
        period->is_counted &= marks[k] < marks[k + 1];
    period->is_long = period->is_counted && marks[QUARTERS] - marks[0] >= LOAD_PERIOD_MIN;
}

LoadPeriod load_period_plan(const World *world)
{
    LoadPeriod period = { 0 };
    marks_of_publications(world, period.marks);
    period_classify(&period);
    if (period.is_long || !world->protocol->publishes)
        return period;

    for (int k = 0; k <= QUARTERS; k++)
        period.marks[k] = quarter_end(world->warmup, world->end, k);
    period_classify(&period);
    return period;
}

double load_period_rate(const LoadPeriod *period, int64_t amount, Quarters quarters)
{
    g_assert(period->is_counted);
    return (double)amount * SIM_S / (double)(period->marks[quarters.after] - period->marks[quarters.first]);
}

void account_open(LoadAccount *account, const World *world)
{
    *account = (LoadAccount){ .nodes = world->nodes, .period = load_period_plan(world) };
    if (account->period.is_counted)
        account->counts = big_new(account->nodes * ENTRIES * QUARTERS, sizeof *account->counts);
}

void account_clear(LoadAccount *account)
{
    big_free(account->counts, account->nodes * ENTRIES * QUARTERS, sizeof *account->counts);
}

static int64_t *counts_of(const LoadAccount *account, int quarter)
{
    return account->counts + account->nodes * ENTRIES * (size_t)quarter;
}

void account_turn(LoadAccount *account, SimTime now)
{
    int passed = 0;
    while (passed <= QUARTERS && account->period.marks[passed] <= now)
        passed++;

    bool inside = account->counts && passed > 0 && passed <= QUARTERS;
    account->current = inside ? counts_of(account, passed - 1) : NULL;
    account->from = passed ? account->period.marks[passed - 1] : 0;
    account->length = (uint64_t)((passed <= QUARTERS ? account->period.marks[passed] : SIM_NEVER) - account->from);
}

double account_rate(const LoadAccount *account, AccountEntry entry, NodeId node, Quarters quarters)
{
    int64_t sum = 0;
    for (int q = quarters.first; q < quarters.after; q++)
        sum += counts_of(account, q)[entry * account->nodes + node];
    return load_period_rate(&account->period, sum, quarters);
}
