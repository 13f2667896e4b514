/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A NICE cluster as known to one member: the members, their last messages and their
 * distances.
 *
 * Distances are in microseconds, as last reported by one of the two nodes.  This module
 * sends no messages.
 */
#pragma once
#include "core/ties.h"

enum { NICE_MOST = 64 };                        /* maximum members per cluster */
#define NICE_UNKNOWN UINT32_MAX

/* A member of a cluster in a message.  `us` is the latency between `node` and the sender in microseconds. */
typedef struct { NodeId node; uint32_t us; } NiceEntry;

/* What this node has heard from a member. */
typedef struct {
    SimTime time;               /* time of the last message */
    uint64_t content;           /* digest of the last heartbeat; 0: the members of the cluster have changed since that
                                 * heartbeat, so the next one must be processed completely */
} NiceHeard;

/* The members of a cluster and the distances between them.  One block of memory contains `members`, then one NiceHeard
 * per member, then the distances.  So a heartbeat needs few cache lines. */
typedef struct {
    NodeId *members;            /* ids of the members, not sorted; owned */
    uint32_t count, capacity;   /* `capacity` is a multiple of 8 */
} NiceCluster;

static inline NiceHeard *nice_cluster_heard(const NiceCluster *cluster)
{
    return (NiceHeard *)(void *)(cluster->members + cluster->capacity);
}

/* Returns the distances from member i to all members, as reported by member i, in microseconds.  A distance that it has
 * not reported is NICE_UNKNOWN. */
static inline uint32_t *nice_cluster_row(const NiceCluster *cluster, uint32_t i)
{
    return (uint32_t *)(void *)(nice_cluster_heard(cluster) + cluster->capacity) + i * cluster->capacity;
}

void nice_cluster_clear(NiceCluster *cluster);

/* Returns the index of a node; `count` if it is not a member. */
uint32_t nice_cluster_find(const NiceCluster *cluster, NodeId node);
bool nice_cluster_has(const NiceCluster *cluster, NodeId node);

/* Finds many nodes at once.  Sets indices[i] to the index of entries[i].node, or to cluster->count if this node is not
 * a member.  `count` is at most NICE_MOST, and the cluster must not be empty. */
void nice_cluster_locate(const NiceCluster *cluster, const NiceEntry *entries, uint32_t count, uint8_t *indices);

/* Adds a new node with unknown distances; `now` is the time of its last message.  False if the cluster is full. */
bool nice_cluster_add(NiceCluster *cluster, NodeId node, SimTime now);

/* Removes a node.  The last member moves to the index of this node.  Returns false if the node is not a member. */
bool nice_cluster_remove(NiceCluster *cluster, NodeId node);

/* Returns one half of a cluster, with its distances.  Member i is in the result if part[i] equals `side`.  Free the
 * result with nice_cluster_clear(). */
NiceCluster nice_cluster_part(const NiceCluster *cluster, const bool part[NICE_MOST], bool side);

/* Stores the distances that the member with the index `from` has reported.  Ignores nodes that are not members. */
void nice_cluster_report(NiceCluster *cluster, uint32_t from, const NiceEntry *entries, uint32_t count);

/* Returns the distance between members i and j, reported by either of them; NICE_UNKNOWN if none did. */
uint32_t nice_cluster_distance(const NiceCluster *cluster, uint32_t i, uint32_t j);

/* Returns the distance from member i to the most distant other member; NICE_UNKNOWN if one distance is unknown. */
uint32_t nice_cluster_radius(const NiceCluster *cluster, uint32_t i);

/* Returns the index of the centre: the member with the smallest radius, and among equal ones the lowest rank.  Ignores
 * the member with the index `except`; pass cluster->count to ignore none.  Returns cluster->count if no member is
 * left. */
uint32_t nice_cluster_centre(const NiceCluster *cluster, uint32_t except, Ties ties);

/* Splits the cluster into two halves with at least `least` members each and the smallest possible radius.  Sets away[i]
 * to true if member i is not in the half of the leader, which has the index `hub`.  An unknown distance is replaced by
 * the distance via the leader.  Takes O(count^4) time. */
void nice_cluster_split(const NiceCluster *cluster, uint32_t hub, uint32_t least, bool away[NICE_MOST]);
