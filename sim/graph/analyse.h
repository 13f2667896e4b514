/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Properties of a graph: components, degrees, distances and critical nodes.
 *
 * Sources: M. Then et al., "The more the merrier: efficient multi-source graph
 * traversal", PVLDB 8(4), 2014 (distances from 64 nodes at once); igraph for
 * articulation points and clustering.
 */
#pragma once
#include "graph/topology.h"

/* Sets labels[v] to the number of the component of node v, and returns the number of components.  The components are
 * numbered from 0, in the order of their lowest nodes.  Takes linear time. */
uint32_t graph_components(const Graph *graph, uint32_t *labels);

/* Finds the largest component, or the first one if several are equally large.  `labels` comes from
 * graph_components().  Returns the number of this component and sets *size to its number of nodes. */
uint32_t graph_largest(const uint32_t *labels, uint32_t nodes, uint32_t components, uint32_t *size);

/* False if the links form a tree, or a forest.  A dynamic overlay can always add links. */
bool topology_has_spare_links(const Topology *topology);

/* Returns the mean number of hops from the sources to the other nodes that they can reach; NaN if there is none. */
double graph_mean_distance(const Graph *graph, const NodeId *sources, uint32_t count);

/* Properties of a graph.  Distances are in hops, and only between nodes that are connected. */
typedef struct {
    uint64_t links;
    uint32_t degree_least, degree_most;
    double degree_mean;
    uint32_t components;
    uint32_t largest;               /* number of nodes in the largest component */
    bool tree;                      /* connected and without cycles */
    uint32_t diameter;
    bool diameter_exact;            /* false: `diameter` is a lower bound, because the graph is large */
    double mean_path;               /* NaN if no pair is connected */
    uint32_t mean_path_sources;     /* number of nodes from which the distances for mean_path were measured */
    uint32_t articulation_points;   /* number of nodes whose removal disconnects their component */
    double clustering;              /* probability that two neighbors of a node are linked; NaN if undefined */
} Figures;

/* The loaded version of igraph, for example "0.10.2". */
const char *graph_library(void);

/* Computes all properties.  Distances are exact if the graph is a tree, or if they need at most ANALYSE_WORK
 * steps.  Otherwise, the diameter is a lower bound, and mean_path uses 64 random sources that depend on
 * `seed`. */
#define ANALYSE_WORK 1e9
void topology_analyse(const Topology *topology, uint64_t seed, Figures *out);
