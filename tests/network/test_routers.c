/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Random networks of routers: barabasi-albert and waxman. */
#include <math.h>

#include "fixture.h"
#include "graph/paths.h"

static const char *const texts[] = {
    "barabasi-albert(60, 2, uniform(1 ms, 9 ms))", "waxman(60, 50 ms)", "waxman(60, 50 ms, degree = 0.5)",
};

static void latencies_are_symmetric_shortest_paths(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        Fixture *f = fixture_new(texts[i], 60, 3, PLACEMENT_IN_ORDER);
        for (NodeId a = 0; a < 60; a++)
            for (NodeId b = 0; b < 60; b++) {
                SimTime direct = fixture_latency(f, a, b);
                g_assert_cmpint(direct, <, PATHS_NONE);
                g_assert_cmpint(direct, ==, fixture_latency(f, b, a));
                NodeId c = (a * 7 + b * 13) % 60;
                g_assert_cmpint(direct, <=, fixture_latency(f, a, c) + fixture_latency(f, c, b));
            }
        fixture_free(f);
    }
}

static void count_one(void *data, uint32_t link)
{
    (void)link;
    ++*(uint32_t *)data;
}

/* With 1 ms per link, a latency is the number of links of the path. */
static void a_path_has_as_many_links_as_its_latency_says(void)
{
    Fixture *f = fixture_new("barabasi-albert(100, 2, 3 ms)", 300, 5, PLACEMENT_RANDOM);
    for (NodeId a = 0; a < 300; a += 7)
        for (NodeId b = 1; b < 300; b += 11) {
            uint32_t links = 0;
            f->variant->path(f->network, f->place[a], f->place[b], count_one, &links);
            g_assert_cmpint(fixture_latency(f, a, b), ==, links * 3 * SIM_MS);
        }
    fixture_free(f);
}

/* links(network) counts both directions of each link: 3 links for the first three routers,
 * and 2 for each further router. */
static void each_new_router_adds_its_links(void)
{
    Fixture *f = fixture_new("barabasi-albert(500, 2)", 10, 5, PLACEMENT_RANDOM);
    g_assert_cmpuint(f->variant->links(f->network), ==, 2 * (3 + 2 * (500 - 3)));
    g_assert_cmpuint(f->variant->places(f->config), ==, 500);
    fixture_free(f);
}

/* The number of links is a sum of independent random numbers; its variance is below its mean. */
static void waxman_has_the_configured_mean_degree(void)
{
    enum { ROUTERS = 600, RUNS = 5 };
    double links = 0, wanted = RUNS * ROUTERS * 6 / 2.0;
    for (uint64_t seed = 0; seed < RUNS; seed++) {
        Fixture *f = fixture_new("waxman(600, 50 ms, degree = 6)", 1, seed, PLACEMENT_RANDOM);
        links += f->variant->links(f->network) / 2.0;
        fixture_free(f);
    }
    g_assert_cmpfloat(fabs(links - wanted), <, 4 * sqrt(wanted) + RUNS * 5);    /* and links between components */
}

/* position() gives the points, and no path is shorter than the distance of its ends. */
static void no_path_is_shorter_than_the_straight_line(void)
{
    Fixture *f = fixture_new("waxman(200, 50 ms)", 200, 2, PLACEMENT_IN_ORDER);
    for (NodeId a = 0; a < 200; a++)
        for (NodeId b = a + 1; b < 200; b++) {
            double ax, ay, bx, by;
            g_assert_true(f->variant->position(f->network, a, &ax, &ay));
            g_assert_true(f->variant->position(f->network, b, &bx, &by));
            double line = sqrt((ax - bx) * (ax - bx) + (ay - by) * (ay - by)) * 1e6;
            g_assert_cmpfloat((double)fixture_latency(f, a, b), >, line - 50);      /* links are rounded to ns */
        }
    fixture_free(f);
}

static void more_links_than_routers_are_refused(void)
{
    Fixture *f = fixture_read("barabasi-albert(3, 3)");
    g_assert_nonnull(strstr(f->faults, "3 links per router are too many for 3 routers"));
    fixture_free(f);
}

/* 100,000 hosts on 5,000 routers: 100 MB for the routers; all pairs of hosts would need 40 GB. */
static void many_hosts_can_share_few_routers(void)
{
    enum { HOSTS = 100000, ROUTERS = 5000 };
    if (!g_test_slow()) {
        g_test_skip("slow: 5,000 searches");
        return;
    }
    Fixture *f = fixture_new("barabasi-albert(5000, 2)", HOSTS, 1, PLACEMENT_RANDOM);
    for (NodeId a = 0; a < HOSTS; a++) g_assert_cmpint(fixture_latency(f, a, (a + 1) % HOSTS), <, PATHS_NONE);
    g_autofree char *status = NULL;
    g_assert_true(g_file_get_contents("/proc/self/status", &status, NULL, NULL));
    const char *most = strstr(status, "VmHWM:");
    g_assert_nonnull(most);
    uint64_t kib = g_ascii_strtoull(most + strlen("VmHWM:"), NULL, 10);
    g_test_message("%" G_GUINT64_FORMAT " MiB at most", kib >> 10);
    g_assert_cmpuint(kib, <, 1 << 20);
    fixture_free(f);
}

/* The distribution reaches 100 years.  The limits are 18 years for barabasi-albert and 36 years for transit-stub. */
static void huge_random_latencies_are_limited(void)
{
    for (uint64_t seed = 0; seed < 50; seed++) {
        Fixture *f = fixture_new("barabasi-albert(2, 1, uniform(1 h, 876000 h))", 2, seed, PLACEMENT_IN_ORDER);
        g_assert_cmpint(fixture_latency(f, 0, 1), <=, PATHS_NONE / 2);
        fixture_free(f);
        f = fixture_new("transit-stub(1, 1, 2, 1, uplink = uniform(1 h, 876000 h))", 2, seed, PLACEMENT_IN_ORDER);
        g_assert_cmpint(fixture_latency(f, 0, 1), <=, 2 * PATHS_NONE);
        fixture_free(f);
    }
}

#define CASE(name) g_test_add_func("/routers/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(latencies_are_symmetric_shortest_paths);
    CASE(a_path_has_as_many_links_as_its_latency_says);
    CASE(each_new_router_adds_its_links);
    CASE(waxman_has_the_configured_mean_degree);
    CASE(no_path_is_shorter_than_the_straight_line);
    CASE(huge_random_latencies_are_limited);
    CASE(more_links_than_routers_are_refused);
    CASE(many_hosts_can_share_few_routers);
    return g_test_run();
}
