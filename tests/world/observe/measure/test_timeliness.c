/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The compressed record of a publication against a plain count, for limits from nanoseconds to seconds. */
#include "world/observe/measure/timeliness.h"
#include "world/observe/staged.h"

enum { LATENCIES = 128 };

static SimTime latency_at(int i)
{
    return i + (SimTime)pow(1.19, i);
}

/* Latency number i occurs i + 1 times, so that a count can need two bytes. */
static uint64_t deliveries_within(SimTime limit)
{
    uint64_t count = 0;
    for (int i = 0; i < LATENCIES && latency_at(i) <= limit; i++)
        count += (uint64_t)i + 1;
    return count;
}

/* Nodes 1 and 2 crash without a copy, 1 ms and 1 s after the publication. */
static void the_record_answers_for_each_limit(void)
{
    g_autoptr(World) world = staged_new("", "[failure f];kind = crash;nodes = 1;at = 10.001 s;"
                                            "[failure g];kind = crash;nodes = 2;at = 11 s");
    PublicationState *last = staged_give_last(world, 1);
    for (int i = 0; i < LATENCIES; i++)
        for (int copy = 0; copy <= i; copy++)
            sparse_histogram_add(last->latency, (uint64_t)latency_at(i));
    last->delivered = last->latency->count;
    last->expected = last->delivered + 2;
    last->slowest = latency_at(LATENCIES - 1);

    /* An evaluation leaves nothing to the next one. */
    PublicationOutcome outcome = { .expected = last->expected, .latency = last->latency };
    timeliness_evaluate(world, last, 0, &outcome);
    timeliness_evaluate(world, last, 0, &outcome);
    sparse_histogram_clear(last->latency);

    for (SimTime limit = 0; limit < 10 * SIM_S; limit = timeliness_round_up(limit + 1)) {
        OnTime counts = timeliness_within(world, last, 0, limit);
        g_assert_cmpuint(counts.on_time, ==, deliveries_within(limit));
        g_assert_cmpuint(counts.late, ==, last->delivered - deliveries_within(limit));
        g_assert_cmpuint(counts.receivers, ==, last->delivered + (limit < SIM_MS) + (limit < SIM_S));
    }
}

#define CASE(name) g_test_add_func("/timeliness/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_record_answers_for_each_limit);
    return g_test_run();
}
