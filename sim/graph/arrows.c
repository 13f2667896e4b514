/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/arrows.h"

#include <string.h>

uint32_t topology_one_way_links(const Topology *topology)
{
    uint32_t count = 0;
    for (uint32_t i = 0; topology->against && i < topology->graph->first[topology->nodes]; i++)
        count += topology->against[i];
    return count;
}

/* Breadth-first search. */
uint32_t topology_follow_arrows(const Topology *topology, NodeId source, bool *reached)
{
    const Graph *graph = topology->graph;
    g_autofree NodeId *queue = g_new(NodeId, topology->nodes);
    uint32_t count = 0;

    memset(reached, 0, topology->nodes * sizeof *reached);
    reached[source] = true;
    queue[count++] = source;

    for (uint32_t head = 0; head < count; head++) {
        for (uint32_t i = graph->first[queue[head]]; i < graph->first[queue[head] + 1]; i++) {
            NodeId to = graph->links[i].to;
            if (reached[to] || (topology->against && topology->against[i]))
                continue;
            reached[to] = true;
            queue[count++] = to;
        }
    }
    return count;
}
