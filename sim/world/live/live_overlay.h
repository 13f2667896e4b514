/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The state of a live overlay: an overlay whose nodes maintain their neighbors during the run. */
#pragma once
#include "world/world_private.h"

/* The neighbors of one node, sorted by node number.  Up to VIEW_FEW neighbors fit into the View itself, which fills one
 * cache line.  The latency of a link is computed at its first use; until then it is LATENCY_ESCAPED. */
enum { VIEW_FEW = 6 };
typedef struct {
    Link *links;                /* points to `few` or to a longer array */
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
} LiveNodes;

size_t live_state_size(const LiveOverlay *live, const void *config);    /* bytes of overlay state per node */
void live_prepare(World *world);
void live_free(World *world);
void live_start(World *world, NodeId node);
void live_stop(World *world, NodeId node);
void live_joined(World *world, NodeId node);        /* overlay_contact() can return the node from now on */
void live_left(World *world, NodeId node);
void view_reserve(View *view, uint32_t size);       /* makes space for at least `size` neighbors */
/* Returns the link from a node to its neighbor `other`; NULL if `other` is not a neighbor or the overlay is static. */
Link *live_link(const World *world, NodeId node, NodeId other);
static inline bool live_is_neighbor(const World *world, NodeId node, NodeId other)
{
    return live_link(world, node, other) != NULL;
}
bool live_has_joined(const World *world, NodeId node);
