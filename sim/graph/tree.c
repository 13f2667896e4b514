/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/tree.h"

#include "core/memory.h"
#include "core/ties.h"
#include "graph/heap.h"
#include "graph/edges.h"

uint32_t graph_bfs_tree(const Graph *graph, NodeId source, NodeId *parents)
{
    uint32_t *hops = big_new(graph->nodes, sizeof *hops);
    uint32_t reached = graph_hops(graph, source, hops, parents);
    for (uint32_t v = 0; v < graph->nodes; v++) {
        parents[v] = NODE_NONE;
        if (hops[v] == 0 || hops[v] == UINT32_MAX) continue;
        uint32_t i = graph->first[v];
        while (hops[graph->links[i].to] + 1 != hops[v]) i++;
        parents[v] = graph->links[i].to;
        while (graph->ties != TIES_BY_NUMBER && ++i < graph->first[v + 1]) {
            NodeId u = graph->links[i].to;
            if (hops[u] + 1 == hops[v] && ties_before(graph->ties, u, parents[v])) parents[v] = u;
        }
    }
    big_free(hops, graph->nodes, sizeof *hops);
    return reached;
}

/* Dijkstra's algorithm.  A node is added to the heap again when a shorter path is found, and
 * its older entries are ignored.  Only nodes whose distance is final (`settled`) become
 * parents of other nodes, so links with latency 0 cannot form a cycle. */
uint32_t graph_shortest_tree(const Graph *graph, NodeId source, NodeId *parents, SimTime *distances)
{
    g_assert(source < graph->nodes);
    bool *settled = big_new(graph->nodes, sizeof *settled);
    SimTime *distance = distances ? distances : big_new(graph->nodes, sizeof *distance);
    uint32_t reached = 0;
    g_auto(Heap) heap = { 0 };
    HeapItem item;
    for (uint32_t v = 0; v < graph->nodes; v++) parents[v] = NODE_NONE, distance[v] = SIM_NEVER;
    distance[source] = 0;
    heap_push(&heap, (HeapItem){ .key = 0, .low = source, .node = source });
    while (heap_pop(&heap, &item)) {
        NodeId v = item.node;
        if (settled[v]) continue;
        settled[v] = true;
        reached++;
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            NodeId u = graph->links[i].to;
            SimTime way = distance[v] + graph_latency(graph, i);
            if (settled[u] || way > distance[u]) continue;
            bool shorter = way < distance[u];
            if (shorter) heap_push(&heap, (HeapItem){ .key = way, .low = ties_rank(graph->ties, u), .node = u });
            if (shorter || ties_before(graph->ties, v, parents[u])) parents[u] = v;
            distance[u] = way;
        }
    }
    if (!distances) big_free(distance, graph->nodes, sizeof *distance);
    big_free(settled, graph->nodes, sizeof *settled);
    return reached;
}

uint32_t graph_spanning_tree(const Graph *graph, NodeId source, NodeId *parents)
{
    g_assert(source < graph->nodes);
    bool *joined = big_new(graph->nodes, sizeof *joined);
    g_autofree SimTime *shortest = g_new(SimTime, graph->nodes);    /* of a node's links in the heap */
    uint32_t reached = 0;
    g_auto(Heap) heap = { 0 };
    HeapItem item = { .node = source, .from = NODE_NONE };
    for (uint32_t v = 0; v < graph->nodes; v++) parents[v] = NODE_NONE, shortest[v] = SIM_NEVER;
    do {
        NodeId v = item.node;
        if (joined[v]) continue;
        joined[v] = true;
        parents[v] = item.from;
        reached++;
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            NodeId u = graph->links[i].to;
            if (joined[u] || graph_latency(graph, i) > shortest[u]) continue;
            SimTime both = graph_latency(graph, i) + graph_latency(graph, graph_reverse(graph, v, i));
            if (both > shortest[u]) continue;
            shortest[u] = both;
            uint32_t a = ties_rank(graph->ties, u), b = ties_rank(graph->ties, v);
            heap_push(&heap, (HeapItem){ .key = both, .low = MIN(a, b), .high = MAX(a, b), .node = u, .from = v });
        }
    } while (heap_pop(&heap, &item));
    big_free(joined, graph->nodes, sizeof *joined);
    return reached;
}

Topology *topology_new_trees(uint32_t nodes, NodeId *const *parents, uint32_t count)
{
    Edges edges = { 0 };
    edges_reserve(&edges, (size_t)nodes * count);
    for (uint32_t t = 0; t < count; t++)
        for (uint32_t v = 0; v < nodes; v++)
            if (parents[t][v] != NODE_NONE) edges_add(&edges, v, parents[t][v]);
    Topology *topology = topology_new(nodes, edges_graph(&edges, nodes));
    for (uint32_t t = 0; t < count; t++) topology_add_tree(topology, parents[t]);
    return topology;
}
