/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/departures.h"

#include "world/features/sets.h"
#include "world/observe/deliveries.h"

void departures_merge(DepartureTimes *into, const DepartureTimes *from)
{
    for (int i = 0; i < DEPARTURE_BUCKETS; i++)
        into->counts[i] += from->counts[i];
}

void departures_note(const World *world, const PublicationState *publication, NodeId member, SimTime time)
{
    if (time > world->end || time == SIM_NEVER)
        return;

    SparseHistogram *departed = world->observers.subtotals->departed;
    uint64_t after = (uint64_t)(time - publication->public.published);
    sparse_histogram_add(&departed[0], after);
    FOR_SETS_OF (in, world, member)
        sparse_histogram_add(&departed[1 + in->set], after);
}

void departures_begin(const World *world, const PublicationState *publication)
{
    SparseHistogram *departed = world->observers.subtotals->departed;
    for (uint32_t part = departed->count ? 1 + sets_count(world) : 0; part-- > 0;)
        sparse_histogram_empty(&departed[part]);

    const Publication *public = &publication->public;
    for (guint i = 0; publication->returned && i < publication->returned->len; i++) {
        NodeId member = g_array_index(publication->returned, NodeId, i);
        SimTime time = stay_end(world, subscriptions_of(world, public), member, public->published);
        if (time >= 0)
            departures_note(world, publication, member, time);
    }
}

static bool members_can_depart(const World *world)
{
    for (uint32_t g = 0; g < world->group_count; g++)
        if (world->groups[g].subscriptions)
            return true;
    return world->scenario->failures->len > 0;
}

/* Includes the whole bucket of `limit`. */
static uint64_t count_up_to(const DepartureTimes *departures, double limit)
{
    if (limit < 1)
        return 0;

    uint64_t sum = 0;
    for (uint64_t i = 0, last = departure_bucket(limit); i <= last; i++)
        sum += departures->counts[i];
    return sum;
}

void departures_report(const World *world, Report *report)
{
    const Deliveries *all = &world->seen.all;
    if (!all->publications || !members_can_depart(world))
        return;

    const DepartureTimes *departures = &world->observers.subtotals->departures;
    uint64_t count = count_up_to(departures, histogram_quantile(&all->latency, 0.99));
    report_value(report, "missed_by_departure", (double)count);
}
