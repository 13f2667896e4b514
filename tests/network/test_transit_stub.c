/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "fixture.h"

/* The latency between the two hosts of very small networks. */
static void known_paths(void)
{
    static const struct { const char *text; uint32_t places; SimTime ms; } rows[] = {
        { "transit-stub(1, 1, 1, 2, stub-links = 1)", 2, 2 },                   /* local */
        { "transit-stub(1, 1, 2, 1)", 2, 10 },                                  /* up and down */
        { "transit-stub(1, 2, 1, 1, transit-links = 1)", 2, 30 },               /* up, transit, down */
        { "transit-stub(2, 1, 1, 1, domain-links = 1)", 2, 60 },                /* up, backbone, down */
        { "transit-stub(2, 1, 1, 1, 7 ms, 1 s, 400 us, 1 s, 1)", 2, -7800 },
        { "transit-stub(domains = 1, transit-routers = 1, stubs = 3, stub-routers = 1, uplink = 4 ms)", 3, 8 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Fixture *f = fixture_new(rows[i].text, 2, 1, PLACEMENT_IN_ORDER);
        SimTime want = rows[i].ms > 0 ? rows[i].ms * SIM_MS : -rows[i].ms * SIM_US;
        g_assert_cmpuint(f->variant->places(f->config), ==, rows[i].places);
        g_assert_cmpint(fixture_latency(f, 0, 1), ==, want);
        g_assert_cmpint(fixture_latency(f, 1, 0), ==, want);
        fixture_free(f);
    }
}

static void latencies_are_symmetric_shortest_paths(void)
{
    Fixture *f = fixture_new("transit-stub(4, 3, 3, 5, uniform(30 ms, 90 ms), uniform(5 ms, 30 ms), exponential(5 ms), "
                             "uniform(0 ms, 4 ms))", 180, 3, PLACEMENT_IN_ORDER);
    for (NodeId a = 0; a < 180; a += 3)
        for (NodeId b = 0; b < 180; b += 2) {
            SimTime direct = fixture_latency(f, a, b);
            g_assert_cmpint(direct, ==, fixture_latency(f, b, a));
            g_assert_cmpint(direct, >=, 0);
            g_assert_cmpint(direct, <, 10 * SIM_S);
            for (NodeId c = 0; c < 180; c += 7)
                g_assert_cmpint(direct, <=, fixture_latency(f, a, c) + fixture_latency(f, c, b));
        }
    for (NodeId a = 0; a < 180; a++) g_assert_cmpint(fixture_latency(f, a, a), ==, 0);
    fixture_free(f);
}

/* Of the connected graphs G(3, 1/2), one in four is a triangle. */
static void stub_domains_are_connected_random_graphs(void)
{
    enum { STUBS = 4000 };
    Fixture *f = fixture_new("transit-stub(1, 1, 4000, 3, stub-links = 0.5)", 3 * STUBS, 5, PLACEMENT_IN_ORDER);
    uint32_t triangles = 0;
    for (NodeId s = 0; s < 3 * STUBS; s += 3) {
        SimTime sum = fixture_latency(f, s, s + 1) + fixture_latency(f, s + 1, s + 2) + fixture_latency(f, s, s + 2);
        g_assert_true(sum == 6 * SIM_MS || sum == 8 * SIM_MS);
        triangles += sum == 6 * SIM_MS;
    }
    g_assert_cmpfloat(fabs(triangles - STUBS / 4.0), <, 4 * sqrt(STUBS * 3 / 16.0));
    fixture_free(f);
}

static void every_stub_router_can_be_the_gateway(void)
{
    enum { STUBS = 4000 };
    Fixture *f = fixture_new("transit-stub(1, 1, 4001, 2, stub-links = 1)", 2 * STUBS + 1, 5, PLACEMENT_IN_ORDER);
    NodeId far = 2 * STUBS;
    uint32_t first = 0;
    for (NodeId s = 0; s < far; s += 2) {
        SimTime a = fixture_latency(f, s, far), b = fixture_latency(f, s + 1, far);
        g_assert_cmpint(a > b ? a - b : b - a, ==, 2 * SIM_MS);
        first += a < b;
    }
    g_assert_cmpfloat(fabs(first - STUBS / 2.0), <, 4 * sqrt(STUBS / 4.0));
    fixture_free(f);
}

static void the_network_depends_only_on_the_seed(void)
{
    Fixture *few = fixture_new("transit-stub()", 10, 1, PLACEMENT_RANDOM),
        *many = fixture_new("transit-stub()", 500, 1, 0),
            *other = fixture_new("transit-stub()", 10, 2, PLACEMENT_RANDOM);
    g_assert_cmpuint(few->variant->places(few->config), ==, 5000);
    uint32_t differ = 0;
    for (NodeId a = 0; a < 10; a++)
        for (NodeId b = 0; b < 10; b++) {
            g_assert_cmpint(fixture_latency(few, a, b), ==, fixture_latency(many, a, b));
            differ += fixture_latency(few, a, b) != fixture_latency(other, a, b);
        }
    g_assert_cmpuint(differ, >, 20);
    fixture_free(few);
    fixture_free(many);
    fixture_free(other);
}

static void wrong_arguments_are_refused(void)
{
    static const struct { const char *text, *fault; } rows[] = {
        { "transit-stub(1000, 30)", "30000 transit routers are too many; use at most 20000" },
        { "transit-stub(100, 100, 100, 100)", "1000000 stub domains with 100 routers need more than 1 GiB; use fewer "
          "or smaller stub domains" },
        { "transit-stub(0)", "'0' is out of range; use 1 to 1000" },
        { "transit-stub(stub-routers = 101)", "'101' is out of range; use 1 to 100" },
        { "transit-stub(stub-links = 101 %)", "'101 %' is out of range; use 0 % to 100 %" },
        { "transit-stub(uplink = 5)", "unit missing in '5'; use ns, us, ms, s, min or h" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *want = g_strconcat("x.ini:2: [network] latency: ", rows[i].fault, NULL);
        Fixture *f = fixture_read(rows[i].text);
        g_assert_cmpstr(f->faults, ==, want);
        fixture_free(f);
    }
}

static void domains_without_enough_links_are_refused(void)
{
    static const struct { const char *text, *message; } rows[] = {
        { "transit-stub(stub-links = 0)", "no connected domain of 10 routers found in 1000 tries with link "
          "probability 0 %; use a larger probability" },
        { "transit-stub(domain-links = 0)", "no connected domain of 10 routers found in 1000 tries with link "
          "probability 0 %; use a larger probability" },
        { "transit-stub(transit-routers = 3, transit-links = 0 %)", "no connected domain of 3 routers "
          "found in 1000 tries with link probability 0 %; use a larger probability" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        Fixture *f = fixture_read(rows[i].text);
        f->scope.nodes = 4;
        g_assert_null(f->variant->build(f->config, &f->scope, &error));
        g_assert_error(error, SIM_ERROR, SIM_ERROR_TOPOLOGY);
        g_assert_cmpstr(error->message, ==, rows[i].message);
        fixture_free(f);
    }
}

static void note_link(void *path, uint32_t link) { g_array_append_val((GArray *)path, link); }

/* Returns how many different links the paths between all places have.  Each link must take 3 ms. */
static guint links_of_paths(const char *text, uint32_t places)
{
    Fixture *f = fixture_new(text, places, 7, PLACEMENT_IN_ORDER);
    g_autoptr(GArray) path = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    uint32_t numbers = f->variant->links(f->network), count = 0;
    g_autofree bool *used = g_new0(bool, numbers);
    for (uint32_t pair = 0; pair < places * places; pair++) {
        f->variant->path(f->network, pair / places, pair % places, note_link, g_array_set_size(path, 0));
        g_assert_cmpint(fixture_latency(f, pair / places, pair % places), ==, path->len * 3 * SIM_MS);
        for (guint i = 0; i < path->len; i++) {
            uint32_t link = g_array_index(path, uint32_t, i);
            g_assert_cmpuint(link, <, numbers);
            count += !used[link];
            used[link] = true;
        }
    }
    fixture_free(f);
    return count;
}

/* Complete domains have 3 links between the transit routers, 6 uplinks, and 6 links in each of the 6 stub domains. */
static void paths_have_the_latency_and_each_link_one_number(void)
{
    g_assert_cmpuint(links_of_paths("transit-stub(1, 3, 2, 4, 3 ms, 3 ms, 3 ms, 3 ms, 1, 1, 1)", 24), ==, 3 + 6 + 6 * 6);
    g_assert_cmpuint(links_of_paths("transit-stub(3, 2, 2, 9, 3 ms, 3 ms, 3 ms, 3 ms, stub-links = 0.3)", 108), >=,
                     5 + 12 + 12 * 8);                  /* a spanning tree */
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/transit-stub/" #name, name)
    CASE(known_paths);
    CASE(latencies_are_symmetric_shortest_paths);
    CASE(stub_domains_are_connected_random_graphs);
    CASE(every_stub_router_can_be_the_gateway);
    CASE(paths_have_the_latency_and_each_link_one_number);
    CASE(the_network_depends_only_on_the_seed);
    CASE(wrong_arguments_are_refused);
    CASE(domains_without_enough_links_are_refused);
    return g_test_run();
}
