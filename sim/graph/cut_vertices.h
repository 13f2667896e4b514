/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How many nodes depend on each cut vertex (articulation point).  igraph finds these vertices, but not the numbers.
 *
 * Source: the depth-first search with low points of J. Hopcroft and R. Tarjan, CACM 16(6), 1973. */
#pragma once
#include "graph/graph.h"

/* Returns for each node the number of others whose paths from `source` all lead through it; 0 for the source.  Free the
 * array.  Takes linear time. */
uint32_t *graph_nodes_behind(const Graph *graph, NodeId source);

/* Returns the number of cut vertices in all components. */
uint32_t graph_cut_vertex_count(const Graph *graph);
