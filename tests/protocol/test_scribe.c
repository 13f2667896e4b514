/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Scribe: delivery, cost and repair of its trees. */
#include "run_text.h"

#define ADD(name) g_test_add_func("/scribe/" #name, name)

static const char *const overlays_with_keys[] = {
    "kind = pastry\nkeep-alive = 5 s", "kind = chord\nstabilise = 5 s\nfix-fingers = 2 s",
};

/* Runs a scenario over one of these overlays, with further sections. */
static RunResult *run_over(const char *overlay, uint32_t nodes, const char *before, const char *rest)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\n%s\n[network]\ncrashed-nodes = reset\nlatency = uniform(5 ms, 50 ms)\n[overlay]\n%s\nnodes = %u\n[protocol]\n"
        "kind = scribe\nheartbeat = 2 s\ntimeout = 6 s\n%s\n",
        before, overlay, nodes, rest);
    g_test_message("%s", overlay);
    return run_text(text, 0);
}

static void every_node_receives_one_copy(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(overlays_with_keys); i++) {
        g_autoptr(RunResult) result = run_over(overlays_with_keys[i], 1000, "",
            "[workload w]\nkind = publish\nsource = 0..19\npublications = 20\nstart = 5 s\ninterval = 200 ms\n");
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "redundancy"), <, 0.015);            /* the route to the root, and the
                                                                                     * copy that returns to the
                                                                                     * source */
        g_assert_cmpfloat(metric_value(result, "duplicates"), <=, 20 + 20 * 10);
    }
}

static void a_group_involves_few_other_nodes(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(overlays_with_keys); i++) {
        g_autoptr(RunResult) result = run_over(overlays_with_keys[i], 1000, "",
            "[group few]\nmembers = 50\n[workload w]\nkind = publish\nsource = random\npublications = 10\nstart = 5 s\n"
            "group = few\n");
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "payload_messages"), <, 10 * 250);
        g_assert_cmpfloat(metric_value(result, "deliveries"), >=, 10 * 49);
    }
}

static void the_tree_is_repaired_after_crashes(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(overlays_with_keys); i++) {
        g_autoptr(RunResult) broken = run_over(overlays_with_keys[i], 500, "",
            "[workload w]\nkind = publish\npublications = 10\nstart = 10.5 s\ninterval = 100 ms\n"
            "[failure f]\nkind = crash\nat = 10 s\nfraction = 30 %\nspare = source\n");
        g_assert_cmpfloat(metric_value(broken, "delivery_ratio"), <, 0.9);
        g_autoptr(RunResult) repaired = run_over(overlays_with_keys[i], 500, "",
            "[workload w]\nkind = publish\npublications = 10\nstart = 28 s\ninterval = 100 ms\n"
            "[failure f]\nkind = crash\nat = 10 s\nfraction = 30 %\nspare = source\n");
        g_assert_cmpfloat(metric_value(repaired, "delivery_ratio"), ==, 1);
    }
}

static void late_and_restarted_nodes_are_reached(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(overlays_with_keys); i++) {
        g_autofree char *late = g_strconcat(overlays_with_keys[i], "\njoin = uniform(0 s, 20 s)", NULL);
        g_autoptr(RunResult) result = run_over(late, 500, "",
            "[workload w]\nkind = publish\nsource = 0..9\npublications = 20\nstart = 100 s\ninterval = 100 ms\n"
            "[failure f]\nkind = crash\nat = uniform(20 s, 50 s)\nfraction = 40 %\n"
            "recover-after = uniform(1 s, 10 s)\n");
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "redundancy"), <, 0.03);
    }
}

static void each_link_costs_two_messages_per_heartbeat(void)
{
    g_autoptr(RunResult) result = run_over("kind = pastry\nkeep-alive = 1 h", 500, "warmup = 10 s\nduration = 110 s",
                                            "[workload w]\nkind = publish\npublications = 1\n");
    g_assert_cmpfloat(metric_value(result, "control_messages") / 100 / 500, >, 0.95);
    g_assert_cmpfloat(metric_value(result, "control_messages") / 100 / 500, <, 1.05);
}

/* Of two nodes, one is the root, and the other joins below it. */
static void joins_and_parents_are_counted(void)
{
    g_autoptr(RunResult) result = run_over("kind = pastry\nkeep-alive = 1 h", 2, "settle = 0 s\nduration = 60 s",
                                           "[workload w]\nkind = publish\npublications = 1\n");
    g_assert_cmpfloat(metric_value(result, "joins"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "forwarding_share"), ==, 0.5);
}

/* Nodes join one after the other.  Without `improve`, half of them keep children that came before a nearer
 * node of the route did; published is that 94 % of the nodes forward nothing. */
static void the_tree_follows_the_present_routes(void)
{
    static const struct { const char *improve; double least,
                          most; } rows[] = { { "1 min", 0.04, 0.08 }, { "0 s", 0.4, 0.6 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf(
            "[scenario]\n[network]\nlatency = euclidean(60 ms)\n[overlay]\nkind = pastry\nnodes = 256\n"
            "join = uniform(0 s, 300 s)\n"
            "[protocol]\nkind = scribe\nimprove = %s\n[workload w]\nkind = publish\npublications = 10\nstart = 600 s\n",
            rows[i].improve);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "forwarding_share"), >, rows[i].least);
        g_assert_cmpfloat(metric_value(result, "forwarding_share"), <, rows[i].most);
    }
}

static void it_needs_an_overlay_that_routes_by_key(void)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *path = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
    g_file_set_contents(path, "[scenario]\nduration = 1 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = ring\n"
                              "nodes = 9\n"
                              "[protocol]\nkind = scribe\ntimeout = 1 s\n", -1, NULL);
    g_assert_null(plan_read(path, NULL, &error));
    g_assert_nonnull(strstr(error->message, ":10: [protocol] timeout: 1 s must be longer than 'heartbeat'"));
    g_clear_error(&error);
    g_file_set_contents(path, "[scenario]\nduration = 1 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = ring\n"
                              "nodes = 9\n"
                              "[protocol]\nkind = scribe\n", -1, NULL);
    g_assert_null(plan_read(path, NULL, &error));
    g_assert_nonnull(strstr(error->message,
                            ":9: [protocol] kind: 'scribe' needs an overlay that routes by key, "
                            "but 'ring' is not one"));
    unlink(path);
}

/* Node 28 starts at 60 s, and is then responsible for the key.  At most one publication falls into the change. */
static void the_tree_follows_a_new_root_at_once(void)
{
    static const char *const keys[] = { "", "max-degree = 3" };
    for (uint32_t i = 0; i < 8; i++) {
        g_autofree char *text = g_strdup_printf(
            "[scenario]\nsettle = 0 s\nduration = 100 s\nwarmup = 50 s\n[network]\nlatency = 20 ms\n[overlay]\nkind = pastry\n"
            "nodes = 32\nids = even\n[workload w]\nkind = publish\nsource = 7\npublications = 500\ninterval = 100 ms\n"
            "start = 40 s\n[failure late]\nkind = crash\nnodes = 28\nat = 0 s\nrecover-after = 60 s\n[protocol]\n"
            "kind = scribe\n%s\n", keys[i % 2]);
        g_autoptr(RunResult) result = run_text(text, i / 2);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >=, 0.995);
    }
}

/* The uploads serve 10 copies of the stream.  Without a limit, the root has more children, and falls behind. */
static void a_limit_by_upload_prevents_overload(void)
{
    static const struct { const char *keys; double least, most; } rows[] = {
        { "max-degree = 0", 0, 0.6 }, { "max-degree = upload", 1, 1 }, { "max-degree = 2", 1, 1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf(
            "[scenario]\ndeadline = 2 s\n[network]\nlatency = uniform(10 ms, 50 ms)\nupload = 5 Mbit/s\n[overlay]\n"
            "kind = pastry\nnodes = 100\n[protocol]\nkind = scribe\n%s\n[workload w]\nkind = publish\nsize = 12.5 kB\n"
            "interval = 200 ms\npublications = 100\nstart = 5 s\n", rows[i].keys);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >=, rows[i].least);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), <=, rows[i].most);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(every_node_receives_one_copy);
    ADD(a_group_involves_few_other_nodes);
    ADD(the_tree_is_repaired_after_crashes);
    ADD(late_and_restarted_nodes_are_reached);
    ADD(each_link_costs_two_messages_per_heartbeat);
    ADD(joins_and_parents_are_counted);
    ADD(the_tree_follows_the_present_routes);
    ADD(it_needs_an_overlay_that_routes_by_key);
    ADD(the_tree_follows_a_new_root_at_once);
    ADD(a_limit_by_upload_prevents_overload);
    return g_test_run();
}
