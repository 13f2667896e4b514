/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A growing list of edges (unordered pairs of nodes), used to build a graph. */
#pragma once
#include "graph/graph.h"

/* `Edges edges = { 0 }` is an empty list. */
typedef struct {
    NodeId *a, *b;
    size_t count, room;
} Edges;

void edges_reserve(Edges *edges, size_t room);
void edges_clear(Edges *edges);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Edges, edges_clear)

static inline void edges_add(Edges *edges, NodeId a, NodeId b)
{
    if (edges->count == edges->room) edges_reserve(edges, edges->room ? 2 * edges->room : 64);
    edges->a[edges->count] = a;
    edges->b[edges->count++] = b;
}

/* Adds the edges of a graph, whose node v becomes number[v], or is left out if that is NODE_NONE.  NULL: it stays v. */
void edges_add_graph(Edges *edges, const Graph *graph, const NodeId *number);

/* Builds the graph of these edges with graph_new() and empties the list. */
Graph *edges_graph(Edges *edges, uint32_t nodes);
