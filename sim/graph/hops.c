/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Breadth-first search from one node.  graph_distances() is direction-optimizing: it expands a small frontier top-down
 * (push) and a large one bottom-up (pull). */
#include <string.h>

#include "core/memory.h"
#include "core/parallel.h"
#include "graph/tree.h"

typedef struct {
    const Graph *graph;
    uint32_t *hops;
    NodeId *queue;
    uint32_t head, reached; /* the neighbors of the nodes before queue[head] are reached */
    uint64_t *last, *next;  /* one bit per node: the nodes of the last level and of the next one */
} HopSearch;

/* Prefetches the memory that the search needs for later nodes of its queue. */
static inline void fetch_ahead(const Graph *graph, const uint32_t *hops, const NodeId *queue, uint32_t left)
{
    enum { FIRST = 32, LINKS = 16, NEIGHBORS = 6 }; /* how far ahead in the queue to prefetch */
    if (left > FIRST)
        line_fetch(&graph->first[queue[FIRST]]);
    if (left > LINKS)
        line_fetch(&graph->links[graph->first[queue[LINKS]]]);
    if (left <= NEIGHBORS)
        return;
    NodeId v = queue[NEIGHBORS];
    for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++)
        line_fetch(&hops[graph->links[i].to]);
}

static HopSearch search_begin(const Graph *graph, NodeId source, uint32_t *hops, NodeId *queue)
{
    g_assert(source < graph->nodes);
    memset(hops, 0xff, (size_t)graph->nodes * sizeof *hops);
    queue[0] = source;
    hops[source] = 0;
    return (HopSearch){ .graph = graph, .hops = hops, .queue = queue, .reached = 1 };
}

/* Adds the next level: the nodes of the last level visit their neighbors. */
static void level_push(HopSearch *search)
{
    const Graph *graph = search->graph;
    uint32_t *hops = search->hops, reached = search->reached, end = reached;
    NodeId *queue = search->queue;

    for (uint32_t head = search->head; head < end; head++) {
        NodeId v = queue[head];
        fetch_ahead(graph, hops, queue + head, reached - head);
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            NodeId u = graph->links[i].to;
            if (hops[u] != UINT32_MAX)
                continue;
            hops[u] = hops[v] + 1;
            queue[reached++] = u;
        }
    }

    search->head = end;
    search->reached = reached;
}

uint32_t graph_hops(const Graph *graph, NodeId source, uint32_t *hops, NodeId *queue)
{
    HopSearch search = search_begin(graph, source, hops, queue);
    while (search.head < search.reached)
        level_push(&search);
    return search.reached;
}

/* Computes the words from `begin` to `end` - 1 of search->next. */
static void words_pull(void *data, uint32_t begin, uint32_t end)
{
    const HopSearch *search = data;
    const Graph *graph = search->graph;
    for (uint32_t word = begin; word < end; word++) {
        uint64_t found = 0;
        for (NodeId v = word * 64, after = v + MIN(64, graph->nodes - v); v < after; v++) {
            if (search->hops[v] != UINT32_MAX)
                continue;
            uint64_t near = 0;
            for (uint32_t i = graph->first[v]; i < graph->first[v + 1] && !near; i++)
                near = search->last[graph->links[i].to / 64] >> graph->links[i].to % 64 & 1;
            found |= near << v % 64;
        }
        search->next[word] = found;
    }
}

/* Adds the next level: each node that is not reached looks for a neighbor in the last level.  This reads the links in
 * their order, and threads can share it. */
static void level_pull(HopSearch *search, uint32_t words)
{
    uint32_t level = search->hops[search->queue[search->head]] + 1;
    memset(search->last, 0, words * sizeof *search->last);
    for (; search->head < search->reached; search->head++) {
        NodeId v = search->queue[search->head];
        search->last[v / 64] |= UINT64_C(1) << v % 64;
    }

    parallel_run(parallel_threads(search->graph->nodes - search->reached), words, words_pull, search);

    for (uint32_t word = 0; word < words; word++)
        for (uint64_t bits = search->next[word]; bits; bits &= bits - 1) {
            NodeId v = word * 64 + (NodeId)__builtin_ctzll(bits);
            search->hops[v] = level;
            search->queue[search->reached++] = v;
        }
}

uint32_t graph_distances(const Graph *graph, NodeId source, uint32_t *hops)
{
    enum { WIDE = 8 }; /* one thread pulls after a level with more than 1 / WIDE of the nodes, so at most WIDE times */
    uint32_t wide = graph->nodes / WIDE / parallel_threads(graph->nodes); /* threads share only a pull */
    uint32_t words = (graph->nodes - 1) / 64 + 1;
    g_autofree NodeId *queue = g_new(NodeId, graph->nodes);
    g_autofree uint64_t *bits = g_new(uint64_t, 2 * (size_t)words);
    HopSearch search = search_begin(graph, source, hops, queue);
    search.last = bits;
    search.next = bits + words;

    while (search.head < search.reached && search.reached < graph->nodes) {
        if (search.reached - search.head > wide)
            level_pull(&search, words);
        else
            level_push(&search);
    }
    return search.reached;
}
