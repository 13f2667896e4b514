/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sections and keys of a scenario that can drop a copy, and when each stopped a node or cut a link. */
#pragma once
#include "world/why/watch.h"
#include "world/world_private.h"

#define BLAMABLE_LOSS "network.loss"
#define BLAMABLE_JOIN "overlay.join"
enum { BLAMABLE_NONE = UINT32_MAX };

typedef struct {
    char *name;                 /* as for --set: "failure.split", "network.queue" */
    int cause;                  /* what it does to a copy */
    uint64_t drops;             /* number of the messages that it has dropped */
} Blamable;

/* A period in which a failure has the node `a` down or paused, or the link between a < b cut. */
typedef struct {
    NodeId a, b;                /* `b` is NODE_NONE for a node that is down, and `a` for one that is paused */
    SimTime begin, end;         /* `begin` is -1 if the node was absent at the start */
    uint32_t by;                /* index in Blamables.list */
} Downtime;

typedef struct {
    GArray *list;               /* array of Blamable; the [failure] sections come first, in their order */
    GHashTable *by_name;        /* maps a name to its index + 1 */
    GArray *downtimes;          /* array of Downtime, sorted by node or link, and then by their begin */
    GArray *of_partitions, *of_disturbances;    /* for each of these in the World: index in `list` */
} Blamables;

/* Reads the plan of the failures of a world that is set up. */
Blamables *blamables_new(const World *world);
void blamables_free(Blamables *all);

static inline Blamable *blamable_at(const Blamables *all, uint32_t i) { return &g_array_index(all->list, Blamable, i); }

/* Returns the index of a name, and adds the name with this cause if it is new. */
uint32_t blamable_get(Blamables *all, const char *name, int cause);

/* Returns the index of a name; BLAMABLE_NONE if it is not in the list. */
uint32_t blamable_find(const Blamables *all, const char *name);

/* Returns the index for Change.failure. */
uint32_t blamable_of_failure(Blamables *all, const char *failure);

/* Returns the first downtime of a node or link that overlaps the time from `from` to `until` and follows `after`, which
 * is NULL at first.  Returns NULL after the last. */
const Downtime *downtime_next(const Blamables *all, const Downtime *after, NodeId a, NodeId b, SimTime from,
                              SimTime until);

/* Returns the pause in which a node is at this time, if it lasts beyond the end of the run; else NULL. */
const Downtime *downtime_last_pause(const World *world, const Blamables *all, NodeId node, SimTime time);
