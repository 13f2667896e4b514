/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Trees in a graph, stored as parents: parents[i] is the node before node i on the path from the
 * source.  It is NODE_NONE for the source itself and for nodes that are not connected to it.
 *
 *     graph_bfs_tree          fewest hops               O(nodes + links)
 *     graph_shortest_tree     lowest latency            O(links log nodes)
 *     graph_spanning_tree     lowest total latency      O(links log nodes)
 *
 * Ties go to the node with the lowest rank in Graph.ties (core/ties.h).
 *
 * Source: E. W. Dijkstra, "A note on two problems in connexion with graphs",
 * Numerische Mathematik 1, 1959 (shortest paths and minimum spanning trees).
 */
#pragma once
#include "graph/topology.h"

/* Sets parents[0..nodes-1] to the breadth-first tree.  A node's parent is the neighbor
 * with the lowest rank that is one hop closer to the source.  Returns the number of
 * reached nodes, including the source. */
uint32_t graph_bfs_tree(const Graph *graph, NodeId source, NodeId *parents);

/* Sets hops[i] to the distance of node i from the source, or to UINT32_MAX if they are not connected.  Stores the
 * reached nodes in `queue`, in the order of their distance.  `queue` must have space for all nodes.  Returns the number
 * of reached nodes. */
uint32_t graph_hops(const Graph *graph, NodeId source, uint32_t *hops, NodeId *queue);

/* Like graph_hops(), without the queue.  It is faster, and uses the threads that parallel_allow() permits. */
uint32_t graph_distances(const Graph *graph, NodeId source, uint32_t *hops);

/* Sets `parents` to the tree with the lowest latency from the source to each node.  If several parents are
 * equally good, uses the one with the lowest rank.  Sets distances[i] to the latency in ns (SIM_NEVER if not
 * reached), unless `distances` is NULL.  Returns the number of reached nodes. */
uint32_t graph_shortest_tree(const Graph *graph, NodeId source, NodeId *parents, SimTime *distances);

/* Sets `parents` to the minimum spanning tree of the source's component.  The weight of a link is the sum of
 * the latencies of its two directions.  If weights are equal, compares the lower rank of each
 * link, then the higher one, so the tree is unique.  Returns the number of reached nodes. */
uint32_t graph_spanning_tree(const Graph *graph, NodeId source, NodeId *parents);

/* Creates a topology of `count` trees from their parents, and takes ownership of each array of parents.  A
 * link that is part of several trees is stored once. */
Topology *topology_new_trees(uint32_t nodes, NodeId *const *parents, uint32_t count);
