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

/* If the exact scores need more steps than this, they are estimated from a random sample of start nodes. */
#define BETWEENNESS_WORK 2e9

/* Sets score[v] to the betweenness of node v: the sum, over all ordered pairs of other nodes, of the share of their
 * shortest paths (in hops) that pass through v.  This takes about nodes * links steps.  Recent results are kept. */
void graph_betweenness(const Graph *graph, Random *random, double *score);
