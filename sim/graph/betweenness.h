/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Betweenness centrality: the number of shortest paths through each node.
 *
 * Sources: U. Brandes, "A faster algorithm for betweenness centrality", Journal of
 * Mathematical Sociology 25(2), 2001; for a sample of sources: U. Brandes, C. Pich,
 * "Centrality estimation in large networks", 2007.
 */
#pragma once
#include "core/random.h"
#include "graph/graph.h"

/* Maximum number of steps for an exact result; larger graphs use a random sample of sources. */
#define BETWEENNESS_WORK 2e9

/* Sets score[v] to the betweenness of each node v.  Each ordered pair of other nodes adds the fraction of its shortest
 * paths (in hops) that lead through v.  The time is O(nodes * links).  If this exceeds BETWEENNESS_WORK, the scores are
 * estimated from a random sample of sources. */
void graph_betweenness(const Graph *graph, Random *random, double *score);
