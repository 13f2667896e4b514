/* SPDX-License-Identifier: GPL-3.0-or-later */
/* drain = auto waits for random contacts that can still deliver, and for no others. */
#include "variant_text.h"

#define ADD(name) g_test_add_func("/slow-contacts/" #name, name)

/* The hub 0 of a star contacts a given leaf once in 69 rounds, and the source is a leaf. */
#define COMMON \
    "[scenario];replications = 10;[network];latency = 10 ms;[overlay];kind = star;nodes = 70;[protocol];kind = gossip;" \
    "[workload w];kind = publish;publications = 1;source = 1"
#define PULL "protocol.mode = pull;protocol.fanout = 1;"
#define PUSH "protocol.infect = forever;protocol.fanout = 1;"
#define EXCHANGE "protocol.mode = anti-entropy;protocol.fanout = 1;"
#define TWO_SITES "overlay.kind = complete;network.sites = 2;network.access = 1 ms;"
#define REPAIRED_CHAIN \
    "overlay.kind = chain;protocol.kind = tree;protocol.repair = grandparent;protocol.recover = yes;" \
    "protocol.retry = 1 s;"
#define FROM_ROOT REPAIRED_CHAIN "workload.w.source = 0;"
#define LOSSY_CHAIN "protocol.kind = tree-mesh;overlay.kind = chain;overlay.nodes = 30;network.loss = 15 %;"
#define FAILURE "[failure f];kind = "

static bool has_note_on_end(const RunResult *result)
{
    for (guint i = 0; i < result->remarks->len; i++)
        if (strstr(g_array_index(result->remarks, RemarkRow, i).text, "too early"))
            return true;
    return false;
}

static RunLengthRow length_of(const RunResult *result)
{
    return g_array_index(result->run_lengths, RunLengthRow, 0);
}

static void a_run_waits_until_all_are_reached(void)
{
    static const char *const rows[] = {
        PULL,
        PULL "protocol.hop-limit = 2",
        PULL "protocol.round-bytes = 1 kB;workload.w.packets = 4;workload.w.needed = 3",
        PULL "workload.w.group = g;[group g];members = 2..9", /* the hub only relays */
        PULL "[nodes source];members = 1..1;protocol.mode = push;protocol.fanout = 0",
        TWO_SITES "overlay.by-site = yes;protocol.mode = pull;protocol.fanout = 0.2",
        PULL "overlay.kind = complete;protocol.hop-limit = 1",
        PUSH,
        PUSH "protocol.rounds = 5000;protocol.round-bytes = 1 kB",
        EXCHANGE TWO_SITES "protocol.other-sites = 0.02 %",
        EXCHANGE "[nodes leaves];members = 1..69;protocol.fanout = 0",
        "overlay.kind = cyclon;protocol.mode = anti-entropy;protocol.fanout = 0.05",
        "protocol.kind = rumour;protocol.mode = pull;protocol.k = 1000",
        "protocol.kind = tree-mesh;overlay.kind = chain;overlay.nodes = 30;network.loss = 15 %",

        /* These failures begin in the silence, and hold at the end of a try. */
        PULL FAILURE "crash;nodes = 0;at = 9 s;recover-after = 100 s",
        PULL FAILURE "crash;nodes = 1;at = 9 s;recover-after = 100 s;keep-state = yes",
        PULL FAILURE "partition;nodes = 0;at = 9 s;until = 100 s",
        PULL FAILURE "link-cut;links = 0-1;at = 9 s;until = 100 s",
        PULL FAILURE "pause;nodes = 0;at = 9 s;until = 100 s",
        PULL FAILURE "mute;nodes = 0;at = 9 s;until = 100 s",
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run_variant(COMMON, rows[i]);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpint(length_of(result).drain, >, 10 * SIM_S);
        g_assert_false(has_note_on_end(result));
    }

    assert_threads_agree(COMMON, PULL "workload.w.packets = 2");
}

/* The file is 1 of 691 expected deliveries, but has most of their bytes.  The source of the others is cut off. */
static void a_run_waits_for_a_file_among_small_publications(void)
{
    g_autoptr(RunResult) result =
        run_variant(COMMON, PULL "workload.w.size = 1 MB;workload.w.group = g;[group g];members = 2..2;"
                                 "[workload small];kind = publish;source = 3;publications = 10;interval = 1 ms;" FAILURE
                                 "partition;nodes = 3;at = 0 s");
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 1);
}

/* Only leaf 1 gets the publication before the hub, its source, restarts.  All others need the hub to fetch it back. */
static void a_run_waits_for_a_restarted_source_to_relay(void)
{
    static const char *const rows[] = {
        PULL,
        EXCHANGE "[nodes leaves];members = 1..69;protocol.mode = pull;",
        PUSH "[nodes hub];members = 0..0;protocol.fanout = 69;[nodes first];members = 1..1;protocol.fanout = 0.01;",
        "protocol.kind = rumour;protocol.mode = pull;protocol.k = 1000;",
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *changes = g_strconcat("workload.w.source = 0;", rows[i],
                                               "[failure away];kind = partition;nodes = 2..69;at = 0 s;until = 5 s;",
                                               FAILURE "crash;nodes = 0;at = 3 s;recover-after = 1 s", NULL);
        g_autoptr(RunResult) result = run_variant(COMMON, changes);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_false(has_note_on_end(result));
    }
}

/* Node 20 restarts after the publication, and does not fetch it.  The members behind it find peers before it. */
static void a_run_waits_for_peers_beyond_a_restarted_node(void)
{
    g_autoptr(Plan) plan = plan_variant(
        COMMON, "protocol.kind = tree-mesh;protocol.backlog = 0 s;overlay.kind = chain;overlay.nodes = 30;"
                "network.loss = 15 %;workload.w.source = 0;workload.w.group = g;[group g];members = 21..29;" FAILURE
                "crash;nodes = 20;at = 1 ms;recover-after = 1 s");

    for (uint32_t replication = 0; replication < 4; replication++) {
        g_autoptr(RunResult) result = run_plan(plan, replication, false);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    }
}

/* The failures leave the epochs a way to the members, but few epochs get to the end of the chain. */
static void a_run_waits_for_peers_although_a_failure_lasts(void)
{
    static const char *const rows[] = {
        LOSSY_CHAIN FAILURE "mute;nodes = 3",
        LOSSY_CHAIN FAILURE "crash;nodes = 29;at = 0 s",
        LOSSY_CHAIN "protocol.repair = grandparent;" FAILURE "crash;nodes = 29;at = 0 s",
        LOSSY_CHAIN FAILURE "partition;nodes = 20..29;at = 0 s;until = 1 s",

        /* Only the root learns of its descendants, and so of the source. */
        "protocol.kind = tree-mesh;overlay.kind = chain;overlay.nodes = 10;network.loss = 20 %;"
        "workload.w.source = 9;" FAILURE "mute;nodes = 8",
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(Plan) plan = plan_variant(COMMON, rows[i]);
        for (uint32_t replication = 0; replication < 4; replication++) {
            g_autoptr(RunResult) result = run_plan(plan, replication, false);
            g_assert_cmpfloat(metric_value(result, "delivery_ratio_stayed"), ==, 1);
        }
    }
}

/* In each row, the deliveries end within two seconds, and some members lack a publication that another node stores. */
static void a_run_does_not_wait_in_vain(void)
{
    static const char *const rows[] = {
        "protocol.mode = pull;protocol.fanout = 99;protocol.hop-limit = 1",
        "protocol.mode = anti-entropy;protocol.fanout = 99;protocol.hop-limit = 1",
        "protocol.infect = forever;protocol.fanout = 99;protocol.hop-limit = 1",
        "protocol.infect = forever;protocol.fanout = 1;protocol.rounds = 1",
        "protocol.mode = pull;protocol.fanout = 0",
        "protocol.mode = anti-entropy;protocol.fanout = 34;protocol.other-sites = 0 %;" TWO_SITES,
        PULL "network.loss = 100 %",
        PULL "[link 0-1];loss = 100 %",
        PULL "[nodes hub];members = 0..0;protocol.mode = push",
        PULL FAILURE "crash;nodes = 0;at = 1 ms",
        PULL FAILURE "partition;nodes = 1;at = 0 s",
        PULL FAILURE "link-cut;links = 0-1;at = 0 s",
        PULL FAILURE "pause;nodes = 0;at = 0 s",
        "protocol.mode = pull;protocol.fanout = 99;" FAILURE "mute;nodes = 0;at = 0 s",
        "protocol.mode = pull;protocol.fanout = 99;overlay.kind = complete;" FAILURE
        "partition;fraction = 30 %;at = 0 s",
        "protocol.mode = pull;protocol.fanout = 99;overlay.kind = cyclon;" FAILURE "partition;nodes = 5;at = 0 s",
        "protocol.kind = rumour;protocol.mode = pull;" FAILURE "partition;nodes = 1;at = 0 s",
        "protocol.kind = tree-mesh;overlay.kind = chain;scenario.settle = 0 s;" FAILURE "crash;nodes = 5;at = 0 s",
        "protocol.kind = tree-mesh;overlay.kind = chain;scenario.settle = 0 s;" FAILURE "mute;nodes = 5;keeps = all",
        "protocol.kind = tree-mesh;protocol.repair = grandparent;" FAILURE "partition;nodes = 5..9;at = 0 s",
        "protocol.kind = tree-mesh;overlay.kind = erdos-renyi;overlay.degree = 2", /* it has several components */

        /* Nodes 1 to 4 learn only of the nodes above them.  The root restarts, and wants nothing old. */
        "protocol.kind = tree-mesh;protocol.backlog = 0 s;overlay.kind = chain;workload.w.source = 9;[failure root];"
        "kind = crash;nodes = 0;at = 1 ms;recover-after = 1 ms;" FAILURE "mute;nodes = 5",
        "protocol.kind = tree-mesh;protocol.mesh-degree = 0;network.loss = 50 %",
        "protocol.kind = tree-mesh;protocol.backlog = 0 s;" FAILURE "crash;nodes = 2..9;at = 1 ms;recover-after = 1 s",
        FROM_ROOT FAILURE "partition;nodes = 60;at = 0 s",
        FROM_ROOT FAILURE "partition;nodes = 40..69;at = 0 s",
        FROM_ROOT FAILURE "partition;nodes = 30, 50, 60;at = 0 s",
        FROM_ROOT "protocol.new-root = no;" FAILURE "partition;nodes = 60;at = 0 s",

        /* The hub has a newer publication, and no room for the one of the leaf. */
        PULL "protocol.keep = 1;[workload newer];kind = publish;publications = 1;start = 1 ms",
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = run_variant(COMMON, rows[i]);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), <, 1);
        g_assert_cmpuint(length_of(result).tries, <=, 2);
        g_assert_false(has_note_on_end(result));
    }
}

/* A request gets through, but its answer does not; or the other way round, which does not stop a push. */
static void a_pull_needs_both_directions(void)
{
    static const char *const directions[] = { "from", "to" };
    for (size_t i = 0; i < G_N_ELEMENTS(directions); i++) {
        g_autofree char *changes = g_strconcat(PULL FAILURE "loss;nodes = 1;loss = 100 %;ends = ", directions[i], NULL);
        g_autoptr(RunResult) result = run_variant(COMMON, changes);
        g_assert_cmpuint(length_of(result).tries, ==, 1);
    }

    g_autoptr(RunResult) pushed = run_variant(COMMON, PUSH FAILURE "loss;nodes = 1;loss = 100 %;ends = to");
    g_assert_cmpfloat(metric_value(pushed, "delivery_ratio"), ==, 1);
}

/* The 60 nodes above node 62 have crashed.  It asks each of them for a second, and then the root. */
static void a_run_waits_for_an_orphan_with_many_ancestors(void)
{
    g_autoptr(RunResult) result =
        run_variant(COMMON, FROM_ROOT "workload.w.start = 2 s;" FAILURE "crash;nodes = 2..61;at = 1 s");
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), >, 59000);

    /* The same if they are cut off for good, so that 9 of the 69 members remain. */
    g_autoptr(RunResult) split =
        run_variant(COMMON, FROM_ROOT "workload.w.start = 2 s;" FAILURE "partition;nodes = 2..61;at = 1 s");
    g_assert_cmpfloat_with_epsilon(metric_value(split, "delivery_ratio"), 9.0 / 69, 1e-9);

    /* The source and 10 members are cut off from the root, and find each other. */
    g_autoptr(RunResult) rootless =
        run_variant(COMMON, REPAIRED_CHAIN "workload.w.start = 2 s;workload.w.source = 5;" FAILURE
                                           "partition;nodes = 5, 60..69;at = 0 s");
    g_assert_cmpfloat_with_epsilon(metric_value(rootless, "delivery_ratio"), 10.0 / 69, 1e-9);
}

/* One contact in 10^9 rounds. */
static void a_wait_beyond_the_limit_gets_a_note(void)
{
    g_autoptr(RunResult) result = run_variant(COMMON, "overlay.nodes = 2;protocol.mode = pull;protocol.fanout = 1e-9");
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 0);
    g_assert_true(has_note_on_end(result));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD(a_run_waits_until_all_are_reached);
    ADD(a_run_waits_for_a_file_among_small_publications);
    ADD(a_run_waits_for_a_restarted_source_to_relay);
    ADD(a_run_waits_for_peers_beyond_a_restarted_node);
    ADD(a_run_waits_for_peers_although_a_failure_lasts);
    ADD(a_run_does_not_wait_in_vain);
    ADD(a_pull_needs_both_directions);
    ADD(a_run_waits_for_an_orphan_with_many_ancestors);
    ADD(a_wait_beyond_the_limit_gets_a_note);
    return g_test_run();
}
