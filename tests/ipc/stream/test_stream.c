/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/stream/stream_private.h"
#include "ipc/host/lab.h"

#define MS ((SimTime)1000 * 1000)
#define S (1000 * MS)

enum { CLIENT, SERVER };

/* One end of a connection and its log. */
typedef struct {
    Lab *lab;
    Connection *connection;
    GString *log;               /* such as "connected@20 ", in ms */
    GString *bytes;
    uint64_t records, size;
    bool echo, keep;            /* keep: do not free a closed connection */
} Side;

static void note(Side *side, const char *what)
{
    g_string_append_printf(side->log, "%s@%" G_GINT64_FORMAT " ", what, side->lab->now / MS);
}

static void connected(void *user, Connection *c) { (void)c, note(user, "connected"); }
static void drained(void *user, Connection *c) { (void)c, note(user, "drained"); }
static void flushed(void *user, Connection *c) { (void)c, note(user, "flushed"); }
static void readable(void *user, Connection *c) { (void)c, note(user, "readable"); }

static void failed(void *user, Connection *c, int error)
{
    Side *side = user;
    note(side, ipc_error_name(error));
    if (side->keep) return;
    connection_free(c);
    side->connection = NULL;
}

static void ended(void *user, Connection *c)
{
    Side *side = user;
    note(side, "ended");
    if (side->keep) return;
    connection_free(c);
    side->connection = NULL;
}

static void received(void *user, Connection *c, void *content, uint32_t size)
{
    Side *side = user;
    side->records++;
    side->size += size;
    if (content) g_string_append_len(side->bytes, content, (gssize)size);
    g_free(content);
    if (side->echo) connection_send(c, NULL, NULL, size);
}

static const ConnectionUser calls = { connected, failed, received, ended, drained, flushed, readable, NULL };

typedef struct { Lab *lab; Side side[2]; Listener *listener; StreamOptions options; } Pair;

static bool incoming(void *user, Connection *connection)
{
    Side *side = &((Pair *)user)->side[SERVER];
    side->connection = connection;
    note(side, "incoming");
    connection_use(connection, &calls, side);
    return true;
}

static void listen_now(Lab *lab, void *data)
{
    Pair *pair = data;
    ListenerSettings settings = { .backlog = 10, .options = pair->options, .incoming = incoming, .user = pair };
    pair->listener = listener_open(lab->ipc, (Address){ SERVER, 80 }, &settings);
    g_assert_nonnull(pair->listener);
}

static void connect_now(Lab *lab, void *data)
{
    Pair *pair = data;
    Side *side = &pair->side[CLIENT];
    side->connection = connection_open(lab->ipc, CLIENT, (Address){ SERVER, 80 }, &pair->options, &calls, side);
}

/* Two hosts with a latency of 10 ms, without a listener. */
static Pair *pair_new(void)
{
    Pair *pair = g_new0(Pair, 1);
    pair->lab = lab_new(3, 10 * MS);
    pair->options = stream_defaults;
    for (int i = 0; i < 2; i++) pair->side[i] = (Side){ .lab = pair->lab, .log = g_string_new(NULL), .bytes = g_string_new(NULL) };
    return pair;
}

/* The same with a connection, established at 30 ms. */
static Pair *pair_connected(const StreamOptions *options)
{
    Pair *pair = pair_new();
    if (options) pair->options = *options;
    listen_now(pair->lab, pair);
    connect_now(pair->lab, pair);
    lab_run(pair->lab, 30 * MS);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "connected@20 ");
    g_assert_cmpstr(pair->side[SERVER].log->str, ==, "incoming@30 ");
    for (int i = 0; i < 2; i++) g_string_truncate(pair->side[i].log, 0);
    return pair;
}

static void pair_free(Pair *pair)
{
    lab_free(pair->lab);
    for (int i = 0; i < 2; i++) g_string_free(pair->side[i].log, TRUE), g_string_free(pair->side[i].bytes, TRUE);
    g_free(pair);
}

static void say(Pair *pair, int from, const char *text)
{
    connection_send(pair->side[from].connection, g_strdup(text), g_free, (uint32_t)strlen(text));
}

static void cut(Lab *lab, void *data) { (void)data, lab_link(lab, CLIENT, SERVER, false); }
static void heal(Lab *lab, void *data) { (void)data, lab_link(lab, CLIENT, SERVER, true); }
static void server_down(Lab *lab, void *data) { (void)data, lab_host_crash(lab, SERVER); }
static void server_up(Lab *lab, void *data) { (void)data, lab_host_restart(lab, SERVER); }

static void a_shutdown_can_follow_a_question_for_room(void)
{
    StreamOptions options = stream_defaults;
    options.sndbuf = 4000;
    Pair *pair = pair_connected(&options);
    Connection *client = pair->side[CLIENT].connection;
    lab_latency(pair->lab, CLIENT, SERVER, 200 * MS);           /* the acknowledgement comes later than expected */
    connection_send(client, NULL, NULL, 3000);
    g_assert_cmpuint(connection_room(client), ==, 1000);        /* less than half: asks for a call when there is more */
    connection_shutdown(client);
    lab_run(pair->lab, 1 * S);
    g_assert_cmpuint(pair->side[SERVER].size, ==, 3000);
    g_assert_cmpstr(pair->side[SERVER].log->str, ==, "ended@230 ");
    pair_free(pair);
}

/* ---- connecting ---- */

static void a_closed_port_refuses_after_one_round_trip(void)
{
    Pair *pair = pair_new();
    connect_now(pair->lab, pair);
    lab_run(pair->lab, 1 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ECONNREFUSED@20 ");
    pair_free(pair);
}

static void connection_requests_are_retransmitted_until_127_s(void)
{
    static const int at[] = { 0, 1, 3, 7, 15, 31, 63 };
    Pair *pair = pair_new();
    lab_host_crash(pair->lab, SERVER);
    connect_now(pair->lab, pair);
    lab_run(pair->lab, 200 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ETIMEDOUT@127000 ");
    g_assert_cmpuint(lab_count(pair->lab, "stream.syn", NULL, NULL), ==, G_N_ELEMENTS(at));
    for (unsigned i = 0; i < G_N_ELEMENTS(at); i++) g_assert_cmpint(lab_when(pair->lab, "stream.syn", i), ==, at[i] * S);
    pair_free(pair);
}

static void after_a_repair_the_next_request_connects(void)
{
    Pair *pair = pair_new();
    listen_now(pair->lab, pair);
    cut(pair->lab, NULL);
    connect_now(pair->lab, pair);
    lab_at(pair->lab, 5 * S, heal, NULL);
    lab_run(pair->lab, 200 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "connected@7020 ");
    g_assert_cmpstr(pair->side[SERVER].log->str, ==, "incoming@7030 ");
    pair_free(pair);
}

static void a_lost_SYN_ACK_creates_no_second_connection(void)
{
    Pair *pair = pair_new();
    listen_now(pair->lab, pair);
    lab_drop_next(pair->lab, SERVER, CLIENT, 1);
    connect_now(pair->lab, pair);
    lab_run(pair->lab, 200 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "connected@1020 ");
    g_assert_cmpstr(pair->side[SERVER].log->str, ==, "incoming@1030 ");
    pair_free(pair);
}

static void a_full_backlog_drops_or_resets(gconstpointer resets)
{
    Lab *lab = lab_new(8, 10 * MS);
    Side sides[5];
    ListenerSettings settings = { .backlog = 3, .overflow_resets = resets != NULL, .options = stream_defaults };
    Listener *listener = listener_open(lab->ipc, (Address){ 7, 80 }, &settings);
    g_assert_null(listener_open(lab->ipc, (Address){ 7, 80 }, &settings));
    for (NodeId i = 0; i < 5; i++) {
        sides[i] = (Side){ .lab = lab, .log = g_string_new(NULL), .bytes = g_string_new(NULL) };
        sides[i].connection = connection_open(lab->ipc, i, (Address){ 7, 80 }, &stream_defaults, &calls, &sides[i]);
    }
    lab_run(lab, 10 * S);
    g_assert_cmpuint(listener_backlog(listener), ==, 3);
    for (NodeId i = 0; i < 3; i++) {
        Connection *taken = listener_take(listener);
        g_assert_cmpuint(connection_peer(taken).host, ==, i);       /* in order of their handshakes */
        connection_use(taken, &calls, &sides[i]);
    }
    lab_run(lab, 20 * S);
    for (NodeId i = 0; i < 5; i++) {
        g_assert_cmpstr(sides[i].log->str, ==, i < 3 ? "connected@20 " : resets ? "ECONNREFUSED@20 " : "connected@15020 ");
        g_string_free(sides[i].log, TRUE);
        g_string_free(sides[i].bytes, TRUE);
    }
    lab_free(lab);
}

static void closing_a_listener_resets_waiting_connections(void)
{
    Pair *pair = pair_new();
    ListenerSettings settings = { .backlog = 10, .options = stream_defaults };
    Listener *listener = listener_open(pair->lab->ipc, (Address){ SERVER, 80 }, &settings);
    connect_now(pair->lab, pair);
    lab_run(pair->lab, 100 * MS);
    listener_close(listener);
    lab_run(pair->lab, 1 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "connected@20 ECONNRESET@110 ");
    pair_free(pair);
}

static void data_sent_before_the_accept_is_kept(void)
{
    Pair *pair = pair_new();
    ListenerSettings settings = { .backlog = 10, .options = stream_defaults };
    Listener *listener = listener_open(pair->lab->ipc, (Address){ SERVER, 80 }, &settings);
    connect_now(pair->lab, pair);
    say(pair, CLIENT, "hello");
    lab_run(pair->lab, 1 * S);
    connection_use(listener_take(listener), &calls, &pair->side[SERVER]);
    lab_run(pair->lab, 2 * S);
    g_assert_cmpstr(pair->side[SERVER].bytes->str, ==, "hello");
    pair_free(pair);
}

/* ---- data ---- */

static void without_loss_a_record_is_one_packet(void)
{
    Pair *pair = pair_connected(NULL);
    uint64_t before = pair->lab->links[CLIENT][SERVER].carried, back = pair->lab->links[SERVER][CLIENT].carried;
    for (int i = 0; i < 500; i++) {
        say(pair, CLIENT, "x");
        lab_run(pair->lab, pair->lab->now + i % 7 * 13 * MS);
    }
    lab_run(pair->lab, pair->lab->now + 10 * S);
    g_assert_cmpuint(pair->side[SERVER].records, ==, 500);
    g_assert_cmpuint(pair->lab->links[CLIENT][SERVER].carried - before, ==, 500);
    g_assert_cmpuint(pair->lab->links[SERVER][CLIENT].carried - back, ==, 0);
    g_assert_cmpuint(connection_unsent(pair->side[CLIENT].connection), ==, 0);
    pair_free(pair);
}

/* COM-05: 30 % loss in both directions and an outage of 2 s. */
static void losses_and_an_outage_do_not_change_the_sequence(gconstpointer size)
{
    StreamOptions options = stream_defaults;
    options.rcvbuf = options.sndbuf = GPOINTER_TO_UINT(size);
    Pair *pair = pair_connected(options.rcvbuf ? &options : NULL);
    GString *sent = g_string_new(NULL);
    lab_loss(pair->lab, CLIENT, SERVER, 0.3);
    lab_at(pair->lab, 5 * S, cut, NULL);
    lab_at(pair->lab, 7 * S, heal, NULL);
    for (int i = 0; i < 2000; i++) {
        g_autofree char *text = g_strdup_printf("record %d;", i);
        g_string_append(sent, text);
        say(pair, CLIENT, text);
        lab_run(pair->lab, pair->lab->now + 5 * MS);
    }
    lab_run(pair->lab, pair->lab->now + 4000 * S);
    g_assert_true(strcmp(pair->side[SERVER].bytes->str, sent->str) == 0);
    g_assert_cmpuint(pair->side[SERVER].records, ==, 2000);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "");
    g_assert_cmpuint(connection_unsent(pair->side[CLIENT].connection), ==, 0);
    g_string_free(sent, TRUE);
    pair_free(pair);
}

static void a_lost_record_is_retransmitted_after_the_timeout(void)
{
    Pair *pair = pair_connected(NULL);
    lab_run(pair->lab, 1 * S);
    lab_drop_next(pair->lab, CLIENT, SERVER, 2);
    say(pair, CLIENT, "x");
    lab_run(pair->lab, 10 * S);
    g_assert_cmpint(lab_when(pair->lab, "stream.retransmit", 0), ==, 1220 * MS); /* the round trip and 200 ms */
    g_assert_cmpint(lab_when(pair->lab, "stream.retransmit", 1), ==, 1660 * MS);
    g_assert_cmpuint(lab_count(pair->lab, "stream.retransmit", NULL, NULL), ==, 2);
    g_assert_cmpstr(pair->side[SERVER].bytes->str, ==, "x");
    pair_free(pair);
}

static void three_later_records_cause_a_fast_retransmission(void)
{
    Pair *pair = pair_connected(NULL);
    lab_run(pair->lab, 1 * S);
    lab_drop_next(pair->lab, CLIENT, SERVER, 1);
    for (int i = 0; i < 4; i++) say(pair, CLIENT, (const char *const[]){ "a", "b", "c", "d" }[i]);
    lab_run(pair->lab, 10 * S);
    g_assert_cmpint(lab_when(pair->lab, "stream.retransmit", 0), ==, 1020 * MS);
    g_assert_cmpuint(lab_count(pair->lab, "stream.retransmit", NULL, NULL), ==, 1);
    g_assert_cmpstr(pair->side[SERVER].bytes->str, ==, "abcd");
    pair_free(pair);
}

static void a_lost_acknowledgement_is_requested_again(void)
{
    Pair *pair = pair_connected(NULL);
    lab_run(pair->lab, 1 * S);
    lab_drop_next(pair->lab, SERVER, CLIENT, 1);
    connection_send(pair->side[CLIENT].connection, NULL, NULL, 200000);
    lab_run(pair->lab, 1100 * MS);
    g_assert_cmpuint(connection_unsent(pair->side[CLIENT].connection), ==, 200000);
    lab_run(pair->lab, 10 * S);
    g_assert_cmpint(lab_when(pair->lab, "stream.probe", 0), ==, 1220 * MS);
    g_assert_cmpuint(connection_unsent(pair->side[CLIENT].connection), ==, 0);
    g_assert_cmpuint(pair->side[SERVER].records, ==, 1);
    pair_free(pair);
}

/* ---- buffers ---- */

static void a_stopped_reader_fills_both_buffers(void)
{
    StreamOptions options = stream_defaults;
    options.rcvbuf = options.sndbuf = 4;
    Pair *pair = pair_connected(&options);
    Connection *client = pair->side[CLIENT].connection, *server = pair->side[SERVER].connection;
    connection_pause(server, true);
    unsigned accepted = 0;
    for (; connection_room(client) > 0; accepted++) {
        say(pair, CLIENT, "x");
        lab_run(pair->lab, pair->lab->now + 100 * MS);
    }
    g_assert_cmpuint(accepted, ==, 8);
    g_assert_cmpuint(connection_unread(server), ==, 4);
    g_string_truncate(pair->side[CLIENT].log, 0);
    lab_run(pair->lab, 2 * S);
    const char *oldest = connection_peek(server);
    g_assert_cmpstr(oldest, ==, "x");
    connection_read(server, 1);
    g_assert_cmpuint(connection_unread(server), ==, 3);
    g_assert_true(connection_peek(server) != oldest);                   /* the record had exactly one byte */
    lab_run(pair->lab, 2100 * MS);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "drained@2030 ");  /* window update, byte, acknowledgement */
    connection_pause(server, false);
    lab_run(pair->lab, 10 * S);
    g_assert_cmpuint(pair->side[SERVER].records, ==, 7);
    pair_free(pair);
}

static void a_lost_window_update_is_recovered_by_a_probe(void)
{
    StreamOptions options = stream_defaults;
    options.rcvbuf = options.sndbuf = 4;
    Pair *pair = pair_connected(&options);
    connection_pause(pair->side[SERVER].connection, true);
    say(pair, CLIENT, "abcd");
    say(pair, CLIENT, "ef");
    lab_run(pair->lab, 1 * S);
    lab_drop_next(pair->lab, SERVER, CLIENT, 1);
    connection_pause(pair->side[SERVER].connection, false);
    lab_run(pair->lab, 10 * S);
    g_assert_cmpstr(pair->side[SERVER].bytes->str, ==, "abcdef");
    g_assert_cmpint(lab_when(pair->lab, "stream.probe", 0), ==, 270 * MS);
    g_assert_cmpint(lab_when(pair->lab, "stream.probe", 1), ==, 710 * MS);
    g_assert_cmpint(lab_when(pair->lab, "stream.probe", 2), ==, 1590 * MS);
    g_assert_cmpuint(lab_count(pair->lab, "stream.probe", NULL, NULL), ==, 3);
    pair_free(pair);
}

static void large_records_are_divided_for_small_windows(void)
{
    StreamOptions options = stream_defaults;
    options.rcvbuf = 1000;
    Pair *pair = pair_connected(&options);
    g_autofree char *text = g_strnfill(100000, 'x');
    for (int i = 0; i < 3; i++) say(pair, CLIENT, text);
    say(pair, CLIENT, "");
    lab_run(pair->lab, 20 * S);
    g_assert_cmpuint(pair->side[SERVER].records, ==, 4);
    g_assert_cmpuint(pair->side[SERVER].bytes->len, ==, 300000);
    pair_free(pair);
}

static void a_large_record_uses_the_rest_of_the_window(void)
{
    StreamOptions options = stream_defaults;
    options.rcvbuf = 1000;
    Pair *pair = pair_connected(&options);
    connection_pause(pair->side[SERVER].connection, true);
    connection_send(pair->side[CLIENT].connection, NULL, NULL, 600);
    connection_send(pair->side[CLIENT].connection, NULL, NULL, 900);
    lab_run(pair->lab, 1 * S);
    g_assert_cmpuint(connection_unsent(pair->side[CLIENT].connection), ==, 500);
    g_assert_cmpuint(connection_unread(pair->side[SERVER].connection), ==, 600);
    connection_pause(pair->side[SERVER].connection, false);
    lab_run(pair->lab, 1050 * MS);
    g_assert_cmpuint(pair->side[SERVER].size, ==, 1500);
    pair_free(pair);
}

static void a_waiting_sender_is_notified_of_free_buffer_space(void)
{
    StreamOptions options = stream_defaults;
    options.sndbuf = 100;
    Pair *pair = pair_connected(&options);
    connection_send(pair->side[CLIENT].connection, NULL, NULL, 60);
    g_assert_cmpuint(connection_room(pair->side[CLIENT].connection), ==, 40);
    lab_run(pair->lab, 10 * S);
    g_assert_cmpuint(pair->side[CLIENT].log->len, >, 0);
    g_assert_cmpuint(connection_room(pair->side[CLIENT].connection), ==, 100);
    pair_free(pair);
}

/* ---- closing ---- */

static void one_direction_can_close_before_the_other(void)
{
    Pair *pair = pair_connected(NULL);
    pair->side[SERVER].keep = true;
    say(pair, CLIENT, "req");
    connection_shutdown(pair->side[CLIENT].connection);
    g_assert_true(pair->side[CLIENT].connection->fin_queued);
    lab_run(pair->lab, 1 * S);
    g_assert_cmpstr(pair->side[SERVER].log->str, ==, "ended@40 ");
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "flushed@50 ");
    say(pair, SERVER, "reply");
    connection_free(pair->side[SERVER].connection);
    lab_run(pair->lab, 2 * S);
    g_assert_cmpstr(pair->side[CLIENT].bytes->str, ==, "reply");
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "flushed@50 ended@1010 ");
    pair_free(pair);
}

static void queued_records_are_sent_after_a_close(void)
{
    Pair *pair = pair_connected(NULL);
    lab_run(pair->lab, 1 * S);
    lab_drop_next(pair->lab, CLIENT, SERVER, 3);
    lab_drop_next(pair->lab, SERVER, CLIENT, 2);
    say(pair, CLIENT, "a");
    say(pair, CLIENT, "b");
    connection_free(pair->side[CLIENT].connection);
    lab_run(pair->lab, 100 * S);
    g_assert_cmpstr(pair->side[SERVER].bytes->str, ==, "ab");
    g_assert_nonnull(strstr(pair->side[SERVER].log->str, "ended"));
    g_assert_null(strstr(pair->side[SERVER].log->str, "ECONN"));
    pair_free(pair);
}

static void a_close_with_unread_bytes_resets_the_peer(void)
{
    Pair *pair = pair_connected(NULL);
    connection_pause(pair->side[SERVER].connection, true);
    say(pair, CLIENT, "unread");
    lab_run(pair->lab, 1 * S);
    g_assert_cmpstr(pair->side[SERVER].log->str, ==, "readable@40 ");
    say(pair, SERVER, "p");
    connection_free(pair->side[SERVER].connection);
    lab_run(pair->lab, 2 * S);
    g_assert_cmpstr(pair->side[CLIENT].bytes->str, ==, "p");
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ECONNRESET@1010 ");
    pair_free(pair);
}

static void data_after_a_close_is_answered_with_a_reset(void)
{
    Pair *pair = pair_connected(NULL);
    pair->side[CLIENT].keep = true;
    connection_free(pair->side[SERVER].connection);
    lab_run(pair->lab, 1 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ended@40 ");
    say(pair, CLIENT, "x");
    lab_run(pair->lab, 2 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ended@40 ECONNRESET@1020 ");
    connection_free(pair->side[CLIENT].connection);
    pair_free(pair);
}

static void a_restarted_host_resets_old_connections(void)
{
    Pair *pair = pair_connected(NULL);
    lab_at(pair->lab, 1 * S, server_down, NULL);
    lab_at(pair->lab, 2 * S, server_up, NULL);
    lab_run(pair->lab, 5 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "");
    say(pair, CLIENT, "x");
    lab_run(pair->lab, 10 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ECONNRESET@5020 ");
    pair_free(pair);
}

/* ---- failures ---- */

static void a_connection_fails_after_15_retransmissions(void)
{
    Pair *pair = pair_connected(NULL);
    lab_at(pair->lab, 1 * S, server_down, NULL);
    lab_run(pair->lab, 2 * S);
    say(pair, CLIENT, "x");
    lab_run(pair->lab, 2000 * S);
    /* 0.22 s doubling to 112.64 s, then six times 120 s: 945.06 s.  Linux's 924.6 s are for a round trip of 0 */
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ETIMEDOUT@947060 ");
    g_assert_cmpuint(lab_count(pair->lab, "stream.retransmit", NULL, NULL), ==, 15);
    pair_free(pair);
}

static void the_user_timeout_starts_when_data_is_sent(void)
{
    StreamOptions options = stream_defaults;
    options.user_timeout = 30 * S;
    Pair *pair = pair_connected(&options);
    lab_at(pair->lab, 10 * S, cut, NULL);
    lab_run(pair->lab, 12 * S);
    say(pair, CLIENT, "x");
    lab_run(pair->lab, 100 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ETIMEDOUT@42000 ");
    g_assert_cmpstr(pair->side[SERVER].log->str, ==, "");       /* waits forever */
    pair_free(pair);
}

static void a_closed_window_of_a_crashed_peer_fails_the_connection(void)
{
    StreamOptions options = stream_defaults;
    options.rcvbuf = 4;
    Pair *pair = pair_connected(&options);
    connection_pause(pair->side[SERVER].connection, true);
    say(pair, CLIENT, "abcd");
    say(pair, CLIENT, "ef");
    lab_at(pair->lab, 10 * S, cut, NULL);
    lab_run(pair->lab, 10000 * S);
    g_assert_nonnull(strstr(pair->side[CLIENT].log->str, "ETIMEDOUT"));
    pair_free(pair);
}

static void keepalive_detects_a_silent_peer(void)
{
    StreamOptions options = stream_defaults;
    options.keepalive_idle = 5 * S;
    options.keepalive_interval = 1 * S;
    options.keepalive_probes = 3;
    Pair *pair = pair_connected(&options);
    say(pair, SERVER, "x");                 /* last activity of the client at 40 ms */
    lab_at(pair->lab, 1 * S, server_down, NULL);
    lab_run(pair->lab, 100 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "ETIMEDOUT@8040 ");
    pair_free(pair);
}

/* tcp(7): the user timeout overrides keepalive.  Linux checks it when a probe is due, and needs one unanswered probe. */
static void the_user_timeout_replaces_the_number_of_probes(void)
{
    static const struct { uint32_t probes; SimTime limit; const char *log; } rows[] = {
        { 9, 7 * S, "ETIMEDOUT@7040 " },
        { 1, 8500 * MS, "ETIMEDOUT@9040 " },
        { 9, 2 * S, "ETIMEDOUT@6040 " },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        StreamTuning tuning = { .user_timeout = rows[i].limit, .idle = 5 * S, .interval = S, .probes = rows[i].probes };
        StreamOptions options = stream_tuned(&tuning, false);
        Pair *pair = pair_connected(&options);
        say(pair, SERVER, "x");             /* last activity of the client at 40 ms */
        lab_at(pair->lab, 1 * S, server_down, NULL);
        lab_run(pair->lab, 100 * S);
        g_assert_cmpstr(pair->side[CLIENT].log->str, ==, rows[i].log);
        pair_free(pair);
    }
}

static void keepalive_does_not_disturb_an_active_peer(void)
{
    StreamOptions options = stream_defaults;
    options.keepalive_idle = 5 * S;
    options.keepalive_interval = 1 * S;
    options.keepalive_probes = 3;
    Pair *pair = pair_connected(&options);
    lab_run(pair->lab, 100 * S);
    g_assert_cmpstr(pair->side[CLIENT].log->str, ==, "");
    pair_free(pair);
}

/* ---- run time ---- */

static double nanoseconds_each(Pair *pair, unsigned count, unsigned batch)
{
    gint64 before = g_get_monotonic_time();
    for (unsigned sent = 0; sent < count; sent += batch) {
        for (unsigned i = 0; i < batch; i++) connection_send(pair->side[CLIENT].connection, NULL, NULL, 100);
        lab_run(pair->lab, pair->lab->now + 30 * MS);
    }
    double ns = (double)(g_get_monotonic_time() - before) * 1000 / (double)pair->side[SERVER].records;
    g_assert_cmpuint(pair->side[SERVER].records, ==, count);
    return ns;
}

static void a_record_costs_little(void)
{
    Pair *pair = pair_connected(NULL);
    double stream = nanoseconds_each(pair, 1000000, 1000);
    pair_free(pair);
    pair = pair_connected(NULL);
    pair->side[SERVER].echo = true;
    double echo = nanoseconds_each(pair, 500000, 100);
    g_assert_cmpuint(pair->side[CLIENT].records, ==, 500000);
    pair_free(pair);
    g_test_message("a record delivered costs %.0f ns; request and reply %.0f ns", stream, echo);
}

#define CASE(name) g_test_add_func("/stream/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_closed_port_refuses_after_one_round_trip);
    CASE(connection_requests_are_retransmitted_until_127_s);
    CASE(after_a_repair_the_next_request_connects);
    CASE(a_lost_SYN_ACK_creates_no_second_connection);
    g_test_add_data_func("/stream/a full backlog drops", NULL, a_full_backlog_drops_or_resets);
    g_test_add_data_func("/stream/a full backlog can reset requests", "", a_full_backlog_drops_or_resets);
    CASE(closing_a_listener_resets_waiting_connections);
    CASE(data_sent_before_the_accept_is_kept);
    CASE(without_loss_a_record_is_one_packet);
    g_test_add_data_func("/stream/COM-05 losses and an outage do not change the sequence", NULL,
                         losses_and_an_outage_do_not_change_the_sequence);
    g_test_add_data_func("/stream/COM-05 also with small buffers", GUINT_TO_POINTER(64),
                         losses_and_an_outage_do_not_change_the_sequence);
    CASE(a_lost_record_is_retransmitted_after_the_timeout);
    CASE(three_later_records_cause_a_fast_retransmission);
    CASE(a_lost_acknowledgement_is_requested_again);
    CASE(a_stopped_reader_fills_both_buffers);
    CASE(a_lost_window_update_is_recovered_by_a_probe);
    CASE(large_records_are_divided_for_small_windows);
    CASE(a_large_record_uses_the_rest_of_the_window);
    CASE(a_waiting_sender_is_notified_of_free_buffer_space);
    CASE(one_direction_can_close_before_the_other);
    CASE(queued_records_are_sent_after_a_close);
    CASE(a_close_with_unread_bytes_resets_the_peer);
    CASE(data_after_a_close_is_answered_with_a_reset);
    CASE(a_restarted_host_resets_old_connections);
    CASE(a_connection_fails_after_15_retransmissions);
    CASE(the_user_timeout_starts_when_data_is_sent);
    CASE(a_closed_window_of_a_crashed_peer_fails_the_connection);
    CASE(keepalive_detects_a_silent_peer);
    CASE(the_user_timeout_replaces_the_number_of_probes);
    CASE(keepalive_does_not_disturb_an_active_peer);
    CASE(a_shutdown_can_follow_a_question_for_room);
    CASE(a_record_costs_little);
    return g_test_run();
}
