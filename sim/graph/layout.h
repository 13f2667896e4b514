/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Coordinates for drawing a graph.  The type of the graph decides which algorithm computes them:
 *
 *     a tree with at most 2,000 levels    Reingold and Tilford, node 0 at the top
 *     other graphs up to 400 nodes        Fruchterman and Reingold
 *     other graphs up to 50,000 nodes     the same, after multidimensional scaling (layout.c)
 *
 * Sources: E. M. Reingold and J. S. Tilford, "Tidier drawings of trees", IEEE TSE
 * 7(2), 1981; T. M. J. Fruchterman and E. M. Reingold, "Graph drawing by
 * force-directed placement", Software: Practice and Experience 21(11), 1991; both
 * implemented in igraph.
 */
#pragma once
#include "graph/topology.h"

enum { LAYOUT_NODES_MOST = 50000 };

/* Sets x[i] and y[i] for every node, in an arbitrary unit.  Equal seeds give equal results.  Returns false and sets
 * *error (SIM_ERROR_TOPOLOGY) if there are too many nodes. */
bool graph_layout(const Graph *graph, uint64_t seed, double *x, double *y, GError **error);

/* Adds coordinates to all nodes that have none.  If some nodes have coordinates, places the others between their
 * neighbors.  If no node has coordinates, uses graph_layout(), or a circle if the overlay is complete. */
bool topology_layout(Topology *topology, uint64_t seed, GError **error);
