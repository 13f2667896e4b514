/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How nodes get their sites, overlays by site, and the errors of these keys. */
#include "fail.h"
#include "run_text.h"

#define MATRIX "network.latency=matrix(tests/world/features/sites/cases/offices.csv, ms, one-way, diagonal = use);"
#define TWO_SETS "nodes.a.members=0..9;nodes.b.members=30..49;network.sites=nodes(b), nodes(a);"
#define TREE "overlay.kind=kary-tree;overlay.arity=2;"
#define MESH "overlay.kind=random-regular;overlay.degree="

/* A flood of one byte from the centre of a star, changed by settings that are separated by semicolons. */
static Plan *plan_of(const char *settings, GError **error)
{
    static const char text[] =
        "[network]\nlatency = uniform(10 ms, 30 ms)\nsites = 4\n[overlay]\nkind = star\nnodes = 64\n"
        "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\nsize = 1 B\n";
    g_auto(GStrv) list = g_strsplit(settings, ";", -1);
    g_test_message("%s", settings);
    return plan_parse(text, strlen(text), "sites.ini", (const char *const *)list, error);
}

static RunResult *run_of(const char *settings)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_of(settings, &error);
    g_assert_no_error(error);
    return run_plan(plan, 0, true);
}

static void assert_metric(const char *settings, const char *metric, double expected)
{
    g_autoptr(RunResult) result = run_of(settings);
    g_assert_cmpfloat_with_epsilon(metric_value(result, metric), expected, 1e-9);
}

static const char *site_in(const RunResult *result, NodeId node)
{
    return g_array_index(result->sites, SiteRow, node).site;
}

static void nodes_of_a_site_share_a_place(void)
{
    g_autoptr(RunResult) result = run_of("network.access=1 ms");
    const LinkRow *links = (const void *)result->links->data; /* links[v - 1] leads to node v */
    g_assert_cmpfloat(links[0].latency_ms, ==, 2);
    for (NodeId v = 2; v < 64; v++)
        g_assert_cmpint(links[v - 1].latency_ms == links[v - 2].latency_ms, ==, v % 16 != 0);

    assert_metric(MATRIX "network.placement=in-order;overlay.nodes=32", "latency_mean_ms",
                  (7 * 0.5 + 8 * (13 + 17 + 20)) / 31);
}

static void places_as_sites_keep_the_latencies(void)
{
    g_autoptr(RunResult) without = run_of(MATRIX "network.sites=off");
    g_assert_null(metric_row(without, "site_bytes"));

    double remote = 0;
    for (guint i = 0; i < without->links->len; i++)
        remote += g_array_index(without->links, LinkRow, i).latency_ms > 1;

    assert_metric(MATRIX "network.sites=places", "latency_mean_ms", metric_value(without, "latency_mean_ms"));
    assert_metric(MATRIX "network.sites=places", "site_bytes", remote);
    assert_metric(MATRIX "nodes.a.members=place(hq);network.sites=nodes(a), nodes(others)", "latency_mean_ms",
                  metric_value(without, "latency_mean_ms"));
}

static void sets_are_sites(void)
{
    assert_metric(TWO_SETS "network.access=1 ms", "site_bytes[nodes.a]", 54);
    assert_metric(TWO_SETS "network.access=1 ms", "site_bytes[nodes.b]", 0);
    assert_metric(TWO_SETS "network.latency=5 ms;network.site-download=8 kbit/s", "latency_max_ms[nodes.b]", 25);
    assert_metric(TWO_SETS "network.latency=5 ms;network.site-download=8 kbit/s", "latency_max_ms[nodes.others]", 5);
}

static void a_failure_names_a_site(void)
{
    assert_metric("failure.f.kind=region;failure.f.place=2", "deliveries", 47);
    assert_metric("failure.f.kind=region;failure.f.place=0;failure.f.effect=isolate", "deliveries", 15);
    assert_metric("nodes.a.members=place(1, 3);failure.f.kind=crash;failure.f.nodes=nodes(a)", "deliveries", 31);
    assert_metric(TWO_SETS "failure.f.kind=region;failure.f.place=b", "deliveries", 43);
    assert_metric(MATRIX "network.placement=in-order;failure.f.kind=region;failure.f.place=west", "deliveries", 47);
}

static void a_tree_enters_each_site_once(void)
{
    static const char *const kinds[] = {
        "star",
        "chain",
        "random-tree",
        "kary-tree;overlay.arity=3",
        "multi-tree;overlay.trees=1;overlay.arity=2",
        "shortest-path-tree;overlay.degree=4",
        "minimum-spanning-tree;overlay.mesh=complete",
        "degree-bounded-tree;overlay.mesh=complete;overlay.degree=3",
        "upload-tree;overlay.rate=1 Mbit/s;network.upload=5 Mbit/s",
    };
    static const int counts[] = { 1, 2, 7, 40, 64 };

    for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++)
        for (size_t c = 0; c < G_N_ELEMENTS(counts); c++) {
            g_autofree char *settings = g_strdup_printf("protocol.kind=tree;overlay.by-site=yes;network.sites=%d;"
                                                        "overlay.kind=%s",
                                                        counts[c], kinds[k]);
            assert_metric(settings, "site_bytes", counts[c] - 1);
            assert_metric(settings, "deliveries", 63);
        }

    assert_metric(TREE TWO_SETS "overlay.by-site=yes", "site_bytes", 2 + 34 - 1);
    assert_metric(TREE "overlay.by-site=yes;network.sites=16;nodes.a.members=place(0)", "site_bytes[nodes.a]", 2);
    assert_metric(TREE "overlay.by-site=yes;group.g.members=0..3, 40..50;group.g.overlay=members;workload.w.group=g",
                  "site_bytes", 2);
}

#define UPLOAD_TREE \
    "overlay.kind=upload-tree;overlay.by-site=yes;overlay.use=100 %;overlay.rate=1 Mbit/s;network.upload=4 Mbit/s;" \
    "network.sites=8;network.site-upload=2 Mbit/s;nodes.a.members=place(0)"

static void an_upload_tree_fits_both_uplinks(void)
{
    assert_metric(UPLOAD_TREE, "site_bytes[nodes.a]", 2);
    assert_metric(UPLOAD_TREE, "load_max", 4);

    /* The root of the second site has no child in another site, so it can serve all four nodes of its own. */
    assert_metric(UPLOAD_TREE ";network.sites=2;overlay.nodes=10", "hops_max", 2);
}

static void a_mesh_spreads_its_outer_links(void)
{
    static const struct {
        const char *settings;
        guint inner, outer, gateways;
    } cases[] = {
        { MESH "4;overlay.nodes=256;network.sites=16", 16 * 32, 32, 64 },
        { MESH "4", 4 * 32, 8, 16 },                                /* too few sites for the degree */
        { MESH "4;network.sites=32", 32, 64, 64 },                  /* too few nodes */
        { MESH "3;overlay.nodes=60", 4 * (16 * 3 / 2 - 3), 6, 12 }, /* 15 nodes cannot all have 3 neighbors */
        { "overlay.kind=ring", 64, 4, 8 },
        { "overlay.kind=complete", 4 * 120, 6, 12 },
        { "overlay.kind=complete;network.sites=2", 2 * 496, 2, 4 },
    };

    for (size_t c = 0; c < G_N_ELEMENTS(cases); c++) {
        g_autofree char *settings = g_strconcat("overlay.by-site=yes;", cases[c].settings, NULL);
        g_autoptr(RunResult) result = run_of(settings);
        g_autoptr(GHashTable) gateways = g_hash_table_new(g_int_hash, g_int_equal);
        guint outer = 0;
        for (guint i = 0; i < result->links->len; i++) {
            LinkRow *link = &g_array_index(result->links, LinkRow, i);
            if (g_str_equal(site_in(result, link->a), site_in(result, link->b)))
                continue;
            outer++;
            g_hash_table_add(gateways, &link->a);
            g_hash_table_add(gateways, &link->b);
        }

        g_assert_cmpuint(outer, ==, cases[c].outer);
        g_assert_cmpuint(result->links->len - outer, ==, cases[c].inner);
        g_assert_cmpuint(g_hash_table_size(gateways), ==, cases[c].gateways);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    }
}

static void mistakes_are_errors(void)
{
    static const char *const cases[][2] = {
        { "network.sites=65", "sites: '65' is out of range" },
        { "network.sites=0", "sites: '0' is out of range" },
        { "network.sites=racks", "sites: 'racks' is not supported" },
        { "network.sites=places", "sites: this latency has no places" },
        { "network.sites=nodes(a)", "sites: unknown set" },
        { TWO_SETS "network.sites=nodes(a), nodes(a)", "listed twice" },
        { TWO_SETS "nodes.b.members=9..20", "'b' and 'a' overlap at node 9" },
        { TWO_SETS "nodes.b.members=50 %", "can overlap" },
        { TWO_SETS "nodes.c.members=60..63;nodes.c.network.site-upload=1 Mbit/s", "is in no site" },
        { "nodes.a.members=0..9;nodes.a.network.site-upload=1 Mbit/s", "nodes 9 and 10 are in one site" },
        { "nodes.a.members=place(4)", "unknown place '4'" },
        { MATRIX "network.placement=distinct;network.sites=5", "5 sites, but the network has only 4" },
        { "network.site-upload=0 bit/s", "site-upload: '0 bit/s' is out of range" },
        { "network.sites=off;network.site-download=1 Mbit/s", "site-download: the network has no sites" },
        { "network.sites=off;nodes.a.members=all;nodes.a.network.site-upload=1 Mbit/s", "the network has no sites" },
        { "network.sites=off;overlay.by-site=yes", "by-site: the network has no sites" },
        { "overlay.by-site=yes;overlay.kind=hyparview", "by-site: not supported with 'hyparview'" },
        { "overlay.by-site=yes;overlay.kind=binomial-tree;overlay.order=6", "fixed number of nodes" },
        { "overlay.by-site=yes;overlay.kind=complete;protocol.kind=memberlist", "without 'by-site'" },
        { "scenario.run-on=sockets;network.site-upload=1 Mbit/s", "sockets does not support bandwidth" },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(Plan) plan = plan_of(cases[i][0], &error);
        if (plan || !strstr(error->message, cases[i][1]))
            test_fail_printf("%s: %s", cases[i][0], plan ? "accepted" : error->message);
    }
}

static void a_run_finds_a_drawn_conflict(void)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_of("nodes.a.members=5;nodes.a.network.site-upload=1 Mbit/s", NULL);
    g_assert_null(world_run(plan->scenarios[0], 1, &(Recording){ 0 }, &error));
    g_assert_nonnull(strstr(error->message, "differ in site-upload"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/sites/shared-place", nodes_of_a_site_share_a_place);
    g_test_add_func("/sites/places", places_as_sites_keep_the_latencies);
    g_test_add_func("/sites/sets", sets_are_sites);
    g_test_add_func("/sites/failure", a_failure_names_a_site);
    g_test_add_func("/sites/tree", a_tree_enters_each_site_once);
    g_test_add_func("/sites/upload-tree", an_upload_tree_fits_both_uplinks);
    g_test_add_func("/sites/mesh", a_mesh_spreads_its_outer_links);
    g_test_add_func("/sites/errors", mistakes_are_errors);
    g_test_add_func("/sites/drawn-conflict", a_run_finds_a_drawn_conflict);
    return g_test_run();
}
