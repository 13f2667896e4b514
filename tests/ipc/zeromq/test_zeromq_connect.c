/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Binding, connecting, reconnecting and heartbeats of ZeroMQ sockets. */
#include "zeromq_lab.h"

#define IN "inproc://a"
#define TCP "tcp://n0:5000"

static void connect_before_bind(void)
{
    Lab *lab = lab_new(2, MS);
    ZeromqOptions ten = zlab_marks(10, 10);
    ZeromqSocket *push = zlab_connected(lab, 1, ZEROMQ_PUSH, "push", TCP, &ten);
    g_assert_cmpuint(zlab_fill(push, "#", 12), ==, 10);
    g_assert_cmpstr(zlab_put(push, "more"), ==, "EAGAIN");
    zlab_wait(lab, 50 * MS);
    ZeromqSocket *pull = zlab_bound(lab, 0, ZEROMQ_PULL, "pull", TCP, &ten);
    zlab_wait(lab, 500 * MS);
    g_assert_cmpstr(zlab_get_all(pull), ==, "0 1 2 3 4 5 6 7 8 9 ");
    lab_free(lab);
}

static void connect_before_bind_in_process(void)
{
    Lab *lab = lab_new(1, MS);
    ZeromqOptions ten = zlab_marks(10, 10);
    ZeromqSocket *push = zlab_connected(lab, 0, ZEROMQ_PUSH, "push", IN, &ten);
    g_assert_cmpuint(zlab_fill(push, "#", 12), ==, 10);
    ZeromqSocket *pull = zlab_bound(lab, 0, ZEROMQ_PULL, "pull", IN, &ten);
    g_assert_cmpuint(zlab_fill(push, "#", 12), ==, 10);         /* the queue of the peer */
    g_assert_cmpstr(zlab_get_all(pull), ==, "0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 ");
    lab_free(lab);
}

static void a_connected_pipe_outlives_its_peer(void)
{
    Lab *lab = lab_new(2, MS);
    zlab_bound(lab, 0, ZEROMQ_PULL, "pull", TCP, NULL);
    ZeromqSocket *push = zlab_connected(lab, 1, ZEROMQ_PUSH, "push", TCP, NULL);
    zlab_wait(lab, 50 * MS);
    zlab_kill(lab, "pull");
    zlab_wait(lab, 10 * MS);
    g_assert_cmpuint(zlab_fill(push, "#", 5), ==, 5);
    zlab_wait(lab, 300 * MS);
    ZeromqSocket *pull = zlab_bound(lab, 0, ZEROMQ_PULL, "pull again", TCP, NULL);
    zlab_wait(lab, 300 * MS);
    g_assert_cmpstr(zlab_get_all(pull), ==, "0 1 2 3 4 ");
    lab_free(lab);
}

static void a_bound_pipe_goes_with_its_peer(void)
{
    Lab *lab = lab_new(2, MS);
    ZeromqOptions small = zeromq_defaults;
    small.rcvhwm = 1;
    small.rcvbuf = 50;                                  /* small, so that messages stay in the pipe */
    ZeromqOptions tight = zeromq_defaults;
    tight.sndbuf = 50;
    ZeromqSocket *push = zlab_bound(lab, 1, ZEROMQ_PUSH, "push", "tcp://n1:5000", &tight);
    zlab_connected(lab, 0, ZEROMQ_PULL, "pull", "tcp://n1:5000", &small);
    zlab_wait(lab, 50 * MS);
    g_assert_cmpuint(zlab_fill(push, "message-of-some-20-#", 30), ==, 30);
    zlab_wait(lab, 50 * MS);
    zlab_kill(lab, "pull");
    zlab_wait(lab, 50 * MS);
    g_assert_cmpstr(zlab_put(push, "x"), ==, "EAGAIN");
    g_assert_cmpuint(zlab_dropped(lab, "push", IPC_DROP_PEER_GONE), ==, 30);
    ZeromqSocket *pull = zlab_connected(lab, 0, ZEROMQ_PULL, "pull again", "tcp://n1:5000", NULL);
    zlab_wait(lab, 50 * MS);
    g_assert_cmpstr(zlab_get_all(pull), ==, "");
    lab_free(lab);
}

static void bind_and_connect_any_number(void)
{
    Lab *lab = lab_new(4, MS);
    ZeromqSocket *pull = zlab_bound(lab, 0, ZEROMQ_PULL, "pull", TCP, NULL);
    g_assert_cmpint(zeromq_bind(pull, "tcp://n0:5001"), ==, 0);
    ZeromqSocket *c = zlab_bound(lab, 3, ZEROMQ_PUSH, "c", "tcp://n3:5000", NULL);
    g_assert_cmpint(zeromq_connect(pull, "tcp://n3:5000"), ==, 0);
    ZeromqSocket *a = zlab_connected(lab, 1, ZEROMQ_PUSH, "a", TCP, NULL);
    ZeromqSocket *b = zlab_connected(lab, 2, ZEROMQ_PUSH, "b", "tcp://n0:5001", NULL);
    zlab_wait(lab, 50 * MS);
    zlab_put(a, "a"), zlab_put(b, "b"), zlab_put(c, "c");
    zlab_wait(lab, 50 * MS);
    g_assert_cmpuint(zlab_peers(lab, "pull"), ==, 3);
    g_assert_cmpstr(zlab_get_all(pull), ==, "c a b ");          /* in the order in which the pipes were created */
    lab_free(lab);
}

static void addresses(void)
{
    Lab *lab = lab_new(2, MS);
    ZeromqSocket *pull = zlab_bound(lab, 0, ZEROMQ_PULL, "pull", TCP, NULL);
    ZeromqSocket *other = zlab_bound(lab, 0, ZEROMQ_PULL, "other", IN, NULL);
    g_assert_cmpint(zeromq_bind(other, TCP), ==, -IPC_EADDRINUSE);
    g_assert_cmpint(zeromq_bind(pull, IN), ==, -IPC_EADDRINUSE);
    g_assert_cmpint(zeromq_disconnect(pull, "tcp://n1:1"), ==, -IPC_ENOENT);
    g_assert_cmpint(zeromq_unbind(pull, IN), ==, -IPC_ENOENT);
    g_assert_cmpint(zeromq_connect(pull, "tcp://n1:1"), ==, 0);
    g_assert_cmpint(zeromq_connect(pull, "bad://x"), ==, -IPC_EPROTONOSUPPORT);
    g_assert_cmpint(zeromq_connect(pull, "tcp://n9:1"), ==, -IPC_EINVAL);
    g_assert_cmpint(zeromq_connect(pull, "tcp://n1"), ==, -IPC_EINVAL);
    g_assert_cmpint(zeromq_bind(pull, "tcp://n1:7"), ==, -IPC_ENODEV);
    zlab_wait(lab, 50 * MS);
    g_assert_cmpint(zeromq_disconnect(pull, "tcp://n1:1"), ==, 0);
    g_assert_cmpint(zeromq_unbind(pull, TCP), ==, 0);
    g_assert_cmpint(zeromq_bind(other, TCP), ==, 0);            /* unbound before */
    lab_free(lab);
}

/* Number of attempts to connect since this time; sets `times` to the times of the first ones. */
static unsigned attempts(const Lab *lab, SimTime since, SimTime *times, unsigned most)
{
    unsigned count = 0;
    for (guint i = 0; i < lab->told->len; i++) {
        const LabTold *told = lab->told->pdata[i];
        if (strcmp(told->event, "stream.syn") != 0 || told->time < since) continue;
        if (count < most) times[count] = told->time;
        count++;
    }
    return count;
}

static void rebind(Lab *lab, void *data)
{
    (void)data;
    zeromq_bind(zeromq_open(process_find(lab->ipc, "server"), ZEROMQ_PULL, "pull", NULL), TCP);
}

static void reconnection_backs_off(void)
{
    Lab *lab = lab_new(2, MS);
    ZeromqOptions options = zeromq_defaults;
    options.reconnect_ivl_max = 800 * MS;
    zlab_process(lab, 0, "server");
    zlab_bound(lab, 0, ZEROMQ_PULL, "first", TCP, NULL);
    zlab_connected(lab, 1, ZEROMQ_PUSH, "push", TCP, &options);
    zlab_wait(lab, 100 * MS);
    zlab_kill(lab, "first");
    SimTime down = lab->now + MS;                       /* when the peer detects the crash */
    lab_at(lab, lab->now + 2100 * MS, rebind, NULL);
    zlab_wait(lab, 4000 * MS);
    /* Each refused attempt takes a round trip of 2 ms; the last attempt succeeds.  Each delay has a random part
     * below 100 ms. */
    const SimTime expected[] = { 100, 202, 402, 802, 802 };
    SimTime times[G_N_ELEMENTS(expected)];
    g_assert_cmpuint(attempts(lab, down, times, G_N_ELEMENTS(expected)), ==, G_N_ELEMENTS(expected));
    SimTime all_random = 0;
    for (unsigned i = 0; i < G_N_ELEMENTS(expected); i++) {
        SimTime random = times[i] - (i ? times[i - 1] : down) - expected[i] * MS;
        g_assert_cmpint(random, >=, 0);
        g_assert_cmpint(random, <, 100 * MS);
        all_random += random;
    }
    g_assert_cmpint(all_random, >, 0);
    g_assert_cmpuint(lab_count(lab, "zmq.attach", "push", NULL), ==, 2);
    lab_free(lab);
}

static void some_never_reconnect(void)
{
    Lab *lab = lab_new(2, MS);
    ZeromqOptions never = zeromq_defaults;
    never.reconnect_ivl = -1;
    zlab_bound(lab, 0, ZEROMQ_PULL, "a", TCP, NULL);
    ZeromqOptions zero = zeromq_defaults;
    zero.reconnect_ivl = 0;
    zlab_bound(lab, 0, ZEROMQ_PULL, "b", "tcp://n0:5001", NULL);
    zlab_bound(lab, 0, ZEROMQ_PULL, "c", IN, NULL);
    ZeromqSocket *sockets[3] = { zlab_connected(lab, 1, ZEROMQ_PUSH, "push", TCP, &never),
                                 zlab_connected(lab, 1, ZEROMQ_PUSH, "zero", "tcp://n0:5001", &zero),
                                 zlab_connected(lab, 0, ZEROMQ_PUSH, "local", IN, NULL) };
    zlab_wait(lab, 50 * MS);
    zlab_kill(lab, "a"), zlab_kill(lab, "b"), zlab_kill(lab, "c");
    zlab_wait(lab, 5000 * MS);
    g_assert_cmpuint(attempts(lab, 50 * MS, NULL, 0), ==, 0);
    for (unsigned i = 0; i < 3; i++) g_assert_cmpstr(zlab_put(sockets[i], "x"), ==, "EAGAIN");
    lab_free(lab);
}

static void heartbeats_find_a_dead_link(void)
{
    for (int beats = 0; beats < 2; beats++) {
        Lab *lab = lab_new(2, MS);
        ZeromqOptions options = zeromq_defaults;
        if (beats) options.heartbeat_ivl = 10 * MS, options.heartbeat_timeout = 20 * MS;
        zlab_bound(lab, 0, ZEROMQ_PULL, "pull", TCP, NULL);
        zlab_connected(lab, 1, ZEROMQ_PUSH, "push", TCP, &options);
        lab_at(lab, 100 * MS, zlab_cut, NULL);
        lab_run(lab, 110 * MS);
        g_assert_cmpuint(lab_count(lab, "zmq.detach", "push", NULL), ==, 0);
        lab_run(lab, 130 * MS);
        g_assert_cmpuint(lab_count(lab, "zmq.detach", "push", NULL), ==, beats);
        lab_run(lab, 100000 * MS);
        g_assert_cmpuint(lab_count(lab, "zmq.detach", "push", NULL), ==, beats);
        lab_free(lab);
    }
}

static void a_peer_keeps_to_the_time_to_live_it_was_told(void)
{
    Lab *lab = lab_new(2, MS);
    ZeromqOptions options = zeromq_defaults;
    options.heartbeat_ivl = 10 * MS;
    options.heartbeat_ttl = 140 * MS;    /* counts as 100 ms; the last ping arrives shortly before the cut */
    zlab_bound(lab, 0, ZEROMQ_PULL, "pull", TCP, NULL);
    zlab_connected(lab, 1, ZEROMQ_PUSH, "push", TCP, &options);
    lab_at(lab, 100 * MS, zlab_cut, NULL);
    lab_run(lab, 190 * MS);
    g_assert_cmpuint(zlab_peers(lab, "pull"), ==, 1);
    lab_run(lab, 205 * MS);
    g_assert_cmpuint(zlab_peers(lab, "pull"), ==, 0);
    lab_free(lab);
}

static void types_that_do_not_fit_are_refused(void)
{
    Lab *lab = lab_new(2, MS);
    zlab_bound(lab, 0, ZEROMQ_PUB, "pub", TCP, NULL);
    zlab_connected(lab, 1, ZEROMQ_PULL, "pull", TCP, NULL);
    zlab_wait(lab, 500 * MS);
    g_assert_cmpuint(attempts(lab, 0, NULL, 0), >, 0);
    g_assert_cmpuint(lab_count(lab, "zmq.attach", NULL, NULL), ==, 0);
    lab_free(lab);
}

#define ROW(name, function) g_test_add_func("/zeromq/" name, function)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ROW("ZMQ-GEN-01 connect before bind", connect_before_bind);
    ROW("ZMQ-GEN-01 connect before bind in-process", connect_before_bind_in_process);
    ROW("ZMQ-GEN-02 a connected pipe survives the crash of its peer", a_connected_pipe_outlives_its_peer);
    ROW("ZMQ-GEN-02 a bound pipe ends with its peer", a_bound_pipe_goes_with_its_peer);
    ROW("ZMQ-GEN-03 one socket binds and connects several times", bind_and_connect_any_number);
    ROW("ZMQ-GEN-04 errors for addresses in use, invalid or unknown", addresses);
    ROW("ZMQ-GEN-05 reconnection intervals are 100, 200, 400, 800, 800 ms", reconnection_backs_off);
    ROW("ZMQ-GEN-05 in-process, 0 and -1 do not reconnect", some_never_reconnect);
    ROW("ZMQ-GEN-16 heartbeats detect a failed link", heartbeats_find_a_dead_link);
    ROW("ZMQ-GEN-16 the peer disconnects after heartbeat-ttl", a_peer_keeps_to_the_time_to_live_it_was_told);
    ROW("incompatible socket types cannot connect", types_that_do_not_fit_are_refused);
    return g_test_run();
}
