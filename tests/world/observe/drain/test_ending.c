/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a try of `drain = auto` reports at its end.  The patience of a flood is 8 s. */
#include "metric/use.h"
#include "world/observe/deliveries.h"
#include "world/observe/staged.h"
#include "world/changes.h"
#include "world/observe/drain/quiescence.h"
#include "world/observe/recorder.h"

#define CRASH(at) "[failure f];kind = crash;nodes = 2;at = " #at " s;"
#define OUTAGE(at, length) CRASH(at) "recover-after = " #length " s;"
#define CHURN(up, down) "[failure f];kind = churn;nodes = 2;session = " #up " s;downtime = " #down " s;"
#define PULL "protocol.kind = gossip;protocol.mode = pull;"
#define SESSION(length) "workload.w.group = g;[group g];members = 1, 2;join = 0 s;session = " #length " s;"

static Ending completed(World *world, Ending ending)
{
    world->observers.ending = &ending;
    ending_complete(world);
    world->observers.ending = NULL;
    return ending;
}

static void the_patience_begins_after_deliveries_and_healings(void)
{
    static const struct {
        const char *keys;
        SimTime last_delivery_ms, drain_s;
    } rows[] = {
        { "", 12000, 0 },
        { "", 12001, 11 },
        { "", 15000, 13 },
        { "scenario.deadline = 12 s", 15000, 13 },
        { "protocol.over = connection;network.connection-timeout = 3 s", 0, 24 },
        { OUTAGE(18, 100), 10000, 116 },
        { OUTAGE(18.001, 100), 10000, 0 },

        /* A backoff can last as long as the outage: until 20 s. */
        { OUTAGE(2, 9), 0, 0 },
        { PULL OUTAGE(2, 9), 0, 18 },
        { PULL OUTAGE(2, 11), 0, 11 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(World) world = staged_new("", rows[i].keys);
        Ending ending = { .left.open.members = 1, .last_delivery = rows[i].last_delivery_ms * SIM_MS };
        g_assert_cmpint(completed(world, ending).patient_drain, ==, rows[i].drain_s * SIM_S);
    }
}

static void churn_is_awaited_for_eight_patiences(void)
{
    static const struct {
        Healing healing;
        SimTime end_s;
    } rows[] = {
        { { 5 * SIM_S, 74 * SIM_S, 2, .recurs = true }, 74 + 8 },
        { { 5 * SIM_S, 75 * SIM_S, 2, .recurs = true }, 10 + 8 },
        { { 5 * SIM_S, 75 * SIM_S, NODE_NONE, .recurs = true }, 75 + 8 },
        { { 5 * SIM_S, 75 * SIM_S, 2, .recurs = false }, 75 + 70 + 8 },
        { { 19 * SIM_S, 75 * SIM_S, 2, .recurs = false }, 10 + 8 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = staged_new("", NULL);
        g_array_append_vals(world->changes->healings, &rows[i].healing, 1);
        g_assert_cmpint(patience_end(world, 10 * SIM_S), ==, rows[i].end_s * SIM_S);
    }
}

static void no_try_waits_for_a_few_deliveries(void)
{
    static const struct {
        Outstanding left;
        bool waits;
    } rows[] = {
        { { .expected = 800, .open.members = 2 }, false },
        { { .expected = 800, .open.members = 3 }, true },
        { { .expected_bytes = 800, .open.bytes = 2 }, false },
        { { .expected_bytes = 800, .open.bytes = 3 }, true },
        { { .expected = 800, .missing = 20, .either.members = 1 }, false },
        { { .expected = 800, .missing = 20, .either.members = 2 }, true },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        g_assert_cmpint(auto_drain_may_lengthen(&rows[i].left, false), ==, rows[i].waits);

    g_assert_true(auto_drain_may_lengthen(&(Outstanding){ .either.bytes = 1 }, true));
}

static void only_endless_restarts_can_fetch_later(void)
{
    static const struct {
        const char *keys;
        uint64_t open;
        bool awaits;
    } rows[] = {
        { PULL CHURN(3, 1), 3, true },
        { PULL CHURN(3, 1), 2, false },
        { CHURN(3, 1), 3, false },
        { PULL CHURN(3, 1) "until = 15 s", 3, false },
        { PULL CHURN(3, 0.001) "until = 20 s", 3, true },
        { PULL OUTAGE(5, 100), 3, false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(World) world = staged_new("", rows[i].keys);
        Ending ending = { .left = { .expected = 800, .open.members = rows[i].open } };
        g_assert_cmpint(completed(world, ending).awaits_restarts, ==, rows[i].awaits);
    }
}

#define WINDOW "scenario.cost-window = stream;"

/* 100 bytes are sent before the last delivery at 11 s, and `late` bytes after it. */
static void a_failure_after_the_last_delivery_may_distort(void)
{
    static const struct {
        const char *keys;
        uint64_t late, stayed;
        bool distorts;
    } rows[] = {
        { CRASH(11), 6, 1, false },
        { CRASH(12), 0, 1, true },
        { "[failure f];kind = link-cut;links = 0-1;at = 12 s", 6, 1, false },
        { WINDOW CRASH(12), 5, 1, false },
        { WINDOW CRASH(12), 6, 1, true },
        { WINDOW CRASH(12), 5, 0, true },
        { WINDOW "scenario.warmup = 1 s;" CRASH(12), 5, 1, true },
    };
    const Message copy = { .publication = 10, .flags = MESSAGE_PAYLOAD };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(World) world = staged_new("", rows[i].keys);
        world->seen.counters.bytes[MESSAGE_PAYLOAD] = 100 + rows[i].late;
        world->observers.subtotals->has_lasting = rows[i].stayed;
        if (world->watched.margins) {
            world->now = 11 * SIM_S - 1;
            margin_sent(world, 0, &copy, 1, 100);
            world->now++;
            margin_sent(world, 0, &copy, 1, rows[i].late);
        }

        g_assert_cmpint(completed(world, (Ending){ .last_delivery = 11 * SIM_S }).fails_idle, ==, rows[i].distorts);
    }
}

static void a_try_reports_its_counts(void)
{
    g_autoptr(World) world = staged_new("", NULL);
    world->seen.all = (Deliveries){ .delivered = 3, .late = 2, .deliveries = 4, .hops.count = 6, .useful = 60 };
    world->observers.subtotals->has_lasting = true;
    world->seen.counters.bytes[MESSAGE_PAYLOAD] = 90;
    world->counters.timers = 7;
    world->observers.recorder->window = (CostWindow){ .needed = 17 * SIM_S, .wanted = 23 * SIM_S };

    Ending ending = completed(world, (Ending){ .last_stayed = 15 * SIM_S, .last_delivery = 15 * SIM_S });
    g_assert_true(ending.delivered == 5 && ending.deliveries == 6 && ending.stayed && ending.events == 7);
    g_assert_true(ending.length == 20 * SIM_S && ending.needed == 7 * SIM_S && ending.cost_drain == 13 * SIM_S);
    g_assert_true(ending.cost == 1.5 && !ending.goes_on && !ending.patient_drain);
    g_assert_true(completed(world, (Ending){ .last_stayed = 15 * SIM_S + 1 }).goes_on);
}

static void a_restarted_node_can_have_the_last_delivery(void)
{
    Ending ending = { 0 };
    World world = { .observers.ending = &ending };
    SparseHistogram latency[2] = { { .count = 1, .most = 3 } };
    PublicationState publication = { .public.published = 10, .latency = latency };
    ending_evaluate(&world, &publication);
    g_assert_true(ending.last_stayed == 13 && ending.last_delivery == 13);

    latency[1] = (SparseHistogram){ .count = 1, .most = 5 };
    ending_evaluate(&world, &publication);
    g_assert_true(ending.last_stayed == 13 && ending.last_delivery == 15);
}

/* Node 2 lacks the last publication, which has 50 bytes.  Node 1 has got it after `latency_s` of its 10 s. */
static void the_end_cuts_off_deliveries(void)
{
    static const struct {
        const char *keys;
        uint32_t holders, latency_s, under_way, kept, open;
    } rows[] = {
        { "", 1, 8, 1, 1, 1 },
        { "", 1, 7, 0, 1, 1 },
        { "", 0, 8, 0, 0, 0 },
        { "scenario.deadline = 10 s", 1, 8, 1, 1, 1 },
        { CRASH(12), 1, 8, 0, 0, 0 },
        { OUTAGE(12, 1), 1, 8, 0, 0, 1 },
        { OUTAGE(12, 8.000000001), 1, 8, 0, 0, 1 },
        { OUTAGE(9, 2), 1, 8, 0, 0, 0 },
        { CRASH(12) "[failure g];kind = crash;nodes = 2;at = 1 s;recover-after = 1 s", 1, 8, 0, 0, 0 },
        { "workload.w.group = g;[group g];members = 0, 1;overlay = all", 1, 8, 0, 0, 0 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(World) world = staged_new("workload.w.size = 50 B", rows[i].keys);
        staged_move_to(world, world->end);
        PublicationState *last = staged_give_last(world, 3);
        last->latency->count = 1;
        last->latency->most = (uint64_t)(rows[i].latency_s * SIM_S);
        last->in_use = rows[i].holders;
        last->expected = 2;
        last->delivered = 1;

        Outstanding left = outstanding_find(world);
        g_assert_true(left.expected == 2 && left.missing == 1 && left.expected_bytes == 100 && !left.has_copies);
        g_assert_true(left.first_under_way == (rows[i].under_way ? last : NULL));
        g_assert_cmpuint(left.under_way.members, ==, rows[i].under_way);
        g_assert_cmpuint(left.kept.publications, ==, rows[i].kept);
        g_assert_cmpuint(left.either.members, ==, rows[i].kept);
        g_assert_cmpfloat(left.open.bytes, ==, 50 * rows[i].open);
    }
}

/* Node 2 lacks the last publication at 15 s.  Restarts count until 18 s. */
static void a_checkpoint_finds_who_lacks_a_publication(void)
{
    static const struct {
        const char *keys;
        Lacking lacking;
    } rows[] = {
        { "", { .reachable = true, .stayed = true } },
        { OUTAGE(15, 1), { .reachable = true, .stayed = true } },
        { OUTAGE(12, 6), { .reachable = true } },
        { OUTAGE(12, 7), { 0 } },
        { OUTAGE(9, 2), { .latecomer = true } },
        { "workload.w.source = 2", { 0 } },
        { SESSION(15), { 0 } },
        { SESSION(16), { .reachable = true, .stayed = true } },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(World) world = staged_new("", rows[i].keys);
        staged_move_to(world, 15 * SIM_S);
        staged_give_last(world, 3);

        Lacking lacking = lacking_find(world, 18 * SIM_S);
        g_assert_cmpmem(&lacking, sizeof lacking, &rows[i].lacking, sizeof lacking);
    }
}

/* Without a backlog, a restarted node asks for no earlier publication.  The slowest timer is 2 s. */
static void a_miss_is_final_if_no_answer_can_come(void)
{
    static const struct {
        const char *keys;
        bool is_final;
    } rows[] = {
        { OUTAGE(17.5, 9), true },
        { OUTAGE(18.5, 9), false },
        { SESSION(30) OUTAGE(12, 9), false },
        { "network.latency = 2 s;" OUTAGE(12, 9), true },
        { "network.latency = 2 s;network.jitter = uniform(0 ms, 2 ms);" OUTAGE(12, 9), false },
        { "network.processing = 1 ms;" OUTAGE(12, 9), false },
        { OUTAGE(12, 9) "[link 1-2];latency = 3 s", false },
        { OUTAGE(12, 9) "[link 1-2];bandwidth = 1 Mbit/s", false },
        { OUTAGE(12, 9) "[failure g];kind = partition;nodes = 1", false },
        { OUTAGE(12, 9) "[failure g];kind = slow;nodes = 1;delay = 1 ms", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(World) world =
            staged_new("protocol.kind = mesh-pull;protocol.timeout = 2 s;protocol.announce = immediate", rows[i].keys);
        staged_move_to(world, world->end);
        staged_give_last(world, 3);

        g_assert_cmpint(misses_are_final(world, &(Outstanding){ .open.members = 1 }), ==, rows[i].is_final);
        g_assert_false(misses_are_final(world, &(Outstanding){ .open.members = 1, .either.members = 1 }));
        g_assert_false(misses_are_final(world, &(Outstanding){ 0 }));

        world->observers.recorder->payload_lost_at = world->end;
        g_assert_false(misses_are_final(world, &(Outstanding){ .open.members = 1 }));
    }
}

/* The copy for node 1 is in flight at the end, and node 2 waits for it. */
static void a_copy_for_a_crashed_node_reaches_nobody(void)
{
    for (int crashes = 0; crashes < 2; crashes++) {
        g_autoptr(World) world = staged_new("workload.w.publications = 1;network.latency = 11 s",
                                            crashes ? "[failure f];kind = crash;nodes = 1;at = 5 s" : NULL);
        g_array_set_size(world->publishing->due, 0);
        world->publications[0].expected = 2;
        world_start_all(world);
        world_advance(world, world->end);
        g_assert_cmpint(outstanding_find(world).has_copies, ==, !crashes);
    }
}

#define CASE(name) g_test_add_func("/ending/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_patience_begins_after_deliveries_and_healings);
    CASE(churn_is_awaited_for_eight_patiences);
    CASE(no_try_waits_for_a_few_deliveries);
    CASE(only_endless_restarts_can_fetch_later);
    CASE(a_failure_after_the_last_delivery_may_distort);
    CASE(a_try_reports_its_counts);
    CASE(a_restarted_node_can_have_the_last_delivery);
    CASE(the_end_cuts_off_deliveries);
    CASE(a_checkpoint_finds_who_lacks_a_publication);
    CASE(a_miss_is_final_if_no_answer_can_come);
    CASE(a_copy_for_a_crashed_node_reaches_nobody);
    return g_test_run();
}
