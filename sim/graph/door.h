/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Access to igraph.  Only files in graph/ include this header.
 *
 * By default igraph ends the process on errors, prints warnings, and uses one global
 * random generator.  door_enter() stores errors instead, ignores warnings and seeds the
 * generator.
 */
#pragma once
#include <igraph.h>

#include "graph/graph.h"

/* Call this before a group of igraph calls: installs the error handlers, clears old
 * messages and seeds the random generator. */
void door_enter(uint64_t seed);

/* Reports that an igraph function has failed: sets *error (SIM_ERROR_TOPOLOGY) to the text `what`, followed by the
 * message from igraph.  Returns false. */
bool door_fail(GError **error, const char *what);

/* Converts a graph for igraph; the caller must destroy the result.  The edges keep the order of graph->links, but each
 * edge appears only once.  Returns false and sets *error if memory runs out. */
bool door_to_igraph(const Graph *graph, igraph_t *out, GError **error);

/* A vector that uses the memory of `values`; do not destroy it.  The function of igraph has changed in version 1.0. */
static inline igraph_vector_t door_view(const igraph_real_t *values, igraph_integer_t count)
{
#if IGRAPH_VERSION_MAJOR >= 1
    return igraph_vector_view(values, count);
#else
    igraph_vector_t view = { 0 };
    return *igraph_vector_view(&view, values, count);
#endif
}
