/* SPDX-License-Identifier: GPL-3.0-or-later */
/* AMQP client: declares exchanges and queues, receives messages and acknowledges them. */
#include "ipc/amqp/amqp_private.h"

/* ---- declaring ---- */

int amqp_exchange_declare(AmqpChannel *channel, const char *name, const AmqpExchange *settings)
{
    AmqpExchange *copy = g_memdup2(settings, sizeof *settings);
    if (copy) copy->alternate = g_intern_string(settings->alternate);
    AmqpFrame request = { .method = FRAME_EXCHANGE_DECLARE, .name = g_intern_string(name), .settings = copy };
    return amqp_channel_ask(channel, request);
}

int amqp_queue_declare(AmqpChannel *channel, const char *name, const AmqpQueueSettings *settings, AmqpQueueState *state)
{
    AmqpQueueSettings *copy = g_memdup2(settings, sizeof *settings);
    if (copy) {
        copy->dead_exchange = g_intern_string(settings->dead_exchange);
        copy->dead_key = g_intern_string(settings->dead_key);
    }
    AmqpFrame request = { .method = FRAME_QUEUE_DECLARE, .name = g_intern_string(name), .settings = copy };
    int error = amqp_channel_ask(channel, request);
    if (!error && state) *state = channel->answer->queue;
    return error;
}

int amqp_bind(AmqpChannel *channel, const AmqpBinding *binding)
{
    AmqpBinding *copy = amqp_binding_copy(binding);
    return amqp_channel_ask(channel, (AmqpFrame){ .method = FRAME_BIND, .name = copy->source, .settings = copy });
}

/* ---- deliveries ---- */

static void delivery_from(AmqpFrame *frame, AmqpDelivery *delivery)
{
    AmqpContent *content = g_steal_pointer(&frame->content);
    if (frame->account) frame->account->delivered++;    /* only for messages that need no acknowledgement */
    amqp_frame_settled(frame);
    *delivery = (AmqpDelivery){
        .tag = frame->tag, .consumer = frame->consumer, .redelivered = frame->flags & FRAME_REDELIVERED,
        .exchange = content->exchange, .key = content->key, .ttl = content->ttl, .message = content->message,
        .deaths = content->deaths, .death_count = content->death_count, .content = content,
    };
    amqp_frame_free(frame);
}

void amqp_delivery_clear(AmqpDelivery *delivery)
{
    amqp_content_drop(delivery->content);
    *delivery = (AmqpDelivery){ 0 };
}

int amqp_qos(AmqpChannel *channel, uint32_t prefetch, bool global)
{
    AmqpFrame request = { .method = FRAME_QOS, .count = prefetch, .flags = global ? FRAME_GLOBAL : 0 };
    return amqp_channel_ask(channel, request);
}

int amqp_consume(AmqpChannel *channel, const AmqpConsume *settings)
{
    AmqpFrame request = { .method = FRAME_CONSUME, .name = g_intern_string(settings->queue),
                          .consumer = ++channel->consumers, .priority = settings->priority,
                          .flags = settings->auto_ack ? FRAME_AUTO_ACK : 0 };
    int error = amqp_channel_ask(channel, request);
    return error ? error : (int)request.consumer;
}

int amqp_get(AmqpChannel *channel, const char *queue, bool auto_ack, AmqpDelivery *delivery)
{
    AmqpFrame request = { .method = FRAME_GET, .name = g_intern_string(queue), .flags = auto_ack ? FRAME_AUTO_ACK : 0 };
    int error = amqp_channel_ask(channel, request);
    if (error || channel->answer->method == FRAME_GET_EMPTY) return error;
    delivery_from(g_steal_pointer(&channel->answer), delivery);
    return 1;
}

int amqp_next(AmqpChannel *channel, AmqpDelivery *delivery, SimTime until)
{
    AmqpConnection *connection = channel->connection;
    while (!channel->inbox.length) {
        if (channel->drained) {
            channel->drained = false;
            return 0;
        }
        if (!channel->open) return amqp_channel_error(channel);
        if (!until) return -IPC_EAGAIN;
        if (!amqp_connection_may_wait(connection)) return -IPC_EDEADLK;
        if (!process_wait(connection->process, &channel->waiting, until) && !channel->inbox.length) return -IPC_EAGAIN;
    }
    delivery_from(g_queue_pop_head(&channel->inbox), delivery);
    return 1;
}

unsigned amqp_waiting(const AmqpChannel *channel) { return channel->inbox.length; }

/* ---- acknowledging ---- */

static int settle(AmqpChannel *channel, uint64_t tag, unsigned flags)
{
    if (!channel->open) return -IPC_EPIPE;
    AmqpMethod method = channel->session ? FRAME_LINK_DISPOSITION : flags & FRAME_REFUSE ? FRAME_NACK : FRAME_ACK;
    amqp_channel_send(channel, (AmqpFrame){ .method = method, .tag = tag, .flags = flags });
    return 0;
}

int amqp_ack(AmqpChannel *channel, uint64_t tag, bool multiple)
{
    return settle(channel, tag, multiple ? FRAME_MULTIPLE : 0);
}

int amqp_nack(AmqpChannel *channel, uint64_t tag, bool multiple, bool requeue)
{
    return settle(channel, tag, FRAME_REFUSE | (multiple ? FRAME_MULTIPLE : 0) | (requeue ? FRAME_REQUEUE : 0));
}

int amqp_reject(AmqpChannel *channel, uint64_t tag, bool requeue) { return amqp_nack(channel, tag, false, requeue); }
