/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes topologies to files, with ids, names, coordinates, attributes and latencies.
 *
 *     .graphml    GraphML; attributes label, x and y (or Longitude and Latitude)
 *     .gml        GML; attributes label, x and y (or Longitude and Latitude)
 *     .dot        Graphviz; attributes label and pos (and Longitude and Latitude)
 *     .edges      lines "a b" or "a b weight".  The weight is the latency; the file has no comment, because igraph
 *                 would not read it
 *
 * An .edges file does not contain nodes without links.  In the other formats, the attribute
 * `latency` has a unit ("12.5 ms").  If the directions of a link have different values, the graph is
 * written as a directed graph with both directions.  Control characters in texts are replaced.
 */
#pragma once
#include "dataset/node_table.h"
#include "graph/format/load.h"
#include "graph/topology.h"

/* What a topology from a file has in addition, and how its copy differs. */
typedef struct {
    const NodeTable *nodes;     /* GraphDetails.nodes; may be NULL */
    const uint64_t *numbers;    /* the ids of nodes that have no names; NULL: their positions */
    TopologyFormat format;      /* of that file, which can define the unit of its latencies */
    GPtrArray *changed, *lost;  /* texts for the user, set by topology_write_copy() */
} GraphCopy;

/* Writes the topology and the attributes of its nodes to the file `path`, whose ending determines the format.  Call
 * graph_copy_clear() afterwards.  On failure returns false, sets *error, and does not change an existing file.  The
 * error is SIM_ERROR_UNKNOWN for an unknown ending, SIM_ERROR_TOPOLOGY for a complete overlay of more than 20,000
 * nodes, SIM_ERROR_FILE if the file cannot be opened, or SIM_ERROR_MACHINE if the disk is full or broken. */
bool topology_write_copy(const Topology *topology, GraphCopy *copy, const char *path, GError **error);
void graph_copy_clear(GraphCopy *copy);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(GraphCopy, graph_copy_clear)

/* ---- write_edges.c ---- */

/* Returns the weight of each link in an .edges file: the one-way latency in ms that topology_advise() finds; else the
 * first attribute with a number for every link; else NULL.  Free it.  Adds to `copy` all that such a file lacks. */
double *topology_edge_weights(const Topology *topology, const char *path, GraphCopy *copy);
