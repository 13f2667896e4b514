/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/features/participants.h"

#include <stdlib.h>

#include "core/compare.h"
#include "core/participants.h"
#include "world/publications.h"
#include "world/setup/start.h"

uint32_t node_participant_count(const Node *self)
{
    return self->world->participants.count;
}

NodeId node_participant(const Node *self, uint32_t i)
{
    return participant_at(self->world, i);
}

uint32_t node_participant_index(const Node *self)
{
    const Members *all = &self->world->participants;
    if (!all->members)
        return self->id;

    const NodeId *own = bsearch(&self->id, all->members, all->count, sizeof(NodeId), compare_u32);
    g_assert(own);
    return (uint32_t)(own - all->members);
}

void participants_list(World *world)
{
    Members *all = &world->participants;
    all->members = g_renew(NodeId, all->members, world->nodes);
    all->count = 0;
    for (NodeId v = 0; v < world->nodes; v++)
        if (bit_get(all->is_member, v))
            all->members[all->count++] = v;
}

static bool has_broadcast(const World *world)
{
    const GArray *planned = world->publishing->planned;
    for (guint i = 0; i < planned->len; i++)
        if (!g_array_index(planned, PublicationState, i).public.group)
            return true;
    return false;
}

bool participants_choose(World *world, GError **error)
{
    if (!workloads_plan(world, error))
        return false;

    uint64_t *chosen = g_memdup2(world->groups[1].is_member, world->words * sizeof *chosen);
    for (uint32_t i = 0; i < world->publishing->source_count; i++)
        bit_set(chosen, world->publishing->source_nodes[i]);

    if (has_broadcast(world))
        for (NodeId v = 0; v < world->nodes; v++)
            bit_set(chosen, v);

    NodeId contact = overlay_fixed_contact(world);
    if (contact != NODE_NONE)
        bit_set(chosen, contact);

    world->participants.is_member = chosen;
    participants_list(world);
    return true;
}

bool others_are_needed(const World *world)
{
    return has_broadcast(world) || world->scenario->models->len > 0;
}

void participants_free(World *world)
{
    g_clear_pointer(&world->participants.members, g_free);
    g_clear_pointer(&world->participants.is_member, g_free);
}

void participants_complete(World *world)
{
    Members *all = &world->participants;
    if (!all->members || all->count == world->nodes || others_are_needed(world)) {
        participants_free(world);
        all->count = world->nodes;
    }
    if (!world->graph)
        world->seen.largest = all->count;

    /* Every member is a participant. */
    for (uint32_t g = 1; g < world->group_count; g++)
        world->watched.non_members |= world->groups[g].count < all->count;
}
