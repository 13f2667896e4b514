/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The world of the live page, without a server. */
#include <glib/gstdio.h>
#include <glob.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "core/random.h"
#include "scenario/plan.h"
#include "web/live/live_world.h"

static GPtrArray *ask(LiveWorld *world, const char *message)
{
    GPtrArray *answers = g_ptr_array_new_with_free_func(g_free);
    live_world_handle(world, message, answers);
    return answers;
}

/* The answer of this type, or NULL. */
static const char *said(const GPtrArray *answers, const char *type)
{
    g_autofree char *start = g_strdup_printf("{\"say\":\"%s\"", type);
    for (guint i = 0; i < answers->len; i++)
        if (g_str_has_prefix(answers->pdata[i], start)) return answers->pdata[i];
    return NULL;
}

/* Number of nodes that a publication has reached, with the source. */
static unsigned reached(const char *spread)
{
    g_autoptr(JsonNode) root = json_from_string(spread, NULL);
    JsonArray *at = json_object_get_array_member(json_node_get_object(root), "at");
    unsigned count = 0;
    for (guint i = 0; i < json_array_get_length(at); i++) count += json_array_get_double_element(at, i) >= 0;
    return count;
}

static void a_crash_cuts_a_branch_of_the_tree(void)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    g_autoptr(GPtrArray) all = ask(world, "{\"do\":\"publish\"}");
    g_assert_cmpuint(reached(said(all, "spread")), ==, 121);
    g_autoptr(GPtrArray) one = ask(world, "{\"do\":\"fail\",\"nodes\":[1],\"at\":0}");
    g_assert_cmpuint(reached(said(one, "spread")), ==, 81);         /* a third of the 120 others */
    g_autoptr(GPtrArray) link = ask(world, "{\"do\":\"fail\",\"link\":[0,2],\"at\":0}");
    g_assert_cmpuint(reached(said(link, "spread")), ==, 41);
    g_autoptr(GPtrArray) back = ask(world, "{\"do\":\"revive\",\"nodes\":[1],\"at\":0}");
    g_assert_cmpuint(reached(said(back, "spread")), ==, 81);
    live_world_free(world);
}

static void the_page_sets_the_transport_that_a_cut_requires(void)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    g_autoptr(GPtrArray) set = ask(world, "{\"do\":\"set\",\"variant\":\"mesh\",\"section\":\"overlay\","
                                          "\"key\":\"kind\",\"value\":\"hyparview\"}");
    g_assert_nonnull(strstr(said(set, "world"), "sets over = datagram"));

    g_autoptr(GPtrArray) cut = ask(world, "{\"do\":\"fail\",\"link\":[0,2],\"at\":0}");
    g_assert_null(said(cut, "problem"));
    g_assert_cmpuint(reached(said(cut, "spread")), ==, 81);
    live_world_free(world);
}

static void a_crash_during_the_replay_keeps_the_past(void)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    g_autoptr(GPtrArray) late = ask(world, "{\"do\":\"fail\",\"nodes\":[1],\"at\":100000}");
    g_assert_cmpuint(reached(said(late, "spread")), ==, 121);       /* the publication was over */
    live_world_free(world);
}

static void a_late_viewer_learns_the_age_of_the_replay(void)
{
    enum { DELAY_US = 2000 };
    LiveWorld *world = live_world_open(NULL, NULL);
    gint64 before = g_get_monotonic_time();
    g_ptr_array_unref(ask(world, "{\"do\":\"replay\",\"part\":0.25}"));
    g_usleep(DELAY_US);

    g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
    live_world_look(world, answers);
    g_autoptr(JsonNode) root = json_from_string(said(answers, "replay"), NULL);
    JsonObject *replay = json_node_get_object(root);
    gint64 age = json_object_get_int_member(replay, "age");
    g_assert_cmpint(age, >=, DELAY_US);
    g_assert_cmpint(age, <=, g_get_monotonic_time() - before);
    g_assert_cmpfloat(json_object_get_double_member(json_object_get_object_member(replay, "state"), "part"), ==, 0.25);
    live_world_free(world);
}

static void a_change_replaces_the_later_ones_of_its_node(void)
{
    static const struct {
        const char *action;
        int at;
        const char *failures;
    } steps[] = {
        { "fail", 30, "[[1,-1,30.0,-1.0]]" },   { "fail", 20, "[[1,-1,20.0,-1.0]]" },
        { "revive", 60, "[[1,-1,20.0,60.0]]" }, { "revive", 40, "[[1,-1,20.0,40.0]]" },
        { "repair", 30, "[[1,-1,20.0,30.0]]" }, { "fail", 10, "[[1,-1,10.0,-1.0]]" },
        { "revive", 10, "[]" },
    };

    LiveWorld *world = live_world_open(NULL, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++) {
        g_autofree char *message =
            g_strdup_printf("{\"do\":\"%s\",\"nodes\":[1],\"at\":%d}", steps[i].action, steps[i].at);
        g_autoptr(GPtrArray) answers = ask(world, message);
        g_autoptr(JsonNode) root = json_from_string(said(answers, "spread"), NULL);
        g_autofree char *found = json_to_string(json_object_get_member(json_node_get_object(root), "failures"), FALSE);
        g_assert_cmpstr(found, ==, steps[i].failures);
    }
    live_world_free(world);
}

static void the_chart_takes_only_dots_and_has_a_limit(void)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    g_autoptr(GPtrArray) forged = ask(world, "{\"say\":\"role\",\"do\":\"dots\"}");
    g_assert_null(said(forged, "role"));
    g_assert_nonnull(said(forged, "problem"));

    /* 32 MiB hold 167 messages of 200 kB. */
    g_autofree char *large = g_strdup_printf("{\"say\":\"dots\",\"do\":\"dots\",\"name\":\"%200000s\"}", "");
    guint kept = 0;
    for (int i = 0; i < 170; i++) {
        g_autoptr(GPtrArray) answers = ask(world, large);
        kept += said(answers, "dots") != NULL;
    }
    g_assert_cmpuint(kept, ==, 167);
    live_world_free(world);
}

/* The tree has repaired the crash of node 1 when the publication comes.  The link to node 13 breaks just then. */
static void the_reason_is_the_failure_that_did_harm(void)
{
    g_autofree char *path = NULL;
    g_assert_true(g_close(g_file_open_tmp("live-XXXXXX.ini", &path, NULL), NULL));
    g_assert_true(g_file_set_contents(path, "[network]\nlatency = 10 ms\n[overlay]\nkind = kary-tree\nnodes = 40\n"
                                      "arity = 3\n[protocol]\nkind = tree\nrepair = grandparent\nheartbeat = 100 ms\n"
                                      "[workload news]\nkind = publish\n", -1, NULL));
    LiveWorld *world = live_world_open(path, NULL);
    g_assert_cmpint(g_unlink(path), ==, 0);
    g_autoptr(GPtrArray) crash = ask(world, "{\"do\":\"fail\",\"nodes\":[1],\"at\":0}");
    g_autoptr(GPtrArray) cut = ask(world, "{\"do\":\"fail\",\"link\":[4,13],\"at\":1}");
    g_assert_nonnull(strstr(said(cut, "spread"), "\"reasons\":[\"link 4–13 was cut\"]"));
    live_world_free(world);
}

/* Returns a list of an answer as text.  Free it. */
static char *list_of(const char *answer, const char *name)
{
    g_autoptr(JsonNode) root = json_from_string(answer, NULL);
    return json_to_string(json_object_get_member(json_node_get_object(root), name), FALSE);
}

/* The source and 5 random members of 40 nodes form the overlay.  Plumtree learns from earlier publications. */
static void the_page_publishes_to_a_fixed_group(void)
{
    g_autofree char *path = NULL;
    g_assert_true(g_close(g_file_open_tmp("live-XXXXXX.ini", &path, NULL), NULL));
    g_assert_true(g_file_set_contents(path, "[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 40\n"
                                      "[protocol]\nkind = plumtree\n[group g]\nmembers = 5\noverlay = members\n"
                                      "[workload video]\nkind = publish\ngroup = g\n", -1, NULL));
    LiveWorld *world = live_world_open(path, NULL);
    g_assert_cmpint(g_unlink(path), ==, 0);

    g_autoptr(GPtrArray) first = ask(world, "{\"do\":\"publish\"}");
    g_autoptr(GPtrArray) second = ask(world, "{\"do\":\"publish\"}");
    g_autofree char *others = list_of(said(first, "spread"), "aside");
    g_autofree char *later = list_of(said(second, "spread"), "aside");
    g_auto(GStrv) nodes = g_strsplit(others, ",", -1);
    g_assert_cmpstr(later, ==, others);
    g_assert_cmpuint(g_strv_length(nodes), >=, 40 - 6);
    g_assert_cmpuint(reached(said(second, "spread")) + g_strv_length(nodes), ==, 40);
    live_world_free(world);
}

static char *spread_after_a_crash(const char *settle)
{
    g_autofree char *path = NULL;
    g_autofree char *text = g_strconcat("[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 9\n[protocol]\n"
                                        "kind = flood\n[workload w]\nkind = publish\n[scenario]\nsettle = ", settle, NULL);
    g_assert_true(g_close(g_file_open_tmp("live-XXXXXX.ini", &path, NULL), NULL));
    g_assert_true(g_file_set_contents(path, text, -1, NULL));
    LiveWorld *world = live_world_open(path, NULL);
    g_assert_cmpint(g_unlink(path), ==, 0);

    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"fail\",\"nodes\":[1,5],\"at\":25}");
    live_world_free(world);
    return g_strdup(said(answers, "spread"));
}

static void settling_changes_no_time(void)
{
    g_autofree char *plain = spread_after_a_crash("0 s");
    g_autofree char *settled = spread_after_a_crash("60 s");
    g_assert_cmpuint(reached(settled), ==, 5); /* node 1 has forwarded the publication before it crashes */
    g_assert_cmpstr(settled, ==, plain);
}

typedef struct { double reached, last, messages, copies; } Spread;

/* The means of `times` publications over the tree (0) and the mesh (1). */
static void publish(LiveWorld *world, int times, Spread spreads[2])
{
    spreads[0] = spreads[1] = (Spread){ 0 };
    for (int k = 0; k < times; k++) {
        g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"publish\"}");
        g_assert_cmpuint(answers->len, ==, 3);
        for (guint v = 0; v < 2; v++) {
            g_autoptr(JsonNode) root = json_from_string(answers->pdata[1 + v], NULL);
            JsonObject *spread = json_node_get_object(root);
            JsonArray *at = json_object_get_array_member(spread, "at");
            double last = 0;
            for (guint i = 0; i < json_array_get_length(at); i++) last = MAX(last, json_array_get_double_element(at, i));
            spreads[v].last += last / times;
            spreads[v].reached += (reached(answers->pdata[1 + v]) - 1.0) / times;
            spreads[v].messages += json_object_get_double_member(spread, "messages") / times;
            spreads[v].copies += json_object_get_double_member(spread, "copies") / times;
        }
    }
}

static void set(LiveWorld *world, const char *section, const char *key, const char *value)
{
    g_autofree char *message = g_strdup_printf("{\"do\":\"set\",\"variant\":\"mesh\",\"section\":\"%s\",\"key\":\"%s\","
                                               "\"value\":\"%s\"}", section, key, value);
    g_autoptr(GPtrArray) answers = ask(world, message);
    g_assert_null(said(answers, "problem"));
}

/* The steps of the lesson in sim/docs/classroom.md.  A flood sends 6 copies from the source and 5 from each other
 * node. */
static void the_lesson_shows_what_it_says(void)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    Spread now[2];
    publish(world, 1, now);
    g_assert_cmpfloat(now[1].last, <, now[0].last);
    g_assert_cmpfloat(now[0].messages, ==, 120);
    g_assert_cmpfloat(now[1].messages, ==, 6 + 5 * 120);
    set(world, "protocol", "kind", "gossip");
    publish(world, 8, now);
    g_test_message("gossip: %g reached, %g copies", now[1].reached, now[1].copies);
    g_assert_cmpfloat(now[1].copies, <, 0.85 * 606);
    set(world, "protocol", "kind", "plumtree");
    publish(world, 1, now);
    g_test_message("plumtree: %g reached, %g copies, %g messages", now[1].reached, now[1].copies, now[1].messages);
    g_assert_cmpfloat(now[1].reached, ==, 120);
    g_assert_cmpfloat(now[1].copies, <, 1.1 * 120);                 /* its tree was built before */
    g_assert_cmpfloat(now[1].messages, >, 4 * 120);                 /* the other links carry announcements */
    set(world, "network", "loss", "20 %");
    publish(world, 8, now);
    g_test_message("with loss: tree %g, plumtree %g reached, %g copies", now[0].reached, now[1].reached, now[1].copies);
    g_assert_cmpfloat(now[0].reached, <, 0.6 * 120);                /* most nodes are 4 hops away: 0.8^4 = 0.41 */
    g_assert_cmpfloat(now[1].reached, >, 0.97 * 120);
    g_assert_cmpfloat(now[1].copies, <, 0.5 * 606);
    live_world_free(world);
}

static void choices_are_checked(void)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    g_autoptr(GPtrArray) good = ask(world, "{\"do\":\"set\",\"variant\":\"tree\",\"section\":\"protocol\",\"key\":\"kind\",\"value\":\"unicast\"}");
    g_assert_null(said(good, "problem"));
    g_assert_nonnull(strstr(said(good, "world"), "\"protocol\":\"unicast\""));
    g_autoptr(GPtrArray) bad = ask(world, "{\"do\":\"set\",\"variant\":\"tree\",\"section\":\"protocol\",\"key\":\"kind\",\"value\":\"scribe\"}");
    g_assert_nonnull(said(bad, "problem"));                         /* it needs another overlay */
    g_autoptr(GPtrArray) file = ask(world, "{\"do\":\"set\",\"section\":\"network\",\"key\":\"latency\",\"value\":\"matrix(/etc/passwd, ms)\"}");
    g_assert_nonnull(said(file, "problem"));
    g_autoptr(GPtrArray) still = ask(world, "{\"do\":\"publish\"}");
    g_assert_cmpuint(reached(said(still, "spread")), ==, 121);
    live_world_free(world);
}

/* The page has no field for a key.  A kind may still be refused, such as a hypercube of 121 nodes. */
static void no_offered_kind_lacks_a_key(gconstpointer section)
{
    LiveWorld *first = live_world_open(NULL, NULL);
    g_autoptr(GPtrArray) look = g_ptr_array_new_with_free_func(g_free);
    live_world_look(first, look);
    live_world_free(first);

    g_autoptr(JsonNode) root = json_from_string(said(look, "world"), NULL);
    JsonObject *choices = json_object_get_object_member(json_node_get_object(root), "choices");
    JsonArray *kinds = json_object_get_array_member(choices, section);
    g_assert_cmpuint(json_array_get_length(kinds), >, 5);

    for (guint i = 0; i < json_array_get_length(kinds); i++) {
        g_autofree char *message = g_strdup_printf(
            "{\"do\":\"set\",\"variant\":\"tree\",\"section\":\"%s\",\"key\":\"kind\",\"value\":\"%s\"}",
            (const char *)section, json_array_get_string_element(kinds, i));
        LiveWorld *world = live_world_open(NULL, NULL);
        g_autoptr(GPtrArray) answers = ask(world, message);
        live_world_free(world);

        const char *problem = said(answers, "problem");
        g_test_message("%s: %s", json_array_get_string_element(kinds, i), problem ? problem : "accepted");
        g_assert_false(problem && strstr(problem, "missing"));
    }
}

static void a_tree_of_a_mesh_can_be_replaced(void)
{
    static const char *const kinds[] = { "shortest-path-tree", "ring", "minimum-spanning-tree", "kary-tree" };
    LiveWorld *world = live_world_open(NULL, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        g_autofree char *message = g_strdup_printf(
            "{\"do\":\"set\",\"variant\":\"mesh\",\"section\":\"overlay\",\"key\":\"kind\",\"value\":\"%s\"}", kinds[i]);
        g_autoptr(GPtrArray) answers = ask(world, message);
        g_assert_cmpstr(said(answers, "problem"), ==, NULL);
    }
    live_world_free(world);
}

static void a_scenario_without_variants_has_choices(void)
{
    LiveWorld *world = live_world_open("scenarios/arity.ini", NULL);
    g_autoptr(GPtrArray) all = ask(world, "{\"do\":\"set\",\"variant\":\"default\",\"section\":\"protocol\",\"key\":\"kind\",\"value\":\"flood\"}");
    g_assert_nonnull(strstr(said(all, "world"), "\"protocol\":\"flood\""));
    live_world_free(world);
}

static LiveWorld *open_flood(const char *sections)
{
    g_autofree char *path = NULL;
    g_autofree char *text = g_strconcat("[network]\nlatency = 10 ms\n[protocol]\nkind = flood\n[workload w]\n"
                                        "kind = publish\n", sections, NULL);
    g_assert_true(g_close(g_file_open_tmp("live-XXXXXX.ini", &path, NULL), NULL));
    g_assert_true(g_file_set_contents(path, text, -1, NULL));
    g_autoptr(GError) error = NULL;
    LiveWorld *world = live_world_open(path, &error);
    g_assert_no_error(error);
    g_assert_cmpint(g_unlink(path), ==, 0);
    return world;
}

static void all_members_stay_subscribed(void)
{
    LiveWorld *world = open_flood("group = g\n[overlay]\nkind = ring\nnodes = 6\n[group g]\nmembers = all\njoin = 1 h\n"
                                  "[variant short]\ngroup.g.session = 1 ms\n");
    g_assert_nonnull(strstr(live_world_left_out(world), "all members stay subscribed"));

    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"publish\"}");
    g_assert_nonnull(strstr(said(answers, "spread"), "\"p50\""));     /* only deliveries have a latency */
    live_world_free(world);
}

/* Plumtree learns, so its group also gets the publications since the crash. */
static void a_failure_ages_with_each_publication(void)
{
    static const struct { const char *message, *age; } steps[] = {
        { "{\"do\":\"fail\",\"nodes\":[1],\"at\":0}", "1000.0" },
        { "{\"do\":\"publish\"}", "1000.0" },
        { "{\"do\":\"publish\"}", "3000.0" },
        { "{\"do\":\"fail\",\"nodes\":[2],\"at\":1500}", "-1500.0" },
        { "{\"do\":\"publish\"}", "2500.0" },
        { "{\"do\":\"revive\",\"nodes\":[2],\"at\":999000}", "-999000.0" },
        { "{\"do\":\"publish\"}", "1000.0" },
    };
    LiveWorld *world = open_flood("group = g\n[overlay]\nkind = ring\nnodes = 6\n[group g]\nmembers = 0..4\n"
                                  "[variant a]\nprotocol.kind = plumtree\n");
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++) {
        g_autoptr(GPtrArray) answers = ask(world, steps[i].message);
        g_autofree char *age = list_of(said(answers, "spread"), "age");
        g_assert_cmpstr(age, ==, steps[i].age);
    }

    g_autoptr(GPtrArray) saved = ask(world, "{\"do\":\"save\"}");
    g_assert_nonnull(strstr(said(saved, "scenario"), "workload.since.group = g"));
    g_assert_nonnull(strstr(said(saved, "scenario"), "publications = 60"));
    live_world_free(world);
}

/* The next publication comes 2 s after the last.  A failure that has ended by then is not shown. */
static void a_change_at_time_0_prepares_the_next_publication(void)
{
    LiveWorld *world = open_flood("[overlay]\nkind = ring\nnodes = 6\n");
    g_ptr_array_unref(ask(world, "{\"do\":\"publish\"}"));
    g_ptr_array_unref(ask(world, "{\"do\":\"fail\",\"nodes\":[1],\"at\":30}"));
    g_ptr_array_unref(ask(world, "{\"do\":\"revive\",\"nodes\":[1],\"at\":60}"));

    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"fail\",\"nodes\":[2],\"at\":0}");
    g_autofree char *shown = list_of(said(answers, "spread"), "failures");
    g_assert_cmpstr(shown, ==, "[[2,-1,0.0,-1.0]]");
    live_world_free(world);
}

static void a_repeated_publication_crashes_whole_nodes(void)
{
    LiveWorld *world = open_flood("[overlay]\nkind = ring\nnodes = 8\n");
    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"repeat\",\"share\":0.3}");
    g_autofree char *share = list_of(said(answers, "dots"), "share");
    g_assert_cmpstr(share, ==, "0.25");
    live_world_free(world);
}

static char *saved_text(LiveWorld *world)
{
    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"save\"}");
    return list_of(said(answers, "scenario"), "text");
}

static void going_back_in_a_menu_restores_the_scenario(void)
{
    static const struct { const char *section, *key, *other, *own; } menus[] = {
        { "protocol", "kind", "flood", "tree" },
        { "overlay", "kind", "hyparview", "random-regular" },
        { "network", "latency", "50 ms", "by variant" },
        { "network", "loss", "5 %", "0 %" },
    };
    LiveWorld *world = open_flood("[overlay]\nkind = random-regular\ndegree = 4\nnodes = 12\n[variant other]\n"
                                  "[variant mesh]\nprotocol.kind = tree\nprotocol.repair = neighbor\n"
                                  "network.latency = 7 ms\n");
    g_autofree char *own = saved_text(world);
    for (size_t i = 0; i < G_N_ELEMENTS(menus); i++)
        set(world, menus[i].section, menus[i].key, menus[i].other);
    for (size_t i = 0; i < G_N_ELEMENTS(menus); i++)
        set(world, menus[G_N_ELEMENTS(menus) - 1 - i].section, menus[G_N_ELEMENTS(menus) - 1 - i].key,
            menus[G_N_ELEMENTS(menus) - 1 - i].own);

    g_autofree char *restored = saved_text(world);
    g_assert_cmpstr(restored, ==, own);
    live_world_free(world);
}

/* Broker 1 is down for five publications.  Its clients move, and do not return by themselves. */
static void a_failure_that_has_ended_keeps_its_effect(void)
{
    LiveWorld *world = open_flood("[overlay]\nnodes = 9\n[variant a]\nprotocol.kind = broker\nprotocol.brokers = 1..2\n");
    g_autofree char *moved = NULL, *senders = NULL;
    for (int i = 0; i < 80; i++) {
        if (i == 0 || i == 5)
            g_ptr_array_unref(ask(world, i ? "{\"do\":\"revive\",\"nodes\":[1]}" : "{\"do\":\"fail\",\"nodes\":[1]}"));
        if (i == 75)
            g_ptr_array_unref(ask(world, "{\"do\":\"fail\",\"link\":[7,8]}"));

        g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"publish\"}");
        g_free(senders);
        senders = list_of(said(answers, "spread"), "by");
        if (i == 10) moved = g_strdup(senders);
    }
    g_assert_cmpstr(moved, ==, "[-1,2,0,2,2,2,2,2,2]");
    g_assert_cmpstr(senders, ==, moved);
    live_world_free(world);
}

static void the_page_learns_whether_a_tree_repairs(gconstpointer repair)
{
    g_autofree char *sections = g_strconcat("[overlay]\nkind = chain\nnodes = 4\n[variant a]\nprotocol.kind = tree\n"
                                            "protocol.repair = ", repair, NULL);
    LiveWorld *world = open_flood(sections);
    g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
    live_world_look(world, answers);

    const char *wanted = g_str_equal(repair, "none") ? "\"repairs\":false" : "\"repairs\":true";
    g_assert_nonnull(strstr(said(answers, "world"), wanted));
    live_world_free(world);
}

static void the_size_is_that_of_the_runs_shown(void)
{
    static const struct { const char *sections, *note; } rows[] = {
        { "[overlay]\nkind = ring\nnodes = 10\n[variant mesh]\n[variant large]\noverlay.nodes = 1000\n", "left out: large." },
        { "[overlay]\nkind = ring\nnodes = 1000\n[variant mesh]\noverlay.nodes = 10\n", "" },
        { "[overlay]\nkind = ring\nnodes = 1000\n[sweep]\noverlay.nodes = 10, 1000\n[variant mesh]\n", "first sweep point" },
        { "[overlay]\nkind = ring\n[sweep]\noverlay.nodes = 10, 20\n[variant mesh]\n", "first sweep point" },
        { "[overlay]\nkind = ring\n[case a]\noverlay.nodes = 10\n[case b]\noverlay.nodes = 20\n[variant mesh]\n", "one case" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        LiveWorld *world = open_flood(rows[i].sections);
        g_assert_nonnull(strstr(live_world_left_out(world), rows[i].note));
        set(world, "overlay", "kind", "star");
        g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"publish\"}");
        g_assert_cmpuint(answers->len, ==, 2);
        g_assert_cmpuint(reached(said(answers, "spread")), ==, 10);
        live_world_free(world);
    }
}

/* In a tree, the senders of the first copies determine the links. */
static void the_overlay_of_a_variant_stays(void)
{
    LiveWorld *world = open_flood("[variant a]\noverlay.kind = random-tree\noverlay.nodes = 50\n");
    g_autoptr(GPtrArray) first = ask(world, "{\"do\":\"publish\"}"), second = ask(world, "{\"do\":\"publish\"}");
    g_autofree char *before = list_of(said(first, "spread"), "by"), *after = list_of(said(second, "spread"), "by");
    g_assert_cmpstr(before, ==, after);
    live_world_free(world);
}

static void a_menu_overrides_the_variant(void)
{
    LiveWorld *world = open_flood("[scenario]\ndeadline = 60 ms\n[overlay]\nkind = chain\nnodes = 3\n[variant a]\n"
                                  "network.latency = 1 ms\n");
    set(world, "network", "latency", "50 ms");
    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"publish\"}");
    g_autofree char *times = list_of(said(answers, "spread"), "at"), *late = list_of(said(answers, "spread"), "late");
    g_assert_cmpfloat(g_ascii_strtod(strchr(times, ',') + 1, NULL), ==, 50);
    g_assert_cmpstr(late, ==, "[2]");
    live_world_free(world);
}

static void sockets_are_simulated(void)
{
    LiveWorld *world = open_flood("[overlay]\nkind = chain\nnodes = 3\n[variant a]\nprotocol.kind = plumtree\n"
                                  "scenario.run-on = sockets\nscenario.agents = 1\n");
    g_assert_nonnull(strstr(live_world_left_out(world), "are simulated"));
    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"publish\"}");
    g_autofree char *times = list_of(said(answers, "spread"), "at");
    g_assert_cmpfloat(g_ascii_strtod(strchr(times, ',') + 1, NULL), ==, 10);
    live_world_free(world);
}

static void repairing_all_includes_links(void)
{
    LiveWorld *world = live_world_open(NULL, NULL);
    g_ptr_array_unref(ask(world, "{\"do\":\"fail\",\"link\":[0,1],\"at\":0}"));
    g_ptr_array_unref(ask(world, "{\"do\":\"fail\",\"nodes\":[2],\"at\":0}"));
    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"repair\",\"at\":0}");
    g_assert_cmpuint(reached(said(answers, "spread")), ==, 121);
    live_world_free(world);
}

/* Slow mode tries all of them.  A refusal must name its cause, and no line of a text that the user has never seen. */
static void shipped_scenarios_open(void)
{
    static const char *const required[] = { "scenarios/assignment.ini", "scenarios/tree-or-mesh.ini",
        "scenarios/papers/failure-detectors.ini", "scenarios/papers/gossipsub-bandwidth.ini", NULL };
    glob_t files;
    g_assert_cmpint(glob("scenarios/*.ini", 0, NULL, &files), ==, 0);
    g_assert_cmpint(glob("scenarios/*/*.ini", GLOB_APPEND, NULL, &files), ==, 0);
    for (char **path = files.gl_pathv; *path; path++) {
        if (!g_test_slow() && !g_strv_contains(required, *path)) continue;
        g_autoptr(GError) error = NULL;
        g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
        LiveWorld *world = live_world_open(*path, &error);
        if (world) live_world_look(world, answers);
        g_test_message("%s: %s", *path, error ? error->message : "opens");
        g_assert_cmpstr(said(answers, "problem"), ==, NULL);
        g_autoptr(Plan) valid = world ? NULL : plan_read(*path, NULL, NULL);     /* some need a plug-in */
        g_assert_true(!valid || (!g_strv_contains(required, *path) && strstr(error->message, "live page")));
        live_world_free(world);
    }
    globfree(&files);
}

static void a_missing_temporary_directory_is_reported(void)
{
    if (!g_test_subprocess()) {
        g_test_trap_subprocess(NULL, 0, 0);
        g_test_trap_assert_passed();
        return;
    }
    g_setenv("TMPDIR", "/nowhere", TRUE);
    g_setenv("G_TEST_TMPDIR", "/nowhere", TRUE);
    LiveWorld *world = live_world_open("scenarios/ipc/rpc-server-crash.ini", NULL);
    g_autoptr(GPtrArray) answers = ask(world, "{\"do\":\"repair\"}");
    g_assert_nonnull(said(answers, "problem"));
    live_world_free(world);
}

static void a_process_that_crashes_is_in_the_chart(void)
{
    LiveWorld *world = live_world_open("scenarios/ipc/rpc-server-crash.ini", NULL);
    g_autoptr(GPtrArray) none = ask(world, "{\"do\":\"repair\"}");
    g_assert_null(strstr(said(none, "talk"), "process down"));
    g_autoptr(GPtrArray) one = ask(world, "{\"do\":\"break\",\"kind\":\"process-crash\",\"target\":\"server\",\"at\":100}");
    g_assert_nonnull(strstr(said(one, "talk"), "process down"));
    g_autoptr(GPtrArray) wrong = ask(world, "{\"do\":\"break\",\"kind\":\"process-crash\",\"target\":\"nobody\",\"at\":100}");
    g_assert_nonnull(said(wrong, "problem"));
    g_autoptr(GPtrArray) saved = ask(world, "{\"do\":\"save\"}");
    g_assert_nonnull(strstr(said(saved, "scenario"), "target = server"));
    g_assert_null(strstr(said(saved, "scenario"), "nobody"));

    g_autoptr(GPtrArray) afresh = ask(world, "{\"do\":\"reset\"}");
    g_assert_null(strstr(said(afresh, "talk"), "process down"));
    g_assert_nonnull(strstr(said(afresh, "talk"), "host down")); /* the scenario's own failure is back */
    live_world_free(world);
}

/* Returns the sequence charts of five calls from the first of three sites to the last.  Free it. */
static char *talk_with(const char *failure)
{
    g_autofree char *path = NULL;
    g_autofree char *text = g_strconcat("[scenario]\nduration = 9 s\n[network]\nlatency = 10 ms\nsites = 3\n[overlay]\n"
                                        "nodes = 3\n[process c]\n[process s]\nnode = 2\n[rpc r]\nserver = s\n"
                                        "[rpc-client k]\nprocesses = c\nrpc = r\ncalls = 5\n[failure f]\n", failure, NULL);
    g_assert_true(g_close(g_file_open_tmp("live-XXXXXX.ini", &path, NULL), NULL));
    g_assert_true(g_file_set_contents(path, text, -1, NULL));
    LiveWorld *world = live_world_open(path, NULL);
    g_assert_cmpint(g_unlink(path), ==, 0);

    g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
    live_world_look(world, answers);
    live_world_free(world);
    g_assert_nonnull(said(answers, "talk"));
    return list_of(said(answers, "talk"), "charts");
}

static void sites_fail_like_their_nodes(void)
{
    g_autofree char *domain = talk_with("kind = crash\nnodes = 2\ndomains = sites\ncount = 1\nat = 2 s");
    g_autofree char *node = talk_with("kind = crash\nnodes = 2\nat = 2 s");
    g_autofree char *sets = talk_with("kind = link-cut\nlinks = place(0)-place(2)\nat = 2 s");
    g_autofree char *pair = talk_with("kind = link-cut\nlinks = 0-2\nat = 2 s");
    g_assert_cmpstr(domain, ==, node);
    g_assert_cmpstr(sets, ==, pair);
    g_assert_cmpstr(node, !=, pair);
}

/* Any text has an answer and never ends the program. */
static void bad_messages_are_answered(void)
{
    static const char *const pieces[] = {
        "{", "}", "[", "]", "\"do\"", ":", ",", "\"fail\"", "\"revive\"", "\"share\"", "\"nodes\"", "\"link\"", "\"at\"", "\"others\"",
        "\"set\"", "\"value\"", "\"section\"", "\"key\"", "\"kind\"", "-1", "1e308", "4294967296", "null", "true", "17", "\"\\u0000\"", "\"save\""
    };
    LiveWorld *world = live_world_open(NULL, NULL);
    Random random = random_stream(1, "test/live", 0);
    for (int i = 0; i < 3000; i++) {
        g_autoptr(GString) text = g_string_new(i % 2 ? "{\"do\":" : "");
        for (uint64_t n = random_below(&random, 12); n; n--) g_string_append(text, pieces[random_below(&random, G_N_ELEMENTS(pieces))]);
        g_autoptr(GPtrArray) answers = ask(world, text->str);
        g_assert_cmpuint(answers->len, >, 0);
    }
    live_world_free(world);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/live/a_crash_cuts_a_branch_of_the_tree", a_crash_cuts_a_branch_of_the_tree);
    g_test_add_func("/live/a_crash_during_the_replay_keeps_the_past", a_crash_during_the_replay_keeps_the_past);
    g_test_add_func("/live/the_page_sets_the_transport_that_a_cut_requires",
                    the_page_sets_the_transport_that_a_cut_requires);
    g_test_add_func("/live/a_late_viewer_learns_the_age_of_the_replay", a_late_viewer_learns_the_age_of_the_replay);
    g_test_add_func("/live/a_change_replaces_the_later_ones_of_its_node", a_change_replaces_the_later_ones_of_its_node);
    g_test_add_func("/live/the_reason_is_the_failure_that_did_harm", the_reason_is_the_failure_that_did_harm);
    g_test_add_func("/live/the_chart_takes_only_dots_and_has_a_limit", the_chart_takes_only_dots_and_has_a_limit);
    g_test_add_func("/live/a_failure_ages_with_each_publication", a_failure_ages_with_each_publication);
    g_test_add_func("/live/a_change_at_time_0_prepares_the_next_publication",
                    a_change_at_time_0_prepares_the_next_publication);
    g_test_add_func("/live/a_repeated_publication_crashes_whole_nodes", a_repeated_publication_crashes_whole_nodes);
    g_test_add_func("/live/going_back_in_a_menu_restores_the_scenario", going_back_in_a_menu_restores_the_scenario);
    g_test_add_func("/live/a_failure_that_has_ended_keeps_its_effect", a_failure_that_has_ended_keeps_its_effect);
    g_test_add_data_func("/live/a_plain_tree_shows_no_repairs", "none", the_page_learns_whether_a_tree_repairs);
    g_test_add_data_func("/live/a_repaired_tree_shows_them", "grandparent", the_page_learns_whether_a_tree_repairs);
    g_test_add_func("/live/group", the_page_publishes_to_a_fixed_group);
    g_test_add_func("/live/all_members_stay_subscribed", all_members_stay_subscribed);
    g_test_add_func("/live/the_lesson_shows_what_it_says", the_lesson_shows_what_it_says);
    g_test_add_func("/live/choices_are_checked", choices_are_checked);
    g_test_add_func("/live/a_tree_of_a_mesh_can_be_replaced", a_tree_of_a_mesh_can_be_replaced);
    g_test_add_data_func("/live/no_offered_overlay_lacks_a_key", "overlay", no_offered_kind_lacks_a_key);
    g_test_add_data_func("/live/no_offered_protocol_lacks_a_key", "protocol", no_offered_kind_lacks_a_key);
    g_test_add_func("/live/a_scenario_without_variants_has_choices", a_scenario_without_variants_has_choices);
    g_test_add_func("/live/a_missing_temporary_directory_is_reported", a_missing_temporary_directory_is_reported);
    g_test_add_func("/live/a_process_that_crashes_is_in_the_chart", a_process_that_crashes_is_in_the_chart);
    g_test_add_func("/live/sites_fail_like_their_nodes", sites_fail_like_their_nodes);
    g_test_add_func("/live/bad_messages_are_answered", bad_messages_are_answered);
    g_test_add_func("/live/settling-changes-no-time", settling_changes_no_time);
    g_test_add_func("/live/the_size_is_that_of_the_runs_shown", the_size_is_that_of_the_runs_shown);
    g_test_add_func("/live/the_overlay_of_a_variant_stays", the_overlay_of_a_variant_stays);
    g_test_add_func("/live/a_menu_overrides_the_variant", a_menu_overrides_the_variant);
    g_test_add_func("/live/repairing_all_includes_links", repairing_all_includes_links);
    g_test_add_func("/live/sockets_are_simulated", sockets_are_simulated);
    g_test_add_func("/live/shipped_scenarios_open", shipped_scenarios_open);
    return g_test_run();
}
