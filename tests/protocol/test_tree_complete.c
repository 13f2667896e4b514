/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repair of a tree with a new root and with a limit by upload, in `tree` and `tree-mesh`. */
#include "run_text.h"

#define ADD(name) g_test_add_func("/tree_complete/" #name, name)

static bool has_note(const RunResult *result, const char *part)
{
    for (guint i = 0; i < result->remarks->len; i++) {
        const RemarkRow *row = &g_array_index(result->remarks, RemarkRow, i);
        if (g_str_has_prefix(row->topic, "note: ") && strstr(row->text, part))
            return true;
    }
    return false;
}

/* A tree of 85 nodes with 4 children each, in which the last leaf publishes until 50.5 s. */
static RunResult *run_leaf(const char *warmup, const char *keys, const char *failure, uint32_t replication)
{
    g_autofree char *text =
        g_strdup_printf("[scenario]\nsettle = 0 s\nties = by-number\nduration = 90 s\nwarmup = %s\n"
                        "[network]\nlatency = 20 ms\n[overlay]\nkind = kary-tree\narity = 4\n"
                        "nodes = 85\n[protocol]\n%s\n[workload w]\nkind = publish\nsource = 84\npublications = 100\n"
                        "interval = 500 ms\nstart = 1 s\n%s\n",
                        warmup, keys, failure);
    g_test_message("%s\n%s", keys, failure);
    return run_text(text, replication);
}

#define CRASH(nodes) "[failure f]\nkind = crash\nat = 10.25 s\nnodes = " nodes "\n"

/* The source reaches only the 20 other nodes of its branch. */
static void a_note_names_a_root_that_is_not_replaced(void)
{
    static const char *const kinds[] = { "kind = tree\nrepair = backup\nnew-root = no",
                                         "kind = tree-mesh\nmesh-degree = 0\nrepair = backup\nnew-root = no" };
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        g_autoptr(RunResult) root = run_leaf("25 s", kinds[i], CRASH("0"), 0);
        g_assert_cmpfloat(metric_value(root, "delivery_ratio"), ==, 20.0 / 83);
        g_assert_true(has_note(root, "new-root = yes"));
        g_autoptr(RunResult) other = run_leaf("25 s", kinds[i], CRASH("1"), 0);
        g_assert_cmpfloat(metric_value(other, "delivery_ratio"), ==, 1);
        g_assert_false(has_note(other, "new-root"));
    }
}

/* The last heartbeat arrives at 10.02 s.  At 13.52 s the children ask the root again, and at 14.52 s node 1 takes its
 * place.  The others ask it at the same time, and are accepted 40 ms later. */
static void the_heir_takes_the_place_of_the_root(void)
{
    static const char keys[] = "kind = tree\nrepair = grandparent\nnew-root = yes\nmax-degree = 0\nclock = synchronous";
    g_autoptr(RunResult) result = run_leaf("14.9 s", keys, CRASH("0"), 0), whole = run_leaf("0 s", keys, CRASH("0"), 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "duplicates"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "latency_max_ms"), ==, 6 * 20); /* 84, 20, 4, 1, 2, 9, 37 */
    g_assert_cmpfloat(metric_value(whole, "repair_max_ms"), ==, 14560 - 10250);
    g_assert_false(has_note(result, "new-root"));
}

static void all_are_reached_15_s_after_the_crash_of_the_root(void)
{
    static const char *const keys[] = {
        "kind = tree\nrepair = grandparent",
        "kind = tree\nrepair = root\nvia-root = yes",
        "kind = tree\nrepair = backup\nmax-degree = 4",
        "kind = tree\nrepair = grandparent\njoin = latency\nmax-degree = 4",
        "kind = tree-mesh\nmesh-degree = 0\nrepair = backup",
    };
    static const char *const cases[] = {
        CRASH("0"),
        CRASH("0, 1"),
        CRASH("0..4"),
        CRASH("0") "recover-after = 8 s\n",
        CRASH("0") "[failure g]\nkind = crash\nat = 10.25 s\nfraction = 20 %\nspare = source\n",
        CRASH("0") "[failure g]\nkind = crash\nat = 9 s\nnodes = 1, 2\nrecover-after = 9 s\n",
        CRASH("0") "[failure g]\nkind = partition\ngroups = 2\nat = 2 s\nuntil = 15 s\n",
    };
    for (size_t k = 0; k < G_N_ELEMENTS(keys); k++)
        for (size_t f = 0; f < G_N_ELEMENTS(cases); f++)
            for (uint32_t r = 0; r < (g_test_slow() ? 10 : 1); r++) {
                g_autofree char *all = g_strconcat(keys[k], "\nnew-root = yes", NULL);
                g_autoptr(RunResult) result = run_leaf("25.25 s", all, cases[f], r);
                g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >=, 0.99);
            }
}

/* Publications that wait on their way to the root are sent down by the new one. */
static void with_recovery_a_new_root_loses_nothing(void)
{
    static const char *const keys[] = {
        "kind = tree\nrepair = grandparent\nnew-root = yes\nrecover = yes",
        "kind = tree\nrepair = grandparent\nnew-root = yes\nrecover = yes\nvia-root = yes",
    };
    static const char *const cases[] = { CRASH("0"), CRASH("0..3") };
    for (size_t i = 0; i < 4; i++) {
        g_autoptr(RunResult) result = run_leaf("0 s", keys[i / 2], cases[i % 2], 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    }
}

/* Without peers, tree-mesh is the protocol `tree`. */
static void tree_mesh_repairs_like_tree(void)
{
    static const char *const same[] = { "delivery_ratio", "payload_messages", "latency_mean_ms", "repair_max_ms" };
    g_autoptr(RunResult) tree =
        run_leaf("0 s", "kind = tree\nrepair = backup\nmax-degree = 5\nclock = synchronous", CRASH("1, 9, 20"), 0);
    g_autoptr(RunResult) mesh = run_leaf("0 s",
                                         "kind = tree-mesh\nmesh-degree = 0\nrepair = backup\nmax-degree = 5\n"
                                         "clock = synchronous",
                                         CRASH("1, 9, 20"), 0);
    for (size_t i = 0; i < G_N_ELEMENTS(same); i++)
        g_assert_cmpfloat(metric_value(mesh, same[i]), ==, metric_value(tree, same[i]));
}

/* The root is down from the start, so only the repaired tree can bring the subsets from which nodes choose peers. */
static void peers_come_over_the_repaired_tree(void)
{
    static const char lossy[] = "[failure f]\nkind = crash\nnodes = 0\n"
                                "[failure g]\nkind = loss\nloss = 5 %\nat = 30 s\n";
    g_autoptr(RunResult) alone = run_leaf("30 s", "kind = tree\nrepair = backup\nnew-root = yes", lossy, 0);
    g_autoptr(RunResult) mesh = run_leaf("30 s", "kind = tree-mesh\nrepair = backup\nnew-root = yes", lossy, 0);
    g_assert_cmpfloat(metric_value(alone, "delivery_ratio"), <, 0.9);
    g_assert_cmpfloat(metric_value(mesh, "delivery_ratio"), ==, 1);
}

/* The stream has 1 Mbit/s.  `sets` gives some nodes more upload than the 0.8 Mbit/s that serve no child. */
static RunResult *run_unequal(const char *sets, const char *overlay, const char *failure)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nwarmup = 30 s\n[network]\nlatency = 10 ms\nupload = 0.8 Mbit/s\n%s\n[overlay]\n%s\n[protocol]\n"
        "kind = tree\nrepair = grandparent\nmax-degree = upload\n[workload w]\nkind = publish\nsize = 12.5 kB\n"
        "interval = 100 ms\nstart = 30 s\n%s\n",
        sets, overlay, failure);
    return run_text(text, 0);
}

#define ROOM(name, members, mbit) "[nodes " name "]\nmembers = " members "\nnetwork.upload = " mbit " Mbit/s\n"

/* The root has 1 and 2; node 1 has 3 to 6, and node 2 has 7.  When 1 fails, one of its children takes its place, and
 * the other three find the room at node 2. */
static void seekers_find_the_only_room(void)
{
    g_autoptr(RunResult) result =
        run_unequal(ROOM("root", "0..0", "2.5") ROOM("fast", "1, 2", "5"), "kind = upload-tree\nnodes = 8", CRASH("1"));
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "hops_mean"), ==, (2 * 1 + 4 * 2) / 6.0);
    g_assert_false(has_note(result, "room"));
}

/* The root serves one child.  While node 1 is down, a weak node gets this place, and the other three find none. */
static void a_strong_node_takes_the_place_of_a_weak_one(void)
{
    static const char sets[] = ROOM("root", "0..0", "1.25") ROOM("fast", "1..1", "5");
    g_autoptr(RunResult) gone = run_unequal(sets, "kind = upload-tree\nnodes = 6", CRASH("1"));
    g_assert_cmpfloat(metric_value(gone, "delivery_ratio"), ==, 1 / 4.0);
    g_assert_true(has_note(gone, "upload bandwidth for another child"));
    g_autoptr(RunResult) back = run_unequal(sets, "kind = upload-tree\nnodes = 6", CRASH("1") "recover-after = 8 s\n");
    g_assert_cmpfloat(metric_value(back, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(back, "hops_mean"), ==, (1 + 4 * 2) / 5.0);
}

/* No node has room, so the overlay is a chain.  A repair may keep what the overlay has given. */
static void a_tree_without_room_is_repaired_too(void)
{
    g_autoptr(RunResult) result = run_unequal(ROOM("all", "0..5", "1.1"), "kind = upload-tree\nnodes = 6", CRASH("2"));
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "hops_max"), ==, 4);
}

static void a_note_names_an_overlay_that_exceeds_the_limit(void)
{
    g_autoptr(RunResult) result = run_unequal(ROOM("root", "0..0", "5"), "kind = kary-tree\narity = 2\nnodes = 4", "");
    g_assert_true(has_note(result, "more children than max-degree = upload allows"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(a_note_names_a_root_that_is_not_replaced);
    ADD(the_heir_takes_the_place_of_the_root);
    ADD(all_are_reached_15_s_after_the_crash_of_the_root);
    ADD(with_recovery_a_new_root_loses_nothing);
    ADD(tree_mesh_repairs_like_tree);
    ADD(peers_come_over_the_repaired_tree);
    ADD(seekers_find_the_only_room);
    ADD(a_strong_node_takes_the_place_of_a_weak_one);
    ADD(a_tree_without_room_is_repaired_too);
    ADD(a_note_names_an_overlay_that_exceeds_the_limit);
    return g_test_run();
}
