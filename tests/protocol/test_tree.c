/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Trees with repair and recovery, on hand-worked examples and under combined failures. */
#include "core/error.h"
#include "protocol/tree/tree.h"
#include "registry.h"
#include "run_text.h"

#define ADD(name) g_test_add_func("/tree/" #name, name)

/* Heartbeats at whole seconds; 10 ms per hop.  Repair elects no new root, and limits the degree only if `keys` do. */
static char *text_of(const char *before, const char *overlay, const char *keys, const char *rest)
{
    bool repairs = strstr(keys, "repair = ") && !strstr(keys, "repair = none");
    const char *root = repairs ? "new-root = no\n" : "";
    const char *degree = repairs && !strstr(keys, "max-degree") ? "max-degree = 0\n" : "";

    return g_strdup_printf("[scenario]\nsettle = 0 s\nties = by-number\n%s\n[network]\nlatency = 10 ms\n[overlay]\n%s\n"
                           "[protocol]\nkind = tree\nclock = synchronous\n%s%s%s\n%s\n",
                           before, overlay, root, degree, keys, rest);
}

static const char binary[] = "kind = kary-tree\narity = 2\nnodes = 15";
static const char news[] = "[workload w]\nkind = publish\npublications = 20\nstart = 500 ms\n";

/* Runs a binary tree with one publication per second from node 0. */
static RunResult *run_binary(const char *before, const char *keys, const char *failure)
{
    g_autofree char *rest = g_strconcat(news, failure, NULL), *text = text_of(before, binary, keys, rest);
    return run_text(text, 0);
}

/* Latency of a publication at a node, ms; -1: not received. */
static double latency_at(const RunResult *result, uint32_t publication, NodeId node, uint32_t *hops)
{
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        if (row->publication != publication || row->node != node) continue;
        if (hops) *hops = row->hops;
        return (double)(row->delivered - row->published) / 1e6;
    }
    return -1;
}

/* period I = 1 s, timeout T = 3.5 s after the last heartbeat, crash uniform in the period. */
static void a_crash_is_detected_after_the_expected_time(void)
{
    enum { POINTS = 20 };
    double sum = 0;
    for (int i = 0; i <= POINTS + 1; i++) {
        gint64 after = i < POINTS ? (2 * i + 1) * G_GINT64_CONSTANT(1000000000) / (2 * POINTS)
                       : i == POINTS ? 1 : 1000000000;
        g_autofree char *text = g_strdup_printf(
            "[scenario]\nduration = 20 s\n[network]\nlatency = 0 s\n[overlay]\nkind = chain\nnodes = 3\n[protocol]\n"
            "kind = tree\n"
            "repair = grandparent\nclock = synchronous\nheartbeat = 1 s\ntimeout = 3.5 s\n[workload w]\n"
            "kind = publish\npublications = 1\n"
            "[failure f]\nkind = crash\nnodes = 1\nat = %" G_GINT64_FORMAT " ns\n", 10 * SIM_S + after);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "detections"), ==, 2);           /* by its parent and its child */
        g_assert_cmpfloat(metric_value(result, "false_suspicions"), ==, 0);
        double time = metric_value(result, "detection_ms");
        g_assert_cmpfloat(metric_value(result, "detection_min_ms"), ==, time);
        g_assert_cmpfloat(metric_value(result, "detection_max_ms"), ==, time);
        if (i < POINTS) sum += time;
        else if (i == POINTS) g_assert_cmpfloat(fabs(time - (3500 - 1e-6)), <, 1e-9);   /* just after a heartbeat: T */
        else g_assert_cmpfloat(fabs(time - 2500), <, 1e-9);                             /* just before a heartbeat: T
                                                                                         * - I */
    }
    g_assert_cmpfloat(fabs(sum / POINTS - 3000), <, 1e-9);                              /* T - I/2 */
}

static void orphans_ask_the_configured_candidate(void)
{
    /* Node 1 crashes at 10.25 s.  Nodes 3 and 4 received its last heartbeat at 10.01 s, so
     * they ask at 13.51 s and are accepted at 13.53 s. */
    static const struct { const char *keys, *failure; double detected, repaired, recovered; uint32_t hops; } rows[] = {
        { "repair = grandparent", "nodes = 1", 3260, 3280, 4250, 2 },
        { "repair = root", "nodes = 1", 3260, 3280, 4250, 2 },
        { "repair = backup", "nodes = 1", 3260, 3280, 4250, 3 },        /* node 2, the next sibling of node 1 */
        { "repair = grandparent\nheartbeat = 500 ms", "nodes = 1", 1510, 1530, 2250, 2 },
        { "repair = grandparent\ntimeout = 2500 ms", "nodes = 1", 2260, 2280, 3250, 2 },
        { "repair = grandparent", "nodes = 1, 3", 3260, 4280, 5250, 1 },     /* node 7 waits one second for node 1,
                                                                              * then asks node 0 */
        { "repair = root", "nodes = 1, 3", 3260, 3280, 4250, 1 },
        { "repair = backup", "nodes = 1, 3", 3260, 4300, 5250, 1 },     /* node 4, the backup of node 7, is an orphan
                                                                         * too; node 7 then asks 1 and 0 */
        { "repair = backup", "nodes = 1, 2", 3260, 4280, 5250, 2 },     /* the backup is down too */
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("%s, %s", rows[i].keys, rows[i].failure);
        g_autofree char *failure = g_strdup_printf("[failure f]\nkind = crash\n%s\nat = 10.25 s\n", rows[i].failure);
        g_autoptr(RunResult) result = run_binary("", rows[i].keys, failure);
        uint32_t hops = 0;
        g_assert_cmpfloat(latency_at(result, 19, 7, &hops), >, 0);
        g_assert_cmpfloat(metric_value(result, "detection_max_ms"), ==, rows[i].detected);
        g_assert_cmpfloat(metric_value(result, "repair_max_ms"), ==, rows[i].repaired);

        /* `recovered` runs from the crash to the next complete publication.  The gap begins 250 ms after the crash, and
         * ends when that publication has made up to three hops. */
        double last_hops_ms = metric_value(result, "delivery_gap_max_ms") - (rows[i].recovered - 250);
        g_assert_true(last_hops_ms >= 10 && last_hops_ms <= 30);
        g_assert_cmpuint(hops, ==, rows[i].hops);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
    }
}

static void without_failures_repair_costs_only_heartbeats(void)
{
    g_autoptr(RunResult) plain = run_binary("duration = 30.5 s", "", "");
    g_autoptr(RunResult) repaired = run_binary("duration = 30.5 s", "repair = grandparent", "");
    static const char *const same[] = { "delivery_ratio", "latency_mean_ms", "latency_max_ms", "hops_mean",
                                        "payload_messages" };
    for (size_t i = 0; i < G_N_ELEMENTS(same); i++)
        g_assert_cmpfloat(metric_value(plain, same[i]), ==, metric_value(repaired, same[i]));
    g_assert_cmpfloat(metric_value(plain, "control_messages"), ==, 0);
    g_assert_cmpfloat(metric_value(repaired, "control_messages"), ==, 31 * 2 * 14);       /* both directions, from 0 to
                                                                                         * 30 s */
    /* 14 messages to parents without a path; messages to children at depth d list the d - 1
     * ancestors of their parent: 4 children at depth 2, 8 at depth 3 */
    g_assert_cmpfloat(metric_value(repaired, "control_bytes"), ==, 31 * (28 * 20 + 6 * (4 * 1 + 8 * 2)));
    g_assert_cmpfloat(metric_value(repaired, "detections"), ==, 0);
    g_assert_null(metric_row(plain, "detections"));
}

static void orphans_recover_missing_publications_once(void)
{
    static const char *const modes[] = { "grandparent", "root", "backup" };
    for (size_t i = 0; i < G_N_ELEMENTS(modes); i++) {
        g_autofree char *keys = g_strdup_printf("repair = %s\nrecover = yes", modes[i]);
        g_autoptr(RunResult) result = run_binary("", keys, "[failure f]\nkind = crash\nnodes = 1\nat = 10.25 s\n");
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
        /* Publication of 10.5 s: accepted at 13.53 s, request and answer take 20 ms, then
         * one hop to the children. */
        g_assert_cmpfloat(latency_at(result, 10, 3, NULL), ==, 3050);
        g_assert_cmpfloat(latency_at(result, 10, 7, NULL), ==, 3060);
        g_assert_cmpfloat(latency_at(result, 13, 3, NULL), ==, 50);
        g_assert_cmpfloat(metric_value(result, "delivery_gap_max_ms"), ==, 3060);
    }
}

static void publications_during_a_move_arrive_once(void)
{
    static const char dense[] = "[workload w]\nkind = publish\npublications = 60\nstart = 13.4 s\ninterval = 5 ms\n"
                                "[failure f]\nkind = crash\nnodes = 1\nat = 10.25 s\n";
    static const char *const modes[] = { "grandparent", "root", "backup" };
    for (size_t i = 0; i < G_N_ELEMENTS(modes); i++) {
        g_autofree char *keys = g_strdup_printf("repair = %s\nrecover = yes", modes[i]),
            *text = text_of("", binary, keys, dense);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
    }
}

static void a_small_buffer_stores_only_the_last_publications(void)
{
    g_autoptr(RunResult) result = run_binary("", "repair = grandparent\nrecover = yes\nbuffer = 2",
                                             "[failure f]\nkind = crash\nnodes = 1\nat = 10.25 s\n");
    g_assert_cmpfloat(latency_at(result, 10, 3, NULL), ==, -1);
    g_assert_cmpfloat(latency_at(result, 11, 3, NULL), ==, -1);
    g_assert_cmpfloat(latency_at(result, 12, 3, NULL), ==, 1050);
    g_assert_cmpfloat(latency_at(result, 13, 3, NULL), ==, 50);
}

static void publications_from_below_an_orphan_are_recovered(void)
{
    static const char leaf[] = "[workload w]\nkind = publish\npublications = 20\nsource = 7\nstart = 500 ms\n"
                               "[failure f]\nkind = crash\nnodes = 1\nat = 10.25 s\n";
    static const struct { const char *keys; double all; } rows[] = { { "recover = no", 0 }, { "recover = yes", 1 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *keys = g_strdup_printf("repair = grandparent\n%s", rows[i].keys),
            *text = text_of("", binary, keys, leaf);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio") == 1, ==, rows[i].all);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
        g_assert_cmpfloat(latency_at(result, 19, 4, NULL), ==, 30);     /* over nodes 3 and 0 */
        /* Node 3 is accepted at 13.53 s and lists what it has; node 0 requests the rest and
         * forwards it to node 4. */
        g_assert_cmpfloat(latency_at(result, 10, 4, NULL), ==, rows[i].all ? 3070 : -1);
    }
}

static void one_node_requests_a_gap(void)
{
    /* The link between nodes 0 and 1 is cut during the publication of 3.5 s; the next one at
     * 4.5 s shows the gap. */
    g_autoptr(RunResult) result = run_binary("", "recover = yes",
        "[failure f]\nkind = partition\nnodes = 1, 3, 4, 7..10\nat = 3.4 s\nuntil = 3.6 s\n");
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "control_messages"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "control_bytes"), ==, 20 + 12 + 4);
    g_assert_cmpfloat(latency_at(result, 3, 1, NULL), ==, 1030);
    g_assert_cmpfloat(latency_at(result, 3, 7, NULL), ==, 1050);
}

static void a_silent_child_is_removed(void)
{
    /* Heartbeats of 11, 12 and 13 s and the publications from 10.5 to 12.5 s are sent to
     * node 7 in vain; at 13.51 s the timeout expires. */
    g_autoptr(RunResult) result = run_binary("", "repair = root", "[failure f]\nkind = crash\nnodes = 7\n"
                                                                  "at = 10.25 s\n");
    g_assert_cmpfloat(metric_value(result, "dropped_node_down"), ==, 6);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
}

static void a_changed_path_is_announced_immediately(void)
{
    /* Node 2 becomes a child of node 0 at 13.53 s, and node 4 knows this at 13.55 s.  So
     * node 4 asks node 2 first when it misses node 3 at 17.05 s, and node 0 one second
     * later. */
    g_autofree char *rest = g_strconcat(news, "[failure f]\nkind = crash\nnodes = 1\nat = 10.25 s\n"
                                        "[failure g]\nkind = crash\nnodes = 2, 3\nat = 13.6 s\n", NULL);
    g_autofree char *text = text_of("", "kind = chain\nnodes = 6", "repair = grandparent", rest);
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "detections"), ==, 4);
    g_assert_cmpfloat(metric_value(result, "detection_max_ms"), ==, 3450);
    g_assert_cmpfloat(metric_value(result, "repair_max_ms"), ==, 4470);
}

static void false_suspicions_are_corrected(void)
{
    /* All messages from node 1 are lost from 10.25 to 13.6 s.  Its children move to node 0,
     * which removes node 1 too.  After its next heartbeat, node 1 joins node 0 again and has
     * no children. */
    g_autoptr(RunResult) result = run_binary("", "repair = grandparent",
        "[failure f]\nkind = loss\nloss = 99.9999 %\nnodes = 1\nends = from\nat = 10.25 s\nuntil = 13.6 s\n");
    g_assert_cmpfloat(metric_value(result, "detections"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "false_suspicions"), ==, 3);
    g_assert_cmpfloat(latency_at(result, 14, 1, NULL), ==, 10);
    g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
}

/* A protocol with an artificial error: at 10.3 s node 1 takes its descendant 7 as parent, or
 * (only_asks) asks it to be its parent. */
enum { WRONG = TREE_TAGS * 1000 + TREE_TICK, LOOK };
static bool only_asks;

static void wrong_start(Node *self)
{
    tree_with_repair.start(self);
    node_after(self, 10 * SIM_S + 300 * SIM_MS, WRONG);
    node_after(self, 10 * SIM_S + 325 * SIM_MS, LOOK);
}

static void wrong_turn(Node *self)
{
    TreeView *view = tree_view(self, 0);
    if (node_id(self) == 7 && !only_asks) tree_child_add(view, 1)->heard = node_now(self);
    if (node_id(self) != 1) return;
    view->parent = only_asks ? NODE_NONE : 7;
    view->asked = only_asks ? 7 : NODE_NONE;
    Message message = { .publication = PUBLICATION_NONE, .kind = TREE_ATTACH, .size = 20 };
    if (only_asks) node_send(self, 7, &message);
}

static void wrong_timer(Node *self, uint32_t tag)
{
    if (tag == WRONG) wrong_turn(self);
    else if (tag != LOOK) tree_with_repair.timer(self, tag);
    else if (only_asks && node_id(self) == 7) g_assert_null(tree_child(tree_view(self, 0), 1));
}

static void a_loop_is_detected_and_removed(void)
{
    static Protocol wrong;
    g_autoptr(GError) error = NULL;
    wrong = tree_with_repair;
    wrong.variant = *category_find(category_of("protocol"), "tree", NULL);
    wrong.variant.name = "wrong-tree";
    wrong.start = wrong_start, wrong.timer = wrong_timer;
    g_assert_true(registry_add("protocol", &wrong.variant, &error));
    for (int i = 0; i < 2; i++) {
        only_asks = i;
        g_autofree char *text = text_of("", binary, "repair = grandparent\nkind = wrong-tree", news);
        g_auto(GStrv) parts = g_strsplit(text, "kind = tree\n", 2);
        g_autofree char *bad = g_strjoinv("", parts);
        g_autoptr(RunResult) result = run_text(bad, 0);
        for (NodeId v = 1; v < 15; v++) g_assert_cmpfloat(latency_at(result, 12, v, NULL), >, 0);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, only_asks ? 0 : 2);   /* publication of 10.5 s, at
                                                                                         * nodes 1 and 7 */
    }
}

/* Until 40 s: churn, 5 % loss and a partition.  After that no failures. */
static char *storm(const char *overlay, const char *keys, const char *loads)
{
    return g_strdup_printf(
        "[scenario]\nduration = 90 s\nwarmup = 79.9 s\n[network]\nlatency = uniform(1 ms, 8 ms)\n[overlay]\n%s\n"
        "[protocol]\nkind = tree\n%s\n%s\n"
        "[failure come]\nkind = churn\nsession = exponential(15 s)\ndowntime = exponential(5 s)\nuntil = 40 s\n"
        "spare = source\n"
        "[failure lost]\nkind = loss\nloss = 5 %%\nuntil = 40 s\n[failure part]\nkind = partition\ngroups = 2\n"
        "at = 15 s\nuntil = 25 s\n",
        overlay, keys, loads);
}

/* After 80 s every node receives each publication once, so the links form one spanning tree. */
static void the_tree_recovers_from_combined_failures(void)
{
    static const char *const modes[] = { "grandparent", "root", "backup" };
    static const char *const kinds[] = { "kind = kary-tree\narity = 3\nnodes = 150",
                                         "kind = random-regular\ndegree = 6\nnodes = 150",
                                            "kind = complete\nnodes = 150", "kind = chain\nnodes = 100",
                                            "kind = multi-tree\ntrees = 3\narity = 4\nnodes = 150" };
    static const char *const more[] = { "", "\nmax-degree = 4\nrecover = yes",
                                        "\njoin = latency\nmax-degree = 6\nrecover = yes\nimprove = 1 s" };
    for (size_t o = 0; o < G_N_ELEMENTS(kinds); o++)
        for (size_t m = 0; m < G_N_ELEMENTS(modes) * 3; m++) {
            g_autofree char *keys = g_strdup_printf("repair = %s%s", modes[m / 3], more[m % 3]);
            g_autofree char *text = storm(kinds[o], keys, "[workload w]\nkind = publish\nsource = 0, 7\n"
                                                          "publications = 86\ninterval = 1 s\n");
            g_test_message("%s, %s", kinds[o], keys);
            for (uint32_t r = 0; r < (g_test_slow() ? 8 : 1); r++) {
                g_autoptr(RunResult) result = run_text(text, r);
                const MetricRow *row = metric_row(result, "delivery_ratio");
                g_assert_cmpfloat(row->value, ==, 1);
                g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, row->numerator);
                g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
            }
        }
}

static void restarted_nodes_recover_missing_publications(void)
{
    static const char failure[] = "[failure f]\nkind = crash\nnodes = 1\nat = 5.25 s\nrecover-after = %s\n";
    static const char *const away[] = { "6 s", "300 ms", "3 s" };      /* detected by its children, or not yet */
    static const char *const modes[] = { "none", "grandparent", "root", "backup" };
    for (size_t i = 0; i < G_N_ELEMENTS(away) * G_N_ELEMENTS(modes); i++) {
        g_autofree char *down = g_strdup_printf(failure, away[i / 4]),
            *keys = g_strdup_printf("repair = %s\nrecover = yes", modes[i % 4]);
        g_test_message("%s, away %s", keys, away[i / 4]);
        g_autoptr(RunResult) result = run_binary("", keys, down);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio_all"), ==, 1);
        g_assert_cmpfloat(latency_at(result, 19, 1, NULL), ==, 10);
    }
}

static void parts_merge_when_the_root_restarts(void)
{
    /* Node 0 is down from 10.25 to 16.25 s.  Meanwhile node 7 reaches only the descendants of node 1. */
    static const char away[] = "[workload w]\nkind = publish\npublications = 20\nsource = 7\nstart = 500 ms\n"
                               "[failure f]\nkind = crash\nnodes = 0\nat = 10.25 s\nrecover-after = 6 s\n";
    static const char *const modes[] = { "grandparent", "root", "backup" };
    for (size_t i = 0; i < G_N_ELEMENTS(modes); i++) {
        g_autofree char *keys = g_strdup_printf("repair = %s\nrecover = yes", modes[i]),
            *text = text_of("", binary, keys, away);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio_all"), ==, 1);
        g_assert_cmpfloat(latency_at(result, 13, 4, NULL), ==, 30);
        /* Node 1 detects this at 13.51 s and asks every second.  At 16.51 s node 0 answers
         * and requests what it missed. */
        g_assert_cmpfloat(latency_at(result, 13, 0, NULL), ==, 3010 + 50);
        g_assert_cmpfloat(latency_at(result, 19, 6, NULL), ==, 50);
    }
}

/* Four orphans ask a root that is full: it redirects each of them to one of its children. */
static void full_nodes_redirect_orphans(void)
{
    g_autofree char *rest = g_strconcat(news, "[failure f]\nkind = crash\nnodes = 1\nat = 10.25 s\n", NULL);
    static const struct { const char *keys; uint32_t hops; double load; } rows[] = {
        { "max-degree = 0", 1, 7 }, { "max-degree = 5", 2, 5 }, { "max-degree = 4", 3, 4 }, { "max-degree = 7", 1, 7 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *keys = g_strdup_printf("repair = grandparent\n%s", rows[i].keys);
        g_autofree char *text = text_of("warmup = 19.4 s", "kind = kary-tree\narity = 4\nnodes = 21", keys, rest);
        g_autoptr(RunResult) result = run_text(text, 0);
        uint32_t most = 0, first = 0;
        for (NodeId v = 5; v < 9; v++) {
            uint32_t hops = 0;
            g_assert_cmpfloat(latency_at(result, 19, v, &hops), >, 0);
            most = MAX(most, hops);
        }
        for (guint d = 0; d < result->deliveries->len; d++)
            first += g_array_index(result->deliveries, DeliveryRow, d).hops == 1;
        g_assert_cmpuint(most, ==, rows[i].hops);
        g_assert_cmpfloat(first, ==, rows[i].load);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
    }
}

static void publications_to_the_root_wait_for_a_parent(void)
{
    g_autofree char *text = text_of("", binary, "repair = grandparent\nvia-root = yes\nrecover = yes",
        "[workload w]\nkind = publish\npublications = 20\nsource = 7\nstart = 500 ms\n[failure f]\nkind = crash\n"
        "nodes = 1\nat = 10.25 s\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    /* Publications from 10.5 to 13.5 s wait at node 3 until it has a parent at 13.53 s; the
     * first one reaches node 4 after 20 ms more. */
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(latency_at(result, 10, 4, NULL), ==, 3050);
    g_assert_cmpfloat(latency_at(result, 19, 4, NULL), ==, 30);
}

static void lost_publications_are_recovered(void)
{
    static const struct { const char *keys; double least, most; } rows[] = {
        { "", 0.70, 0.80 }, { "recover = yes\nretry = 200 ms", 0.995, 1 },
        { "repair = grandparent\nrecover = yes\nretry = 200 ms", 0.99, 1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf("[scenario]\n[network]\nlatency = uniform(5 ms, 50 ms)\nloss = 5 %%\n"
                                                "[overlay]\nkind = kary-tree\n"
            "arity = 2\nnodes = 255\n[protocol]\nkind = tree\n%s\n[workload w]\nkind = publish\npublications = 300\n"
            "interval = 100 ms\n", rows[i].keys);
        g_autoptr(RunResult) result = run_text(text, 0);
        double ratio = metric_value(result, "delivery_ratio");
        g_test_message("%s: %g, redundancy %g", rows[i].keys, ratio, metric_value(result, "redundancy"));
        g_assert_cmpfloat(ratio, >=, rows[i].least);
        g_assert_cmpfloat(ratio, <=, rows[i].most);
        g_assert_cmpfloat(metric_value(result, "redundancy"), <, 0.12);
    }
}

/* Node v is at position v^2 ms on a line, so its nearest neighbor is v - 1.  Nodes join in
 * random order, and each finds this parent. */
static void the_nearest_parent_is_found(void)
{
    enum { NODES = 12 };
    g_autoptr(GString) matrix = g_string_new(NULL);
    for (int a = 0; a < NODES; a++)
        for (int b = 0; b < NODES; b++)
            g_string_append_printf(matrix, "%d%c", ABS(a * a - b * b), b + 1 < NODES ? ' ' : '\n');
    g_autofree char *path = g_strdup_printf("%s/banyan-line-%d.txt", g_get_tmp_dir(), (int)getpid());
    g_assert_true(g_file_set_contents(path, matrix->str, -1, NULL));
    static const struct { const char *keys; bool line; } rows[] = {
        { "improve = 5 s", true }, { "improve = 5 s\nmax-degree = 2\nrecover = yes", true },
        { "improve = 1 h", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf("[scenario]\nduration = 301 s\n[network]\n"
                                                "latency = matrix(%s, ms, one-way)\nplacement = in-order\n"
            "[overlay]\nkind = complete\nnodes = %d\njoin = uniform(0 s, 60 s)\n[protocol]\nkind = tree\n"
            "repair = grandparent\njoin = latency\n%s\n"
            "[workload w]\nkind = publish\npublications = 300\n", path, NODES, rows[i].keys);
        g_test_message("%s", rows[i].keys);
        g_autoptr(RunResult) result = run_text(text, 1);
        bool line = true;
        for (NodeId v = 1; v < NODES; v++) {
            uint32_t hops = 0;
            g_assert_cmpfloat(latency_at(result, 299, v, &hops), >=, v * v);
            line &= hops == v && latency_at(result, 299, v, NULL) == v * v;
        }
        g_assert_cmpint(line, ==, rows[i].line);
        g_assert_cmpfloat(metric_value(result, "detections"), ==, 0);
    }
    g_assert_cmpint(unlink(path), ==, 0);
}

/* More frequent searches for a nearer parent shorten the hops, and cause nearly no duplicates. */
static void searches_shorten_the_hops(void)
{
    static const char *const periods[] = { "1 h", "2 s" };
    double hop[2];
    for (int i = 0; i < 2; i++) {
        g_autofree char *text = g_strdup_printf("[scenario]\nties = by-number\nduration = 160 s\n"
                                                "[network]\nlatency = euclidean(100 ms)\n[overlay]\n"
            "kind = complete\nnodes = 100\njoin = uniform(0 s, 20 s)\n[protocol]\nkind = tree\nrepair = grandparent\n"
            "join = latency\n"
            "max-degree = 4\nimprove = %s\n[workload w]\nkind = publish\npublications = 1200\nstart = 30 s\n"
            "interval = 100 ms\n", periods[i]);
        g_autoptr(RunResult) result = run_text(text, 0);
        hop[i] = metric_value(result, "latency_mean_ms") / metric_value(result, "hops_mean");
        g_test_message("%s: %g ms a hop", periods[i], hop[i]);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "duplicates"), <, 4);
    }
    g_assert_cmpfloat(hop[1], <, 0.7 * hop[0]);
}

static void impossible_repairs_are_refused(void)
{
    g_autofree char *text = text_of("", "kind = chain\nnodes = 30000", "repair = root", news);
    g_autoptr(Plan) plan = plan_text(text);
    g_autoptr(GError) error = NULL;
    Recording recording = { 0 };
    g_assert_null(world_run(plan->scenarios[0], 1, &recording, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_RANGE);
    g_assert_nonnull(strstr(error->message, "depths of all nodes add up to 4.5e+08"));
    static const struct { const char *keys, *said; } rows[] = {
        { "repair = root\ntimeout = 1 s", "timeout: 1 s must be longer than 'heartbeat', which is 1 s by default" },
        { "join = latency", "join: 'latency' needs repair" },
        { "repair = uncle", "repair" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) fault = NULL;
        g_autofree char *bad = text_of("", binary, rows[i].keys, news), *path = NULL;
        close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
        g_assert_true(g_file_set_contents(path, bad, -1, NULL));
        g_assert_null(plan_read(path, NULL, &fault));
        g_assert_error(fault, SIM_ERROR, SIM_ERROR_SCENARIO);
        g_assert_nonnull(strstr(fault->message, rows[i].said));
        g_assert_cmpint(unlink(path), ==, 0);
    }
}

/* The source has the 7 other members as its children. */
static void a_complete_overlay_of_members_is_their_star(void)
{
    g_autoptr(RunResult) result = run_text(
        "[network]\nlatency = 1 ms\n[overlay]\nkind = complete\nnodes = 14\n[protocol]\nkind = tree\n[group g]\n"
        "members = 0, 7..13\noverlay = members\n[workload w]\nkind = publish\ngroup = g\n", 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, 7 * 10);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(a_crash_is_detected_after_the_expected_time);
    ADD(orphans_ask_the_configured_candidate);
    ADD(without_failures_repair_costs_only_heartbeats);
    ADD(orphans_recover_missing_publications_once);
    ADD(publications_during_a_move_arrive_once);
    ADD(a_small_buffer_stores_only_the_last_publications);
    ADD(publications_from_below_an_orphan_are_recovered);
    ADD(one_node_requests_a_gap);
    ADD(a_silent_child_is_removed);
    ADD(a_changed_path_is_announced_immediately);
    ADD(false_suspicions_are_corrected);
    ADD(a_loop_is_detected_and_removed);
    ADD(the_tree_recovers_from_combined_failures);
    ADD(restarted_nodes_recover_missing_publications);
    ADD(parts_merge_when_the_root_restarts);
    ADD(full_nodes_redirect_orphans);
    ADD(publications_to_the_root_wait_for_a_parent);
    ADD(lost_publications_are_recovered);
    ADD(the_nearest_parent_is_found);
    ADD(searches_shorten_the_hops);
    ADD(impossible_repairs_are_refused);
    ADD(a_complete_overlay_of_members_is_their_star);
    return g_test_run();
}
