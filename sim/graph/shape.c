/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/shape.h"

#include "core/random.h"
#include "graph/analyse.h"
#include "graph/door.h"
#include "graph/edges.h"

static Graph *undirected(const Graph *views)
{
    Edges edges = { 0 };
    for (NodeId v = 0; v < views->nodes; v++)
        for (uint32_t i = views->first[v]; i < views->first[v + 1]; i++)
            edges_add(&edges, v, views->links[i].to);
    return edges_graph(&edges, views->nodes);
}

bool shape_clustering(const Graph *views, double *clustering, GError **error)
{
    g_autoptr(Graph) graph = undirected(views);
    igraph_t copy;
    door_enter(0);
    if (!door_to_igraph(graph, &copy, error))
        return false;
    igraph_error_t status = igraph_transitivity_avglocal_undirected(&copy, clustering, IGRAPH_TRANSITIVITY_ZERO);
    igraph_destroy(&copy);
    return status == IGRAPH_SUCCESS || door_fail(error, "the clustering cannot be computed");
}

/* Stratified sampling: draws one source from each of `count` ranges of node numbers.  In rings, chains and trees, nodes
 * with close numbers have similar distances, so the variance is much lower than with a simple random sample. */
double shape_path_length(const Graph *views, uint64_t seed, uint32_t draw)
{
    NodeId sources[SHAPE_SOURCES];
    Random random = random_stream(seed, "graph/shape", draw);
    uint32_t count = MIN(views->nodes, SHAPE_SOURCES);
    uint64_t offset = count ? random_below(&random, views->nodes) : 0;
    for (uint64_t i = 0; i < count; i++) {
        uint64_t first = i * views->nodes / count, end = (i + 1) * views->nodes / count;
        sources[i] = (NodeId)((offset + first + random_below(&random, end - first)) % views->nodes);
    }
    return graph_mean_distance(views, sources, count);
}
