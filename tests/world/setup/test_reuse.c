/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A run that uses the set-up of earlier runs gives the same rows as a run that builds everything itself. */
#include "run_text.h"
#include "world/setup/reuse.h"
#include "world/world_private.h"

#define LOAD "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 2\n"
#define MESH "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 40\n"
#define UNIFORM "[network]\nlatency = uniform(10 ms, 100 ms)\n"
#define ROUTERS "[network]\nlatency = barabasi-albert(60, 2, uniform(1 ms, 4 ms))\n"
#define NEAREST "[overlay]\nkind = k-out\ndegree = 4\nnearest = 2\nnodes = 40\n"
#define TWO "[variant a]\n[variant b]\n"

/* `reused` is for two replications of all variants and points. */
typedef struct {
    const char *name, *text;
    ReuseCounts reused;
} Case;

static const Case cases[] = {
    { "loss", UNIFORM MESH LOAD "[sweep]\nnetwork.loss = 0 %, 5 %, 10 %\n", { 4, 4, 4 } },
    { "degree", UNIFORM MESH LOAD "[sweep]\noverlay.degree = 4, 6\n", { 0, 2, 0 } },
    { "nodes", UNIFORM MESH LOAD "[sweep]\noverlay.nodes = 40, 42\n", { 0, 0, 0 } },
    { "latency", UNIFORM MESH LOAD TWO "network.latency = uniform(10 ms, 90 ms)\n", { 2, 0, 0 } },
    { "asymmetric", UNIFORM MESH LOAD TWO "network.asymmetric = yes\n", { 2, 0, 0 } },
    { "access", UNIFORM MESH LOAD "[sweep]\nnetwork.access = 0 ms, 1 ms, 2 ms\n", { 4, 4, 0 } },
    { "long", "[scenario]\ndrain = 10 s\n[network]\nlatency = uniform(1 s, 9 s)\n" MESH LOAD TWO, { 2, 2, 0 } },
    { "override",
      UNIFORM "[overlay]\nkind = ring\nnodes = 40\n" LOAD "[link 0-1]\nlatency = 1 ms\n"
              "[sweep]\nlink.0-1.latency = 1 ms, 2 ms\n",
      { 2, 2, 0 } },
    { "overlay-seed", UNIFORM MESH "seed = 3\n" LOAD, { 1, 0, 0 } },
    { "network-seed", UNIFORM "seed = 3\n" MESH LOAD, { 0, 1, 0 } },
    { "routers", ROUTERS MESH LOAD TWO, { 2, 2, 2 } },
    { "placement", ROUTERS MESH LOAD TWO "network.placement = distinct\n", { 2, 0, 0 } },
    /* An overlay that is built by latency is used again only if all latencies are the same. */
    { "nearest", UNIFORM NEAREST LOAD TWO, { 2, 2, 2 } },
    { "nearest-latency", UNIFORM NEAREST LOAD TWO "network.latency = uniform(10 ms, 90 ms)\n", { 0, 0, 0 } },
    { "nearest-access", UNIFORM NEAREST LOAD TWO "network.access = uniform(0 ms, 90 ms)\n", { 0, 2, 0 } },
    { "nearest-network-seed", UNIFORM "seed = 3\n" NEAREST LOAD, { 0, 1, 0 } },
    /* The mesh, the tree and the latencies of both are used again.  With other latencies, only the mesh is. */
    { "tree", UNIFORM "[overlay]\nkind = minimum-spanning-tree\ndegree = 4\nnodes = 40\n" LOAD TWO, { 4, 2, 4 } },
    { "other-tree",
      UNIFORM "[overlay]\nkind = minimum-spanning-tree\ndegree = 4\nnodes = 40\n" LOAD TWO
              "network.access = uniform(0 ms, 90 ms)\n",
      { 2, 2, 0 } },
};

static const Recording everything = { .overlay = true, .deliveries = DELIVERIES_ALL, .series = true };

static char *rows_of(const Scenario *scenario, uint64_t seed)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(RunResult) result = world_run(scenario, seed, &everything, &error);
    g_assert_no_error(error);
    g_assert_cmpuint(result->deliveries->len, >, 0);
    return result_rows(result);
}

static char *all_rows(const Plan *plan)
{
    GString *all = g_string_new(NULL);
    for (uint64_t seed = 1; seed <= 2; seed++)
        for (uint64_t i = 0; i < (uint64_t)plan->variant_count * plan->point_count; i++) {
            g_autofree char *rows = rows_of(plan->scenarios[i], seed);
            g_string_append(all, rows);
        }
    return g_string_free(all, FALSE);
}

static void equal_rows(gconstpointer data)
{
    const Case *c = data;
    g_autoptr(Plan) plan = plan_text(c->text);
    g_autofree char *alone = all_rows(plan);
    reuse_begin();
    g_autofree char *shared = all_rows(plan);
    ReuseCounts reused = reuse_counts();
    reuse_end();
    g_assert_true(strcmp(alone, shared) == 0);
    g_assert_cmpuint(reused.overlays, ==, c->reused.overlays);
    g_assert_cmpuint(reused.networks, ==, c->reused.networks);
    g_assert_cmpuint(reused.latencies, ==, c->reused.latencies);
}

/* A World keeps its network while runs with the same and with another seed come and go. */
static void several_worlds(void)
{
    g_autoptr(Plan) plan = plan_text(ROUTERS MESH LOAD);
    g_autofree char *alone = all_rows(plan);
    g_autoptr(RunResult) result = result_new();
    reuse_begin();
    World world = world_prepared(plan->scenarios[0], 1, &everything);
    world.result = result;
    g_assert_true(world_set_up(&world, NULL));
    g_autofree char *shared = all_rows(plan);
    g_assert_true(strcmp(alone, shared) == 0);
    g_assert_cmpuint(reuse_counts().networks, ==, 1);
    for (uint32_t i = 0; i < graph_degree(world.graph, 0); i++)
        g_assert_cmpint(world_latency(&world, 0, world.graph->links[i].to), ==, graph_latency(world.graph, i));
    world_clear(&world, false);
    reuse_end();
}

/* The caches hold 32 items.  On the way back through 40 settings, the last 32 are reused and 8 are built again. */
static void eviction(void)
{
    enum { SETTINGS = 40, KEPT = 32 };
    g_autoptr(GString) text = g_string_new(UNIFORM "[overlay]\nkind = kary-tree\nnodes = 50\n" LOAD);
    for (int i = 0; i < SETTINGS; i++)
        g_string_append_printf(text, "[variant v%d]\noverlay.arity = %d\n", i, i + 2);
    g_autoptr(Plan) plan = plan_text(text->str);

    g_autoptr(GPtrArray) alone = g_ptr_array_new_with_free_func(g_free);
    for (int i = 0; i < SETTINGS; i++)
        g_ptr_array_add(alone, rows_of(plan->scenarios[i], 1));

    reuse_begin();
    for (int step = 0; step < 2 * SETTINGS; step++) {
        int i = MIN(step, 2 * SETTINGS - 1 - step);
        g_autofree char *shared = rows_of(plan->scenarios[i], 1);
        g_assert_true(strcmp(alone->pdata[i], shared) == 0);
    }

    g_assert_cmpuint(reuse_counts().overlays, ==, KEPT);
    g_assert_cmpuint(reuse_counts().latencies, ==, KEPT);
    reuse_end();
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *path = g_strdup_printf("/reuse/%s", cases[i].name);
        g_test_add_data_func(path, &cases[i], equal_rows);
    }
    g_test_add_func("/reuse/several-worlds", several_worlds);
    g_test_add_func("/reuse/eviction", eviction);
    return g_test_run();
}
