/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Where the cost window ends.  The stream has 100 deliveries of one byte, and 100 copies.  The patience is 8 s.
 * A tail has a letter for each second after the last publication:
 *
 *   d  one delivery    D  two deliveries    L  one of two bytes    f  two catch-ups of a restarted node
 *   c  one copy        C  100 copies        a  an answer           s  a segment
 *   R  a restart       b  a background message */
#include "protocol/batch.h"
#include "world/features/note_topics.h"
#include "world/observe/load/costs.h"
#include "world/observe/recorder.h"
#include "world/observe/staged.h"

#define DRAIN(seconds) "scenario.drain = " #seconds " s;"
#define LONG DRAIN(30)
#define RARE "workload.w.interval = 10 s;"
#define FOREVER "protocol.kind = gossip;protocol.infect = forever;"
#define ROUNDS FOREVER "protocol.rounds = 3;"

typedef struct {
    const char *keys, *tail;
    int background_end, end, needed, wanted; /* seconds after the last publication */
    const char *remark;
    bool stores_nothing;
    bool is_at_rest; /* no node has a timer */
} Row;

static const StepCounts letters[128] = {
    ['d'] = { .about = { .deliveries = 1, .useful = 1 }, .spreads = true },
    ['D'] = { .about = { .deliveries = 2 }, .spreads = true },
    ['L'] = { .about = { .deliveries = 1, .useful = 2 }, .spreads = true },
    ['f'] = { .about = { .deliveries = 2, .useful = 2 }, .caught_up = 2, .caught_up_bytes = 2, .refills = true },
    ['c'] = { .about.sent[MESSAGE_PAYLOAD] = 1 },
    ['C'] = { .about.sent[MESSAGE_PAYLOAD] = 100 },
    ['a'] = { .about.sent[0] = 1 },
    ['s'] = { .about.segment_bytes = 1 },
    ['b'] = { .background.sent[0] = 1 },
};

static World *world_of(const char *keys, const char *tail)
{
    g_test_message("%s %s", keys, tail);
    World *world = staged_new("scenario.cost-window = stream;workload.w.start = 1 s", keys);
    world->seen.all = (Deliveries){ .deliveries = 100, .hops.count = 100, .useful = 100, .sent[MESSAGE_PAYLOAD] = 100 };

    Margins *margins = world->observers.margins;
    margins->counts[PART_ALL] = world_new(world, StepCounts *, margins->steps->len);
    g_array_set_size(margins->steps, STEP_TAIL);
    for (SimTime time = world->watched.last_publication; time < world->end; time += SIM_S) {
        guchar letter = *tail ? (guchar)*tail++ : '.';
        margins->counts[PART_ALL][margins->steps->len] = world_copy(world, &letters[letter]);
        g_array_append_vals(margins->steps, &(MarginStep){ time, letter == 'R' }, 1);
    }
    return world;
}

static void check(const Row *rows, size_t count)
{
    for (const Row *row = rows; row < rows + count; row++) {
        g_autoptr(World) world = world_of(row->keys, row->tail);
        world->publishing->held = !row->stores_nothing;
        if (!row->is_at_rest)
            node_after(world_node(world, 0), SIM_S, 0);
        cost_window_close(world);

        const CostWindow *window = &world->observers.recorder->window;
        SimTime last = world->watched.last_publication;
        g_assert_cmpint(window->background_end - STEP_TAIL, ==, row->background_end);
        g_assert_cmpint(window->end - STEP_TAIL, ==, row->end);
        g_assert_cmpint(window->needed - last, ==, row->needed * SIM_S);
        g_assert_cmpint(MAX(window->wanted - last, 0), ==, row->wanted * SIM_S);
        assert_only_remark(world->result, row->remark);
    }
}

static void the_window_waits_for_stragglers(void)
{
    static const Row rows[] = {
        { LONG, "", 1, 8, .needed = 1 },
        { LONG, "..a", 1, 8, .needed = 3 },
        { LONG, "..s", 1, 8, .needed = 3 },
        { LONG, ".......d", 1, 16, .needed = 8 },
        { LONG, "........d", 1, 8, .needed = 1 },
        { LONG, "........f", 1, 8, .needed = 1 },
        { LONG, "f.......d", 1, 18, .needed = 9 },
        { LONG, "........L", 1, 18, .needed = 9 },
        { LONG, "............D", 3, 26, .needed = 13 },
        { LONG RARE, "", 10, 10, .needed = 10 },
        { LONG "workload.w.publications = 3", "....D", 3, 13, .needed = 5 },
        { LONG "workload.w.publications = 2", "....D", 5, 13, .needed = 5 },
        { LONG "workload.w.publications = 1", "", 0, 8, .needed = 0 },
        { LONG "protocol.over = connection;network.connection-timeout = 3 s", "", 1, 24, .needed = 1 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

/* The nodes have finished after a silence of two timers, or of half the drain. */
static void a_run_can_end_within_the_window(void)
{
    static const Row rows[] = {
        { DRAIN(6), "...c", 1, 6, 4, .wanted = 0 },
        { DRAIN(6), "....c", 1, 6, 5, .wanted = 8 },
        { DRAIN(6), "....c", 1, 6, 5, .wanted = 0, .is_at_rest = true },
        { DRAIN(2), "c", 1, 2, 1, .wanted = 0 },
        { DRAIN(2), ".c", 1, 2, 2, .wanted = 8 },
        { DRAIN(8), ".......c", 1, 8, 8, .wanted = 0 },
        { DRAIN(6) RARE, "", 6, 6, 6, .wanted = 0 },
        { DRAIN(6) RARE, ".....b", 6, 6, 6, .wanted = 10 },
        { DRAIN(6) RARE "overlay.detector = heartbeat", "", 6, 6, 6, .wanted = 10 },
        { DRAIN(6) RARE "overlay.kind = cyclon;overlay.nodes = 30", "", 6, 6, 6, .wanted = 10 },
        { DRAIN(10) RARE, "b", 10, 10, 10, .wanted = 0 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void a_restart_that_fetches_closes_the_window(void)
{
    static const Row rows[] = {
        { LONG, ".Rcf", 1, 1, .needed = 1 },
        { LONG, "..RRcf", 1, 2, .needed = 1 },
        { LONG, ".Rcf", 1, 8, 4, .stores_nothing = true },
        { LONG, "Rcf", 1, 8, .needed = 3 },
        { LONG, ".cRf", 1, 8, .needed = 4 },
        { LONG, ".Rc", 1, 8, .needed = 3 },
        { LONG, ".RCf", 1, 1, .needed = 1 },
        { LONG, ".RCfc", 1, 1, 1, .remark = REMARK_RESTART_CUTS_COST },
        { LONG ROUNDS, ".Rcf", 1, 1, .needed = 1 },
        { LONG ROUNDS, ".Rcfc", 1, 1, 1, .remark = REMARK_RESTART_CUTS_COST },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void limited_rounds_keep_the_window_open(void)
{
    static const Row rows[] = {
        { LONG ROUNDS, "....c", 1, 13, .needed = 5 },
        { LONG ROUNDS, "a...c", 1, 9, .needed = 5 },
        { ROUNDS, ".......c", 1, 10, .needed = 8 },
        { ROUNDS, "..c.....c", 1, 10, 3, .remark = REMARK_ROUNDS_LEFT },
        { ROUNDS, "........c", 1, 8, .needed = 1 },
        { FOREVER, ".......c", 1, 8, .needed = 8 },
        { FOREVER, "........c", 1, 8, 1, .remark = REMARK_ENDLESS_ROUNDS },
        { "", "........c", 1, 8, .needed = 1 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

/* The window of a run with a drain of 10 s can be open for 20 s, unless its last 2 s were silent. */
static void a_shorter_run_would_want_only_the_stream(void)
{
    static const struct {
        const char *keys, *tail;
        bool wants;
    } rows[] = {
        { DRAIN(21), "b.......c", true },    { DRAIN(20), "b.......c", false },   { DRAIN(20), "b......c", true },
        { DRAIN(20), "b..........c", true }, { DRAIN(21), "..........b", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = world_of(rows[i].keys, rows[i].tail);
        SimTime end = world->watched.last_publication + 10 * SIM_S;
        g_assert_cmpint(cost_window_wants_only_stream(world, end), ==, rows[i].wants);
    }
}

/* Each step lasts 2 % of the time since the last publication, and at least 1 ms. */
static void the_stream_and_restarts_divide_the_steps(void)
{
#define RESTART(node, ms) "[failure f" #node "];kind = crash;nodes = " #node ";recover-after = " #ms " ms;"
    g_autoptr(World) world = staged_new("scenario.cost-window = stream;overlay.nodes = 5",
                                        RESTART(1, 9000) RESTART(2, 10001) RESTART(3, 10002.5) RESTART(4, 10002.7));
    static const SimTime microseconds[] = { 0, 1000, 2000, 2500, 3000, [51] = 50000, 51000, 52020 };
    const Margins *margins = world->observers.margins;

    guint at_stream_end = 0;
    for (guint i = 0; i < margins->steps->len - STEP_TAIL; i++) {
        const MarginStep *step = margin_step(margins, STEP_TAIL + i);
        g_assert_cmpint(step->restart, ==, i == 1 || i == 3);
        if (i < G_N_ELEMENTS(microseconds) && microseconds[i])
            g_assert_cmpint(step->begin, ==, 10 * SIM_S + 1000 * microseconds[i]);
        at_stream_end += step->begin == 11 * SIM_S;
    }
    g_assert_cmpuint(at_stream_end, ==, 1);
}

static double outside_value(const RunResult *result, const char *name)
{
    for (guint i = 0; i < result->outside_window->len; i++)
        if (g_str_equal(g_array_index(result->outside_window, OutsideWindowRow, i).name, name))
            return g_array_index(result->outside_window, OutsideWindowRow, i).value;
    return 0;
}

static void send_late_messages(World *world)
{
    const Message background = { .publication = PUBLICATION_NONE };
    const Message copy = { .publication = 10, .flags = MESSAGE_PAYLOAD };
    world->now = 30 * SIM_S;
    margin_sent(world, 1, &background, 1, 10);
    margin_sent(world, 1, &copy, 4, 400);
    margin_segments(world, &copy, 80);
    margin_copies(world, -(int64_t)COPY_PARTS);
    margin_delivered(world, &world->publications[10], (Delivery){ .node = 1, .expected = true });

    /* Only background messages end with the stream. */
    world->now = 11 * SIM_S;
    margin_sent(world, 2, &background, 2, 20);
    margin_sent(world, 2, &(Message){ .publication = 10 }, 8, 800);
}

static void the_costs_leave_out_what_is_outside(void)
{
    g_autoptr(World) world =
        staged_new("scenario.cost-window = stream;workload.w.size = 7 B", LONG "[nodes one];members = 1..1");
    world->seen.all = (Deliveries){
        .sent = { 20, 20 }, .bytes = { 900, 900 }, .payload = 20, .deliveries = 10, .delivered = 10, .useful = 70
    };
    world->seen.all.hops.count = 10; /* the first copies */
    world->seen.segment_bytes = 100;
    world->seen.copies = 20;
    send_late_messages(world);
    cost_window_close(world);

    static const OutsideWindowRow rows[] = { { "messages", 7 },        { "payload_messages", 4 }, { "bytes", 430 },
                                             { "payload_bytes", 400 }, { "segment_bytes", 80 },   { "deliveries", 1 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        g_assert_cmpfloat(outside_value(world->result, rows[i].name), ==, rows[i].value);

    CostCounts outside = cost_window_outside(world, PART_ALL);
    Observation inside = observation_inside(&world->seen, &outside);
    g_assert_true(inside.all.sent[0] == 17 && inside.all.bytes[1] == 500 && inside.all.payload == 16);
    g_assert_true(inside.all.deliveries == 9 && inside.all.delivered == 9 && inside.all.useful == 63);
    g_assert_true(inside.segment_bytes == 20 && inside.copies == 17);

    CostCounts of_set = cost_window_outside(world, part_of_nodes(0));
    CostCounts of_workload = cost_window_outside(world, part_of_cell(world, 0));
    g_assert_true(of_set.sent[0] == 1 && of_set.sent[1] == 4 && of_set.deliveries == 1);
    g_assert_true(of_workload.sent[0] == 0 && of_workload.sent[1] == 4 && of_workload.deliveries == 1);
}

/* Two batches of 400 bytes each have one publication of the warm-up, and three that count. */
static void a_batch_is_divided_among_its_publications(void)
{
    g_autoptr(World) world =
        staged_new("scenario.cost-window = stream;scenario.warmup = 1 s;workload.w.size = 100 B", LONG);
    const BatchItem items[] = { { 0, 0 }, { 8, 0 }, { 9, 0 }, { 10, 0 } };
    Message batch = batch_message(&(Message){ .size = 400 }, items, G_N_ELEMENTS(items));
    world->now = world->end;
    margin_warmup_sent(world, 1, &batch, 2, 800);
    margin_sent(world, 1, &batch, 2, 800);
    margin_segments(world, &batch, 80);

    CostCounts early = cost_window_outside(world, PART_ALL);
    g_assert_true(early.sent[1] == 0 && early.bytes[1] == 200 && early.segment_bytes == 20);

    cost_window_close(world);
    CostCounts all = cost_window_outside(world, PART_ALL);
    CostCounts of_workload = cost_window_outside(world, part_of_cell(world, 0));
    g_assert_true(all.payload == 2 && all.bytes[1] == 800 && all.segment_bytes == 80);
    g_assert_cmpfloat((double)all.copies / COPY_PARTS, ==, 6);
    g_assert_true(of_workload.sent[1] == 2 && of_workload.payload == 2 && of_workload.bytes[1] == 600);

    /* The first copy of each batch is counted elsewhere.  With 300 bytes, a quarter of all six is missing. */
    copies_count_batch(world, 0, &batch, 2);
    g_assert_cmpfloat(copies_sent(world), ==, 4);
    batch.size = 300;
    copies_count_part(world, 0, &batch, 2);
    g_assert_cmpfloat(copies_sent(world), ==, 2.5);
    g_free((void *)batch.data);
}

static void copies_of_the_warmup_are_no_load(void)
{
    g_autoptr(World) world = staged_new("scenario.warmup = 1 s", NULL);
    world->load[1].payload = 5;
    margin_warmup_sent(world, 1, &(Message){ .publication = 0, .flags = MESSAGE_PAYLOAD }, 2, 800);
    g_assert_cmpuint(measured_load(world, 1).payload, ==, 3);
}

/* Four packets restore a publication.  Of the 500 bytes of one with its header, 125 are sent again. */
static void packets_and_segments_are_parts_of_a_copy(void)
{
    g_autoptr(World) world = staged_new("workload.w.packets = 6;workload.w.needed = 4;network.header = 100 B", NULL);
    Message packet = { .publication = world->publications[10].first, .flags = MESSAGE_PAYLOAD, .size = 400 };
    world->publications[packet.publication].counted = true;
    g_assert_cmpfloat((double)copies_in_message(world, &packet) / COPY_PARTS, ==, 0.25);
    g_assert_cmpfloat((double)copies_count_resent(world, 0, &packet, 125) / COPY_PARTS, ==, -0.75 * 0.25);

    world->publications[packet.publication + 5].traffic.sent[MESSAGE_PAYLOAD] = 2;
    g_assert_cmpfloat(copies_sent(world), ==, 1.25 * 0.25);
}

#define CASE(name) g_test_add_func("/window/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_window_waits_for_stragglers);
    CASE(a_run_can_end_within_the_window);
    CASE(a_restart_that_fetches_closes_the_window);
    CASE(limited_rounds_keep_the_window_open);
    CASE(a_shorter_run_would_want_only_the_stream);
    CASE(the_stream_and_restarts_divide_the_steps);
    CASE(the_costs_leave_out_what_is_outside);
    CASE(a_batch_is_divided_among_its_publications);
    CASE(copies_of_the_warmup_are_no_load);
    CASE(packets_and_segments_are_parts_of_a_copy);
    return g_test_run();
}
