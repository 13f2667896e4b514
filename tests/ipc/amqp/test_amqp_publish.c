/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "amqp_lab.h"
#include "ipc/amqp/amqp_topology.h"

static void note_return(void *user, int code, const AmqpTarget *to, IpcMessage *message)
{
    (void)to, (void)message;
    g_string_append_printf(user, "return %d ", code);
}

static void note_confirm(void *user, uint64_t number, bool many, bool stored)
{
    g_string_append_printf(user, "%s%s %d ", stored ? "ack" : "nack", many ? "s" : "", (int)number);
}

static IpcMessage *persistent(const char *text)
{
    IpcMessage *message = ipc_message_text(text);
    message->persistent = true;
    return message;
}

static void declare_durable(AmqpChannel *channel, const char *queue)
{
    AmqpQueueSettings settings = amqp_queue_defaults;
    settings.durable = true;
    g_assert_cmpint(amqp_queue_declare(channel, queue, &settings, NULL), ==, 0);
}

static void kill_it(Lab *lab, void *data) { (void)lab, broker_kill(data); }
static void start_it(Lab *lab, void *data) { (void)lab, broker_start(data); }

static void publishes_blindly(Bench *bench, Process *self)
{
    AmqpConnection *connection = dial(bench, self);
    AmqpChannel *channel = channel_on(connection);
    declare_durable(channel, "q");
    process_sleep(self, 100 * MS - process_now(self));
    int sent = 0;
    while (sent < 100 && amqp_publish(channel, &(AmqpTarget){ "", "q", false }, persistent("m")) == 0) {
        sent++;
        process_sleep(self, MS / 4);
    }
    g_assert_cmpint(sent, <, 100);                      /* then the connection was lost */
    g_assert_cmpint(amqp_error(connection), ==, IPC_ECONNRESET);
    g_string_append_printf(bench->log, "%d", sent);
}

static void row_30(void)
{
    Bench *bench = bench_new(NULL);
    bench_program(bench, publishes_blindly);
    lab_at(bench->lab, 110 * MS, kill_it, bench->broker);
    lab_at(bench->lab, 1 * S, start_it, bench->broker);
    lab_run(bench->lab, 10 * S);
    int sent = atoi(bench->log->str);
    AmqpQueueState state;
    g_assert_true(broker_queue_state(bench->broker, "q", &state));
    g_assert_cmpint((int)state.ready, >, 30);
    g_assert_cmpint((int)state.ready, <, sent);         /* messages in transit are lost */
    g_assert_cmpuint(ipc_account(bench->lab->ipc, "amqp", "rabbit")->dropped[IPC_DROP_PEER_GONE], ==,
                     (unsigned)sent - state.ready);
    bench_free(bench, 1);
}

typedef struct { uint64_t seen[64]; unsigned acks; } Numbers;

static void mark(void *user, uint64_t number, bool many, bool stored)
{
    Numbers *numbers = user;
    g_assert_true(stored);
    numbers->acks++;
    for (uint64_t n = many ? 1 : number; n <= number; n++) numbers->seen[n] += n == number || !numbers->seen[n];
}

static void numbered(Bench *bench, Process *self)
{
    AmqpChannel *channel = dial_channel(bench, self);
    Numbers numbers = { .acks = 0 };
    declare_durable(channel, "q");
    g_assert_cmpint(amqp_confirm(channel, mark, &numbers), ==, 0);
    for (int i = 0; i < 50; i++) publish(channel, "", "q", i % 3 ? ipc_message_text("t") : persistent("p"));
    g_assert_cmpuint(amqp_published(channel), ==, 50);
    g_assert_cmpuint(amqp_unconfirmed(channel), ==, 50);
    wait_confirms(self, channel);
    g_assert_cmpuint(amqp_unconfirmed(channel), ==, 0);
    for (int n = 1; n <= 50; n++) g_assert_cmpuint(numbers.seen[n], ==, 1);
    g_assert_cmpuint(numbers.acks, <, 50);              /* some frames confirm several messages */
    g_assert_cmpuint(numbers.acks, >, 1);
}

static void row_31(void)
{
    BrokerSettings settings = broker_defaults;
    settings.store_latency = 50 * MS;
    bench_play(&settings, numbered);
}

static void confirm_times(Bench *bench, Process *self)
{
    AmqpChannel *channel = dial_channel(bench, self);
    declare_durable(channel, "q");
    amqp_confirm(channel, note_confirm, bench->log);
    amqp_on_returned(channel, note_return, bench->log);
    SimTime before = process_now(self);
    publish(channel, "", "q", persistent("p"));
    wait_confirms(self, channel);
    g_assert_cmpint((process_now(self) - before) / MS, ==, 52);     /* disk write and one round trip */
    before = process_now(self);
    publish_text(channel, "", "q", "t");
    wait_confirms(self, channel);
    g_assert_cmpint((process_now(self) - before) / MS, ==, 2);
    before = process_now(self);
    publish_text(channel, "", "nowhere", "u");
    wait_confirms(self, channel);
    g_assert_cmpint((process_now(self) - before) / MS, ==, 2);
    g_assert_cmpstr(bench->log->str, ==, "ack 1 ack 2 ack 3 ");
    g_string_set_size(bench->log, 0);
    g_assert_cmpint(amqp_publish(channel, &(AmqpTarget){ "", "nowhere", true }, ipc_message_text("m")), ==, 0);
    publish_text(channel, "", "nowhere", "u");
    publish(channel, "", "q", persistent("p"));
    wait_confirms(self, channel);
    g_assert_cmpstr(bench->log->str, ==, "return 312 ack 4 ack 5 ack 6 ");
    publish(channel, "", "q", persistent("p"));         /* consumed and acknowledged before the disk write ends */
    publish_text(channel, "", "q", "t");
    g_string_set_size(bench->log, 0);
    drains_to(channel, "q", "p t p p t");
    sync_up(self);
    g_assert_cmpuint(amqp_unconfirmed(channel), ==, 0);
    g_assert_cmpstr(bench->log->str, ==, "ack 8 ack 7 ");           /* out of order */
}

static void row_32(void)
{
    BrokerSettings settings = broker_defaults;
    settings.store_latency = 50 * MS;
    bench_play(&settings, confirm_times);
}

static void refused(Bench *bench, Process *self)
{
    AmqpChannel *channel = dial_channel(bench, self);
    AmqpQueueSettings settings = amqp_queue_defaults;
    settings.max_length = 2;
    settings.overflow = AMQP_REJECT_PUBLISH;
    g_assert_cmpint(amqp_queue_declare(channel, "q", &settings, NULL), ==, 0);
    amqp_confirm(channel, note_confirm, bench->log);
    for (int i = 0; i < 4; i++) {
        publish_numbers(channel, "q", i, i);
        wait_confirms(self, channel);
    }
    g_assert_cmpstr(bench->log->str, ==, "ack 1 ack 2 nack 3 nack 4 ");
    drains_to(channel, "q", "0 1");
}

static void host_down(Lab *lab, void *data) { (void)data, lab_host_crash(lab, 0); }
static void host_up(Lab *lab, void *data) { (void)data, lab_host_restart(lab, 0); }

/* Resends unconfirmed messages.  The host of the broker crashes after the disk write, before the confirm arrives. */
static void resends(Bench *bench, Process *self)
{
    AmqpSettings settings = amqp_defaults;
    AmqpConnection *connection = NULL;
    settings.heartbeat = 1 * S;
    g_assert_cmpint(amqp_connect(self, broker_address(bench->broker), &settings, &connection), ==, 0);
    AmqpChannel *channel = channel_on(connection);
    declare_durable(channel, "q");
    amqp_confirm(channel, NULL, NULL);
    process_sleep(self, 100 * MS - process_now(self));
    publish(channel, "", "q", persistent("m"));         /* arrives at 101 ms, stored at 111 ms */
    /* reset by the restarted host when the next heartbeat arrives */
    wait_confirms(self, channel);
    g_assert_cmpint(amqp_error(connection), ==, IPC_ECONNRESET);
    g_assert_cmpuint(amqp_unconfirmed(channel), ==, 1);
    amqp_close(connection);
    process_sleep(self, 1 * S);
    channel = dial_channel(bench, self);
    amqp_confirm(channel, NULL, NULL);
    publish(channel, "", "q", persistent("m"));
    wait_confirms(self, channel);
    drains_to(channel, "q", "m m");
}

static void cut_link(Lab *lab, void *data) { (void)data, lab_link(lab, 0, 1, false); }
static void heal_link(Lab *lab, void *data) { (void)data, lab_link(lab, 0, 1, true); }

static void row_34(void)
{
    BrokerSettings settings = broker_defaults;
    settings.store_latency = 10 * MS;
    Bench *bench = bench_new(&settings);
    bench_program(bench, resends);
    lab_at(bench->lab, 105 * MS, cut_link, NULL);       /* so that the confirm of 111 ms is lost */
    lab_at(bench->lab, 115 * MS, host_down, NULL);
    lab_at(bench->lab, 116 * MS, heal_link, NULL);
    lab_at(bench->lab, 500 * MS, host_up, NULL);
    lab_run(bench->lab, 60 * S);
    bench_free(bench, 1);
}

static void transactions(Bench *bench, Process *self)
{
    AmqpConnection *connection = dial(bench, self);
    AmqpChannel *channel = channel_on(connection);
    declare(channel, "q");
    g_assert_cmpint(amqp_tx_select(channel), ==, 0);
    publish_text(channel, "", "q", "1");
    sync_up(self);
    holds(bench, "q", 0, 0);
    g_assert_cmpint(amqp_tx_commit(channel), ==, 0);
    holds(bench, "q", 1, 0);
    amqp_ack(channel, get_one(channel, "q", NULL), false);
    sync_up(self);
    holds(bench, "q", 0, 1);
    g_assert_cmpint(amqp_tx_commit(channel), ==, 0);
    holds(bench, "q", 0, 0);
    CLOSES(connection, channel, AMQP_PRECONDITION, amqp_confirm(channel, NULL, NULL));
    g_assert_cmpint(amqp_confirm(channel, NULL, NULL), ==, 0);
    CLOSES(connection, channel, AMQP_PRECONDITION, amqp_tx_select(channel));
    CLOSES(connection, channel, AMQP_PRECONDITION, amqp_tx_commit(channel));
}

static int live_messages;

static void message_ended(void *user, uint64_t id) { live_messages--; }

static IpcMessage *counted_message(void)
{
    IpcMessage *message = ipc_message_new(NULL, 100000);
    message->on_end = message_ended;
    live_messages++;
    return message;
}

static void fills_the_send_buffer(Bench *bench, Process *self)
{
    AmqpChannel *channel = dial_channel(bench, self);
    lab_link(bench->lab, 0, 1, false);
    for (;;) publish(channel, "", "q", counted_message());
}

static void waits_for_a_connection(Bench *bench, Process *self)
{
    Outlet outlet = amqp_topology_outlet(bench->shared[0], "");
    void *handle = outlet.open(outlet.object, self, &(OutletOptions){ .resend = true });
    broker_stop(bench->broker);
    sync_up(self);
    g_assert_cmpint(outlet.put(handle, counted_message(), "q"), ==, 0);
}

static void blocked_publisher_crashes(void)
{
    static const Body bodies[] = { fills_the_send_buffer, waits_for_a_connection };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        Bench *bench = bench_new(NULL);
        bench->shared[0] = amqp_topology_new(bench->lab->ipc, broker_address(bench->broker), &amqp_defaults, AMQP_0_9_1);
        Process *publisher = bench_program(bench, bodies[i]);
        lab_run(bench->lab, 1 * S);
        g_assert_cmpint(live_messages, >, 0);
        process_crash(publisher);
        bench_free(bench, 0);
        g_assert_cmpint(live_messages, ==, 0);
    }
}

static void row_33(void) { bench_play(NULL, refused); }
static void row_35(void) { bench_play(NULL, transactions); }

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ROW("AMQP-30 without confirms, messages in transit are lost without notice", row_30);
    ROW("AMQP-31 each publication is confirmed once", row_31);
    ROW("AMQP-32 time of confirms; a return precedes the confirm", row_32);
    ROW("AMQP-33 a full queue with reject-publish causes negative confirms", row_33);
    ROW("AMQP-34 resending gives at-least-once delivery", row_34);
    ROW("AMQP-35 transactions", row_35);
    ROW("the message of a blocked publisher is freed when the publisher crashes", blocked_publisher_crashes);
    return g_test_run();
}
