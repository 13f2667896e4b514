/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "amqp_lab.h"

static void note_return(void *user, int code, const AmqpTarget *to, IpcMessage *message)
{
    (void)to, (void)message;
    g_string_append_printf(user, "return %d ", code);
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
static void stop_it(Lab *lab, void *data) { (void)lab, broker_stop(data); }
static void start_it(Lab *lab, void *data) { (void)lab, broker_start(data); }

static void host_down(Lab *lab, void *data) { (void)data, lab_host_crash(lab, 0); }
static void host_up(Lab *lab, void *data) { (void)data, lab_host_restart(lab, 0); }

static void matrix(Bench *bench, Process *self)
{
    AmqpConnection *connection = dial(bench, self);
    AmqpChannel *channel = channel_on(connection);
    AmqpExchange durable = { .kind = AMQP_DIRECT, .durable = true };
    declare_durable(channel, "dq"), declare(channel, "tq");
    g_assert_cmpint(amqp_exchange_declare(channel, "dx", &durable), ==, 0);
    declare_exchange(channel, "tx", AMQP_DIRECT);
    bind_queue(channel, "dx", "dq", "k"), bind_queue(channel, "dx", "tq", "k"), bind_queue(channel, "tx", "dq", "k");
    for (int q = 0; q < 2; q++) {
        publish(channel, "", q ? "tq" : "dq", persistent("P"));
        publish_text(channel, "", q ? "tq" : "dq", "T");
    }
    process_sleep(self, 1 * S);
    g_assert_false(amqp_is_open(connection));
    connection = dial(bench, self);
    channel = channel_on(connection);
    drains_to(channel, "dq", "P");
    CLOSES(connection, channel, AMQP_NOT_FOUND, amqp_queue_declare(channel, "tq", NULL, NULL));
    CLOSES(connection, channel, AMQP_NOT_FOUND, amqp_exchange_declare(channel, "tx", NULL));
    g_assert_cmpint(amqp_exchange_declare(channel, "dx", NULL), ==, 0);
    publish_text(channel, "dx", "k", "routed");
    drains_to(channel, "dq", "routed");
    declare(channel, "tq"), declare_exchange(channel, "tx", AMQP_DIRECT);       /* declared again, without bindings */
    publish_text(channel, "dx", "k", "1"), publish_text(channel, "tx", "k", "2");
    drains_to(channel, "tq", "");
    drains_to(channel, "dq", "1");
}

static void restart(bool clean, const BrokerSettings *settings, Body body)
{
    Bench *bench = bench_new(settings);
    bench_program(bench, body);
    lab_at(bench->lab, 500 * MS, clean ? stop_it : kill_it, bench->broker);
    lab_at(bench->lab, 700 * MS, start_it, bench->broker);
    lab_run(bench->lab, 60 * S);
    bench_free(bench, 1);
}

static void row_40_clean(void) { restart(true, NULL, matrix); }
static void row_40_kill(void) { restart(false, NULL, matrix); }

/* P0 to P3 are persistent, T0 and T1 are not; P0 is delivered and unacknowledged. */
static void golden(Bench *bench, Process *self, const char *expected)
{
    AmqpConnection *connection = dial(bench, self);
    AmqpChannel *channel = channel_on(connection);
    static const char *const texts[] = { "P0", "P1", "T0", "P2", "T1", "P3" };
    declare_durable(channel, "q");
    for (int i = 0; i < 6; i++) publish(channel, "", "q", *texts[i] == 'P' ? persistent(texts[i])
                                        : ipc_message_text(texts[i]));
    g_autoptr(GString) first = g_string_new(NULL);
    (void)get_one(channel, "q", first);
    g_assert_cmpstr(first->str, ==, "P0 ");
    process_sleep(self, 1 * S);
    drains_to(dial_channel(bench, self), "q", expected);
}

static void golden_exact(Bench *bench, Process *self) { golden(bench, self, "P0* P1 P2 P3"); }
static void golden_all(Bench *bench, Process *self) { golden(bench, self, "P0* P1* P2* P3*"); }

static void row_28_clean(void) { restart(true, NULL, golden_exact); }
static void row_28_kill(void) { restart(false, NULL, golden_exact); }

static void row_28_all(void)
{
    BrokerSettings settings = broker_defaults;
    settings.flag_all_after_crash = true;
    restart(false, &settings, golden_all);
    restart(true, &settings, golden_exact);
}

static void unstored_is_lost(Bench *bench, Process *self)
{
    AmqpChannel *channel = dial_channel(bench, self);
    declare_durable(channel, "q");
    publish(channel, "", "q", persistent("early"));
    process_sleep(self, 480 * MS - process_now(self));
    publish(channel, "", "q", persistent("late"));      /* its disk write is not finished at 500 ms */
    process_sleep(self, 1 * S);
    drains_to(dial_channel(bench, self), "q", bench->log->str);
}

static void row_41_write(void)
{
    BrokerSettings settings = broker_defaults;
    settings.store_latency = 100 * MS;
    for (int clean = 0; clean < 2; clean++) {
        Bench *bench = bench_new(&settings);
        g_string_assign(bench->log, clean ? "early late" : "early");
        bench_program(bench, unstored_is_lost);
        lab_at(bench->lab, 500 * MS, clean ? stop_it : kill_it, bench->broker);
        lab_at(bench->lab, 700 * MS, start_it, bench->broker);
        lab_run(bench->lab, 60 * S);
        g_assert_cmpuint(ipc_account(bench->lab->ipc, "amqp", "rabbit.q")->dropped[IPC_DROP_CRASH], ==, !clean);
        bench_free(bench, 1);
    }
}

static void sees_the_end(Bench *bench, Process *self)
{
    AmqpConnection *connection = dial(bench, self);
    AmqpChannel *channel = channel_on(connection);
    declare(channel, "gone");
    consume(channel, "gone");
    process_sleep(self, 600 * MS - process_now(self));
    g_string_append_printf(bench->log, "closed %s %d ", ipc_error_name(amqp_error(connection)), amqp_code(connection));
    AmqpConnection *other = NULL;
    g_assert_cmpint(amqp_connect(self, broker_address(bench->broker), NULL, &other), ==, -IPC_ECONNREFUSED);
    process_sleep(self, 1 * S);
    g_assert_cmpint(amqp_publish(channel, &(AmqpTarget){ "", "gone", false }, ipc_message_text("1")), ==, -IPC_EPIPE);
    channel = dial_channel(bench, self);
    amqp_on_returned(channel, note_return, bench->log);
    g_assert_cmpint(amqp_publish(channel, &(AmqpTarget){ "", "gone", true }, ipc_message_text("2")), ==, 0);
    sync_up(self);
    declare(channel, "gone");
    publish_text(channel, "", "gone", "3");
    sync_up(self);
    holds(bench, "gone", 1, 0);                         /* the consumer does not reconnect automatically */
}

static void row_42(void)
{
    for (int clean = 0; clean < 2; clean++) {
        Bench *bench = bench_new(NULL);
        bench_program(bench, sees_the_end);
        lab_at(bench->lab, 500 * MS, clean ? stop_it : kill_it, bench->broker);
        lab_at(bench->lab, 700 * MS, start_it, bench->broker);
        lab_run(bench->lab, 60 * S);
        g_assert_cmpstr(bench->log->str, ==, clean ? "closed EPROTO 320 return 312 "
                        : "closed ECONNRESET 0 return 312 ");
        bench_free(bench, 1);
    }
}

static void sees_a_silent_host(Bench *bench, Process *self)
{
    AmqpConnection *connection = dial(bench, self);
    AmqpChannel *channel = channel_on(connection);
    declare_durable(channel, "q");
    for (int i = 0; i < 3; i++) publish(channel, "", "q", persistent("P"));
    process_sleep(self, 120 * S);
    g_assert_true(amqp_is_open(connection));            /* not notified yet */
    process_sleep(self, 61 * S);
    g_assert_cmpint(amqp_error(connection), ==, IPC_ETIMEDOUT);
    drains_to(dial_channel(bench, self), "q", "P P P");
}

static void com_01_host(void)
{
    Bench *bench = bench_new(NULL);
    bench_program(bench, sees_a_silent_host);
    lab_at(bench->lab, 500 * MS, host_down, NULL);
    lab_at(bench->lab, 181 * S, host_up, NULL);
    lab_run(bench->lab, 300 * S);
    bench_free(bench, 1);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ROW("AMQP-28 redelivered flag after a clean restart", row_28_clean);
    ROW("AMQP-28 redelivered flag after a crash, recover-flag = exact", row_28_kill);
    ROW("AMQP-28 redelivered flag after a crash, as RabbitMQ 3.10.8", row_28_all);
    ROW("AMQP-40 objects and messages kept by a clean restart", row_40_clean);
    ROW("AMQP-40 objects and messages kept after a crash", row_40_kill);
    ROW("AMQP-41 only a crash loses unfinished disk writes", row_41_write);
    ROW("AMQP-42 clients detect the restart and must declare again", row_42);
    ROW("COM-01 the broker's host crashes; stored messages survive", com_01_host);
    return g_test_run();
}
