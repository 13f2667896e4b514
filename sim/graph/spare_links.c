/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/spare_links.h"

#include "graph/analyse.h"

bool topology_has_spare_links(const Topology *topology)
{
    if (!topology->graph)
        return topology->live || topology->nodes > 2;

    uint64_t links = graph_links(topology->graph);
    if (links >= topology->nodes)
        return true;

    /* A forest has one link less than nodes in each component. */
    g_autofree uint32_t *labels = g_new(uint32_t, topology->nodes);
    return links + graph_components(topology->graph, labels) > topology->nodes;
}
