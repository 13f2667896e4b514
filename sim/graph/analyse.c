/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/analyse.h"

#include <math.h>

#include "core/memory.h"
#include "core/random.h"
#include "graph/cut_vertices.h"
#include "graph/door.h"
#include "graph/tree.h"

enum { TOGETHER = 64 };          /* number of breadth-first searches that run at the same time */

/* Marks a node; returns true if it was already marked.  One bit per node keeps the marks in the CPU cache. */
static inline bool mark(uint64_t *marks, NodeId v)
{
    uint64_t bit = 1ull << (v & 63);
    bool marked = marks[v >> 6] & bit;
    marks[v >> 6] |= bit;
    return marked;
}

/* Fetches the links of a node that a search will soon take from its queue. */
static ALWAYS_INLINE void prefetch_links(const Graph *graph, const NodeId *queue, uint32_t count)
{
    enum { AHEAD = 8 };
    if (2 * AHEAD < count) {
        __builtin_prefetch(&graph->first[queue[2 * AHEAD]]);
        __builtin_prefetch(&graph->links[graph->first[queue[AHEAD]]]);
    }
}

/* Marks all nodes that are connected to `start` and stores them in `queue`.  Returns their number. */
static uint32_t spread(const Graph *graph, NodeId start, NodeId *queue, uint64_t *marks)
{
    uint32_t head = 0, tail = 0;
    queue[tail++] = start;
    for (; head < tail; head++) {
        prefetch_links(graph, queue + head, tail - head);
        for (uint32_t i = graph->first[queue[head]]; i < graph->first[queue[head] + 1]; i++)
            if (!mark(marks, graph->links[i].to)) queue[tail++] = graph->links[i].to;
    }
    return tail;
}

uint32_t graph_components(const Graph *graph, uint32_t *labels)
{
    uint32_t count = 0;
    size_t words = graph->nodes / 64 + 1;
    NodeId *queue = big_new(graph->nodes, sizeof *queue);
    uint64_t *marks = big_new(words, sizeof *marks);
    for (uint32_t start = 0; start < graph->nodes; start++) {
        if (mark(marks, start)) continue;
        uint32_t size = spread(graph, start, queue, marks);
        if (size == graph->nodes) memset(labels, 0, (size_t)size * sizeof *labels);
        else for (uint32_t i = 0; i < size; i++) labels[queue[i]] = count;
        count++;
    }
    big_free(marks, words, sizeof *marks);
    big_free(queue, graph->nodes, sizeof *queue);
    return count;
}

uint32_t graph_largest(const uint32_t *labels, uint32_t nodes, uint32_t components, uint32_t *size)
{
    g_autofree uint32_t *sizes = g_new0(uint32_t, components + 1);
    uint32_t largest = 0;
    for (NodeId v = 0; v < nodes; v++) sizes[labels[v]]++;
    for (uint32_t c = 1; c < components; c++)
        if (sizes[c] > sizes[largest]) largest = c;
    *size = sizes[largest];
    return largest;
}

static void analyse_degrees(const Graph *graph, Figures *out)
{
    out->links = graph_links(graph);
    out->degree_least = UINT32_MAX;
    for (NodeId v = 0; v < graph->nodes; v++) {
        out->degree_least = MIN(out->degree_least, graph_degree(graph, v));
        out->degree_most = MAX(out->degree_most, graph_degree(graph, v));
    }
    out->degree_mean = 2.0 * (double)out->links / graph->nodes;
}

/* Counts the components.  Sets *within to a node of the largest component. */
static void analyse_components(const Graph *graph, Figures *out, NodeId *within)
{
    g_autofree uint32_t *labels = g_new(uint32_t, graph->nodes);
    out->components = graph_components(graph, labels);
    uint32_t largest = graph_largest(labels, graph->nodes, out->components, &out->largest);
    while (labels[*within] != largest) ++*within;
    out->tree = out->components == 1 && out->links + 1 == graph->nodes;
}

/* Returns a lower bound of the diameter; for a tree, the exact diameter.  A first search finds the node that is
 * farthest from `start`.  A second search measures the largest distance from this node. */
static uint32_t double_sweep(const Graph *graph, NodeId start)
{
    g_autofree uint32_t *hops = g_new(uint32_t, graph->nodes);
    g_autofree NodeId *queue = g_new(NodeId, graph->nodes);
    uint32_t reached = graph_hops(graph, start, hops, queue);
    reached = graph_hops(graph, queue[reached - 1], hops, queue);
    return hops[queue[reached - 1]];
}

/* Returns the mean distance between two nodes of a tree.  A link with a nodes on one side and b nodes on the other side
 * is part of a * b paths. */
static double tree_mean_path(const Graph *graph)
{
    g_autofree uint32_t *hops = g_new(uint32_t, graph->nodes), *below = g_new0(uint32_t, graph->nodes);
    g_autofree NodeId *queue = g_new(NodeId, graph->nodes);
    double sum = 0, nodes = graph->nodes;
    uint32_t reached = graph_hops(graph, 0, hops, queue);
    for (uint32_t i = reached - 1; i > 0; i--) {
        NodeId v = queue[i];
        below[v]++;
        for (uint32_t l = graph->first[v]; l < graph->first[v + 1]; l++)
            if (hops[graph->links[l].to] < hops[v]) below[graph->links[l].to] += below[v];
        sum += below[v] * (nodes - below[v]);
    }
    return nodes > 1 ? sum / (nodes * (nodes - 1) / 2) : NAN;
}

/* Up to 64 breadth-first searches that run together.  In seen[v], now[v] and next[v], each search has one bit. */
typedef struct {
    const Graph *graph;
    uint64_t *seen,             /* bit i of seen[v]: search i has reached node v */
             *now,              /* bit i of now[v]: search i reached node v in the previous step */
             *next;             /* bit i of next[v]: search i reaches node v in the current step */
    NodeId *active,             /* nodes with at least one bit in `now` */
           *coming;             /* nodes with at least one bit in `next` */
} Searches;

/* A summary of the distances from some source nodes to all other nodes that they can reach. */
typedef struct {
    uint64_t pairs;             /* number of distances */
    double hops;                /* sum of the distances */
    uint32_t most;              /* largest distance */
} Distances;

/* Advances all searches by one hop.  Takes the number of nodes in s->active, and returns their new number. */
static uint32_t step(Searches *s, uint32_t active)
{
    const Graph *graph = s->graph;
    uint32_t coming = 0;
    for (uint32_t i = 0; i < active; i++) {
        prefetch_links(graph, s->active + i, active - i);
        NodeId v = s->active[i];
        for (uint32_t l = graph->first[v]; l < graph->first[v + 1]; l++) {
            NodeId u = graph->links[l].to;
            uint64_t fresh = s->now[v] & ~s->seen[u];
            if (!fresh) continue;
            if (!s->next[u]) s->coming[coming++] = u;
            s->next[u] |= fresh;
        }
    }
    for (uint32_t i = 0; i < active; i++) s->now[s->active[i]] = 0;
    for (uint32_t i = 0; i < coming; i++) {
        NodeId u = s->active[i] = s->coming[i];
        s->now[u] = s->next[u];
        s->seen[u] |= s->next[u];
        s->next[u] = 0;
    }
    return coming;
}

/* Measures the distances from `sources` to all other nodes.  The searches share their steps, so this is much faster
 * than separate searches. */
static Distances measure(const Graph *graph, const NodeId *sources, uint32_t count)
{
    size_t nodes = graph->nodes;
    Distances out = { 0 };
    Searches s = { graph, .seen = big_new(3 * nodes, sizeof *s.seen), .active = big_new(2 * nodes, sizeof *s.active) };
    s.now = s.seen + nodes, s.next = s.now + nodes, s.coming = s.active + nodes;
    for (uint32_t first = 0; first < count; first += TOGETHER) {
        uint32_t active = MIN(TOGETHER, count - first);
        memset(s.seen, 0, nodes * sizeof *s.seen);
        for (uint32_t i = 0; i < active; i++) {
            s.active[i] = sources[first + i];
            s.seen[s.active[i]] = s.now[s.active[i]] = (uint64_t)1 << i;
        }
        for (uint32_t hops = 1; (active = step(&s, active)); hops++) {
            uint64_t reached = 0;
            for (uint32_t i = 0; i < active; i++) reached += (unsigned)__builtin_popcountll(s.now[s.active[i]]);
            out.pairs += reached;
            out.hops += (double)reached * hops;
            out.most = MAX(out.most, hops);
        }
    }
    big_free(s.active, 2 * nodes, sizeof *s.active);
    big_free(s.seen, 3 * nodes, sizeof *s.seen);
    return out;
}

double graph_mean_distance(const Graph *graph, const NodeId *sources, uint32_t count)
{
    Distances found = measure(graph, sources, count);
    return found.pairs ? found.hops / (double)found.pairs : NAN;
}

static void analyse_distances(const Graph *graph, NodeId within, uint64_t seed, Figures *out)
{
    double work = graph->nodes * ((double)graph->nodes + 2.0 * (double)out->links);
    out->diameter_exact = out->tree || work <= ANALYSE_WORK || graph->nodes <= TOGETHER;
    out->mean_path_sources = out->diameter_exact ? graph->nodes : TOGETHER;
    if (out->tree) {
        out->diameter = double_sweep(graph, 0);
        out->mean_path = tree_mean_path(graph);
        return;
    }
    g_autofree NodeId *sources = g_new(NodeId, out->mean_path_sources);
    Random random = random_stream(seed, "graph/analyse", 0);
    if (!out->diameter_exact) random_sample(&random, graph->nodes, TOGETHER, sources);
    for (NodeId v = 0; out->diameter_exact && v < graph->nodes; v++) sources[v] = v;
    Distances found = measure(graph, sources, out->mean_path_sources);
    out->diameter = out->diameter_exact ? found.most : MAX(found.most, double_sweep(graph, within));
    out->mean_path = found.pairs ? found.hops / (double)found.pairs : NAN;
}

/* Returns the share of the paths of two links whose ends are linked too; NaN without such paths.  Each link scans the
 * neighbors of the end that has fewer (N. Chiba and T. Nishizeki, SIAM J. Comput. 14(1), 1985).  igraph's function
 * needs a copy of the graph, which costs more than the count. */
static double transitivity(const Graph *graph)
{
    g_autofree bool *is_neighbor = g_new0(bool, graph->nodes);
    uint64_t paths = 0, closed = 0;
    for (NodeId v = 0; v < graph->nodes; v++) {
        uint64_t degree = graph_degree(graph, v);
        const Link *links = &graph->links[graph->first[v]];
        paths += degree * (degree - 1) / 2;
        for (uint32_t i = 0; i < degree; i++) {
            is_neighbor[links[i].to] = true;
            __builtin_prefetch(&graph->links[graph->first[links[i].to]]);
        }

        for (uint32_t i = 0; i < degree; i++) {
            NodeId u = links[i].to;
            bool has_fewer = graph_degree(graph, u) < degree || (graph_degree(graph, u) == degree && u < v);
            for (uint32_t l = graph->first[u]; has_fewer && l < graph->first[u + 1]; l++)
                closed += is_neighbor[graph->links[l].to];
        }

        for (uint32_t i = 0; i < degree; i++) is_neighbor[links[i].to] = false;
    }
    return paths ? (double)closed / (double)paths : NAN;
}

static void analyse_complete(uint32_t nodes, Figures *out)
{
    uint32_t degree = nodes ? nodes - 1 : 0;
    *out = (Figures){
        .links = (uint64_t)nodes * degree / 2, .degree_least = degree, .degree_most = degree, .degree_mean = degree,
        .components = nodes > 0, .largest = nodes, .tree = nodes == 1 || nodes == 2,
        .diameter = nodes > 1, .diameter_exact = true,
        .mean_path = nodes > 1 ? 1 : NAN, .mean_path_sources = nodes,
        .clustering = nodes > 2 ? 1 : NAN,
    };
}

void topology_analyse(const Topology *topology, uint64_t seed, Figures *out)
{
    const Graph *graph = topology->graph;
    if (!graph || !graph->nodes) {
        analyse_complete(topology->nodes, out);
        return;
    }

    NodeId within = 0;
    *out = (Figures){ .articulation_points = graph_cut_vertex_count(graph), .clustering = transitivity(graph) };
    analyse_degrees(graph, out);
    analyse_components(graph, out, &within);
    analyse_distances(graph, within, seed, out);
}

const char *graph_library(void)
{
    const char *version;
    igraph_version(&version, NULL, NULL, NULL);
    return version;
}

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
