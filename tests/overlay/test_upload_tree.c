/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The overlay upload-tree, against trees worked out by hand. */
#include "run_text.h"

#define ADD(name) g_test_add_func("/upload_tree/" #name, name)

/* 1 Mbit/s */
#define STREAM "[workload w]\nkind = publish\nsize = 12.5 kB\ninterval = 100 ms\n"

/* `uploads` has the Mbit/s of each node, separated by blanks. */
static char *text_of(const char *uploads, const char *keys, const char *rest)
{
    g_auto(GStrv) rates = g_strsplit(uploads, " ", -1);
    GString *text = g_string_new("[scenario]\nties = by-number\n[network]\nlatency = 10 ms\n[protocol]\nkind = tree\n");
    for (guint v = 0; rates[v]; v++)
        g_string_append_printf(text, "[nodes n%u]\nmembers = %u..%u\nnetwork.upload = %s Mbit/s\n", v, v, v, rates[v]);
    g_string_append_printf(text, "[overlay]\nkind = upload-tree\nnodes = %u\n%s\n%s", g_strv_length(rates), keys, rest);
    return g_string_free(text, FALSE);
}

/* Returns the parents of the nodes from 1 on, separated by blanks. */
static char *parents_of(const char *text)
{
    g_autoptr(Plan) plan = plan_text(text);
    g_autoptr(Topology) tree = world_overlay(plan->scenarios[0], 1, NULL);
    GString *parents = g_string_new(NULL);
    for (NodeId v = 1; v < tree->nodes; v++)
        g_string_append_printf(parents, "%d ", (int)tree->parents[0][v]);
    return g_strchomp(g_string_free(parents, FALSE));
}

static void the_fastest_nodes_are_at_the_top(void)
{
    static const struct {
        const char *uploads, *keys, *rest, *parents;
    } rows[] = {
        /* 2, 0, 1, 3, 0, 0 and 0 children; 2.5 and 3.75 Mbit/s give whole numbers */
        { "2.5 1 1.25 3.75 1 1 1", "", STREAM, "3 0 0 3 3 2" },
        { "2.5 1 1.25 3.75 1 1 1", "rate = 1 Mbit/s", "[workload w]\nkind = publish\npublications = 1\n",
          "3 0 0 3 3 2" },
        { "2.5 1 1.25 3.75 1 1 1", "rate = 500 kbit/s", STREAM, "0 0 0 0 3 3" },
        { "3 2 2 1 1 1", "use = 100 %", STREAM, "0 0 0 1 1" },
        /* Each of these workloads has 2 Mbit/s in all. */
        { "5 5 5 5 5", "", STREAM "[workload v]\nkind = publish\nsize = 125 kB\n", "0 0 1 1" },
        { "5 5 5 5 5", "", STREAM "packets = 20\nneeded = 10\n", "0 0 1 1" },
        { "5 5 5 5 5", "", STREAM "group = g\n[group g]\nmembers = all\ntopics = 2\n", "0 0 1 1" },
        { "5 5 5 5 5", "", "[workload w]\nkind = publish\nsize = 50 kB\ninterval = 0 s\nburst = 5\nburst-every = 1 s\n",
          "0 0 1 1" },
        { "750 750 750 750 750", "", "[workload w]\nkind = publish\nrate = 300 Mbit/s\nsize = 50 B\n", "0 0 1 1" },
        /* Nobody has room.  The uses with one more child decide: 1/1.2, 1/1.1, 1/0.7, 2/1.2, 2/1.1. */
        { "1.2 1.1 0.7 0.1 0.1 0.1", "", STREAM, "0 1 2 0 1" },
        /* The root has no room, but its child has. */
        { "0.5 1 5 1", "", STREAM, "2 0 2" },
        /* Only the members are in the tree, with their own uploads. */
        { "1.25 9 1 9 2.5 1", "", STREAM "group = g\n[group g]\nmembers = 0, 2, 4, 5\noverlay = members\n",
          "-1 4 -1 0 4" },
        { "1", "", STREAM, "" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = text_of(rows[i].uploads, rows[i].keys, rows[i].rest), *parents = parents_of(text);
        g_test_message("row %zu", i);
        g_assert_cmpstr(parents, ==, rows[i].parents);
    }
}

/* The overlay must know the same uploads as the queues.  With any other, some node would get too many children, and
 * its queue would grow.  Without a queue, a hop takes at most 80 ms and the latency. */
static void random_uploads_are_those_of_the_run(void)
{
    g_autofree char *classes = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.txt", &classes, NULL));
    g_assert_true(g_file_set_contents(classes,
                                      "nodes 0..0, 5 Mbit/s, unlimited\n70 %, 0.2 Mbit/s, unlimited\n"
                                      "30 %, 8 Mbit/s, unlimited\n",
                                      -1, NULL));
    g_autofree char *from_file = g_strconcat("classes = ", classes, NULL);
    const char *links[] = { "upload = exponential(3 Mbit/s)\n[nodes root]\nmembers = 0..0\n"
                            "network.upload = uniform(4 Mbit/s, 9 Mbit/s)",
                            from_file };
    for (size_t i = 0; i < G_N_ELEMENTS(links); i++) {
        g_autofree char *text = g_strdup_printf("[network]\nlatency = 10 ms\n%s\n[overlay]\nkind = upload-tree\n"
                                                "nodes = 200\n[protocol]\nkind = tree\n" STREAM "publications = 50\n",
                                                links[i]);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "latency_max_ms"), <=, 90.001 * metric_value(result, "hops_max"));
    }
    g_assert_cmpint(unlink(classes), ==, 0);
}

/* Half of the nodes upload less than the stream.  The root and the fastest nodes use 80 % of their uploads. */
static void unequal_uplinks_carry_the_stream(void)
{
    for (uint32_t r = 0; r < 5; r++) {
        g_autoptr(RunResult) result = run_text(
            "[scenario]\ndeadline = 3 s\ndrain = 3 s\n[network]\nlatency = uniform(10 ms, 100 ms)\n"
            "upload = 0.8 Mbit/s\n[nodes cable]\nmembers = 40 %\nnetwork.upload = 4 Mbit/s\n[nodes fibre]\n"
            "members = 15 %\nnetwork.upload = 50 Mbit/s\n[nodes server]\nmembers = 0..0\nnetwork.upload = 20 Mbit/s\n"
            "[overlay]\nkind = upload-tree\nnodes = 100\n[protocol]\nkind = tree\n" STREAM "publications = 100\n",
            r);
        g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "upload_use_max"), 0.8, 0.02);
    }
}

/* The root takes only the nodes of its own site, so the note must not promise it all. */
static void unlimited_uplinks_get_a_note(void)
{
    g_autoptr(RunResult) result =
        run_text("[network]\nlatency = 10 ms\nsites = 2\nsite-upload = 50 Mbit/s\n[overlay]\n"
                 "kind = upload-tree\nnodes = 12\nby-site = yes\n[protocol]\nkind = tree\n" STREAM,
                 0);
    g_assert_cmpfloat(metric_value(result, "hops_max"), ==, 2);

    guint notes = 0;
    for (guint i = 0; i < result->remarks->len; i++)
        notes +=
            strstr(g_array_index(result->remarks, RemarkRow, i).text, "any number of children.  Set upload") != NULL;
    g_assert_cmpuint(notes, ==, 1);
}

static void wrong_keys_are_refused(void)
{
    static const char once[] = "[workload w]\nkind = publish\npublications = 1\n";
    static const struct {
        const char *overlay, *protocol, *rest, *said;
    } rows[] = {
        { "upload-tree", "tree", once, "[overlay] rate: 'rate' is missing" },
        { "upload-tree\nrate = uniform(1 Mbit/s, 2 Mbit/s)", "tree", STREAM, "rate: a distribution is not supported" },
        { "upload-tree\nuse = 0 %", "tree", STREAM, "use: '0 %' is out of range" },
        { "pastry", "scribe\nmax-degree = upload", once, "max-degree: 'upload' needs a stream" },
        { "star", "tree\nrepair = root\nmax-degree = uplink", STREAM, "use a whole number or upload" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *
            path = NULL,
           *text = g_strdup_printf(
               "[network]\nlatency = 1 ms\nupload = 5 Mbit/s\n[overlay]\nnodes = 9\nkind = %s\n[protocol]\nkind = %s\n%s",
               rows[i].overlay, rows[i].protocol, rows[i].rest);
        close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
        g_assert_true(g_file_set_contents(path, text, -1, NULL));
        g_assert_null(plan_read(path, NULL, &error));
        g_assert_nonnull(strstr(error->message, rows[i].said));
        g_assert_cmpint(unlink(path), ==, 0);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(the_fastest_nodes_are_at_the_top);
    ADD(random_uploads_are_those_of_the_run);
    ADD(unequal_uplinks_carry_the_stream);
    ADD(unlimited_uplinks_get_a_note);
    ADD(wrong_keys_are_refused);
    return g_test_run();
}
