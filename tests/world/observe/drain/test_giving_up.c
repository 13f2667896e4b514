/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When `drain = auto` gives up its first try.  Drains and checkpoints are in seconds after the last publication, which
 * is at 10 s.  The patience is 8 s. */
#include "world/observe/staged.h"
#include "world/observe/drain/auto_drain.h"
#include "world/observe/drain/first_try.h"

#define CRASH(node, at) "[failure f];kind = crash;nodes = " #node ";at = " #at " s;"
#define CHURN "[failure c];kind = churn;nodes = 2;session = 3 s;downtime = 1 s;"

typedef struct {
    const char *keys;
    int busy;         /* payload is sent until this checkpoint; then 1,000 other events occur per second */
    int at, shorter;  /* the checkpoint that gives up, and the drain that it asks for; 0: none does */
    int drain;        /* 0: 1,000 s */
    uint64_t early;   /* further events before the first checkpoint */
    uint64_t holders; /* one bit for each node with the last publication; 0: it is no longer in use */
    bool is_silent, has_miss;
} Row;

static bool plan_first(World *world, Ending *ending)
{
    staged_scenario(world)->settings.drain_is_auto = true;
    world->observers.ending = ending;
    return first_try_plan(world);
}

static int last_checkpoint(World *world, const Row *row)
{
    for (int second = 1; second < 100; second++) {
        staged_move_to(world, (10 + second) * SIM_S);
        world->counters.sent[MESSAGE_PAYLOAD] = (uint64_t)MIN(second, row->busy);
        world->counters.sent[0] = row->early;
        if (second > row->busy && !row->is_silent)
            world->counters.timers += 1000;

        if (!first_try_check(world))
            return second;
    }
    return 0;
}

static void check(const Row *rows, size_t count)
{
    for (const Row *row = rows; row < rows + count; row++) {
        g_test_message("row %td", row - rows);
        FirstTry first = { .shorter = 1 };
        Ending ending = { .first = &first };
        g_autofree char *drain = g_strdup_printf("scenario.drain = %d s", row->drain ? row->drain : 1000);
        g_autoptr(World) world = staged_new(drain, row->keys);
        if (row->holders)
            staged_give_last(world, row->holders);
        world->publications[10].expected = row->has_miss;

        g_assert_true(plan_first(world, &ending));
        g_assert_cmpint(last_checkpoint(world, row), ==, row->at);
        g_assert_cmpint(first.shorter, ==, row->shorter * SIM_S);
        g_assert_cmpint(first_try_is_given_up(world), ==, row->shorter > 0);
    }
}

/* A steady network adds 2 % and two timers.  Another adds the busy time or the patience, and then 8 %. */
static void the_shorter_drain_covers_the_costs(void)
{
    static const Row rows[] = {
        { "", 0, 2, .shorter = 10 },
        { "", 49, 50, .shorter = 53 },
        { "", 50, 51, .shorter = 55 },
        { "network.loss = 1 %", 3, 4, .shorter = 13 },
        { "network.loss = 1 %", 49, 50, .shorter = 108 },
        { "[link 0-1];bandwidth = 1 Mbit/s", 49, 50, .shorter = 108 },
        { "[failure f];kind = link-cut;links = 0-1", 49, 50, .shorter = 108 },
        { "[failure f];kind = partition;nodes = 2", 49, 50, .shorter = 108 },
        { CHURN, 0, 1, .shorter = 10 },
        { CHURN, 49, 50, 108, .has_miss = true },
    };
    check(rows, G_N_ELEMENTS(rows));
}

/* It must halve the drain, and save twice its work, or an hour of a small run.  53 s save 53,000 events. */
static void the_shorter_try_must_pay(void)
{
    static const Row rows[] = {
        { "", 49, 50, 53, .drain = 106, .early = 26500 - 1049 },
        { "", 49, 0, 0, .drain = 106, .early = 26501 - 1049 },
        { "", 49, 0, 0, .drain = 105 },
        { "", 0, 2, 10, .drain = 3610, .early = 500000, .is_silent = true },
        { "", 0, 0, 0, .drain = 3610, .early = 500001, .is_silent = true },
        { "", 0, 0, 0, .drain = 3609, .early = 500000, .is_silent = true },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void the_shorter_try_includes_written_failures(void)
{
    static const Row rows[] = {
        { CRASH(2, 30), 0, 28, .shorter = 31 },
        { CRASH(2, 30) "recover-after = 10 s", 0, 38, .shorter = 41 },
        { CRASH(2, 1011), 0, 2, .shorter = 10 },
        { "[failure idle];kind = crash;fraction = 0;at = 30 s", 0, 2, .shorter = 10 },
        { CRASH(2, 1) "[failure idle];kind = crash;fraction = 0;at = 30 s", 0, 2, .shorter = 10 },
        { CHURN "at = 10 s", 0, 1, .shorter = 10 },
        { CHURN "at = 30 s", 0, 28, .shorter = 28 },
        { CHURN "at = 1010 s", 0, 0, .shorter = 0 },
        { "[failure c];kind = churn;nodes = 2;session = 1000 h;downtime = 1 s;until = 30 s", 0, 28, .shorter = 31 },
        { "[failure c];kind = churn;nodes = 2;session = 1000 h;downtime = 1 s;until = 1010 s", 0, 0, .shorter = 0 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

/* The silence must last as long as the run before it: from 12 to 24 s, or from 28 to 56 s. */
static void a_try_goes_on_while_a_member_can_be_reached(void)
{
    static const Row rows[] = {
        { "", 0, 0, 0, .holders = 1 },
        { CRASH(1, 1), 0, 14, 17, .holders = 1 },
        { CRASH(1, 20), 0, 46, 49, .holders = 1 },
        { CRASH(0, 20), 0, 46, 49, .holders = 1 },
        { CRASH(2, 9) "recover-after = 2 s", 0, 0, 0, .holders = 3 },
        { CRASH(1, 1) "[failure g];kind = crash;nodes = 2;at = 11 s;recover-after = 1 s", 0, 0, 0, .holders = 1 },
        { CRASH(1, 1) "[failure g];kind = partition;nodes = 2", 0, 0, 0, .holders = 1 },
        { CRASH(1, 1) CHURN, 0, 0, 0, .holders = 1 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

#define PULL(period) \
    "protocol.kind = gossip;protocol.mode = pull;protocol.fanout = 1;protocol.interval = " #period " s;"
#define EVERY(interval) "workload.w.interval = " #interval " s;"

/* The drain is 10 s.  Fewer than four messages in this time are no background. */
static void rare_publications_ask_for_a_longer_try(void)
{
    static const struct {
        const char *keys;
        SimTime longer_s;
    } rows[] = {
        { EVERY(30), 0 },
        { EVERY(10) PULL(1), 0 },
        { EVERY(11) PULL(1), 20 },
        { EVERY(30.5) PULL(1), 31 },
        { EVERY(30) PULL(7.5), 30 },
        { EVERY(30) PULL(8), 0 },
        { EVERY(31536000) PULL(1), 0 },
        { EVERY(30) "overlay.kind = cyclon;overlay.nodes = 30", 30 },
        { EVERY(30) "overlay.detector = heartbeat", 30 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        FirstTry first = { 0 };
        Ending ending = { .first = &first };
        g_autoptr(World) world = staged_new("scenario.cost-window = stream", rows[i].keys);

        g_assert_cmpint(plan_first(world, &ending), ==, !rows[i].longer_s);
        g_assert_cmpint(first.longer, ==, rows[i].longer_s * SIM_S);
        if (first.longer)
            g_assert_true(first.end == world->end && first.length == world->end && first_try_is_given_up(world));
    }
}

/* Node 2 lacks a publication at 20 s, the end of the first try.  After a restart, it would be awaited until 28 s. */
static void the_longer_try_confirms_the_first(void)
{
    static const struct {
        const char *keys;
        bool is_confirmed;
    } rows[] = {
        { "scenario.drain = 18 s", false },
        { "scenario.drain = 18 s;" CRASH(2, 11) "recover-after = 1 s", true },
        { "scenario.drain = 17 s;" CRASH(2, 11) "recover-after = 1 s", false },
        { "scenario.drain = 17 s;" CRASH(2, 11), true },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        FirstTry first = { .longer = 1, .end = 20 * SIM_S };
        Ending ending = { .first = &first };
        g_autoptr(World) world = staged_new("scenario.cost-window = stream", rows[i].keys);
        world->observers.ending = &ending;
        staged_give_last(world, 3);
        world->counters.timers = 7;
        staged_move_to(world, first.end + 1);

        g_assert_true(first_try_check(world) && !first_try_is_given_up(world) && first.events == 7);
        g_assert_cmpint(first.is_confirmed, ==, rows[i].is_confirmed);

        ending_complete(world); /* a flood has no background messages */
        g_assert_false(first.is_confirmed);
    }
}

/* The crash at 30 s and the patience are covered by a drain of 28 s. */
static void only_churn_outlasts_the_written_failures(void)
{
    for (int churns = 0; churns < 2; churns++) {
        FirstTry first = { 0 };
        Ending ending = { .first = &first };
        g_autoptr(World) world = staged_new("scenario.drain = 100 s;" CRASH(1, 30), churns ? CHURN : NULL);
        g_assert_true(plan_first(world, &ending));
        g_assert_cmpint(first.failures_drain, ==, 28 * SIM_S);
        g_assert_cmpint(first.churn_drain, ==, churns ? 100 * SIM_S : 0);
    }
}

#define CASE(name) g_test_add_func("/giving-up/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_shorter_drain_covers_the_costs);
    CASE(the_shorter_try_must_pay);
    CASE(the_shorter_try_includes_written_failures);
    CASE(a_try_goes_on_while_a_member_can_be_reached);
    CASE(rare_publications_ask_for_a_longer_try);
    CASE(the_longer_try_confirms_the_first);
    CASE(only_churn_outlasts_the_written_failures);
    return g_test_run();
}
