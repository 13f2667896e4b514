/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sections and keys of a scenario that can drop a copy, and when each stopped a node or cut a link. */
#pragma once
#include "scenario/edit.h"
#include "world/why/why.h"
#include "world/world_private.h"

#define SUSPECT_JOIN "overlay.join"

/* A period in which a failure has the node `a` down or paused, or the link between a < b cut. */
typedef struct {
    NodeId a, b;        /* `b` is NODE_NONE for a node that is down, and `a` for one that is paused */
    SimTime begin, end; /* `begin` is -1 if the node was absent at the start */
    int by;             /* index in Suspects.list */
} Downtime;

typedef struct {
    GArray *list;                            /* array of Suspect; the [failure] sections come first, in their order */
    GHashTable *by_name;                     /* maps a name to its index + 1 */
    GArray *downtimes;                       /* array of Downtime, sorted by node or link, and then by their begin */
    GArray *of_partitions, *of_disturbances; /* for each of these in the World: index in `list` */
    NodeId nodes;
    guint *first_downtime; /* for each node `a`, and one more: where its part of `downtimes` begins */
} Suspects;

/* Reads the plan of the failures of a world that is set up.  The world owns the result. */
Suspects *suspects_new(const World *world);

static inline Suspect *suspect_at(const Suspects *all, int i)
{
    return &g_array_index(all->list, Suspect, i);
}

/* Returns the index of a name, and adds the name with this cause if it is new. */
int suspect_get(Suspects *all, const char *name, int cause);

/* Returns the index of a name; SUSPECT_NONE if it is not in the list. */
int suspect_find(const Suspects *all, const char *name);

/* Returns the index for Change.failure. */
int suspect_of_failure(Suspects *all, const char *failure);

/* Returns the first downtime of a node or link that overlaps the time from `from` to `until` and follows `after`, which
 * is NULL at first.  Returns NULL after the last. */
const Downtime *downtime_next(const Suspects *all, const Downtime *after, NodeId a, NodeId b, SimTime from,
                              SimTime until);

/* Returns the pause in which a node is at this time, if it lasts beyond the end of the run; else NULL. */
const Downtime *downtime_last_pause(const World *world, const Suspects *all, NodeId node, SimTime time);

/* The edit that removes the loss of a link; that of [network] if `rule` is NULL or has no loss of its own. */
Edit suspect_lossless(const NetworkSettings *network, const LinkRule *rule);
