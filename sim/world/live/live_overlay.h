/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The state of a live overlay: an overlay whose nodes maintain their neighbors during the run. */
#pragma once
#include "world/world_private.h"

/* A View lists the neighbors of one node, sorted by node number.  Up to VIEW_FEW links are stored in the struct itself.
 * Link.latency has the placeholder value LATENCY_ESCAPED until the link is used for the first time. */
enum { VIEW_FEW = 6 };
typedef struct {
    Link *links;                /* points to the field `few`, or to a longer array on the heap */
    uint32_t count;             /* number of neighbors */
    uint32_t size;              /* capacity of `links` */
    Link few[VIEW_FEW];
} View;

typedef struct LiveNodes {
    View *views;                /* the neighbors of each node */
    char *states;               /* states of the overlay: state_size bytes per node */
    size_t state_size;
    void *shared;               /* state of the overlay that all nodes share */
    NodeStreams randoms;
    uint64_t *joined;           /* one bit per node: set if the node is up and its overlay has started */
    NodeId first_contact;       /* the first by rank that is up after the failures at the start, or NODE_NONE */
} LiveNodes;

/* Returns the links from a node to its neighbors, or NULL if the overlay is complete.  Sets *count to the number of
 * neighbors.  Sets *first to the index of the first link in the graph, or to LINK_NONE if the overlay has no graph. */
static inline Link *links_of(const World *world, NodeId node, uint32_t *count, uint32_t *first)
{
    *first = LINK_NONE;
    if (G_LIKELY(world->graph != NULL)) {
        *first = world->graph->first[node];
        *count = world->graph->first[node + 1] - *first;
        return &world->graph->links[*first];
    }
    *count = world->live ? world->live_nodes->views[node].count : world->participants.count - 1;
    return world->live ? world->live_nodes->views[node].links : NULL;
}

/* Returns the number of sorted links that lead to nodes below `other`.  This search has no branch that depends on the
 * links, because the processor could not predict it. */
static inline uint32_t links_place(const Link *links, uint32_t count, NodeId other)
{
    enum { FEW = 8 };
    uint32_t low = 0, below = 0;
    for (; count > FEW; count -= count / 2) low += links[low + count / 2 - 1].to < other ? count / 2 : 0;
    for (uint32_t i = 0; i < count; i++) below += links[low + i].to < other;
    return low + below;
}

size_t live_state_size(const LiveOverlay *live, const void *config);    /* bytes of overlay state per node */
void live_start(World *world, NodeId node);
void live_stop(World *world, NodeId node);
void view_reserve(View *view, uint32_t size);       /* makes space for at least `size` neighbors */
/* Returns the link from a node to its neighbor `other`; NULL if `other` is not a neighbor or the overlay is static. */
Link *live_link(const World *world, NodeId node, NodeId other);
static inline bool live_is_neighbor(const World *world, NodeId node, NodeId other)
{
    return live_link(world, node, other) != NULL;
}
bool live_has_joined(const World *world, NodeId node);
