/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failures of the network: partitions, regions, loss, slow nodes, latency spikes, flapping links. */
#include "fixture.h"
#include "published_data.h"

#define RING "kind = ring\nnodes = 10"

static void a_partition_starts_and_heals(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = partition\nnodes = 5..9\nat = 4500 ms\nuntil = 9500 ms");
    assert_events(result, "part * 4.5, heal * 9.5");
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 15 * 9 + 5 * 4);
    g_assert_cmpfloat(metric_value(result, "dropped_partition"), ==, 5 * 2);        /* 4-5 and 0-9 */
    g_assert_cmpfloat(metric_value(result, "failure_f_largest_part"), ==, 0.5);
    g_assert_cmpfloat(metric_value(result, "failure_f_links_between"), ==, 0.2);
}

/* In a tree each link between the parts cuts off a subtree.  In a mesh a part stays mostly connected. */
static void parts_of_trees_and_meshes(void)
{
    static const char halves[] = "kind = partition\ngroups = 2\nby = number\nat = 500 ms\nuntil = 10500 ms";
    g_autoptr(RunResult) tree = failing("kind = kary-tree\narity = 2\nnodes = 64", halves);
    g_autoptr(RunResult) mesh = failing("kind = random-regular\ndegree = 8\nnodes = 64\nseed = 3", halves);
    /* parts 0..31 and 32..63: during the partition the first part is reached, afterwards all nodes */
    g_assert_cmpfloat(metric_value(tree, "deliveries"), ==, 10 * 63 + 10 * 31);
    g_assert_cmpfloat(metric_value(mesh, "deliveries"), ==, 10 * 63 + 10 * 31);
    g_autoptr(RunResult) torn = failing("kind = kary-tree\narity = 2\nnodes = 64",
                                        "kind = partition\ngroups = 2\nat = 500 ms\nuntil = 10500 ms");
    g_autoptr(RunResult) meshed = failing("kind = random-regular\ndegree = 8\nnodes = 64\nseed = 3",
                                          "kind = partition\ngroups = 2\nat = 500 ms\nuntil = 10500 ms");
    /* a random half of a tree is not connected */
    g_assert_cmpfloat(metric_value(torn, "deliveries"), <, 10 * 63 + 10 * 10);
    g_assert_cmpfloat(metric_value(meshed, "deliveries"), >, 10 * 63 + 10 * 28);
}

static void parts_by_share(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = partition\nfraction = 20 %");
    g_assert_cmpfloat(metric_value(result, "failure_f_largest_part"), ==, 0.8);
    g_assert_cmpfloat(metric_value(result, "failure_f_largest_part_asked"), ==, 0.8);
    assert_fault("kind = partition\nfraction = 20 %\ngroups = 3", "groups: conflicts with 'fraction'");
    assert_fault("kind = partition\nnodes = 1\nby = number", "by: conflicts with 'nodes'");
    assert_fault("kind = partition\nat = 2 s\nuntil = 1 s", "until: 1 s is not after 'at' (2 s)");
    assert_fault("kind = partition\nnodes = 10", "unknown node 10");
}

static void a_link_failure_must_end_after_it_begins(void)
{
    assert_fault("kind = link-down\ntarget = 0-1\nat = 2 s\nuntil = 1 s", "until: 1 s is not after 'at' (2 s)");
    assert_fault("kind = link-loss\ntarget = 0-1\nvalue = 5 %\nat = 2 s\nuntil = 2 s",
                 "until: 2 s is not after 'at' (2 s)");
}

/* A file of OverSim: node types 0 and 1 are partitioned from 100 s to 200 s.  It is replayed 20 times as fast. */
static void a_recorded_partition_is_replayed(void)
{
    if (skipped_without_data()) return;
    g_autofree char *text = g_strdup_printf("kind = partition\nby = number\nspeed = 20\n"
                                            "trace = %schurn/oversim/partition.trace", with_data(DATA));
    g_autoptr(RunResult) result = failing(RING, text);
    assert_events(result, "part * 5, part * 5, heal * 10, heal * 10");
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_cuts"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_cuts_asked"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "failure_f_largest_part"), ==, 0.5);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 15 * 9 + 5 * 4);
    g_assert_cmpfloat(metric_value(result, "dropped_partition"), ==, 5 * 2);
}

/* Only messages from nodes 0..4 to nodes 5..9 are dropped.  The first line has no effect, because there is no
 * partition yet. */
static void a_trace_can_cut_one_direction(void)
{
    g_autofree char *path = given_file("p.trace", "0 0 CONNECT_NODETYPES 1 0\n4.5 0 DISCONNECT_NODETYPES 0 1\n"
                                                  "4.5 0 DISCONNECT_NODETYPES 0 1\n"
                                       "9 0 CONNECT_NODETYPES 0 1\n30 0 DISCONNECT_NODETYPES 1 0\n", -1);
    g_autofree char *text = g_strdup_printf("kind = partition\nby = number\nat = 500 ms\ntrace = %s", path);
    g_autofree char *all = failing_text("kind = ring\nnodes = 10", text);
    g_autofree char *back = g_strdup_printf("%s[workload back]\nkind = publish\nsource = 9\npublications = 20\n", all);
    g_autoptr(RunResult) result = failing(RING, text), two = run_text(back, 0);
    assert_events(result, "part * 5, heal * 9.5");
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_cuts"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "failure_f_trace_cuts_asked"), ==, 2);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 15 * 9 + 5 * 4);
    g_assert_cmpfloat(metric_value(two, "deliveries"), ==, 15 * 9 + 5 * 4 + 20 * 9);
}

static void one_direction_splits_the_overlay(void)
{
    static const char *const cuts[] = { "5 0 DISCONNECT_NODETYPES 0 1\n", "5 0 DISCONNECT_NODETYPES 1 0\n" };
    for (size_t i = 0; i < G_N_ELEMENTS(cuts); i++) {
        g_autofree char *path = given_file("p.trace", cuts[i], -1);
        g_autofree char *text = g_strdup_printf("kind = partition\nby = number\ntrace = %s", path);
        g_autoptr(RunResult) result = failing(RING, text);
        g_assert_cmpfloat(metric_value(result, "connected_least"), ==, 0.5);
    }
}

static void errors_in_a_trace(void)
{
    static const struct { const char *trace, *rest, *says; } rows[] = {
        { "1 0 DISCONNECT_NODETYPES 0\n", "", "t.trace:1: node types missing; write DISCONNECT_NODETYPES FROM TO" },
        { "1 0 CONNECT_NODETYPES 0 x\n", "", "t.trace:1: type of node 'x' is not a whole number" },
        { "1 0 CONNECT_NODETYPES 0 9999999\n", "", "is out of range" },
        { "1 0 JOIN\n", "", "trace: the trace has no partition" },
        { "1 0 DISCONNECT_NODETYPES 0 2\n", "groups = 2", "groups: the trace has 3 node types" },
        { "1 0 DISCONNECT_NODETYPES 0 2\n", "fraction = 20 %",
          "the trace has 3 node types, but 'fraction' and 'nodes' make two parts" },
        { "1 0 DISCONNECT_NODETYPES 0 1\n", "until = 3 s", "until: not supported with 'trace'" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *path = given_file("t.trace", rows[i].trace, -1);
        g_autofree char *text = g_strdup_printf("kind = partition\ntrace = %s\n%s", path, rows[i].rest);
        assert_fault(text, rows[i].says);
    }
    assert_fault("kind = partition\nspeed = 2", "speed: only used with 'trace'");
}

static void regions(void)
{
    g_autoptr(RunResult) below = failing("kind = kary-tree\narity = 2\nnodes = 15",
                                         "kind = region\nbelow = 2\nat = 1500 ms\nuntil = 18 s");
    assert_events(below, "down 2 1.5, down 5 1.5, down 6 1.5, down 11 1.5, down 12 1.5, down 13 1.5, down 14 1.5, "
                         "up 2 18, up 5 18, up 6 18, up 11 18, up 12 18, up 13 18, up 14 18");
    g_assert_cmpfloat(metric_value(below, "failure_f_region_share"), ==, 7. / 15);
    g_autoptr(RunResult) cut = failing("kind = kary-tree\narity = 2\nnodes = 15",
                                       "kind = region\nbelow = 2\neffect = isolate\nat = 500 ms");
    assert_events(cut, "part * 0.5");
    g_assert_cmpfloat(metric_value(cut, "deliveries"), ==, 14 + 19 * 7);
    g_autoptr(RunResult) near = run_text("[scenario]\nduration = 1 s\n[network]\nlatency = euclidean(100 ms)\n"
                                         "[overlay]\nkind = ring\nnodes = 400\n"
                                         "[protocol]\nkind = flood\n[failure f]\nkind = region\naround = 0\n"
                                         "radius = 20 ms\n", 0);
    g_assert_cmpfloat(metric_value(near, "failure_f_region_share"), >, 0.02);       /* at least a quarter of a disk */
    g_assert_cmpfloat(metric_value(near, "failure_f_region_share"), <, 0.2);        /* pi 0.2^2 is 0.126 */
    assert_fault("kind = region", "no region defined");
    assert_fault("kind = region\nbelow = 1\nplace = x", "place: conflicts with 'below'");
    assert_fault("kind = region\nbelow = 10", "below: unknown node 10; use 0 to 9");
    assert_fault("kind = region\naround = 1", "around: only used with 'radius'");
    assert_fault("kind = region\nx = 1\ny = 2", "x: only used with 'distance'");
}

static void nodes_on_a_router_with_this_name(void)
{
    g_autofree char *path = given_file("net.gml",
                                       "graph [ node [ id 0 label \"Wien\" ] node [ id 1 label \"Graz\" ] node [ id 2 "
                                       "label \"Linz\" ]\n"
                                       "edge [ source 0 target 1 d 5 ] edge [ source 1 target 2 d 5 ] ]\n", -1);
    g_autofree char *text = g_strdup_printf("[scenario]\nduration = 1 s\n[network]\nlatency = graph(%s, gml, d, ms)\n"
                                            "placement = in-order\n"
                                            "[overlay]\nkind = chain\nnodes = 3\n[protocol]\nkind = flood\n"
                                            "[failure f]\nkind = region\nplace = Gr*\n", path);
    g_autoptr(RunResult) result = run_text(text, 0);
    assert_events(result, "down 1 0");
}

static void slow_nodes(void)
{
    g_autoptr(RunResult) one = failing("kind = chain\nnodes = 2", "kind = slow\nnodes = 1\nfactor = 3\nat = 9500 ms");
    assert_events(one, "slow 1 9.5");
    g_assert_cmpfloat_with_epsilon(metric_value(one, "latency_mean_ms"), 20, 1e-9);
    g_autoptr(RunResult) both = failing("kind = chain\nnodes = 2", "kind = slow\nnodes = all\nfactor = 3\n"
                                                                   "until = 9500 ms");
    g_assert_cmpfloat_with_epsilon(metric_value(both, "latency_mean_ms"), 50, 1e-9);
    g_autoptr(RunResult) delay = failing("kind = chain\nnodes = 2", "kind = slow\nnodes = 1\ndelay = 7 ms");
    g_assert_cmpfloat_with_epsilon(metric_value(delay, "latency_mean_ms"), 17, 1e-9);
    g_autofree char *path = given_file("speed.profile", "0 0.5\n2 1.0\nLOOPAFTER 2", -1);
    g_autofree char *profile = g_strdup_printf("kind = slow\nnodes = 1\nprofile = %s", path);
    g_autoptr(RunResult) replayed = failing("kind = chain\nnodes = 2", profile);
    g_assert_cmpfloat_with_epsilon(metric_value(replayed, "latency_mean_ms"), 15, 1e-9);
    assert_fault("kind = slow\nnodes = 1", "additional latency missing");
    assert_fault("kind = slow\nfactor = 2", "no nodes selected");
    assert_fault("kind = slow\nfactor = 2\nfraction = 1 %\ncount = 2", "count: conflicts with 'fraction'");
    g_autofree char *stop = given_file("stop.profile", "0 0\n", -1);
    g_autofree char *stopped = g_strdup_printf("kind = slow\nnodes = 1\nprofile = %s", stop);
    assert_fault(stopped, "profile: the profile has a speed of 0");
    g_autofree char *twice = g_strdup_printf("kind = slow\nnodes = 1\nfactor = 2\nprofile = %s", path);
    assert_fault(twice, "profile: conflicts with 'factor'");
}

static void spikes(void)
{
    g_autoptr(RunResult) result = failing("kind = chain\nnodes = 2", "kind = spike\nextra = 40 ms\nlasting = 2 s\n"
                                                                     "every = 3 s\nat = 500 ms");
    assert_events(result, "spike * 0.5, normal * 2.5, spike * 5.5, normal * 7.5, spike * 10.5, normal * 12.5, spike * "
                          "15.5, normal * 17.5");
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_mean_ms"), 10 + 40 * 8 / 20., 1e-9);
    g_assert_cmpfloat(metric_value(result, "failure_f_spikes"), ==, 4);
    g_assert_cmpfloat(metric_value(result, "failure_f_lasting_mean_ms_asked"), ==, 2000);
    g_autoptr(RunResult) factor = failing("kind = chain\nnodes = 2", "kind = spike\nfactor = 5\nat = 9500 ms");
    g_assert_cmpfloat_with_epsilon(metric_value(factor, "latency_mean_ms"), 30, 1e-9);
    assert_fault("kind = spike", "additional latency missing");
    assert_fault("kind = spike\nfactor = 2\nevery = 1 s", "duration of the spikes missing");
    assert_fault("kind = spike\nfactor = 2\nevery = 1 ns\nlasting = 1 ns", "less than 1 us");
}

/* The shared profiles of speed and latency. */
static void shared_profiles(void)
{
    if (skipped_without_data()) return;
    g_autofree char *speed = g_strdup_printf("kind = slow\nnodes = 1\n"
                                             "profile = %schurn/simgrid-profiles/jupiter_speed.profile",
                                             with_data(DATA));
    g_autoptr(RunResult) slow = failing("kind = chain\nnodes = 2", speed);
    g_assert_cmpuint(count_events(slow, "slow"), ==, 7);            /* 0, 2, 4, 6, 8 and again at 18, 20 */
    g_assert_cmpfloat_with_epsilon(metric_value(slow, "latency_max_ms"), 100, 1e-9);
    g_autofree char *link = g_strdup_printf("kind = spike\n"
                                            "profile = %schurn/simgrid-profiles/link1_latency.profile",
                                            with_data(DATA));
    g_autoptr(RunResult) spike = failing("kind = chain\nnodes = 2", link);
    g_assert_cmpuint(count_events(spike, "spike"), ==, 5);          /* 1, 3, 10, 12, 19 */
    g_assert_cmpfloat_with_epsilon(metric_value(spike, "latency_max_ms"), 25, 1e-9);
}

static void temporary_loss(void)
{
    g_autoptr(RunResult) result = failing(RING, "kind = loss\nloss = 100 %\nnodes = 5\nends = to\nat = 4500 ms\n"
                                                "until = 9500 ms");
    assert_events(result, "loss 5 4.5, normal 5 9.5");
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 20 * 9 - 5);
    g_assert_cmpfloat(metric_value(result, "dropped_loss"), ==, 10);
    assert_fault("kind = loss", "'loss' is missing");
    assert_fault("kind = loss\nloss = gilbert-eliott(1 %, 2 %)", "did you mean 'gilbert-elliott'?");
    assert_fault("kind = loss\nloss = gilbert-elliott(1 %)", "write gilbert-elliott(P, R, GOOD, BAD)");
    assert_fault("kind = loss\nloss = gilbert-elliott(0, 1)", "so the state never changes");
    assert_fault("kind = loss\nloss = gilbert-elliott(2, 1)", "2");
}

static void flapping_links(void)
{
    g_autoptr(RunResult) result = failing("kind = ring\nnodes = 200", "kind = flap\nup = exponential(4 s)\n"
                                                                      "down = exponential(1 s)\nfraction = 50 %");
    g_assert_cmpfloat(metric_value(result, "failure_f_links"), ==, 100);
    double mean = metric_value(result, "failure_f_down_mean_ms");
    g_assert_cmpfloat(fabs(mean - 1000), <, 4 * 1000 / sqrt(count_events(result, "cut") / 2.));
    g_assert_cmpfloat(metric_value(result, "failure_f_up_mean_ms_asked"), ==, 4000);
    assert_fault("kind = flap\nup = 0 s\ndown = 1 s", "up: the mean is 0 or infinite");
    assert_fault("kind = flap\nup = 1 s\ndown = pareto(1 s, 1)", "down: the mean is 0 or infinite");
}

/* If two failures cut a link, it works again when both have ended. */
static void a_link_with_two_failures(void)
{
    g_autoptr(RunResult) result = failing("kind = chain\nnodes = 2",
        "kind = link-cut\nfraction = 100 %\nat = 1500 ms\nuntil = 9500 ms\n[failure g]\nkind = link-cut\n"
        "fraction = 100 %\nat = 4500 ms\nuntil = 14500 ms");
    g_assert_cmpfloat(metric_value(result, "dropped_link_cut"), ==, 13);
}

#define CASE(name) g_test_add_func("/network/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_partition_starts_and_heals);
    CASE(parts_of_trees_and_meshes);
    CASE(parts_by_share);
    CASE(a_link_failure_must_end_after_it_begins);
    CASE(a_recorded_partition_is_replayed);
    CASE(a_trace_can_cut_one_direction);
    CASE(one_direction_splits_the_overlay);
    CASE(errors_in_a_trace);
    CASE(regions);
    CASE(nodes_on_a_router_with_this_name);
    CASE(slow_nodes);
    CASE(spikes);
    CASE(shared_profiles);
    CASE(temporary_loss);
    CASE(flapping_links);
    CASE(a_link_with_two_failures);
    int status = g_test_run();
    given_remove();
    return status;
}
