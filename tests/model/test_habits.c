/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What connections, buffers, consumers and producers do by habit.  tests/real/habits compares it with the real
 * systems. */
#include "model/sections.h"

#define HOSTS(duration) \
    "[scenario]\nduration = " duration "\n[network]\nlatency = 1 ms\n[overlay]\nkind = chain\nnodes = 2\n" \
    "[process a]\nnode = 0\n[process b]\nnode = 1\n"
#define OUTAGE "[failure outage]\nkind = link-down\ntarget = 0-1\n"
#define CALLS "[rpc api]\nserver = b\ntransport = stream\n%s\n[rpc-client c]\nprocesses = a\nrpc = api\n%s\n"
#define JOBS \
    "[broker mq]\nnode = 0\nheartbeat = %s\n[amqp-queue mq.jobs]\n[producer p]\nprocesses = b\nto = mq\nkeys = jobs\n" \
    "%s\n[consumer c]\nprocesses = b\nfrom = mq.jobs\nmode = push\nack = manual\nprefetch = 1\n%s\n"

static G_GNUC_PRINTF(2, 3) double measured(const char *metric, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    g_autofree char *text = g_strdup_vprintf(format, values);
    va_end(values);
    g_autoptr(RunResult) result = run_text(text, 0);
    return metric_value(result, metric);
}

/* The call of 1.05 s is retransmitted after 0.2, 0.4, … 6.4 s, so at 13.65 s.  10 calls come before the outage, and at
 * most 54 from then on. */
static void a_sender_that_keeps_writing_backs_off(void)
{
    double ok = measured("rpc_ok", HOSTS("20 s") CALLS OUTAGE "at = 1 s\nuntil = 8 s\n", "",
                         "calls = 190\nloop = open\nstart = 50 ms\narrivals = 100 ms\ndeadline = 90 ms");
    g_assert_cmpfloat_with_epsilon(ok, 63.5, 1);
}

/* The first call, at 1 s, takes two round trips.  The second blocks until the connection fails. */
static void a_user_timeout_ends_a_dead_connection(void)
{
    for (int side = 0; side < 2; side++)
        g_assert_cmpfloat_with_epsilon(measured("rpc_blocked_s", HOSTS("60 s") CALLS OUTAGE "at = 1010 ms\n",
                                                side ? "" : "user-timeout = 20 s",
                                                side ? "calls = 2\nuser-timeout = 20 s" : "calls = 2"),
                                       20.004, 1e-6);
}

static void keepalive_ends_an_idle_connection(void)
{
    g_assert_cmpfloat_with_epsilon(measured("rpc_blocked_s", HOSTS("60 s") CALLS OUTAGE "at = 1010 ms\n",
                                            "service-time = 50 s", "keepalive = 10 s/2 s/3"),
                                   10 + 2 * 3, 0.01);
}

/* 100 kB are 69 segments.  Slow start sends 10, 20 and 39 of them, so it needs two more round trips. */
static void congestion_control_starts_slowly(void)
{
    double plain = measured("rpc_latency_mean_ms", HOSTS("2 s") CALLS, "", "request-size = 100 kB");
    double slow = measured("rpc_latency_mean_ms", HOSTS("2 s") CALLS, "", "request-size = 100 kB\ncongestion = reno");
    g_assert_cmpfloat_with_epsilon(slow - plain, 2 * 2, 0.01);
}

static void calls_block_until_a_crash_or_the_end(void)
{
    g_assert_cmpfloat(measured("rpc_blocked_s", HOSTS("9 s") CALLS, "service-time = 50 s", ""), ==, 8);
    g_assert_cmpfloat(measured("rpc_blocked_s",
                               HOSTS("9 s") CALLS "[failure f]\nkind = process-crash\ntarget = a\n"
                                                  "at = 4 s\n",
                               "service-time = 50 s", ""),
                      ==, 3);
}

/* A late reader gets what fits into 4 MiB and 128 KiB, and into two queues of 10 messages. */
static void buffers_can_grow(void)
{
    static const char buffers[] = "sndbuf = auto\nrcvbuf = auto";
    double taken = measured(
        "consumer_taken",
        HOSTS("60 s") "[zmq out]\nprocesses = a\ntype = PUB\nbind = a.out\n"
                      "sndhwm = 10\n%s\n[zmq in]\nprocesses = b\ntype = SUB\nconnect = a.out\nrcvhwm = 10\n%s\n"
                      "[producer p]\nprocesses = a\nto = out\narrivals = 500 us\ncount = 6000\nsize = 1 kB\n"
                      "start = 1 s\n[consumer c]\nprocesses = b\nfrom = in\nstart = 10 s\n",
        buffers, buffers);
    g_assert_cmpfloat_with_epsilon(taken, ((4 << 20) + (128 << 10)) / 1000.0 + 20, 100);
    static const Wrong rows[] = { { "keepalive = 1 s\n", "IDLE/INTERVAL/PROBES" } };
    assert_wrong(HOSTS("1 s") "[zmq out]\nprocesses = a\ntype = PUB\nbind = a.out\n", rows, G_N_ELEMENTS(rows));
}

/* Each attempt takes 200 s and loses its connection, so the first job begins five times in 900 s. */
static void a_busy_consumer_misses_its_heartbeats(void)
{
    static const char busy[] = "service-time = 200 s\nheartbeats = when-idle";
    g_assert_cmpfloat(measured("consumer_redelivered", HOSTS("900 s") JOBS, "60 s", "count = 3", busy), ==, 4);
    g_assert_cmpfloat(measured("consumer_redelivered", HOSTS("900 s") JOBS, "600 s", "count = 3", busy), ==, 0);
    g_assert_cmpfloat(
        measured("consumer_redelivered", HOSTS("900 s") JOBS, "60 s", "count = 3", "service-time = 200 s"), ==, 0);
}

/* RabbitMQ 4.0.5 with a heartbeat of 4 s acknowledged jobs of up to 7.5 s, and none of 14 s. */
static void the_broker_tolerates_two_silent_heartbeats(void)
{
    static const char shorter[] = "service-time = 6 s\nheartbeats = when-idle";
    static const char longer[] = "service-time = 14 s\nheartbeats = when-idle";
    g_assert_cmpfloat(measured("consumer_redelivered", HOSTS("120 s") JOBS, "4 s", "count = 1", shorter), ==, 0);
    g_assert_cmpfloat(measured("consumer_redelivered", HOSTS("120 s") JOBS, "4 s", "count = 1", longer), >, 0);
}

static void a_producer_can_wait_for_each_confirm(void)
{
    g_assert_cmpfloat(measured("producer_blocked_ms", HOSTS("9 s") JOBS, "60 s", "arrivals = 0 s\nconfirm = yes", ""),
                      ==, 0);
    g_assert_cmpfloat_with_epsilon(
        measured("producer_blocked_ms", HOSTS("9 s") JOBS, "60 s", "arrivals = 0 s\nwait-for-confirm = yes", ""), 2,
        1e-6);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define ADD(name) g_test_add_func("/habits/" #name, name)
    ADD(a_sender_that_keeps_writing_backs_off);
    ADD(a_user_timeout_ends_a_dead_connection);
    ADD(keepalive_ends_an_idle_connection);
    ADD(congestion_control_starts_slowly);
    ADD(calls_block_until_a_crash_or_the_end);
    ADD(buffers_can_grow);
    ADD(a_busy_consumer_misses_its_heartbeats);
    ADD(the_broker_tolerates_two_silent_heartbeats);
    ADD(a_producer_can_wait_for_each_confirm);
    return g_test_run();
}
