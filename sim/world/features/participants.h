/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes that take part in a run: World.participants.
 *
 * With `overlay = members` or `pruned` in [group], the overlay has only some of the nodes.  The others keep their
 * numbers, so that all variants have the same latencies and failures.  But they have no links and never start; only
 * processes run on their hosts. */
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

static inline NodeId member_at(const Members *members, uint32_t i)
{
    return G_UNLIKELY(members->members != NULL) ? members->members[i] : i;
}

static inline NodeId participant_at(const World *world, uint32_t i)
{
    return member_at(&world->participants, i);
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

bool has_broadcast(const World *world); /* a planned publication is for all nodes */

/* True if the overlay must have all nodes, because a workload or the routes of processes need them. */
bool others_are_needed(const World *world);

/* For `disconnected = largest`: keeps `count` participants, the sources and then those with the lowest numbers.  The
 * others leave their group. */
void participants_reduce(World *world, uint32_t count);

/* setup/prune.c: makes the participants the nodes on the paths from the sources to the members, and removes the links
 * of all others. */
void overlay_prune(World *world);

/* Completes World.participants.  Call it for every run, when the overlay is built. */
void participants_complete(World *world);

/* Fills the list and the count of World.participants from its bits. */
void participants_list(World *world);

void participants_free(World *world);
