/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/departures.h"

#include "world/observe/deliveries.h"

void departures_merge(DepartureTimes *into, const DepartureTimes *from)
{
    for (int i = 0; i < DEPARTURE_BUCKETS; i++)
        into->counts[i] += from->counts[i];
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
