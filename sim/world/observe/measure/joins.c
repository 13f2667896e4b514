/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The wait of a member from its join to its first delivery. */
#include "core/binary_search.h"
#include "world/observe/deliveries.h"

/* A stay is a join if it begins after the group's first measured publication, and one of another node is due in it. */
static bool is_join(const GPtrArray *publications, NodeId node, const Period *stay)
{
    const Publication *const *list = (const Publication *const *)publications->pdata;
    guint low = binary_search(i, 0, publications->len, list[i]->published < stay->begin);

    for (guint i = low; low && i < publications->len && list[i]->published < stay->end; i++)
        if (list[i]->source != node)
            return true;
    return false;
}

static void joins_count(World *world, uint32_t group)
{
    g_autoptr(GPtrArray) publications = g_ptr_array_new();
    FOR_DUE (state, world)
        if (state->public.group == group && state->counted)
            g_ptr_array_add(publications, (gpointer)&state->public);

    const Periods *stays = &world->groups[group].subscriptions->stays;
    for (NodeId v = 0; v < world->nodes; v++) {
        for (uint32_t i = stays->first[v]; i < stays->first[v + 1]; i++) {
            const Period *stay = &g_array_index(stays->list, Period, i);
            if (!is_join(publications, v, stay))
                continue;

            world->seen.joins.count++;
            if (stay->served < 0)
                continue;

            world->seen.joins.served++;
            world->seen.joins.wait += (double)(stay->served - stay->begin);
            world->seen.joins.longest = MAX(world->seen.joins.longest, stay->served - stay->begin);
        }
    }
}

void joins_observe(World *world)
{
    for (uint32_t g = 1; g < world->group_count; g++)
        if (world->groups[g].subscriptions)
            joins_count(world, g);
}
