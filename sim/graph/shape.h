/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The shape of an overlay whose links have a direction.  `views` is a Graph that may have a link in only one
 * direction. */
#pragma once
#include "graph/graph.h"

/* Sets *clustering to the mean over all nodes of the share of the pairs of a node's neighbors that are linked.  The
 * direction of a link does not matter, and a node with fewer than two neighbors counts as 0.  Returns false and sets
 * *error if igraph fails. */
bool shape_clustering(const Graph *views, double *clustering, GError **error);

/* Returns the mean number of hops over all pairs of nodes with a path; NaN if there is none.  In a graph of more than
 * SHAPE_SOURCES nodes, only the paths from so many random nodes count. */
enum { SHAPE_SOURCES = 100 };
double shape_path_length(const Graph *views, uint64_t seed, uint32_t draw);
