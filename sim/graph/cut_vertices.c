/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/cut_vertices.h"

typedef struct {
    uint32_t number; /* in the order of discovery, from 1 */
    uint32_t low;    /* the lowest number to which its subtree has a link */
    uint32_t next_link;
    NodeId parent;
} Visit;

/* Visits the component of `source`, and fills `behind` for its other nodes.  Returns the number of parts into which it
 * falls without the source. */
static uint32_t search(const Graph *graph, NodeId source, Visit *visits, uint32_t *behind)
{
    uint32_t discovered = 1, parts = 0;
    visits[source] = (Visit){ discovered, discovered, graph->first[source], NODE_NONE };

    for (NodeId node = source; node != NODE_NONE;) {
        Visit *visit = &visits[node];
        if (visit->next_link < graph->first[node + 1]) {
            NodeId neighbor = graph->links[visit->next_link++].to;
            if (visits[neighbor].number) {
                visit->low = MIN(visit->low, visits[neighbor].number);
            } else {
                discovered++;
                visits[neighbor] = (Visit){ discovered, discovered, graph->first[neighbor], node };
                node = neighbor;
            }
            continue;
        }

        /* The subtree is complete, and has all nodes that were discovered since its root. */
        node = visit->parent;
        parts += node == source;
        if (node == NODE_NONE || node == source)
            continue;
        visits[node].low = MIN(visits[node].low, visit->low);
        if (visit->low >= visits[node].number)
            behind[node] += discovered - visit->number + 1;
    }
    return parts;
}

uint32_t *graph_nodes_behind(const Graph *graph, NodeId source)
{
    uint32_t *behind = g_new0(uint32_t, graph->nodes);
    g_autofree Visit *visits = g_new0(Visit, graph->nodes);
    search(graph, source, visits, behind);
    return behind;
}

uint32_t graph_cut_vertex_count(const Graph *graph)
{
    g_autofree uint32_t *behind = g_new0(uint32_t, graph->nodes);
    g_autofree Visit *visits = g_new0(Visit, graph->nodes);
    uint32_t count = 0;
    for (NodeId node = 0; node < graph->nodes; node++)
        count += visits[node].number ? behind[node] > 0 : search(graph, node, visits, behind) > 1;
    return count;
}
