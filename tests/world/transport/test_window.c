/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The congestion window of a connection after one acknowledgement. */
#include "world/transport/connection_private.h"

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
    Flow flow = { .window = { 100 * SEGMENT, WINDOW_MOST }, .piece = SEGMENT, .lost = SIM_NEVER };
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 10), 100, 0.01);
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 60), 70, 0.01);
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 60), 70, 0.01);        /* once per round trip */
    world->now += 100 * SIM_MS;
    g_assert_cmpfloat_with_epsilon(after_queue(world, &flow, 60), 49, 0.01);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/window/a-long-queue-leaves-70-percent", a_long_queue_leaves_70_percent);
    return g_test_run();
}
