/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A spot is a GraphElement: a node or link that may fail.  The reach of a set of spots is the share of the surviving
 * counted nodes that the sources still reach when the set has failed. */
#include "graph/cut_sets.h"

#include <string.h>

#include "core/compare.h"
#include "core/each.h"
#include "core/random.h"
#include "graph/door.h"

#define EXHAUSTIVE_WORK 2e8 /* steps for which all sets are tried */
#define CUT_WORK 2e6        /* nodes and links of the graph, times the number of minimum cuts */
enum {
    MAX_SOURCES = 8, /* each one costs a graph search per candidate set */
    MIN_CUTS = 6,    /* bounds of the number of minimum cuts that CUT_WORK allows */
    MAX_CUTS = 96,
    GREEDY_STARTS = 6, /* the greedy search starts from the empty set, and from this many of the best cuts */
};

/* A set of spots, and the share of the nodes that the sources still reach without it. */
typedef struct {
    double reach;
    GArray *elements;
} Candidate;

typedef struct {
    const CutSetSearch *search;
    const Graph *graph;
    uint32_t sources;        /* number of the sources that are used */
    uint32_t counted;        /* number of nodes that count */
    bool *failed;            /* for each node, or each directed link: true if it has failed */
    uint32_t *visit, visits; /* a node is reached in the present search if visit[node] == visits */
    NodeId *queue;           /* the nodes that the last search reached, nearest first */
    uint32_t queued;
    GArray *best; /* array of Candidate, lowest reach first */
    uint32_t most;
} Finder;

int graph_element_compare(const void *a, const void *b)
{
    const GraphElement *x = a, *y = b;
    return COMPARE(x->a, y->a) ?: COMPARE(x->b, y->b);
}

double combination_count(uint64_t count, uint32_t size)
{
    double ways = size <= count;
    for (uint32_t i = 0; i < size && i < count; i++)
        ways = ways * (double)(count - i) / (i + 1);
    return ways;
}

bool combination_next(uint32_t *chosen, uint32_t size, uint32_t count)
{
    uint32_t i = size;
    while (i > 0 && chosen[i - 1] == count - size + i - 1)
        i--;
    if (!i)
        return false;

    for (chosen[i - 1]++; i < size; i++)
        chosen[i] = chosen[i - 1] + 1;
    return true;
}

/* ---- evaluation of a set ---- */

/* Returns source i, cyclically, of an evenly spaced sample of the sources. */
static NodeId source_at(const Finder *finder, uint32_t i)
{
    return finder->search->sources[(uint64_t)(i % finder->sources) * finder->search->source_count / finder->sources];
}

static void set_failed(Finder *finder, const GArray *elements, bool failed)
{
    FOR_ITEMS (const GraphElement, element, elements) {
        if (element->b == NODE_NONE)
            finder->failed[element->a] = failed;
        else
            finder->failed[graph_find(finder->graph, element->a, element->b)] =
                finder->failed[graph_find(finder->graph, element->b, element->a)] = failed;
    }
}

/* Breadth-first search.  Returns the number of counted nodes that the source reaches, without the source itself. */
static uint32_t count_reachable(Finder *finder, NodeId source)
{
    const Graph *graph = finder->graph;
    uint32_t reached = 0;
    finder->visit[source] = ++finder->visits;
    finder->queue[0] = source;
    finder->queued = 1;

    for (uint32_t at = 0; at < finder->queued; at++)
        for (uint32_t i = graph->first[finder->queue[at]]; i < graph->first[finder->queue[at] + 1]; i++) {
            NodeId to = graph->links[i].to;
            if (finder->visit[to] == finder->visits || finder->failed[finder->search->links ? i : to])
                continue;
            finder->visit[to] = finder->visits;
            finder->queue[finder->queued++] = to;
            reached += finder->search->counts[to];
        }
    return reached;
}

static double reach_without(Finder *finder, const GArray *elements)
{
    double reached = 0, expected = 0;
    uint32_t up = finder->counted;
    for (guint i = 0; !finder->search->links && i < elements->len; i++)
        up -= finder->search->counts[g_array_index(elements, GraphElement, i).a];

    set_failed(finder, elements, true);
    for (uint32_t s = finder->sources; s-- > 0;) {
        reached += count_reachable(finder, source_at(finder, s));
        expected += up - finder->search->counts[source_at(finder, s)];
    }
    set_failed(finder, elements, false);
    return expected > 0 ? reached / expected : 1;
}

/* Adds a copy of the set to a list of at most `most` different sets, in which the lowest reach comes first. */
static void ranking_insert(GArray *list, uint32_t most, GArray *elements, double reach)
{
    guint at = list->len;
    while (at > 0 && g_array_index(list, Candidate, at - 1).reach > reach)
        at--;
    if (at >= most)
        return;

    for (guint i = at; i > 0 && g_array_index(list, Candidate, i - 1).reach == reach; i--) {
        const GArray *other = g_array_index(list, Candidate, i - 1).elements;
        if (other->len == elements->len &&
            memcmp(other->data, elements->data, elements->len * sizeof(GraphElement)) == 0)
            return;
    }

    g_array_insert_vals(list, at, &(Candidate){ reach, g_array_copy(elements) }, 1);
    if (list->len > most)
        g_array_set_size(list, most);
}

static void candidate_clear(gpointer candidate)
{
    g_array_unref(((Candidate *)candidate)->elements);
}

static GArray *ranking_new(void)
{
    GArray *list = g_array_new(FALSE, FALSE, sizeof(Candidate));
    g_array_set_clear_func(list, candidate_clear);
    return list;
}

/* ---- exhaustive search ---- */

static GArray *all_spots(const CutSetSearch *search)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(GraphElement));
    const Graph *graph = search->graph;
    for (NodeId v = 0; v < graph->nodes; v++) {
        if (!search->links && !search->spared[v])
            g_array_append_vals(all, &(GraphElement){ v, NODE_NONE }, 1);
        for (uint32_t i = graph->first[v]; search->links && i < graph->first[v + 1]; i++)
            if (graph->links[i].to > v)
                g_array_append_vals(all, &(GraphElement){ v, graph->links[i].to }, 1);
    }
    return all;
}

static void try_all(Finder *finder, const GArray *all)
{
    uint32_t size = finder->search->size;
    g_autofree uint32_t *chosen = g_new(uint32_t, size);
    g_autoptr(GArray) elements = g_array_new(FALSE, FALSE, sizeof(GraphElement));
    for (uint32_t i = 0; i < size; i++)
        chosen[i] = i;

    do {
        g_array_set_size(elements, 0);
        for (uint32_t i = 0; i < size; i++)
            g_array_append_val(elements, g_array_index(all, GraphElement, chosen[i]));
        ranking_insert(finder->best, finder->most, elements, reach_without(finder, elements));
    } while (combination_next(chosen, size, all->len));
}

/* ---- minimum cuts ---- */

/* Builds a flow network by node splitting.  Node v becomes arc number v, from vertex v to vertex nodes + v.  Arc number
 * nodes + v leads to vertex v from the super-source, which is the last vertex.  The arcs of the links follow. */
static bool network_make(const Graph *graph, igraph_t *out)
{
    igraph_integer_t n = graph->nodes, at = 0;
    igraph_vector_int_t ends;
    if (igraph_vector_int_init(&ends, 2 * (2 * n + graph->first[n])) != IGRAPH_SUCCESS)
        return false;

    for (igraph_integer_t v = 0; v < n; v++) {
        VECTOR(ends)[at++] = v;
        VECTOR(ends)[at++] = n + v;
    }
    for (igraph_integer_t v = 0; v < n; v++) {
        VECTOR(ends)[at++] = 2 * n;
        VECTOR(ends)[at++] = v;
    }
    for (igraph_integer_t v = 0; v < n; v++)
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            VECTOR(ends)[at++] = n + v;
            VECTOR(ends)[at++] = graph->links[i].to;
        }

    g_assert(at == igraph_vector_int_size(&ends));
    bool made = igraph_create(out, &ends, 2 * n + 1, IGRAPH_DIRECTED) == IGRAPH_SUCCESS;
    igraph_vector_int_destroy(&ends);
    return made;
}

/* Adds the cut to the list, as spots. */
static void cut_add(Finder *finder, const igraph_t *network, const igraph_vector_int_t *arcs, GArray *cuts)
{
    igraph_integer_t n = finder->graph->nodes;
    g_autoptr(GArray) elements = g_array_new(FALSE, FALSE, sizeof(GraphElement));
    for (igraph_integer_t i = 0; i < igraph_vector_int_size(arcs); i++) {
        igraph_integer_t arc = VECTOR(*arcs)[i];
        if (arc >= n && arc < 2 * n)
            continue; /* these arcs have the capacity 0 */
        GraphElement element =
            arc < n ? (GraphElement){ (NodeId)arc, NODE_NONE }
                    : graph_element_link((NodeId)(IGRAPH_FROM(network, arc) - n), (NodeId)IGRAPH_TO(network, arc));
        g_array_append_val(elements, element);
    }

    g_array_sort(elements, graph_element_compare);
    if (elements->len)
        ranking_insert(cuts, MAX_CUTS, elements, reach_without(finder, elements));
}

/* Finds cuts between a source and 1, 2 or 4 random nodes.  The flow runs towards the source, because igraph returns
 * the minimum cut that is nearest to the end of the flow, and this one has the most nodes behind it. */
static bool cuts_find(Finder *finder, const igraph_t *network, igraph_real_t *capacities, GArray *cuts)
{
    const CutSetSearch *search = finder->search;
    uint32_t n = finder->graph->nodes, links = finder->graph->first[n];
    double uncuttable = search->size + 1.0;
    for (NodeId v = 0; v < n; v++)
        capacities[v] = search->links || search->spared[v] ? uncuttable : 1;
    for (uint32_t i = 0; i < links; i++)
        capacities[2 * (size_t)n + i] = search->links ? 1 : uncuttable;

    igraph_vector_t view = door_view(capacities, igraph_ecount(network));
    igraph_vector_int_t arcs;
    if (igraph_vector_int_init(&arcs, 0) != IGRAPH_SUCCESS)
        return false;

    Random random = random_stream(search->seed, "graph/weak-spots", 0);
    uint32_t draws = (uint32_t)CLAMP(CUT_WORK / ((double)n + links), MIN_CUTS, MAX_CUTS);
    bool ok = true;
    for (uint32_t d = 0; ok && d < draws; d++) {
        igraph_real_t value;
        memset(capacities + n, 0, n * sizeof *capacities);
        for (uint32_t t = 0; t < 1u << d % 3; t++)
            capacities[n + random_below(&random, n)] = uncuttable;

        ok = igraph_maxflow(network, &value, NULL, &arcs, NULL, NULL, 2 * (igraph_integer_t)n, source_at(finder, d / 3),
                            &view, NULL) == IGRAPH_SUCCESS;
        if (ok && value <= search->size)
            cut_add(finder, network, &arcs, cuts);
    }

    igraph_vector_int_destroy(&arcs);
    return ok;
}

/* ---- from cuts to sets of the right size ---- */

static void spot_add(GArray *elements, GraphElement element)
{
    for (guint i = 0; i < elements->len; i++)
        if (graph_element_compare(&g_array_index(elements, GraphElement, i), &element) == 0)
            return;
    g_array_append_val(elements, element);
}

static GArray *set_union(GArray *elements, const GArray *more)
{
    GArray *both = g_array_copy(elements);
    for (guint i = 0; i < more->len; i++)
        spot_add(both, g_array_index(more, GraphElement, i));
    return both;
}

/* Greedy step: returns the union with the cut that lowers the reach most per added spot; NULL if none fits or does. */
static GArray *with_best_cut(Finder *finder, GArray *elements, const GArray *cuts)
{
    GArray *best = NULL;
    double before = reach_without(finder, elements), most = 0;
    for (guint i = 0; i < cuts->len; i++) {
        g_autoptr(GArray) both = set_union(elements, g_array_index(cuts, Candidate, i).elements);
        if (both->len == elements->len || both->len > finder->search->size)
            continue;

        double harm = (before - reach_without(finder, both)) / (both->len - elements->len);
        if (harm <= most)
            continue;

        most = harm;
        g_clear_pointer(&best, g_array_unref);
        best = g_steal_pointer(&both);
    }
    return best;
}

/* Pads the set with reachable spots, in order of distance from the first source, and then with any others. */
static void pad_to_size(Finder *finder, GArray *elements, const GArray *all)
{
    const CutSetSearch *search = finder->search;
    const Graph *graph = finder->graph;
    (void)reach_without(finder, elements); /* leaves the search order of the first source in finder->queue */
    for (uint32_t at = 0; at < finder->queued && elements->len < search->size; at++) {
        NodeId v = finder->queue[at];
        if (!search->links && !search->spared[v])
            spot_add(elements, (GraphElement){ v, NODE_NONE });
        for (uint32_t i = graph->first[v]; search->links && i < graph->first[v + 1] && elements->len < search->size;
             i++)
            spot_add(elements, graph_element_link(v, graph->links[i].to));
    }

    for (guint i = 0; elements->len < search->size; i++)
        spot_add(elements, g_array_index(all, GraphElement, i));
    g_array_sort(elements, graph_element_compare);
}

static bool try_cuts(Finder *finder, const GArray *all, GError **error)
{
    igraph_t network;
    door_enter(finder->search->seed);
    if (!network_make(finder->graph, &network))
        return door_fail(error, "the graph cannot be converted");

    g_autofree igraph_real_t *capacities = g_new(igraph_real_t, igraph_ecount(&network));
    g_autoptr(GArray) cuts = ranking_new();
    bool found = cuts_find(finder, &network, capacities, cuts);
    igraph_destroy(&network);
    if (!found)
        return door_fail(error, "no cut was found");

    for (guint start = 0; start <= MIN(cuts->len, GREEDY_STARTS); start++) {
        GArray *elements = start ? g_array_copy(g_array_index(cuts, Candidate, start - 1).elements)
                                 : g_array_new(FALSE, FALSE, sizeof(GraphElement));
        for (GArray *more; (more = with_best_cut(finder, elements, cuts)); elements = more)
            g_array_unref(elements);

        pad_to_size(finder, elements, all);
        ranking_insert(finder->best, finder->most, elements, reach_without(finder, elements));
        g_array_unref(elements);
    }
    return true;
}

bool cut_sets_find(const CutSetSearch *search, uint32_t most, GArray *sets, GError **error)
{
    const Graph *graph = search->graph;
    g_autoptr(GArray) all = all_spots(search);
    if (all->len < search->size)
        return true;

    g_autoptr(GArray) best = ranking_new();
    g_autofree bool *failed = g_new0(bool, MAX(graph->nodes, graph->first[graph->nodes]));
    g_autofree uint32_t *visit = g_new0(uint32_t, graph->nodes), *queue = g_new(NodeId, graph->nodes);
    Finder finder = { .search = search,
                      .graph = graph,
                      .sources = MIN(search->source_count, MAX_SOURCES),
                      .failed = failed,
                      .visit = visit,
                      .queue = queue,
                      .best = best,
                      .most = most };
    for (NodeId v = 0; v < graph->nodes; v++)
        finder.counted += search->counts[v];

    double steps = ((double)graph->nodes + graph->first[graph->nodes] + search->size) * finder.sources;
    if (combination_count(all->len, search->size) * steps <= EXHAUSTIVE_WORK)
        try_all(&finder, all);
    else if (!try_cuts(&finder, all, error))
        return false;

    for (guint i = 0; i < best->len; i++)
        g_array_append_vals(sets, g_array_index(best, Candidate, i).elements->data, search->size);
    return true;
}
