/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How long the queues of a node are.  A link of 8 kbit/s needs 1 ms for a byte. */
#include "protocol/built_in.h"
#include "world/observe/load/backlog.h"
#include "world/observe/load/longest_queue.h"
#include "world/observe/staged.h"

#define UPLOAD "network.upload = 8 kbit/s;"
#define DOWNLOAD "network.download = 8 kbit/s;"
#define SITES "network.sites = 3;"

/* Node 0 sends three messages of 1,000 bytes to node 1 at 1 s.  Returns the run at 1.25 s. */
static World *after_burst(const char *keys)
{
    g_test_message("%s", keys);
    World *world = staged_new(
        "workload.w.publications = 3;workload.w.start = 1 s;workload.w.interval = 0 s;workload.w.size = 1000 B", keys);
    g_array_set_size(world->publishing->due, 0);
    world_start_all(world);
    world_advance(world, 1250 * SIM_MS);
    world->now = 1250 * SIM_MS;
    return world;
}

static void a_backlog_is_the_time_for_all_that_waits(void)
{
    static const struct {
        const char *keys;
        double send_ms, receive_ms;
        Stage stage; /* STAGES: the queue belongs to no node */
    } rows[] = {
        { UPLOAD, 2750, 0, STAGE_UPLOAD },
        { UPLOAD "network.queue = 1 MB;network.header = 100 B", 3050, 0, STAGE_UPLOAD },
        { UPLOAD "network.sharing = equal", 2750, 0, STAGE_UPLOAD },
        { "network.rate = 8 kbit/s;network.burst = 1000 B", 2000, 0, STAGE_SHAPER },
        { "network.send-processing = 200 ms", 400, 0, STAGE_PROCESSING },
        { "network.processing = 300 ms;network.send-processing = 1 ms", 0, 900, STAGE_PROCESSING },
        { DOWNLOAD, 0, 3000, STAGE_DOWNLOAD },
        { "[link 0-1];bandwidth = 8 kbit/s", 2750, 0, STAGES },
        { "network.download = 1 Gbit/s;[link 0-1];bandwidth = 8 kbit/s", 2750, 0, STAGES },
        { SITES "network.site-upload = 8 kbit/s", 2750, 0, STAGES },
        { SITES "network.site-download = 8 kbit/s", 0, 2760, STAGES },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = after_burst(rows[i].keys);
        double send = rows[i].send_ms * SIM_MS;
        double receive = rows[i].receive_ms * SIM_MS;
        g_assert_cmpfloat_with_epsilon((double)node_send_backlog(world_node(world, 0), 1), send, 10);
        g_assert_cmpfloat_with_epsilon((double)node_receive_backlog(world_node(world, 1), 0), receive, 10);
        g_assert_cmpfloat_with_epsilon((double)node_receive_backlog(world_node(world, 1), NODE_NONE), receive, 10);

        if (rows[i].stage != STAGES)
            g_assert_cmpfloat_with_epsilon(stage_backlog(world, rows[i].stage, receive > 0), send + receive, 10);
        if (receive > 0)
            g_assert_cmpint(node_send_backlog(world_node(world, 1), 2), ==, 0);
    }
}

/* A segment has a header of 80 bytes.  Flow control counts only the header of the one that is leaving. */
static void connections_add_their_headers(void)
{
    g_autoptr(World) world = after_burst(UPLOAD "protocol.over = connection");
    g_assert_cmpfloat_with_epsilon(stage_backlog(world, STAGE_UPLOAD, 0) / SIM_MS, 3 * 1080 - 250, 1e-3);
    g_assert_cmpint(node_send_backlog(world_node(world, 0), 1), ==, (3080 - 250) * SIM_MS);
    g_assert_cmpint(node_send_backlog(world_node(world, 0), NODE_NONE), ==, (3080 - 250) * SIM_MS);
}

static void the_series_have_the_limited_nodes_that_are_up(void)
{
    static const struct {
        const char *keys, *drawn;
        double mean_ms;
    } rows[] = {
        { UPLOAD, "upload_queue_max_ms", 2750.0 / 3 },
        { UPLOAD "[failure f];kind = crash;nodes = 2", "upload_queue_mean_ms", 2750.0 / 2 },
        { "[nodes source];members = 0..0;" UPLOAD, "upload_queue_mean_ms", 2750 },
        { UPLOAD, "delivery_ratio", 0 },
        { "", "upload_queue_max_ms", 0 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = after_burst(rows[i].keys);
        staged_scenario(world)->record.series_metrics = rows[i].drawn;
        backlog_sample(world);

        const GArray *series = world->result->series;
        g_assert_cmpuint(series->len, ==, rows[i].mean_ms > 0 ? 2 : 0);
        for (guint r = 0; r < series->len; r++)
            g_assert_cmpfloat(g_array_index(series, SeriesRow, r).value, ==, r ? rows[i].mean_ms : 2750);
    }
}

static void a_queue_of_a_second_is_named_if_messages_fill_the_memory(void)
{
    static const struct {
        const char *keys, *queue;
    } rows[] = {
        { "network.upload = 19.2 kbit/s", "uplink of node 0, was 1 s" },
        { "network.upload = 19.3 kbit/s", NULL },
        { "[link 0-1];bandwidth = 8 kbit/s", "[link 0-1], was 3 s" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = after_burst(rows[i].keys);
        world->counters.sent[0] = 1000;
        g_assert_null(longest_queue_describe(world));

        const uint64_t million = 1000000;
        world->counters = (Counters){ .sent = { 900 * million, 7 * million },
                                      .arrived = { million, 2 * million },
                                      .dropped = { 4 * million } };
        g_autofree char *text = longest_queue_describe(world);
        g_assert_cmpint(text != NULL, ==, rows[i].queue != NULL);
        if (text && rows[i].queue)
            g_assert_true(g_str_has_prefix(text, "900.0 million") && strstr(text, rows[i].queue));
    }
}

#define CASE(name) g_test_add_func("/backlog/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_backlog_is_the_time_for_all_that_waits);
    CASE(connections_add_their_headers);
    CASE(the_series_have_the_limited_nodes_that_are_up);
    CASE(a_queue_of_a_second_is_named_if_messages_fill_the_memory);
    return g_test_run();
}
