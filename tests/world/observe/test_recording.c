/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What is recorded for figures: one publication, its deliveries, and the overlay when it was made. */
#include "run_text.h"

/* Twelve publications, one per second from 1 s on; a third of the nodes is down from 3.5 to 6.5 s. */
#define PUBLISH(count) "[workload news]\nkind = publish\nstart = 1 s\npublications = " count "\n"
#define NEWS PUBLISH("12")
#define CRASH "[failure f]\nkind = crash\nat = 3500 ms\nfraction = 33 %%\nrecover-after = 3 s\nspare = source\n"

static RunResult *run(const char *duration, const char *rest, int deliveries)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *text = g_strdup_printf("[scenario]\nduration = %s\n[network]\nlatency = uniform(10 ms, 50 ms)\n[overlay]\n"
        "kind = hyparview\nnodes = 60\nshuffle-period = 500 ms\nkeep-alive = 500 ms\n[protocol]\nkind = flood\n" CRASH "%s", duration, rest);
    g_autoptr(Plan) plan = plan_text(text);
    Recording recording = { .overlay = true, .deliveries = deliveries };
    RunResult *result = world_run(plan->scenarios[0], 5, &recording, &error);
    g_assert_no_error(error);
    return result;
}

static char *links_of(const RunResult *result)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *row = &g_array_index(result->links, LinkRow, i);
        g_string_append_printf(text, "%u-%u ", row->a, row->b);
    }
    return g_string_free(text, FALSE);
}

/* The publications 0 to 9 are made at 0 s to 9 s. */
static const char star[] =
    "[scenario]\n[network]\nlatency = 10 ms\n[overlay]\nkind = star\nnodes = 5\n[protocol]\nkind = flood\n"
    "[workload news]\nkind = publish\n";

/* Only the run that figures show has details, of one publication; more on request. */
static void few_details_are_recorded_by_default(void)
{
    static const struct { const char *record; int first, drawn; } rows[] = {
        { "", DELIVERIES_NONE, DELIVERIES_LAST }, { "[record]\ndeliveries = first\n", DELIVERIES_ALL, DELIVERIES_ALL },
        { "[record]\ndeliveries = yes\n", DELIVERIES_ALL, DELIVERIES_ALL },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strconcat(star, rows[i].record, NULL);
        g_autoptr(Plan) plan = plan_text(text);
        Recording first = world_recording(plan->scenarios[0], 0, false);
        Recording drawn = world_recording(plan->scenarios[0], 0, true);
        g_test_message("%s", rows[i].record);
        g_assert_cmpint(first.deliveries, ==, rows[i].first);
        g_assert_cmpint(first.overlay, ==, rows[i].first != DELIVERIES_NONE);
        g_assert_cmpint(drawn.deliveries, ==, rows[i].drawn);
        g_assert_true(drawn.overlay);
    }
}

static void details_are_recorded_up_to_10000_nodes(void)
{
    for (unsigned nodes = 10000; nodes <= 10001; nodes++) {
        g_autofree char *text = g_strdup_printf("[network]\nlatency = 10 ms\n[overlay]\nkind = star\nnodes = %u\n"
                                                "[protocol]\nkind = flood\n[workload news]\nkind = publish\n",
                                                nodes);
        g_autoptr(Plan) plan = plan_text(text);
        g_assert_cmpint(world_recording(plan->scenarios[0], 0, true).overlay, ==, nodes == 10000);
    }
}

static void one_publication_is_recorded(void)
{
    static const struct { const char *failures; uint32_t publication, deliveries; } rows[] = {
        { "", 9, 4 },
        { "[failure a]\nkind = link-cut\nfraction = 50 %\nat = 1500 ms\nuntil = 4500 ms\n", 4, 2 },
        { "[failure a]\nkind = crash\nnodes = 4\nat = 2500 ms\nrecover-after = 3 s\n", 5, 3 },
        { "[failure a]\nkind = crash\nnodes = 4\nat = 2500 ms\nrecover-after = 2 s\n"
          "[failure b]\nkind = crash\nnodes = 3\nat = 3500 ms\nrecover-after = 4 s\n", 7, 3 },
        { "[failure a]\nkind = crash\nnodes = 3, 4\nat = 0 s\n", 9, 2 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *text = g_strconcat(star, rows[i].failures, NULL);
        g_autoptr(Plan) plan = plan_text(text);
        g_autoptr(RunResult) result = world_run(plan->scenarios[0], 1, &(Recording){ .deliveries = DELIVERIES_LAST }, &error);
        g_assert_no_error(error);
        g_test_message("%s", rows[i].failures);
        g_assert_cmpuint(result->deliveries->len, ==, rows[i].deliveries);
        for (guint d = 0; d < result->deliveries->len; d++)
            g_assert_cmpuint(g_array_index(result->deliveries, DeliveryRow, d).publication, ==, rows[i].publication);
    }
}

/* The links are equal to those of a run that ends just before the publication. */
static void the_live_overlay_at_the_publication(void)
{
    g_autoptr(RunResult) drawn = run("20 s", NEWS, DELIVERIES_LAST), ended = run("5999999999 ns", PUBLISH("5"), DELIVERIES_NONE);
    g_autoptr(RunResult) late = run("20 s", NEWS, DELIVERIES_NONE);
    g_autofree char *at = links_of(drawn), *before = links_of(ended), *end = links_of(late);
    g_assert_cmpuint(drawn->nodes->len, ==, 60);
    g_assert_cmpstr(at, ==, before);
    g_assert_cmpstr(at, !=, end);
}

/* The senders of a publication form a tree from the source to every node that received it. */
static void each_delivery_has_its_sender(void)
{
    g_autoptr(RunResult) result = run("20 s", NEWS, DELIVERIES_LAST);
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        uint32_t hops = 0;
        bool found = row->sender == 0;
        for (guint j = 0; j < result->deliveries->len; j++) {
            const DeliveryRow *sender = &g_array_index(result->deliveries, DeliveryRow, j);
            if (sender->node != row->sender) continue;
            found = true;
            hops = sender->hops;
            g_assert_cmpint(sender->delivered, <, row->delivered);
        }
        g_assert_true(found);
        g_assert_cmpuint(row->hops, ==, hops + 1);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/recording/few_details_are_recorded_by_default", few_details_are_recorded_by_default);
    g_test_add_func("/recording/details_are_recorded_up_to_10000_nodes", details_are_recorded_up_to_10000_nodes);
    g_test_add_func("/recording/one_publication_is_recorded", one_publication_is_recorded);
    g_test_add_func("/recording/the_live_overlay_at_the_publication", the_live_overlay_at_the_publication);
    g_test_add_func("/recording/each_delivery_has_its_sender", each_delivery_has_its_sender);
    return g_test_run();
}
