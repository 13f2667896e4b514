/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/graph.h"

#include <stdlib.h>

#include "core/compare.h"
#include "core/memory.h"
#include "core/parallel.h"

enum { SHORT_ROW = 32 };        /* for up to this number of links, insertion sort is faster than qsort() */

static void sort_short(Link *row, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++) {
        Link moved = row[i];
        uint32_t j = i;
        for (; j && row[j - 1].to > moved.to; j--) row[j] = row[j - 1];
        row[j] = moved;
    }
}

static void sort_rows(Graph *graph, NodeId begin, NodeId end)
{
    for (uint32_t v = begin; v < end; v++) {
        Link *row = graph->links + graph->first[v];
        uint32_t count = graph_degree(graph, v), sorted = 1;
        while (sorted < count && row[sorted - 1].to <= row[sorted].to) sorted++;
        if (sorted >= count) continue;
        if (count <= SHORT_ROW) sort_short(row, count);
        else qsort(row, count, sizeof *row, compare_u32);       /* `to` is the first member of a Link */
    }
}

/* The loops below access memory in random order, which is slow.  To hide this delay, they prefetch the data of the edge
 * that comes AHEAD steps later. */
enum { AHEAD = 16 };

static void count_degrees(uint32_t nodes, const NodeId *a, const NodeId *b, uint64_t count, uint32_t *first)
{
    for (uint64_t i = 0; i < count; i++) {
        if (i + AHEAD < count) {
            __builtin_prefetch(&first[a[i + AHEAD] + 1], 1);
            __builtin_prefetch(&first[b[i + AHEAD] + 1], 1);
        }
        first[a[i] + 1]++;
        first[b[i] + 1]++;
    }
    for (uint32_t v = 0; v < nodes; v++) first[v + 1] += first[v];
}

static void fill_rows(Graph *graph, const NodeId *a, const NodeId *b, uint64_t count)
{
    Link *links = graph->links;
    uint32_t *cursor = big_new((size_t)graph->nodes + 1, sizeof *cursor);
    memcpy(cursor, graph->first, (size_t)graph->nodes * sizeof *cursor);
    for (uint64_t i = 0; i < count; i++) {
        if (i + 2 * AHEAD < count) {
            __builtin_prefetch(&cursor[a[i + 2 * AHEAD]], 1);
            __builtin_prefetch(&cursor[b[i + 2 * AHEAD]], 1);
            __builtin_prefetch(&links[cursor[a[i + AHEAD]]], 1);
            __builtin_prefetch(&links[cursor[b[i + AHEAD]]], 1);
        }
        links[cursor[a[i]]++].to = b[i];
        links[cursor[b[i]]++].to = a[i];
    }
    big_free(cursor, (size_t)graph->nodes + 1, sizeof *cursor);
}

/* With threads, each one builds the rows of a range of nodes.  Each reads all edges, BATCH at a time, so more than
 * THREADS_MOST gain nothing. */
enum { BATCH = 1024, THREADS_MOST = 8 };

typedef struct { Graph *graph; const NodeId *a, *b; uint64_t count; uint32_t *cursor; } Building;
typedef struct { NodeId from, to; } Arc;

/* Stores the directed links of the batch at edge `at` that start at nodes from `begin` to `end` - 1.  Returns their
 * number.  `arcs` has room for 2 * BATCH. */
static uint32_t arcs_select(const Building *building, uint64_t at, NodeId begin, NodeId end, Arc *arcs)
{
    const NodeId *a = building->a, *b = building->b;
    uint32_t count = 0;
    for (uint64_t i = at, last = MIN(at + BATCH, building->count); i < last; i++) {
        Arc arc = { a[i], b[i] };
        arcs[count] = arc;
        count += arc.from - begin < end - begin;
        arcs[count] = (Arc){ arc.to, arc.from };
        count += arc.to - begin < end - begin;
    }
    return count;
}

static void count_part(void *data, NodeId begin, NodeId end)
{
    const Building *building = data;
    uint32_t *degrees = building->graph->first + 1;
    Arc arcs[2 * BATCH];
    for (uint64_t at = 0; at < building->count; at += BATCH)
        for (uint32_t i = 0, count = arcs_select(building, at, begin, end, arcs); i < count; i++) {
            if (i + AHEAD < count) __builtin_prefetch(&degrees[arcs[i + AHEAD].from], 1);
            degrees[arcs[i].from]++;
        }
}

static void fill_part(void *data, NodeId begin, NodeId end)
{
    const Building *building = data;
    Link *links = building->graph->links;
    uint32_t *cursor = building->cursor;
    Arc arcs[2 * BATCH];
    memcpy(cursor + begin, building->graph->first + begin, (size_t)(end - begin) * sizeof *cursor);
    for (uint64_t at = 0; at < building->count; at += BATCH)
        for (uint32_t i = 0, count = arcs_select(building, at, begin, end, arcs); i < count; i++) {
            if (i + 2 * AHEAD < count) __builtin_prefetch(&cursor[arcs[i + 2 * AHEAD].from], 1);
            if (i + AHEAD < count) __builtin_prefetch(&links[cursor[arcs[i + AHEAD].from]], 1);
            links[cursor[arcs[i].from]++].to = arcs[i].to;
        }
    sort_rows(building->graph, begin, end);
}

static void build_together(Building *building, uint32_t threads)
{
    const Graph *graph = building->graph;
    parallel_run(threads, graph->nodes, count_part, building);
    for (uint32_t v = 0; v < graph->nodes; v++) graph->first[v + 1] += graph->first[v];
    building->cursor = big_new((size_t)graph->nodes + 1, sizeof(uint32_t));
    parallel_run(threads, graph->nodes, fill_part, building);
    big_free(building->cursor, (size_t)graph->nodes + 1, sizeof(uint32_t));
}

/* Allocates a graph with space for `room` directed links. */
static Graph *graph_allocate(uint32_t nodes, uint64_t room)
{
    g_assert(room < UINT32_MAX);
    Graph *graph = g_new(Graph, 1);
    *graph = (Graph){ .nodes = nodes, .room = (uint32_t)room };
    graph->first = big_new((size_t)nodes + 1, sizeof *graph->first);
    graph->links = big_new(room + 1, sizeof *graph->links);
    return graph;
}

Graph *graph_new_loose(uint32_t nodes, const NodeId *a, const NodeId *b, uint64_t count)
{
    Graph *graph = graph_allocate(nodes, 2 * count);
    uint32_t threads = parallel_threads(count);
    if (threads > 1) {
        build_together(&(Building){ graph, a, b, count, NULL }, MIN(threads, THREADS_MOST));
        return graph;
    }
    count_degrees(nodes, a, b, count, graph->first);
    fill_rows(graph, a, b, count);
    sort_rows(graph, 0, nodes);
    return graph;
}

/* Removes loops and repeated neighbors from the links of each node. */
static void simplify(Graph *graph)
{
    Link *links = graph->links;
    uint32_t kept = 0, start = 0;
    for (uint32_t v = 0; v < graph->nodes; v++) {
        uint32_t end = graph->first[v + 1], row = kept;
        for (uint32_t i = start; i < end; i++) {
            bool again = kept > row && links[kept - 1].to == links[i].to;
            if (!again && links[i].to != v) links[kept++] = links[i];
        }
        start = end;
        graph->first[v + 1] = kept;
    }
}

Graph *graph_new(uint32_t nodes, const NodeId *a, const NodeId *b, uint64_t count)
{
    Graph *graph = graph_new_loose(nodes, a, b, count);
    simplify(graph);
    return graph;
}

Graph *graph_new_complete(uint32_t nodes)
{
    Graph *graph = graph_allocate(nodes, (uint64_t)nodes * (nodes - 1));
    uint32_t place = 0;
    for (uint32_t v = 0; v < nodes; v++) {
        for (uint32_t u = 0; u < nodes; u++)
            if (u != v) graph->links[place++].to = u;
        graph->first[v + 1] = place;
    }
    return graph;
}

Graph *graph_copy(const Graph *graph)
{
    Graph *copy = graph_allocate(graph->nodes, graph->first[graph->nodes]);
    memcpy(copy->first, graph->first, ((size_t)copy->nodes + 1) * sizeof *copy->first);
    memcpy(copy->links, graph->links, (size_t)copy->room * sizeof *copy->links);
    copy->long_latencies = g_memdup2(graph->long_latencies, copy->room * sizeof(SimTime));
    copy->ties = graph->ties;
    return copy;
}

void graph_free(Graph *graph)
{
    if (!graph) return;
    g_free(graph->long_latencies);
    big_free(graph->links, (size_t)graph->room + 1, sizeof *graph->links);
    big_free(graph->first, (size_t)graph->nodes + 1, sizeof *graph->first);
    g_free(graph);
}

uint32_t graph_find(const Graph *graph, NodeId a, NodeId b)
{
    const Link *row = graph->links + graph->first[a];
    uint32_t degree = graph_degree(graph, a), at = list_place(row, degree, to, b);
    return at < degree && row[at].to == b ? graph->first[a] + at : UINT32_MAX;
}

uint32_t graph_reverse(const Graph *graph, NodeId a, uint32_t i)
{
    return graph_find(graph, graph->links[i].to, a);
}

void graph_relink(Graph *graph, NodeId node, NodeId old, NodeId new)
{
    uint32_t i = graph_find(graph, node, old);
    g_assert(i != UINT32_MAX);
    for (; i + 1 < graph->first[node + 1] && graph->links[i + 1].to < new; i++) graph->links[i] = graph->links[i + 1];
    for (; i > graph->first[node] && graph->links[i - 1].to > new; i--) graph->links[i] = graph->links[i - 1];
    graph->links[i] = (Link){ .to = new };
}

void graph_set_latency(Graph *graph, uint32_t i, SimTime latency)
{
    g_assert(latency >= 0);
    graph->links[i].latency = (uint32_t)MIN(latency, LATENCY_ESCAPED);
    if (latency < LATENCY_ESCAPED) return;
    if (!graph->long_latencies) graph->long_latencies = g_new0(SimTime, graph->room);
    graph->long_latencies[i] = latency;
}
