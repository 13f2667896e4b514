/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Narada: membership, routes, repair and optimisation of the mesh. */
#include <igraph.h>

#include "../run_text.h"
#include "fixture.h"

#undef ADD
#define ADD(name) g_test_add_func("/narada/" #name, name)

/* Next hops of all nodes at the end of the run: hops[at * nodes + to]. */
static struct { uint32_t nodes; NodeId *hops; bool *up; } seen;

static void record_start(Node *self) { seen.up[node_id(self)] = true; }

static void record_stop(Node *self)
{
    NodeId at = node_id(self);
    seen.up[at] = false;
    for (NodeId to = 0; to < seen.nodes; to++) seen.hops[at * seen.nodes + to] = node_next_hop(self, at, to);
}

static void pass(Node *self, const Message *publication) { (void)self, (void)publication; }
static void pass_from(Node *self, NodeId from, const Message *message) { (void)self, (void)from, (void)message; }

static const Protocol watch = {
    .variant = { .name = "watch" }, .paths = true, .start = record_start, .stop = record_stop, .publish = pass,
        .receive = pass_from,
};

/* A scenario with short periods; the arguments add to its sections. */
static char *quick(uint32_t nodes, const char *scenario, const char *keys, const char *extra)
{
    return g_strdup_printf(
        "[scenario]\nsettle = 0 s\nties = by-number\n"
        "%s\n[network]\nlatency = euclidean(60 ms)\n[overlay]\nkind = narada\nnodes = %u\nrefresh = 2 s\n"
        "timeout = 8 s\n"
        "repair = 1 s\nrepair-most = 6 s\nping = 1 s\nneighbor-timeout = 3 s\nimprove = 2 s\nhold = 100 ms\n"
        "patience = 500 ms\n%s\n"
        "[protocol]\nkind = reverse-path\n%s\n", scenario, nodes, keys, extra);
}

/* Runs the same scenario with the protocol above, which records the next hops. */
static RunResult *watched(uint32_t nodes, const char *scenario, const char *keys, const char *extra)
{
    g_autofree char *text = quick(nodes, scenario, keys, extra);
    g_autoptr(Plan) plan = plan_text(text);
    Scenario *run = (Scenario *)plan->scenarios[0];
    const Variant *kept = run->protocol.variant;
    run->protocol.variant = &watch.variant;
    g_free(seen.hops);
    g_free(seen.up);
    seen.nodes = nodes;
    seen.hops = g_new(NodeId, (size_t)nodes * nodes);
    seen.up = g_new0(bool, nodes);
    memset(seen.hops, 0xff, (size_t)nodes * nodes * sizeof *seen.hops);
    RunResult *result = run_plan(plan, 0, true);
    run->protocol.variant = kept;
    return result;
}

/* The mesh at the end of the run, with latencies in ms. */
static void mesh_of(const RunResult *result, igraph_t *mesh, igraph_vector_t *latencies)
{
    igraph_vector_int_t ends;
    g_assert_cmpint(igraph_vector_int_init(&ends, 0), ==, IGRAPH_SUCCESS);
    g_assert_cmpint(igraph_vector_init(latencies, 0), ==, IGRAPH_SUCCESS);
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *row = &g_array_index(result->links, LinkRow, i);
        igraph_vector_int_push_back(&ends, row->a);
        igraph_vector_int_push_back(&ends, row->b);
        igraph_vector_push_back(latencies, row->latency_ms);
    }
    g_assert_cmpint(igraph_create(mesh, &ends, seen.nodes, false), ==, IGRAPH_SUCCESS);
    igraph_vector_int_destroy(&ends);
}

/* Latency in ms of the route from `at` to `to` along the recorded next hops. */
static double walk(const igraph_t *mesh, const igraph_vector_t *latencies, NodeId at, NodeId to)
{
    double cost = 0;
    for (uint32_t hops = 0; at != to; hops++) {
        NodeId next = seen.hops[at * seen.nodes + to];
        igraph_integer_t link;
        g_assert_cmpuint(hops, <, seen.nodes);
        g_assert_cmpuint(next, !=, NODE_NONE);
        g_assert_cmpint(igraph_get_eid(mesh, &link, at, next, false, true), ==, IGRAPH_SUCCESS);
        cost += VECTOR(*latencies)[link];
        at = next;
    }
    return cost;
}

/* Asserts that the routes between all nodes in `has` (NULL: all nodes) are shortest paths. */
static void assert_shortest_routes(const RunResult *result, const bool *has)
{
    igraph_t mesh;
    igraph_vector_t latencies;
    igraph_matrix_t distances;
    mesh_of(result, &mesh, &latencies);
    g_assert_cmpint(igraph_matrix_init(&distances, 0, 0), ==, IGRAPH_SUCCESS);
    g_assert_cmpint(igraph_distances_dijkstra(&mesh, &distances, igraph_vss_all(), igraph_vss_all(), &latencies,
                                              IGRAPH_ALL), ==,
                    IGRAPH_SUCCESS);
    for (NodeId a = 0; a < seen.nodes; a++)
        for (NodeId b = 0; b < seen.nodes; b++) {
            if (a == b || (has && (!has[a] || !has[b]))) continue;
            g_assert_cmpfloat_with_epsilon(walk(&mesh, &latencies, a, b), MATRIX(distances, a, b), 1e-9);
        }
    igraph_matrix_destroy(&distances);
    igraph_vector_destroy(&latencies);
    igraph_destroy(&mesh);
}

/* True for the nodes that are up at the end of the run. */
static bool *up_at_the_end(const RunResult *result)
{
    bool *up = g_new(bool, result->nodes->len);
    for (guint i = 0; i < result->nodes->len; i++) up[i] = true;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        if (row->node < result->nodes->len)
            up[row->node] = strcmp(row->kind, "down") != 0 && strcmp(row->kind, "absent") != 0;
    }
    return up;
}

#define QUIET "add = 100 %\ndrop = 0 %\n"

static void defaults_are_those_of_the_paper(void)
{
    static const struct { const char *name, *value; } rows[] = { { "min-degree", "3" }, { "max-degree", "6" },
                                                                 { "refresh", "30 s" } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        g_assert_cmpstr(params_find(kind_of("narada")->variant.params, rows[i].name)->fallback, ==, rows[i].value);
}

static void routes_on_a_stable_mesh_are_shortest_paths(void)
{
    static const char *const joins[] = { "join = 0 s\n", "join = uniform(0 s, 40 s)\n" };
    for (size_t i = 0; i < G_N_ELEMENTS(joins); i++) {
        g_autofree char *keys = g_strconcat(joins[i], QUIET, NULL);
        g_autoptr(RunResult) result = watched(100, "duration = 100 s", keys, "");
        assert_shortest_routes(result, NULL);
        g_assert_cmpfloat(metric_value(result, "overlay_components"), ==, 1);
    }
}

static void links_are_symmetric_and_degrees_limited(void)
{
    g_autoptr(RunResult) result = watched(150, "duration = 200 s", "join = uniform(0 s, 40 s)", "");
    uint64_t within = 0, sum = 0;
    for (guint i = 0; i < result->histograms->len; i++) {
        const HistogramRow *row = &g_array_index(result->histograms, HistogramRow, i);
        if (strcmp(row->name, "degree") != 0) continue;
        sum += row->low * row->count;
        if (row->low >= 2 && row->low <= 8) within += row->count;
    }
    g_assert_cmpuint(sum, ==, 2 * result->links->len);
    g_assert_cmpuint(within, >=, 145);
}

static void routes_avoid_crashed_nodes(void)
{
    g_autoptr(RunResult) result = watched(100, "duration = 120 s", QUIET,
                                          "[failure f]\nkind = crash\nat = 60 s\nfraction = 30 %\n");
    g_autofree bool *up = up_at_the_end(result);
    assert_shortest_routes(result, up);
    for (NodeId a = 0; a < seen.nodes; a++)
        for (NodeId b = 0; up[a] && b < seen.nodes; b++)
            if (!up[b]) g_assert_cmpuint(seen.hops[a * seen.nodes + b], ==, NODE_NONE);
}

static void restarted_nodes_get_routes_again(void)
{
    g_autoptr(RunResult) result = watched(100, "duration = 150 s", QUIET,
        "[failure f]\nkind = crash\nat = 60 s\nfraction = 40 %\nrecover-after = uniform(200 ms, 30 s)\n");
    assert_shortest_routes(result, NULL);
}

/* Mean delivery ratio of three runs with churn. */
static double share_delivered(const char *keys, const char *graceful)
{
    double sum = 0;
    g_autofree char *extra = g_strdup_printf(
        "[workload w]\nkind = publish\npublications = 200\nstart = 60 s\ninterval = 200 ms\n"
        "[failure f]\nkind = churn\nsession = exponential(2 min)\ndowntime = exponential(20 s)\nspare = source\n"
        "graceful = %s\n", graceful);
    g_autofree char *text = quick(60, "duration = 110 s", keys, extra);
    for (uint32_t r = 0; r < 3; r++) {
        g_autoptr(RunResult) result = run_text(text, r);
        sum += metric_value(result, "delivery_ratio");
    }
    return sum / 3;
}

static void graceful_leaves_lose_less_than_crashes(void)
{
    double crashed = share_delivered("", "0"), left = share_delivered("", "100 %");
    g_test_message("crashed %g, left %g", crashed, left);
    g_assert_cmpfloat(crashed, >, 0.9);
    g_assert_cmpfloat(left, >, 0.99);
    g_assert_cmpfloat(left, >, crashed + 0.02);
}

static void a_detector_reduces_losses(void)
{
    double slow = share_delivered("", "0"), fast = share_delivered("detector = heartbeat\ndetector-period = 200 ms",
                                                                   "0");
    g_test_message("%g, with a detector %g", slow, fast);
    g_assert_cmpfloat(fast, >, slow + 0.01);
}

static void the_mesh_merges_after_a_partition(void)
{
    static const char extra[] =
        "[failure f]\nkind = partition\ngroups = 2\nat = 60 s\nuntil = %d s\n"
        "[workload w]\nkind = publish\nsource = 0..9\npublications = 20\nstart = 150 s\ninterval = 200 ms\n";
    static const int ends[] = { 62, 72, 110 };              /* too short to detect; some members declared dead; all
                                                             * on the other side declared dead */
    for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) {
        g_autofree char *sections = g_strdup_printf(extra, ends[i]),
            *text = quick(60, "duration = 160 s", QUIET, sections);
        g_autoptr(RunResult) ways = watched(60, "duration = 160 s", QUIET, sections), news = run_text(text, 0);
        assert_shortest_routes(ways, NULL);
        g_assert_cmpfloat(metric_value(news, "delivery_ratio"), ==, 1);
    }
}

static void a_stable_mesh_has_no_losses_or_duplicates(void)
{
    g_autofree char *text = quick(150, "duration = 120 s\nwarmup = 80 s", "join = uniform(0 s, 30 s)\n" QUIET,
        "[workload w]\nkind = publish\nsource = 0..149\npublications = 300\nstart = 80 s\ninterval = 100 ms\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 300 * 149);
}

/* While links and routes still change. */
static void announced_routes_lose_less_than_known_ones(void)
{
    double share[2];
    for (int told = 0; told < 2; told++) {
        g_autofree char *text = quick(100, "duration = 60 s", told ? "ways = told" : "ways = known",
            "[workload w]\nkind = publish\npublications = 300\nstart = 10 s\ninterval = 100 ms\n");
        g_autoptr(RunResult) result = run_text(text, 0);
        share[told] = metric_value(result, "delivery_ratio");
    }
    g_test_message("known %g, told %g", share[0], share[1]);
    g_assert_cmpfloat(share[1], >, 0.999);
    g_assert_cmpfloat(1 - share[0], >, 4 * (1 - share[1]));
}

static double metric_of(uint32_t nodes, const char *keys, const char *name)
{
    g_autofree char *text = quick(nodes, "duration = 100 s\nwarmup = 60 s", keys,
        "[workload w]\nkind = publish\nsource = 0..15\npublications = 16\nstart = 90 s\ninterval = 100 ms\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    return metric_value(result, name);
}

static void control_traffic_grows_with_the_group(void)
{
    double of_40 = metric_of(40, QUIET, "control_bytes_per_node_s"),
        of_160 = metric_of(160, QUIET, "control_bytes_per_node_s");
    g_test_message("%g and %g B/s a node", of_40, of_160);
    g_assert_cmpfloat(of_160 / of_40, >, 3);
    g_assert_cmpfloat(of_160 / of_40, <, 6);
}

static void optimisation_reduces_the_stretch(void)
{
    double improved = metric_of(150, "", "stretch_mean"), as_joined = metric_of(150, QUIET, "stretch_mean");
    g_test_message("stretch %g, %g without improvement", improved, as_joined);
    g_assert_cmpfloat(improved, <, 0.8 * as_joined);
}

static void impossible_keys_are_refused(void)
{
    static const struct { uint32_t nodes; const char *keys, *told; } rows[] = {
        { 10, "min-degree=7", "test.ini:2: [overlay] min-degree: 7 is more than 'max-degree' (6); use at most "
                              "'max-degree'" },
        { 10, "neighbor-timeout=1s", "test.ini:2: [overlay] neighbor-timeout: 1 s must be longer than 'ping', which is "
                                     "1 s by default; otherwise every neighbor would be declared failed.  Set a shorter "
                                     "'ping' or a longer 'neighbor-timeout'" },
        { 10, "timeout=30s", "test.ini:2: [overlay] timeout: 30 s must be longer than 'refresh', which is 30 s by "
                             "default; otherwise all members would seem unreachable.  Set a shorter 'refresh' or a "
                             "longer 'timeout'" },
        { 4096, "", "" },
        { 4097, "nodes=4097", "test.ini:2: [overlay] nodes: 4097 nodes are too many, because each node stores a route "
                              "to all others; use at most 4096" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree void *config = NULL;
        g_autofree char *told = configure(kind_of("narada"), rows[i].nodes, rows[i].keys, &config);
        g_assert_cmpstr(told, ==, rows[i].told);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(defaults_are_those_of_the_paper);
    ADD(routes_on_a_stable_mesh_are_shortest_paths);
    ADD(links_are_symmetric_and_degrees_limited);
    ADD(routes_avoid_crashed_nodes);
    ADD(restarted_nodes_get_routes_again);
    ADD(graceful_leaves_lose_less_than_crashes);
    ADD(a_detector_reduces_losses);
    ADD(the_mesh_merges_after_a_partition);
    ADD(a_stable_mesh_has_no_losses_or_duplicates);
    ADD(announced_routes_lose_less_than_known_ones);
    ADD(control_traffic_grows_with_the_group);
    ADD(optimisation_reduces_the_stretch);
    ADD(impossible_keys_are_refused);
    return g_test_run();
}
