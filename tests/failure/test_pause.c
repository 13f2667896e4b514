/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The failure `pause`: messages, timers and publications of a node wait until its end. */
#include "fixture.h"
#include "suitable.h"

#define ADD(name) g_test_add_func("/pause/" #name, name)
#define CHAIN "kind = chain\nnodes = 4"
#define PAUSE "kind = pause\nat = 4500 ms\nuntil = 8500 ms\n"

static const DeliveryRow *delivery(const RunResult *result, guint i)
{
    return &g_array_index(result->deliveries, DeliveryRow, i);
}

/* Publication p begins at p s, and needs 10 ms for each hop.  Numbers 5 to 8 wait at the paused node. */
static void assert_held_at(NodeId paused, const RunResult *result)
{
    g_assert_cmpuint(result->deliveries->len, ==, 60);
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = delivery(result, i);
        bool waits = row->publication >= 5 && row->publication <= 8 && row->node >= paused;
        double expected = waits ? 8.5 + 0.01 * (row->node - paused) : row->publication + 0.01 * row->node;
        g_assert_cmpfloat_with_epsilon((double)row->delivered / SIM_S, expected, 1e-9);
        g_assert_cmpint(row->published, ==, row->publication * SIM_S);
    }
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "out_of_order_ratio"), ==, 0);
}

static void messages_wait_and_keep_their_order(void)
{
    g_autoptr(RunResult) result = failing(CHAIN, PAUSE "nodes = 2");
    assert_held_at(2, result);
}

static void own_publications_wait(void)
{
    g_autoptr(RunResult) result = failing(CHAIN, PAUSE "nodes = 0");
    assert_held_at(0, result);
}

static void paused_nodes_are_counted(void)
{
    g_autoptr(RunResult) result = failing(CHAIN, PAUSE "nodes = 1..3");
    g_assert_cmpfloat(metric_value(result, "failure_f_paused"), ==, 3);
}

static void overlapping_pauses_add_up(void)
{
    g_autoptr(RunResult) result = failing(CHAIN, "kind = pause\nnodes = 2\nat = 4500 ms\nuntil = 7 s\n"
                                                 "[failure g]\nkind = pause\nnodes = 2\nat = 6 s\nuntil = 8500 ms");
    assert_held_at(2, result);
}

/* Numbers 5 and 6 wait when the node crashes.  It restarts at 6.7 s, and is then no longer paused. */
static void a_crash_drops_what_waits(void)
{
    g_autoptr(RunResult) result = failing(CHAIN, PAUSE "nodes = 2\n[failure g]\nkind = crash\nnodes = 2\n"
                                                       "at = 6500 ms\nrecover-after = 200 ms");
    g_assert_cmpuint(result->deliveries->len, ==, 60 - 2 * 2);
    for (guint i = 0; i < result->deliveries->len; i++)
        g_assert_cmpint(delivery(result, i)->delivered - delivery(result, i)->published, <, 40 * SIM_MS);
}

/* Heartbeats are due each second, and are missed after 3.5 s.  Both neighbors give their verdict.  The paused node finds
 * their heartbeats waiting, but its own check can come before them. */
static void a_detector_finds_only_a_long_pause(void)
{
    const char *ring = "kind = ring\nnodes = 6\ndetector = heartbeat";
    g_autoptr(RunResult) brief = failing(ring, "kind = pause\nnodes = 3\nat = 5 s\nuntil = 7 s");
    g_autoptr(RunResult) longer = failing(ring, "kind = pause\nnodes = 3\nat = 5 s\nuntil = 15 s");
    g_assert_cmpfloat(metric_value(brief, "false_suspicions"), ==, 0);
    g_assert_cmpfloat(metric_value(longer, "false_suspicions"), >=, 2);
    g_assert_cmpfloat(metric_value(longer, "false_suspicions"), <=, 4);
    g_assert_cmpfloat(metric_value(longer, "detections"), ==, 0);
}

/* Without acknowledgements, the sender would give up long before the end of the pause. */
static void connections_stay_up(void)
{
    g_autoptr(RunResult) result = run_text(
        "[scenario]\nduration = 2100 s\n[network]\nlatency = 10 ms\n[overlay]\n" CHAIN "\n[protocol]\nkind = flood\n"
        "over = connection\n[workload w]\nkind = publish\nstart = 5 s\npublications = 10\nsize = 50 kB\n"
        "[failure f]\nkind = pause\nnodes = 2\nat = 1 s\nuntil = 2000 s\n",
        0);
    g_assert_cmpuint(result->deliveries->len, ==, 30);
    for (guint i = 0; i < result->deliveries->len; i++)
        if (delivery(result, i)->node == 2)
            g_assert_cmpint(delivery(result, i)->delivered, ==, 2000 * SIM_S);
}

/* Deliveries at nodes 5 to 9 from 12 s to before 15 s, and those that they have sent then. */
static guint busy(const char *head, const char *failure)
{
    g_autofree char *text = g_strconcat(head, failure, NULL);
    g_autoptr(RunResult) result = run_text(text, 0), threaded = run_threads(text, 0, 2);
    g_autofree char *rows = result_rows(result), *threaded_rows = result_rows(threaded);
    g_assert_true(strcmp(rows, threaded_rows) == 0);
    guint count = 0;
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = delivery(result, i);
        double at = (double)row->delivered / SIM_S;
        count += row->node >= 5 && row->node <= 9 && at >= 12 && at < 15;
        count += row->sender >= 5 && row->sender <= 9 && at >= 12.5 && at < 15;
    }
    return count;
}

static void assert_stands_still(const char *overlay, const char *protocol)
{
    g_autofree char *head = g_strdup_printf(
        "[scenario]\nduration = 20 s\n[network]\nlatency = uniform(10 ms, 30 ms)\n[overlay]\nkind = %s\nnodes = 24\n"
        "[protocol]\nkind = %s\n[workload w]\nkind = publish\nstart = 10 s\ninterval = 300 ms\npublications = 20\n",
        overlay, protocol);
    g_test_message("%s over %s", protocol, overlay);
    g_assert_cmpuint(busy(head, ""), >, 0);
    g_assert_cmpuint(busy(head, "[failure f]\nkind = pause\nnodes = 5..9\nat = 12 s\nuntil = 15 s\n"), ==, 0);
}

static void every_protocol_and_live_overlay_stands_still(void)
{
    for (size_t i = 0; protocols[i]; i++)
        assert_stands_still(overlay_suitable(protocols[i], "random-regular\ndegree = 6"), protocols[i]->variant.name);
    for (size_t i = 0; overlays[i]; i++)
        if (overlays[i]->live)
            assert_stands_still(overlays[i]->variant.name, "flood");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(messages_wait_and_keep_their_order);
    ADD(own_publications_wait);
    ADD(paused_nodes_are_counted);
    ADD(overlapping_pauses_add_up);
    ADD(a_crash_drops_what_waits);
    ADD(a_detector_finds_only_a_long_pause);
    ADD(connections_stay_up);
    ADD(every_protocol_and_live_overlay_stands_still);
    return g_test_run();
}
