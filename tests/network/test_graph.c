/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "files.h"
#include "fixture.h"

/* The graph of known answer A-30 with its shortest paths from node 0. */
static const char known[] = "0 1 7\n0 2 9\n0 5 14\n1 2 10\n1 3 15\n2 3 11\n2 5 2\n3 4 6\n4 5 9\n4 6 3\n6 7 8\n5 7 20\n";
static const SimTime from0[] = { 0, 7, 9, 20, 20, 11, 23, 31 };

static Fixture *graph_of(const char *bytes, const char *rest, char **plain_faults)
{
    char *path = file_write("g.txt", bytes, -1);
    g_autofree char *text = g_strdup_printf("graph(%s, %s)", path, rest);
    Fixture *f = fixture_read(text);
    if (plain_faults) *plain_faults = file_plain(f->faults, path);
    file_remove(path);
    return f;
}

static void latency_is_the_shortest_path_between_routers(void)
{
    Fixture *f = graph_of(known, "edgelist, weight, ms", NULL);
    fixture_build(f, 8, 1, PLACEMENT_IN_ORDER);
    for (NodeId v = 0; v < 8; v++) {
        g_assert_cmpint(fixture_latency(f, 0, v), ==, from0[v] * SIM_MS);
        g_assert_cmpint(fixture_latency(f, v, 0), ==, from0[v] * SIM_MS);
    }
    g_assert_cmpuint(f->variant->places(f->config), ==, 8);
    fixture_free(f);
}

static void hosts_on_the_same_router_have_latency_0(void)
{
    Fixture *f = graph_of(known, "edgelist, weight, us", NULL);
    for (uint64_t seed = 1; seed < 4; seed++) {             /* runs share the computed paths */
        fixture_build(f, 300, seed, PLACEMENT_RANDOM);
        const uint32_t *at = f->place;
        for (NodeId a = 0; a < 300; a++)
            for (NodeId b = 0; b < 300; b++) {
                if (at[a] == at[b]) g_assert_cmpint(fixture_latency(f, a, b), ==, 0);
                else g_assert_cmpint(fixture_latency(f, a, b), >=, 2 * SIM_US);
                if (at[a] == 0) g_assert_cmpint(fixture_latency(f, a, b), ==, from0[at[b]] * SIM_US);
            }
    }
    fixture_free(f);
}

static void hosts_can_be_limited_to_the_largest_component(void)
{
    Fixture *f = graph_of("0 1 1\n2 3 1\n3 4 1\n5 6 1\n", "edgelist, weight, s, largest", NULL);
    fixture_build(f, 3, 1, PLACEMENT_IN_ORDER);
    g_assert_cmpuint(f->variant->places(f->config), ==, 3);
    g_assert_cmpint(fixture_latency(f, 0, 1), ==, SIM_S);
    g_assert_cmpint(fixture_latency(f, 0, 2), ==, 2 * SIM_S);
    g_assert_nonnull(strstr(f->variant->notes(f->config),
                            "g.txt: 7 routers, 4 links; only the largest component is used, 3 "
                            "routers"));
    fixture_free(f);
}

/* `*` stands for the parts of a message that other tests check. */
static void wrong_files_and_arguments_are_refused(void)
{
    static const struct { const char *bytes, *rest, *fault; } rows[] = {
        { known, "edgelist, weight",
          "g.txt: the link from node 0 to node 1 has * weight without a unit; add the unit*" },
        { known, "edgelist, wieght, ms", "g.txt: unknown column 'wieght'; did you mean 'weight'?" },
        { "0 1\n1 2\n", "edgelist, weight, ms", "g.txt: unknown column 'weight'; the links have no columns" },
        { known, "edgelist, great-circle",
          "g.txt: no longitudes and latitudes found; use a column with latencies instead of great-circle" },
        { "0 1 1\n2 3 1\n", "edgelist, weight, ms",
          "g.txt: the routers are not connected: 2 components, the largest has 2 "
          "of 4 routers; add disconnected = largest" },
        { "0 1 -3\n", "edgelist, weight, ms", "g.txt: the link from node 0 to node 1 has *weight -3*" },
        { known, "edgelist, weight, min", "unknown value 'min'*" },
        { known, "edges, weight, ms", "unknown value 'edges'; *" },
        { known, "edgelist", "'attribute' is missing; add it in parentheses after the name: "
                             "link attribute that contains the latencies; "
          "great-circle: computed from the distance, 200 km per ms" },
        { known, "edgelist, weight, ms, largest, refuse, 5", "too many arguments (7); use at most 6" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *got = NULL, *want = g_strconcat("x.ini:2: [network] latency: ", rows[i].fault, NULL);
        Fixture *f = graph_of(rows[i].bytes, rows[i].rest, &got);
        g_test_message("%s", got);
        g_assert_true(g_pattern_match_simple(want, got));
        fixture_free(f);
    }
}

/* Number of routers, and the latency of the first link in the file. */
static void published_files_have_the_expected_latencies(void)
{
    static const struct { const char *rest; uint32_t places; NodeId a, b; SimTime ns; } rows[] = {
        { "repetita/Abilene.graph, repetita, delay, us", 11, 0, 1, 1913 * SIM_US },
        { "repetita/rf1239_real_hard.graph, repetita, delay, ms", 315, 0, 0, 0 },
        { "topohub-sndlib/polska.gml, gml, dist, km", 12, 0, 0, 0 },
        { "topohub-sndlib/germany50.gml, gml, great-circle", 50, 0, 0, 0 },
        { "ns3-samples/Inet_toposample.txt, inet, distance, us", 3037, 0, 0, 0 },
        { "ns3-samples/RocketFuel_toposample_1239_weights.txt, rocketfuel, weight, ms", 315, 0, 0, 0 },
        { "gt-itm/topo-0.alt, gt-itm, length, ms", 100, 0, 0, 0 },
        { "brite/topology.brite, brite, delay, ms", 5, 0, 0, 0 },
        { "zoo-graphml/Abilene.graphml, graphml, great-circle", 11, 0, 0, 0 },
        { "zoo-graphml/Kdl.graphml, graphml, great-circle, missing = neighbors", 754, 0, 0, 0 },
        { "shadow/graph-compressed.gml, gml, latency", 1, 0, 0, 0 },
    };
    if (skipped_without_data()) return;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf("graph(" DATA "topology/%s)", rows[i].rest);
        g_test_message("%s", text);
        Fixture *f = fixture_new(text, rows[i].places, 1, PLACEMENT_IN_ORDER);
        g_assert_cmpuint(f->variant->places(f->config), ==, rows[i].places);
        if (rows[i].ns) g_assert_cmpint(fixture_latency(f, rows[i].a, rows[i].b), ==, rows[i].ns);
        for (NodeId a = 0; a < MIN(rows[i].places, 20); a++)
            for (NodeId b = 0; b < MIN(rows[i].places, 20); b++) {
                g_assert_cmpint(fixture_latency(f, a, b), <, SIM_NEVER / 16);
                for (NodeId c = 0; c < MIN(rows[i].places, 20); c++)
                    g_assert_cmpint(fixture_latency(f, a, b), <=, fixture_latency(f, a, c) + fixture_latency(f, c, b));
            }
        fixture_free(f);
    }
}

static void routers_without_coordinates_are_refused_or_placed(void)
{
    if (skipped_without_data()) return;
    Fixture *f = fixture_read("graph(" DATA "topology/zoo-graphml/Geant2012.graphml, graphml, great-circle)");
    g_test_message("%s", f->faults);
    g_assert_true(g_pattern_match_simple("*/Geant2012.graphml: *without coordinates; add missing = neighbors",
                                         f->faults));
    fixture_free(f);
    f = fixture_new("graph(" DATA "topology/zoo-graphml/Geant2012.graphml, graphml, great-circle, missing = neighbors)",
                    40, 1, PLACEMENT_IN_ORDER);
    g_assert_nonnull(strstr(f->variant->notes(f->config),
                            "3 routers without coordinates placed between their neighbors"));
    double x, y;
    for (NodeId v = 0; v < 40; v++) g_assert_true(f->variant->position(f->network, v, &x, &y));
    fixture_free(f);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/graph/" #name, name)
    CASE(latency_is_the_shortest_path_between_routers);
    CASE(hosts_on_the_same_router_have_latency_0);
    CASE(hosts_can_be_limited_to_the_largest_component);
    CASE(wrong_files_and_arguments_are_refused);
    CASE(published_files_have_the_expected_latencies);
    CASE(routers_without_coordinates_are_refused_or_placed);
    return g_test_run();
}
