/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "fixture.h"

static void a_constant_is_the_same_for_every_pair(void)
{
    Fixture *f = fixture_new("50 ms", 100, 1, PLACEMENT_RANDOM);
    for (NodeId a = 0; a < 100; a++)
        for (NodeId b = 0; b < 100; b++) g_assert_cmpint(fixture_latency(f, a, b), ==, 50 * SIM_MS);
    fixture_free(f);
}

static void both_directions_of_a_pair_are_equal(void)
{
    Fixture *f = fixture_new("uniform(10 ms, 90 ms)", 50, 1, PLACEMENT_RANDOM);
    for (NodeId a = 0; a < 50; a++)
        for (NodeId b = a + 1; b < 50; b++) g_assert_cmpint(fixture_latency(f, a, b), ==, fixture_latency(f, b, a));
    g_assert_cmpint(fixture_latency(f, 0, 1), !=, fixture_latency(f, 0, 2));
    fixture_free(f);
}

static void asymmetric_latencies_differ_by_direction(void)
{
    Fixture *f = fixture_read("uniform(10 ms, 90 ms)"), *plain = fixture_new("uniform(10 ms, 90 ms)", 50, 1, 0);
    f->scope.asymmetric = true;
    fixture_build(f, 50, 1, PLACEMENT_RANDOM);
    for (NodeId a = 0; a < 50; a++)
        for (NodeId b = a + 1; b < 50; b++) {
            g_assert_cmpint(fixture_latency(f, a, b), !=, fixture_latency(f, b, a));
            g_assert_cmpint(fixture_latency(f, a, b), ==, fixture_latency(plain, a, b));
        }
    fixture_free(f);
    fixture_free(plain);
}

static void a_latency_depends_only_on_the_seed_and_the_two_nodes(void)
{
    Fixture *small = fixture_new("exponential(40 ms)", 10, 5, 0),
        *large = fixture_new("exponential(40 ms)", 4000, 5, 0),
            *other = fixture_new("exponential(40 ms)", 10, 6, 0);
    for (NodeId b = 1; b < 10; b++) {
        g_assert_cmpint(fixture_latency(small, 0, b), ==, fixture_latency(large, 0, b));
        g_assert_cmpint(fixture_latency(small, 0, b), !=, fixture_latency(other, 0, b));
    }
    fixture_free(small);
    fixture_free(large);
    fixture_free(other);
}

/* A change of these values changes the results of all published scenarios. */
static void known_values_do_not_change(void)
{
    Fixture *f = fixture_new("uniform(0 ms, 100 ms)", 4, 1, 0);
    Random random = random_keyed(random_key(1, "network/distribution"), (uint64_t)2 << 32 | 3);
    g_assert_cmpint(fixture_latency(f, 3, 2), ==, llround(1e8 * random_open(&random)));
    fixture_free(f);
}

static void latencies_follow_the_distribution(void)
{
    enum { NODES = 300 };
    Fixture *f = fixture_new("uniform(10 ms, 90 ms)", NODES, 2, 0);
    double sum = 0;
    uint32_t pairs = 0, low = 0;
    for (NodeId a = 0; a < NODES; a++)
        for (NodeId b = a + 1; b < NODES; b++, pairs++) {
            SimTime ns = fixture_latency(f, a, b);
            g_assert_cmpint(ns, >=, 10 * SIM_MS);
            g_assert_cmpint(ns, <=, 90 * SIM_MS);
            sum += (double)ns;
            low += ns < 30 * SIM_MS;
        }
    g_assert_cmpfloat(fabs(sum / pairs - 50e6), <, 4 * 80e6 / sqrt(12.0 * pairs));
    g_assert_cmpfloat(fabs(low - pairs / 4.0), <, 4 * sqrt(pairs * 3 / 16.0));
    fixture_free(f);
}

static void infinite_samples_are_limited(void)
{
    Fixture *f = fixture_new("pareto(100000 h, 0.05)", 50, 1, 0);
    for (NodeId b = 1; b < 50; b++) {
        g_assert_cmpint(fixture_latency(f, 0, b), >=, 0);
        g_assert_cmpint(fixture_latency(f, 0, b), <=, (SimTime)1 << 62);
    }
    fixture_free(f);
}

static void wrong_distributions_are_refused(void)
{
    static const struct { const char *text, *fault; } rows[] = {
        { "50", "x.ini:2: [network] latency: unit missing in '50'; use ns, us, ms, s, min or h" },
        { "uniform(9 ms, 3 ms)", "x.ini:2: [network] latency: 'uniform(9 ms, 3 ms)': the first value is larger than "
                                 "the second; exchange them" },
        { "-5 ms", "x.ini:2: [network] latency: '-5 ms' is out of range; use 0 or more" },
        { "5 ms, 6 ms", "x.ini:2: [network] latency: too many arguments (2); use at most 1" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Fixture *f = fixture_read(rows[i].text);
        g_assert_cmpstr(f->faults, ==, rows[i].fault);
        fixture_free(f);
    }
}

static void the_nearest_node_is_the_first_with_the_lowest_latency(void)
{
    /* With the last two, many nodes have equal latencies. */
    static const char *const latencies[] = { "uniform(10 ms, 90 ms)", "lognormal(40 ms, 1)", "uniform(1 ns, 20 ns)", "5 ms" };
    NodeId others[150];
    for (uint32_t i = 0; i < 150; i++) others[i] = 2 * i + 1;
    for (size_t l = 0; l < G_N_ELEMENTS(latencies); l++) {
        Fixture *f = fixture_new(latencies[l], 400, 1, PLACEMENT_RANDOM);
        for (uint32_t count = 1; count <= 150; count++) {
            NodeId from = 2 * count;
            uint32_t best = 0;
            for (uint32_t i = 1; i < count; i++)
                if (fixture_latency(f, from, others[i]) < fixture_latency(f, from, others[best])) best = i;
            g_assert_cmpuint(f->variant->nearest(f->network, from, others, count), ==, best);
        }
        fixture_free(f);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/distribution/" #name, name)
    CASE(a_constant_is_the_same_for_every_pair);
    CASE(both_directions_of_a_pair_are_equal);
    CASE(asymmetric_latencies_differ_by_direction);
    CASE(a_latency_depends_only_on_the_seed_and_the_two_nodes);
    CASE(known_values_do_not_change);
    CASE(latencies_follow_the_distribution);
    CASE(infinite_samples_are_limited);
    CASE(wrong_distributions_are_refused);
    CASE(the_nearest_node_is_the_first_with_the_lowest_latency);
    return g_test_run();
}
