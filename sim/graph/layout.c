/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/layout.h"

#include <gsl/gsl_blas.h>
#include <gsl/gsl_eigen.h>
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "core/random.h"
#include "graph/door.h"
#include "graph/places.h"
#include "graph/tree.h"

enum {
    LEVELS_MOST = 2000,         /* the recursive tree layout of igraph needs too much stack for more levels */
    SMALL = 400, LARGE = 2000,
    PIVOTS = 30,
    ROUNDS = 500, ROUNDS_LARGE = 30,
};

G_DEFINE_AUTOPTR_CLEANUP_FUNC(gsl_matrix, gsl_matrix_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(gsl_vector, gsl_vector_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(gsl_eigen_symmv_workspace, gsl_eigen_symmv_free)

/* Returns the number of levels of a tree with root 0; 0 if the graph is not a tree. */
static uint32_t tree_levels(const Graph *graph)
{
    if (graph_links(graph) + 1 != graph->nodes) return 0;
    g_autofree uint32_t *hops = g_new(uint32_t, graph->nodes);
    g_autofree NodeId *queue = g_new(NodeId, graph->nodes);
    uint32_t reached = graph_hops(graph, 0, hops, queue);
    return reached == graph->nodes ? hops[queue[reached - 1]] + 1 : 0;
}

static igraph_error_t place_tree(const igraph_t *graph, igraph_matrix_t *places)
{
    igraph_vector_int_t root;
    igraph_error_t done = igraph_vector_int_init(&root, 1);     /* the list of roots contains only node 0 */
    if (done != IGRAPH_SUCCESS) return done;
    done = igraph_layout_reingold_tilford(graph, places, IGRAPH_ALL, &root, NULL);
    igraph_vector_int_destroy(&root);
    return done;
}

/* Returns the squared hops from PIVOTS nodes that are far apart (rows) to all nodes (columns).  Sets reached[v] for the
 * nodes that are connected to the node with the most neighbors; the others get the distance 0. */
static gsl_matrix *pivot_distances(const Graph *graph, bool *reached)
{
    uint32_t nodes = graph->nodes;
    g_autofree uint32_t *hops = g_new(uint32_t, nodes), *nearest = g_new(uint32_t, nodes);
    g_autofree NodeId *queue = g_new(NodeId, nodes);
    gsl_matrix *squares = gsl_matrix_calloc(PIVOTS, nodes);
    memset(nearest, 0xff, nodes * sizeof *nearest);
    NodeId pivot = 0;
    for (NodeId v = 0; v < nodes; v++)
        if (graph_degree(graph, v) > graph_degree(graph, pivot)) pivot = v;
    for (size_t p = 0; p < PIVOTS; p++) {
        for (uint32_t i = 0, count = graph_hops(graph, pivot, hops, queue); i < count; i++) {
            NodeId v = queue[i];
            gsl_matrix_set(squares, p, v, (double)hops[v] * hops[v]);
            reached[v] = true;
            nearest[v] = MIN(nearest[v], hops[v]);
            if (nearest[v] > nearest[pivot]) pivot = v;
        }
    }
    return squares;
}

/* Subtracts the mean of each row, and then of each column. */
static void center(gsl_matrix *matrix, const bool *counts)
{
    for (size_t p = 0; p < PIVOTS; p++) {
        double *row = gsl_matrix_ptr(matrix, p, 0), sum = 0, count = 0;
        for (size_t v = 0; v < matrix->size2; v++) sum += row[v], count += counts[v];
        for (size_t v = 0; v < matrix->size2; v++) row[v] -= counts[v] * sum / count;
    }
    for (size_t v = 0; v < matrix->size2; v++) {
        gsl_vector_view column = gsl_matrix_column(matrix, v);
        gsl_vector_add_constant(&column.vector, -gsl_vector_sum(&column.vector) / PIVOTS);
    }
}

/* Unfolds the graph so that distances in the plane are close to the numbers of hops (U. Brandes, C. Pich, "Eigensolver
 * methods for progressive multidimensional scaling of large data", 2006). */
static void unfold(const Graph *graph, uint64_t seed, igraph_matrix_t *places)
{
    g_autofree bool *reached = g_new0(bool, graph->nodes);
    g_autoptr(gsl_matrix) distances = pivot_distances(graph, reached);
    g_autoptr(gsl_matrix) product = gsl_matrix_alloc(PIVOTS, PIVOTS), axes = gsl_matrix_alloc(PIVOTS, PIVOTS);
    g_autoptr(gsl_vector) values = gsl_vector_alloc(PIVOTS), along = gsl_vector_alloc(graph->nodes);
    g_autoptr(gsl_eigen_symmv_workspace) work = gsl_eigen_symmv_alloc(PIVOTS);
    center(distances, reached);
    gsl_blas_dgemm(CblasNoTrans, CblasTrans, 1, distances, distances, 0, product);
    gsl_eigen_symmv(product, values, axes, work);
    gsl_eigen_symmv_sort(values, axes, GSL_EIGEN_SORT_VAL_DESC);
    Random random = random_stream(seed, "layout", 0);
    for (int axis = 0; axis < 2; axis++) {
        gsl_vector_view direction = gsl_matrix_column(axes, (size_t)axis);
        gsl_blas_dgemv(CblasTrans, 1, distances, &direction.vector, 0, along);
        double most = fmax(1e-9, fmax(gsl_vector_max(along), -gsl_vector_min(along)));
        for (NodeId v = 0; v < graph->nodes; v++) {
            double noise = 2 * random_unit(&random) - 1;            /* separates nodes with equal distances */
            double share = reached[v] ? gsl_vector_get(along, v) / most + noise / 100 : noise;
            MATRIX(*places, v, axis) = share * sqrt(graph->nodes);
        }
    }
}

/* A round of forces between all pairs costs nodes^2.  So larger graphs are unfolded first and get fewer rounds, and in
 * the largest only near nodes repel each other. */
static igraph_error_t place(const Graph *graph, const igraph_t *copy, uint32_t levels, uint64_t seed,
                            igraph_matrix_t *places)
{
    double nodes = graph->nodes;
    if (levels > 0 && levels <= LEVELS_MOST) return place_tree(copy, places);
    bool small = nodes <= SMALL, large = nodes > LARGE;
    igraph_error_t done = small ? IGRAPH_SUCCESS : igraph_matrix_resize(places, graph->nodes, 2);
    if (done != IGRAPH_SUCCESS) return done;
    if (!small) unfold(graph, seed, places);
    double rounds = small ? ROUNDS : large ? ROUNDS_LARGE : ROUNDS * pow(SMALL / nodes, 1.5);
    return igraph_layout_fruchterman_reingold(copy, places, !small, (igraph_integer_t)rounds,
                                              sqrt(nodes) / (small ? 1 : large ? 40 : 4),
                                              large ? IGRAPH_LAYOUT_GRID : IGRAPH_LAYOUT_NOGRID,
                                              NULL, NULL, NULL, NULL, NULL);
}

/* Increases the distance between the levels of a wide tree; the root stays at the top. */
static void stretch_tree(uint32_t nodes, uint32_t levels, const double *x, double *y)
{
    double left = x[0], right = x[0];
    for (uint32_t v = 0; v < nodes; v++) left = fmin(left, x[v]), right = fmax(right, x[v]);
    double step = levels > 1 ? fmax(1, 0.7 * (right - left) / (levels - 1)) : 1;
    for (uint32_t v = 0; v < nodes; v++) y[v] *= -step;
}

bool graph_layout(const Graph *graph, uint64_t seed, double *x, double *y, GError **error)
{
    if (graph->nodes > LAYOUT_NODES_MOST)
        return error_set(error, SIM_ERROR_TOPOLOGY, "%u nodes are too many for a drawing; use at most %d", graph->nodes,
                         LAYOUT_NODES_MOST);
    if (!graph->nodes) return true;
    igraph_t copy;
    igraph_matrix_t places;
    uint32_t levels = tree_levels(graph);
    door_enter(seed);
    if (!door_to_igraph(graph, &copy, error)) return false;
    bool placed = igraph_matrix_init(&places, 0, 0) == IGRAPH_SUCCESS;
    if (placed) {
        placed = place(graph, &copy, levels, seed, &places) == IGRAPH_SUCCESS;
        for (uint32_t v = 0; placed && v < graph->nodes; v++) {
            x[v] = MATRIX(places, v, 0);
            y[v] = MATRIX(places, v, 1);
        }
        if (placed && levels) stretch_tree(graph->nodes, levels, x, y);
        igraph_matrix_destroy(&places);
    }
    igraph_destroy(&copy);
    return placed || door_fail(error, "the graph cannot be drawn");
}

static bool is_placed(const Topology *topology, NodeId v)
{
    return isfinite(topology->x[v]) && isfinite(topology->y[v]);
}

bool topology_layout(Topology *topology, uint64_t seed, GError **error)
{
    double mean_x = 0, mean_y = 0, placed = 0;
    places_fill(topology);
    for (NodeId v = 0; topology->x && v < topology->nodes; v++)
        if (is_placed(topology, v)) mean_x += topology->x[v], mean_y += topology->y[v], placed++;
    for (NodeId v = 0; placed && v < topology->nodes; v++)         /* put nodes without coordinates into the middle */
        if (!is_placed(topology, v)) topology->x[v] = mean_x / placed, topology->y[v] = mean_y / placed;
    if (placed) return true;
    g_autofree double *x = g_new(double, topology->nodes), *y = g_new(double, topology->nodes);
    if (topology->graph && !graph_layout(topology->graph, seed, x, y, error)) return false;
    for (NodeId v = 0; !topology->graph && v < topology->nodes; v++) {
        x[v] = sin(2 * G_PI * v / topology->nodes);
        y[v] = cos(2 * G_PI * v / topology->nodes);
    }
    g_free(topology->x);
    g_free(topology->y);
    topology->x = g_steal_pointer(&x);
    topology->y = g_steal_pointer(&y);
    return true;
}
