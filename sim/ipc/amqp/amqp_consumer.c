/* SPDX-License-Identifier: GPL-3.0-or-later */
/* AMQP consumers: processes that receive messages from a queue. */
#include "ipc/amqp/amqp_topology_private.h"

typedef struct {
    Resource resource;          /* must be the first member */
    DeclaredQueue *queue;
    InletOptions options;
    AmqpConnection *connection; /* NULL: disconnected */
    AmqpChannel *channel;
} ConsumerHandle;

static void end(Resource *resource, ProcessEnd why)
{
    ConsumerHandle *consumer = (ConsumerHandle *)resource;
    g_ptr_array_remove(consumer->queue->topology->consumers, consumer);
}

static void *consumer_open(void *object, Process *thread, const InletOptions *options)
{
    ConsumerHandle *consumer = g_new0(ConsumerHandle, 1);
    *consumer = (ConsumerHandle){ .resource.end = end, .queue = object, .options = *options };
    process_owns(thread, &consumer->resource);
    g_ptr_array_add(consumer->queue->topology->consumers, consumer);
    return consumer;
}

#define UNLIMITED ((uint32_t)INT32_MAX)         /* credit of a consumer without prefetch limit */

static bool uses_links(const ConsumerHandle *consumer) { return consumer->queue->topology->version == AMQP_1_0; }

static bool is_pushed(const ConsumerHandle *consumer)
{
    return consumer->options.mode == TAKE_PUSH || consumer->options.mode == TAKE_NOTIFY;
}

static int set_up(ConsumerHandle *consumer)
{
    const InletOptions *options = &consumer->options;
    if (uses_links(consumer)) {
        int error = amqp10_receiver(consumer->connection, consumer->queue->name, options->ack == TAKE_ACK_AUTO,
                                    &consumer->channel);
        if (error || !is_pushed(consumer)) return error;
        return amqp10_flow(consumer->channel, options->prefetch ? options->prefetch : UNLIMITED, false);
    }
    int error = amqp_channel_open(consumer->connection, &consumer->channel);
    if (!error) error = amqp_topology_redeclare_queue(consumer->queue, consumer->channel);
    if (!error && options->ack == TAKE_ACK_UOW) error = amqp_tx_select(consumer->channel);
    if (!error && options->prefetch) error = amqp_qos(consumer->channel, options->prefetch, false);
    if (error || !is_pushed(consumer)) return error;
    AmqpConsume consume = { .queue = consumer->queue->name, .auto_ack = options->ack == TAKE_ACK_AUTO,
                            .priority = (int)options->priority };
    int number = amqp_consume(consumer->channel, &consume);
    return number < 0 ? number : 0;
}

static void hang_up(ConsumerHandle *consumer)
{
    g_clear_pointer(&consumer->connection, amqp_close);
    consumer->channel = NULL;
}

static int connect(ConsumerHandle *consumer, Process *self)
{
    const AmqpTopology *topology = consumer->queue->topology;
    hang_up(consumer);
    int error = amqp_connect(self, topology->broker, &topology->client, &consumer->connection);
    if (!error) error = set_up(consumer);
    if (error) hang_up(consumer);
    return error;
}

static int fetch(const ConsumerHandle *consumer, Process *self, AmqpDelivery *delivery)
{
    const InletOptions *options = &consumer->options;
    AmqpChannel *channel = consumer->channel;
    if (is_pushed(consumer) || amqp_waiting(channel)) return amqp_next(channel, delivery, -1);
    for (;;) {
        int got = uses_links(consumer) ? amqp10_get(channel, options->mode == TAKE_GET, delivery)
                : amqp_get(channel, consumer->queue->name, options->ack == TAKE_ACK_AUTO, delivery);
        if (got) return got;
        process_sleep(self, options->poll);
    }
}

/* Called after each message.  With AMQP 1.0 and a prefetch limit, allows the broker to send one more message. */
static int renew_credit(const ConsumerHandle *consumer)
{
    bool limited = uses_links(consumer) && is_pushed(consumer) && consumer->options.prefetch;
    return limited ? amqp10_flow(consumer->channel, 1, false) : 0;
}

static int consumer_take(void *handle, Taken *taken)
{
    ConsumerHandle *consumer = handle;
    Process *self = consumer->resource.process;
    AmqpDelivery delivery;
    /* With automatic acknowledgement, messages that have arrived can be read even after a disconnection. */
    bool automatic = consumer->options.ack == TAKE_ACK_AUTO;
    bool open = consumer->channel && (amqp_channel_is_open(consumer->channel)
                                      || (automatic && amqp_waiting(consumer->channel)));
    int error = open ? 0 : connect(consumer, self);
    if (!error) error = fetch(consumer, self, &delivery);
    if (error < 0) return error;
    *taken = (Taken){ ipc_message_hold(delivery.message), delivery.tag, delivery.redelivered };
    amqp_delivery_clear(&delivery);
    if (automatic) (void)renew_credit(consumer);
    amqp_busy(consumer->connection, consumer->options.mute_when_busy);
    return 0;
}

static void consumer_settle(void *handle, const Taken *taken, bool done, bool requeue)
{
    ConsumerHandle *consumer = handle;
    amqp_busy(consumer->connection, false);
    if (consumer->options.ack == TAKE_ACK_AUTO) return;
    int error = done ? amqp_ack(consumer->channel, taken->tag, false)
                     : amqp_reject(consumer->channel, taken->tag, requeue);
    if (!error) error = consumer->options.ack == TAKE_ACK_UOW ? amqp_tx_commit(consumer->channel) : renew_credit(consumer);
    if (error) hang_up(consumer);
}

static void consumer_close(void *handle)
{
    ConsumerHandle *consumer = handle;
    hang_up(consumer);
    process_disowns(&consumer->resource);
    end(&consumer->resource, PROCESS_EXITED);
}

static const void *consumer_source(const void *queue, const Program *reader)
{
    return &((const DeclaredQueue *)queue)->end;
}

Inlet amqp_topology_inlet(AmqpTopology *topology, const char *queue)
{
    return (Inlet){ .object = g_hash_table_lookup(topology->queues, queue), .open = consumer_open,
                    .take = consumer_take, .settle = consumer_settle, .close = consumer_close,
                    .source = consumer_source, .redelivers = true };
}
