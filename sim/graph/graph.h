/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A graph whose links are in one array, sorted by node (the format "compressed sparse row").  Each link is stored in
 * both directions. */
#pragma once
#include "core/units.h"

/* One direction of a link. */
typedef struct {
    NodeId to;
    uint32_t latency;           /* latency in ns, initially 0; read it only with graph_latency() */
} Link;

#define LATENCY_ESCAPED UINT32_MAX      /* Link.latency has this value if the real latency is in `long_latencies` */

/* An undirected graph without loops and parallel links.  The neighbors of a node are in ascending order. */
typedef struct {
    uint32_t nodes;
    uint32_t *first;            /* nodes + 1 elements: the links of node i are links[first[i]] .. links[first[i+1]-1] */
    Link *links;                /* first[nodes] elements, two per undirected link */
    uint32_t room;              /* allocated elements of `links`, >= first[nodes] */
    SimTime *long_latencies;    /* latency of each link that needs more than 32 bits; NULL if no link does */
    uint64_t ties;              /* how Banyan's algorithms break ties; 0: the lower number wins */
} Graph;

/* Builds a graph from `count` edges, at most 2^31-1.  Edge i joins the nodes a[i] and b[i].  Loops and repeated edges
 * are removed.  Takes linear time: 3.2 s for 40,000,000 random edges. */
Graph *graph_new(uint32_t nodes, const NodeId *a, const NodeId *b, uint64_t count);

/* Like graph_new(), but keeps loops and parallel edges, for generators that repair them with graph_relink().
 * A node with a loop is its own neighbor twice. */
Graph *graph_new_loose(uint32_t nodes, const NodeId *a, const NodeId *b, uint64_t count);

/* Replaces the neighbor `old` of `node` by `new`, and keeps the neighbors sorted.  Changes only this direction
 * of the link, so the caller must also change the other one.  O(degree). */
void graph_relink(Graph *graph, NodeId node, NodeId old, NodeId new);

/* Creates a graph in which every two nodes are linked.  Needs memory for all these links. */
Graph *graph_new_complete(uint32_t nodes);
Graph *graph_copy(const Graph *graph);
void graph_free(Graph *graph);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Graph, graph_free)

static inline uint32_t graph_degree(const Graph *graph, NodeId node)
{
    return graph->first[node + 1] - graph->first[node];
}

static inline uint64_t graph_links(const Graph *graph) { return graph->first[graph->nodes] / 2; }

/* Returns the index in `links` of the link from `a` to `b`; UINT32_MAX if there is none.  Uses binary search. */
uint32_t graph_find(const Graph *graph, NodeId a, NodeId b);

/* Returns the index of the opposite direction of links[i].  `a` is the node at which links[i] starts. */
uint32_t graph_reverse(const Graph *graph, NodeId a, uint32_t i);

/* Sets the latency of links[i] in ns, >= 0. */
void graph_set_latency(Graph *graph, uint32_t i, SimTime latency);

static inline SimTime graph_latency(const Graph *graph, uint32_t i)
{
    uint32_t latency = graph->links[i].latency;
    return latency != LATENCY_ESCAPED ? latency : graph->long_latencies[i];
}
