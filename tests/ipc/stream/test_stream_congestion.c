/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Throughput of long transfers with congestion control, compared with published laws.
 *
 * Sources: M. Mathis et al., "The macroscopic behavior of the TCP congestion avoidance algorithm", 1997;
 * RFC 9438, section 5.1. */
#include <math.h>

#include "ipc/stream/stream.h"
#include "ipc/host/lab.h"

#define MS ((SimTime)1000 * 1000)
#define S (1000 * MS)

enum { SEGMENT = 1460, CLIENT = 0, SERVER = 1 };

typedef struct { uint64_t received; } Sink;

static void refill(void *user, Connection *connection)
{
    (void)user;
    while (connection_room(connection) > 100 * SEGMENT) connection_send(connection, NULL, NULL, 100 * SEGMENT);
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    (void)connection, (void)content;
    ((Sink *)user)->received += size;
}

static const ConnectionUser sender = { .connected = refill, .drained = refill }, receiver = { .received = received };

static bool incoming(void *user, Connection *connection)
{
    connection_use(connection, &receiver, user);
    return true;
}

/* Mean window in packets: throughput * round trip / packet size, from 100 s to `until`. */
static double mean_window(CongestionControl congestion, double loss, SimTime until)
{
    const SimTime start = 100 * S, round_trip = 100 * MS;
    Lab *lab = lab_new(2, round_trip / 2);
    Sink sink = { 0 };
    StreamOptions options = stream_defaults;
    options.sndbuf = options.rcvbuf = 20000 * SEGMENT;
    options.congestion = congestion;
    ListenerSettings settings = { .backlog = 1, .options = options, .incoming = incoming, .user = &sink };
    listener_open(lab->ipc, (Address){ SERVER, 80 }, &settings);
    lab->links[CLIENT][SERVER].loss = loss;
    connection_open(lab->ipc, CLIENT, (Address){ SERVER, 80 }, &options, &sender, NULL);
    lab_run(lab, start);
    uint64_t before = sink.received;
    lab_run(lab, until);
    lab_free(lab);
    return (double)(sink.received - before) / SEGMENT / ((double)(until - start) / (double)round_trip);
}

/* Losses are independent and every packet is acknowledged: the constant is 1.31. */
static void reno_follows_the_square_root_law(void)
{
    static const double losses[] = { 0.003, 0.001, 0.0003 };
    for (size_t i = 0; i < G_N_ELEMENTS(losses); i++) {
        double law = 1.31 / sqrt(losses[i]), seen = mean_window(CONGESTION_RENO, losses[i], 1100 * S);
        g_test_message("loss %g: %.1f packets, law %.1f", losses[i], seen, law);
        g_assert_cmpfloat_with_epsilon(seen, law, 0.05 * law);
    }
}

/* The table of RFC 9438 is for periodic losses; independent ones allow 7 % more with Reno (1.31 / 1.22). */
static void cubic_follows_its_table(void)
{
    static const struct { double loss, window; } rows[] = { { 0.01, 12 }, { 0.001, 38 }, { 0.0001, 187 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        double seen = mean_window(CONGESTION_CUBIC, rows[i].loss, 1100 * S) / (1.31 / 1.22);
        g_test_message("loss %g: %.1f packets, table %.0f", rows[i].loss, seen, rows[i].window);
        g_assert_cmpfloat_with_epsilon(seen, rows[i].window, 0.1 * rows[i].window);
    }
}

static void only_the_buffers_limit_a_stream_without_control(void)
{
    g_assert_cmpfloat(mean_window(CONGESTION_NONE, 0, 110 * S), >, 10000);
}

/* ---- the curve of CUBIC ---- */

#define ROUND_TRIP (100 * MS)

/* Two hosts with an open connection, whose buffers set no limit. */
typedef struct {
    Lab *lab;
    Sink sink;
    Connection *connection;
    SimTime now;
} Pair;

static void pair_run(Pair *pair, SimTime time)
{
    pair->now += time;
    lab_run(pair->lab, pair->now);
}

static void pair_open(Pair *pair, CongestionControl congestion)
{
    static const ConnectionUser passive;
    *pair = (Pair){ .lab = lab_new(2, ROUND_TRIP / 2) };
    StreamOptions options = stream_defaults;
    options.sndbuf = options.rcvbuf = 100000 * SEGMENT;
    options.congestion = congestion;

    ListenerSettings settings = { .backlog = 1, .options = options, .incoming = incoming, .user = &pair->sink };
    listener_open(pair->lab->ipc, (Address){ SERVER, 80 }, &settings);
    pair->connection = connection_open(pair->lab->ipc, CLIENT, (Address){ SERVER, 80 }, &options, &passive, NULL);
    pair_run(pair, 2 * ROUND_TRIP + MS);
}

static void pair_send(Pair *pair, uint32_t segments)
{
    connection_send(pair->connection, NULL, NULL, segments * SEGMENT);
}

/* Returns the segments that arrive in the next round trip. */
static double pair_window(Pair *pair)
{
    uint64_t before = pair->sink.received;
    pair_run(pair, ROUND_TRIP);
    return (double)(pair->sink.received - before) / SEGMENT;
}

/* Sends single segments, so that each is reported when it arrives. */
static void pair_fill(Pair *pair, uint32_t segments)
{
    for (uint32_t i = 0; i < segments; i++)
        pair_send(pair, 1);
}

/* Slow start takes the window from 10 to 320 segments.  Then a single segment is lost, and times out. */
static void pair_time_out(Pair *pair)
{
    pair_fill(pair, 10 + 20 + 40 + 80 + 160);
    for (int trip = 0; trip < 10; trip++)
        pair_run(pair, ROUND_TRIP);

    pair->lab->links[CLIENT][SERVER].loss = 1;
    pair_send(pair, 1);
    pair_run(pair, MS);
    pair->lab->links[CLIENT][SERVER].loss = 0;
    pair_run(pair, 3 * S);
}

/* Returns the window in each round trip of a transfer after the timeout.  With `pause`, it has two parts. */
static void windows_after_timeout(SimTime pause, double *windows, int trips)
{
    Pair pair;
    pair_open(&pair, CONGESTION_CUBIC);
    pair_time_out(&pair);
    if (pause) {
        pair_fill(&pair, 2000);
        pair_run(&pair, 3 * S + pause);
    }

    pair_fill(&pair, 50000);
    for (int trip = 0; trip < trips; trip++)
        windows[trip] = pair_window(&pair);
    lab_free(pair.lab);
}

/* RFC 9438, 4.8: slow start ends at a threshold W.  From there the window is W + 0.4 t^3, or that of Reno. */
static void cubic_starts_a_flat_curve_after_a_timeout(void)
{
    enum { TRIPS = 100 };
    double windows[TRIPS];
    windows_after_timeout(0, windows, TRIPS);

    int first = 1;
    while (windows[first + 1] > 1.05 * windows[first])
        first++;
    g_test_message("slow start ends in round trip %d at %.0f segments", first, windows[first]);
    g_assert_cmpfloat(windows[first], >, 100);

    for (int trip = first; trip < TRIPS; trip++) {
        double seconds = 0.1 * (trip - first), reno = 3 * 0.3 / 1.7 * (trip - first);
        double expected = windows[first] + fmax(0.4 * pow(seconds, 3), reno);
        g_assert_cmpfloat_with_epsilon(windows[trip], expected, 0.04 * expected);
    }
}

/* RFC 9438, 4.2 and 5.8. */
static void cubic_does_not_count_idle_time(void)
{
    enum { TRIPS = 20 };
    double soon[TRIPS], late[TRIPS];
    windows_after_timeout(1 * S, soon, TRIPS);
    windows_after_timeout(600 * S, late, TRIPS);

    g_assert_cmpfloat(soon[TRIPS - 1], >, soon[0]);
    for (int trip = 0; trip < TRIPS; trip++)
        g_assert_cmpfloat(late[trip], ==, soon[trip]);
}

/* The window is 320 segments, so the loss sets the threshold to at most 160.  After the timeout, the acknowledgement of
 * the repeated segment covers all 320. */
static void reno_ends_slow_start_at_the_threshold(void)
{
    Pair pair;
    pair_open(&pair, CONGESTION_RENO);
    pair_fill(&pair, 10 + 20 + 40 + 80 + 160);
    pair_run(&pair, 10 * ROUND_TRIP);

    /* The first segment is lost, and so is its fast retransmission. */
    pair.lab->links[CLIENT][SERVER].loss = 1;
    pair_send(&pair, 1);
    pair.lab->links[CLIENT][SERVER].loss = 0;
    pair_fill(&pair, 319);
    pair.lab->links[CLIENT][SERVER].loss = 1;
    pair_run(&pair, 2 * ROUND_TRIP);
    pair.lab->links[CLIENT][SERVER].loss = 0;
    pair_run(&pair, 3 * S);

    pair_fill(&pair, 1000);
    g_assert_cmpfloat(pair_window(&pair), <=, 160);
    lab_free(pair.lab);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/stream/Reno follows the square-root law", reno_follows_the_square_root_law);
    g_test_add_func("/stream/Reno ends slow start at the threshold", reno_ends_slow_start_at_the_threshold);
    g_test_add_func("/stream/CUBIC follows the table of its standard", cubic_follows_its_table);
    g_test_add_func("/stream/CUBIC starts a flat curve after a timeout", cubic_starts_a_flat_curve_after_a_timeout);
    g_test_add_func("/stream/CUBIC does not count idle time", cubic_does_not_count_idle_time);
    g_test_add_func("/stream/only the buffers limit a stream without congestion control",
                    only_the_buffers_limit_a_stream_without_control);
    return g_test_run();
}
