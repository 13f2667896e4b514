/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/catch_up.h"

#include "world/observe/measure/delivery_series.h"

const Outage *gap_outage(const World *world, const PublicationState *publication, NodeId member)
{
    const Publication *public = &publication->public;
    const Outage *outage = outage_at(world, member, public->published);
    if (!outage || !outage->opens_gaps || publication->skipped)
        return NULL;
    return !subscriptions_of(world, public) || was_subscribed(world, public, member) ? outage : NULL;
}

uint64_t open_gaps_of(const World *world, const PublicationState *publication, uint32_t word)
{
    uint64_t open = 0;
    uint64_t lacking = audience_of(world, &publication->public, word).failing & ~publication->had[word];
    for (; lacking; lacking &= lacking - 1)
        if (gap_outage(world, publication, 64 * word + (NodeId)__builtin_ctzll(lacking)))
            open |= lacking & -lacking;
    return open;
}

static void gap_count(World *world, const PublicationState *publication, NodeId member, SimTime wait)
{
    gap_add(publication->part, wait);
    if (world->observers.tallies)
        tally_gap(world, member, wait);
    if (world->scenario->record.series_metrics)
        delivery_series_gap(world, publication, member, wait);
}

void catch_up_delivered(World *world, const PublicationState *publication, NodeId member)
{
    const Outage *outage = gap_outage(world, publication, member);
    if (!outage)
        return;

    g_assert(outage->end <= world->now);
    gap_count(world, publication, member, world->now - outage->end);
    if (up_during(world, member, outage->end, world->now))
        world->observers.subtotals->last_catch_up = MAX(world->observers.subtotals->last_catch_up, world->now);
}

void catch_up_evaluate(World *world, const PublicationState *publication)
{
    for (uint32_t word = 0; world->availability->last_return && word < world->words; word++)
        for (uint64_t open = open_gaps_of(world, publication, word); open; open &= open - 1)
            gap_count(world, publication, 64 * word + (NodeId)__builtin_ctzll(open), SIM_NEVER);
}
