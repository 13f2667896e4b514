/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Functions with which an AMQP client declares exchanges and queues, receives messages and acknowledges them. */

#include "ipc/amqp/amqp_private.h"

static AmqpFrame *request(AmqpChannel *channel, AmqpMethod method, const char *name)
{
    AmqpFrame *frame = amqp_channel_frame(channel, method);
    frame->name = g_intern_string(name);
    return frame;
}

/* ---- declaring ---- */

int amqp_exchange_declare(AmqpChannel *channel, const char *name, const AmqpExchange *settings)
{
    AmqpFrame *frame = request(channel, FRAME_EXCHANGE_DECLARE, name);
    if (settings) {
        AmqpExchange *copy = frame->settings = g_memdup2(settings, sizeof *settings);
        copy->alternate = g_intern_string(settings->alternate);
    }
    return amqp_channel_ask(channel, frame, NULL);
}

int amqp_queue_declare(AmqpChannel *channel, const char *name, const AmqpQueueSettings *settings, AmqpQueueState *state)
{
    AmqpFrame *frame = request(channel, FRAME_QUEUE_DECLARE, name), *answer;
    if (settings) {
        AmqpQueueSettings *copy = frame->settings = g_memdup2(settings, sizeof *settings);
        copy->dead_exchange = g_intern_string(settings->dead_exchange);
        copy->dead_key = g_intern_string(settings->dead_key);
    }
    int error = amqp_channel_ask(channel, frame, &answer);
    if (error) return error;
    if (state) *state = (AmqpQueueState){ .ready = answer->number, .consumers = answer->count };
    amqp_frame_free(answer);
    return 0;
}

int amqp_bind(AmqpChannel *channel, const AmqpBinding *binding)
{
    AmqpFrame *frame = request(channel, FRAME_BIND, binding->source);
    frame->settings = amqp_binding_copy(binding);
    return amqp_channel_ask(channel, frame, NULL);
}

/* ---- deliveries ---- */

static void delivery_from(AmqpChannel *channel, AmqpFrame *frame, AmqpDelivery *delivery)
{
    AmqpContent *content = g_steal_pointer(&frame->content);
    if (frame->account) frame->account->delivered++;    /* `account` is only set with automatic acknowledgement */
    amqp_frame_settled(frame);
    *delivery = (AmqpDelivery){
        .channel = channel, .tag = frame->tag, .consumer = frame->method == FRAME_DELIVER ? frame->number : 0,
        .redelivered = frame->flags & FRAME_REDELIVERED, .exchange = content->exchange, .key = content->key,
        .ttl = content->ttl, .message = content->message, .deaths = content->deaths,
        .death_count = content->death_count, .content = content,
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
    AmqpFrame *frame = request(channel, FRAME_QOS, NULL);
    frame->number = prefetch;
    frame->flags = global ? FRAME_GLOBAL : 0;
    return amqp_channel_ask(channel, frame, NULL);
}

int amqp_consume(AmqpChannel *channel, const AmqpConsume *settings)
{
    AmqpFrame *frame = request(channel, FRAME_CONSUME, settings->queue);
    uint32_t number = frame->number = ++channel->consumers;
    frame->count = (uint32_t)settings->priority;
    frame->flags = settings->auto_ack ? FRAME_AUTO_ACK : 0;
    int error = amqp_channel_ask(channel, frame, NULL);
    return error ? error : (int)number;
}

int amqp_get(AmqpChannel *channel, const char *queue, bool auto_ack, AmqpDelivery *delivery)
{
    AmqpFrame *frame = request(channel, FRAME_GET, queue), *answer;
    frame->flags = auto_ack ? FRAME_AUTO_ACK : 0;
    int error = amqp_channel_ask(channel, frame, &answer);
    if (error) return error;
    bool found = answer->method == FRAME_GET_OK;
    if (found) delivery_from(channel, answer, delivery);
    else amqp_frame_free(answer);
    return found;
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
    delivery_from(channel, g_queue_pop_head(&channel->inbox), delivery);
    return 1;
}

unsigned amqp_waiting(const AmqpChannel *channel) { return channel->inbox.length; }

/* ---- acknowledging ---- */

static int settle(AmqpChannel *channel, uint64_t tag, unsigned flags)
{
    if (!channel->open) return -IPC_EPIPE;
    AmqpMethod method = channel->session ? FRAME_LINK_DISPOSITION : flags & FRAME_REFUSE ? FRAME_NACK : FRAME_ACK;
    AmqpFrame *frame = amqp_channel_frame(channel, method);
    frame->tag = tag;
    frame->flags = (uint16_t)flags;
    amqp_connection_post(channel->connection, frame);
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
