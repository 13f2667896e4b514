/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/door.h"

#include "core/error.h"

static char reason[512];

/* Stores the message of an error.  igraph calls this function several times for one error, once for each
 * function on its call stack.  Only the first message is useful. */
static void note_error(const char *why, const char *file, int line, igraph_error_t code)
{
    if (!*reason) g_strlcpy(reason, *why ? why : igraph_strerror(code), sizeof reason);
    IGRAPH_FINALLY_FREE();
}

void door_enter(uint64_t seed)
{
    igraph_set_error_handler(note_error);
    igraph_set_warning_handler(igraph_warning_handler_ignore);
    igraph_rng_seed(igraph_rng_default(), (igraph_uint_t)seed);
    *reason = '\0';
}

bool door_fail(GError **error, const char *what)
{
    return error_set(error, SIM_ERROR_TOPOLOGY, "%s: %s", what, *reason ? reason : "unknown error in igraph");
}

bool door_to_igraph(const Graph *graph, igraph_t *out, GError **error)
{
    igraph_vector_int_t ends;
    igraph_integer_t at = 0;
    if (igraph_vector_int_init(&ends, (igraph_integer_t)(2 * graph_links(graph))) != IGRAPH_SUCCESS)
        return door_fail(error, "the graph cannot be converted");
    for (uint32_t v = 0; v < graph->nodes; v++)
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            if (graph->links[i].to < v) continue;
            VECTOR(ends)[at++] = v;
            VECTOR(ends)[at++] = graph->links[i].to;
        }
    igraph_error_t made = igraph_create(out, &ends, graph->nodes, IGRAPH_UNDIRECTED);
    igraph_vector_int_destroy(&ends);
    return made == IGRAPH_SUCCESS || door_fail(error, "the graph cannot be converted");
}
