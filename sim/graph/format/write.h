/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes topologies to files, with names, coordinates, link attributes and latencies.
 *
 *     .graphml    GraphML; attributes label, x and y (or Longitude and Latitude)
 *     .gml        GML; attributes label, x and y (or Longitude and Latitude)
 *     .dot        Graphviz; attributes label and pos
 *     .edges      lines "a b" or "a b weight".  The weight is the latency; the file has no comment, because igraph
 *                 would not read it
 *
 * An .edges file does not contain nodes without links.  In the other formats, the attribute
 * `latency` has a unit ("12.5 ms").  If the directions of a link have different values, the graph is
 * written as a directed graph with both directions.  Control characters in texts are replaced.
 */
#pragma once
#include "graph/topology.h"

/* Writes the topology to the file `path`, whose ending determines the format.  On failure returns false, sets *error,
 * and does not change an existing file.  The error is SIM_ERROR_UNKNOWN for an unknown ending, SIM_ERROR_TOPOLOGY for a
 * complete overlay of more than 20,000 nodes, SIM_ERROR_FILE if the file cannot be opened, or SIM_ERROR_MACHINE if the
 * disk is full or broken. */
bool topology_write(const Topology *topology, const char *path, GError **error);

/* Returns the weight of each link in an .edges file: the latency that topology_advise() finds, in ms if its unit is
 * known; else the first attribute with a number for every link; else NULL.  Sets *meaning, unless `meaning` or the
 * result is NULL.  Free both. */
double *topology_edge_weights(const Topology *topology, char **meaning);
