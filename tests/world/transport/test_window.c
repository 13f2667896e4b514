/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The congestion window of a connection after acknowledgements. */
#include "world/transport/connection_state.h"

/* Returns the window, in segments, after an acknowledgement that reports `queued` segments at the receiver. */
static double after_queue(World *world, Flow *flow, uint32_t queued)
{
    Signal ack = { .sent = world->now - 100 * SIM_MS, .content = signal_content(SIGNAL_ACK, queued), .bytes = SEGMENT };
    window_acknowledge(world, flow, &ack);
    return flow->window.size / SEGMENT;
}

/* RFC 9438, section 4.6: beta is 0.7. */
static void a_long_queue_leaves_70_percent(void)
{
    g_autofree World *world = g_new0(World, 1);
    world->now = SIM_S;
    world->end = 10 * SIM_S;
    Flow flow = { .window = { .size = 100 * SEGMENT, .threshold = WINDOW_MOST }, .piece = 1, .lost = SIM_NEVER };
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 10), 100, 0.01);
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 60), 70, 0.01);
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 60), 70, 0.01); /* once per round trip */
    world->now += 100 * SIM_MS;
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 60), 49, 0.01);
}

/* Acknowledges full windows for `rounds` round trips of 100 ms.  Returns the window in segments. */
static double after_rounds(World *world, Flow *flow, int rounds)
{
    for (int round = 0; round < rounds; round++, world->now += 100 * SIM_MS) {
        flow->window.peak = (uint16_t)(flow->window.size / SEGMENT);
        for (int i = flow->window.peak; i > 0; i--)
            (void)after_queue(world, flow, 0);
    }
    return flow->window.size / SEGMENT;
}

static double after_loss(World *world, Flow *flow)
{
    flow->lost = 0;
    return after_queue(world, flow, 0);
}

/* RFC 9438, sections 4.2, 4.3 and 4.7: W(t) = 0.4 (t - K)³ + W_max. */
static void the_window_follows_the_curve(void)
{
    g_autofree World *world = g_new0(World, 1);
    world->now = SIM_S;
    world->end = 100 * SIM_S;
    Flow flow = { .window = { .size = 972 * SEGMENT, .threshold = WINDOW_MOST }, .piece = 1 };
    g_assert_cmpfloat_with_epsilon(after_loss(world, &flow), 680.4, 0.1); /* K = 9 s */
    Flow early = flow;
    g_assert_cmpfloat_with_epsilon(after_rounds(world, &flow, 40), 972 - 50, 1);
    g_assert_cmpfloat_with_epsilon(after_rounds(world, &flow, 50), 972, 1);
    g_assert_cmpfloat_with_epsilon(after_rounds(world, &flow, 50), 972 + 50, 1);
    /* After a loss below the plateau, W_max is 85 % of the window, and K is 6.3 s. */
    g_assert_cmpfloat_with_epsilon(after_loss(world, &early), 0.7 * 680.4, 0.1);
    g_assert_cmpfloat_with_epsilon(after_rounds(world, &early, 63), 0.85 * 680.4, 1);
    /* A small window rises faster than its curve, by 9/17 of a segment per round trip. */
    flow.window = (LinkWindow){ .size = 10 * SEGMENT, .threshold = WINDOW_MOST };
    g_assert_cmpfloat_with_epsilon(after_loss(world, &flow), 7, 0.01);
    g_assert_cmpfloat_with_epsilon(after_rounds(world, &flow, 5), 7 + 5 * 9.0 / 17, 0.3);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/window/a-long-queue-leaves-70-percent", a_long_queue_leaves_70_percent);
    g_test_add_func("/window/the-window-follows-the-curve", the_window_follows_the_curve);
    return g_test_run();
}
