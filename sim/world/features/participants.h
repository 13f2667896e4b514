/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes that take part in a run: World.participants.
 *
 * With `overlay = members` or `pruned` in [group], the overlay has only some of the nodes.  The others keep their
 * numbers, so that all variants have the same latencies and failures.  But they have no links and never start. */
#pragma once
#include "world/world_private.h"

static inline bool takes_part(const World *world, NodeId node)
{
    return !world->participants.is_member || bit_get(world->participants.is_member, node);
}

static inline bool has_outsiders(const World *world)
{
    return world->participants.is_member != NULL;
}

static inline NodeId participant_at(const World *world, uint32_t i)
{
    return G_UNLIKELY(world->participants.members != NULL) ? world->participants.members[i] : i;
}

/* Returns neighbor number i of a participant in a complete overlay. */
static inline NodeId complete_neighbor(const World *world, NodeId node, uint32_t i)
{
    const NodeId *list = world->participants.members;
    return G_UNLIKELY(list != NULL) ? list[i + (list[i] >= node)] : i + (i >= node);
}

/* ---- the set-up, in this order ---- */

/* Plans the workloads, and chooses their receivers and sources, and the overlay's contact.  So with a publication to all
 * nodes, it chooses all.  Call it only if the group has its own overlay, after the groups are drawn. */
bool participants_choose(World *world, GError **error);

/* True if the nodes outside the group must still start, because a workload or a process needs them. */
bool others_are_needed(const World *world);

/* setup/prune.c: makes the participants the nodes on the paths from the sources to the members, and removes the links
 * of all others. */
void overlay_prune(World *world);

/* Completes World.participants.  Call it for every run, when the overlay is built. */
void participants_complete(World *world);

/* Fills the list and the count of World.participants from its bits. */
void participants_list(World *world);

void participants_free(World *world);
