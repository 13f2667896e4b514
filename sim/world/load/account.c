/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/load/account.h"

#include "core/memory.h"
#include "world/publications.h"

#define SHORTEST (2 * SIM_S)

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

static bool marks_are_apart(const SimTime *marks)
{
    for (int k = 0; k < QUARTERS; k++)
        if (marks[k] >= marks[k + 1])
            return false;
    return marks[QUARTERS] - marks[0] >= SHORTEST;
}

void account_open(LoadAccount *account, const World *world)
{
    *account = (LoadAccount){ .nodes = world->nodes };
    marks_of_publications(world, account->marks);
    if (world->protocol->publishes && !marks_are_apart(account->marks))
        for (int k = 0; k <= QUARTERS; k++)
            account->marks[k] = quarter_end(world->warmup, world->end, k);
    if (marks_are_apart(account->marks))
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
    while (passed <= QUARTERS && account->marks[passed] <= now)
        passed++;
    bool inside = account->counts && passed > 0 && passed <= QUARTERS;
    account->current = inside ? counts_of(account, passed - 1) : NULL;
    account->from = passed ? account->marks[passed - 1] : 0;
    account->length = (uint64_t)((passed <= QUARTERS ? account->marks[passed] : SIM_NEVER) - account->from);
}

double account_rate(const LoadAccount *account, AccountEntry entry, NodeId node, Quarters quarters)
{
    int64_t sum = 0;
    for (int q = quarters.first; q < quarters.after; q++)
        sum += counts_of(account, q)[entry * account->nodes + node];
    return (double)sum * SIM_S / (double)(account->marks[quarters.after] - account->marks[quarters.first]);
}
