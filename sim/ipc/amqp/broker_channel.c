/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The broker's side of an AMQP 0-9-1 channel: handles the frames that a client sends, such as queue.declare. */
#include "ipc/amqp/broker_private.h"

BrokerChannel *broker_channel_new(BrokerConnection *connection, unsigned number)
{
    BrokerChannel *channel = g_new0(BrokerChannel, 1);
    *channel = (BrokerChannel){ .broker = connection->broker, .connection = connection, .number = number, .first = 1,
                                .consumers = g_ptr_array_new(),
                                .unacked = g_hash_table_new_full(g_direct_hash, g_direct_equal, NULL, g_free) };
    TAILQ_INIT(&channel->open);
    return channel;
}

/* Requeues the unacknowledged messages.  Ends the consumers first, so that this channel does not receive the messages
 * again. */
static void tear_down(BrokerChannel *channel)
{
    g_autoptr(GPtrArray) queues = g_ptr_array_new();
    if (channel->closing) return;
    broker_confirm_channel_closed(channel);
    g_queue_clear_full(&channel->pending, amqp_frame_free);
    while (channel->consumers->len) {
        Consumer *consumer = channel->consumers->pdata[0];
        g_ptr_array_add(queues, consumer->queue);
        broker_consumer_end(consumer);
    }
    broker_channel_requeue(channel, channel->first, channel->last);
    for (guint i = 0; i < queues->len; i++) broker_queue_pump(queues->pdata[i]);
    ipc_cancel(channel->broker->ipc, &channel->ack_timer);
    channel->closing = true;
}

void broker_channel_free(BrokerChannel *channel)
{
    if (!channel) return;
    tear_down(channel);
    g_ptr_array_unref(channel->consumers);
    g_hash_table_unref(channel->unacked);
    g_free(channel);
}

void broker_channel_error(BrokerChannel *channel, int code)
{
    if (channel->closing) return;
    tear_down(channel);
    AmqpFrame *notice = amqp_frame_new(channel->broker->amqp, FRAME_CHANNEL_CLOSE, channel->number);
    notice->code = (uint16_t)code;
    broker_connection_send(channel->connection, notice);
}

/* Answers the frame `to` with OK if `code` is 0.  Otherwise, closes the channel with this error code. */
static void answer(BrokerChannel *channel, const AmqpFrame *to, int code)
{
    if (code) broker_channel_error(channel, code);
    else broker_connection_send(channel->connection, amqp_frame_answer(to, FRAME_OK));
}

/* Returns the queue with this name.  If the queue is missing or exclusive to another connection, closes
 * the channel and returns NULL. */
static BrokerQueue *usable(BrokerChannel *channel, const char *name)
{
    BrokerQueue *queue = broker_queue_find(channel->broker, name);
    int code = !queue ? AMQP_NOT_FOUND : queue->owner && queue->owner != channel->connection ? AMQP_LOCKED : 0;
    if (code) broker_channel_error(channel, code);
    return code ? NULL : queue;
}

/* ---- declaring ---- */

static void exchange_declare(BrokerChannel *channel, AmqpFrame *frame)
{
    answer(channel, frame, amqp_router_declare(channel->broker->router, frame->name, frame->settings));
}

static void queue_declare(BrokerChannel *channel, AmqpFrame *frame)
{
    int code = broker_queue_declare(channel->broker, frame->name, frame->settings, channel->connection);
    if (code) {
        broker_channel_error(channel, code);
        return;
    }
    const BrokerQueue *queue = broker_queue_find(channel->broker, frame->name);
    AmqpFrame *ok = amqp_frame_answer(frame, FRAME_OK);
    ok->name = frame->name;
    ok->number = queue->ready;
    ok->count = queue->consumers->len;
    broker_connection_send(channel->connection, ok);
}

static void bind(BrokerChannel *channel, AmqpFrame *frame)
{
    const AmqpBinding *binding = frame->settings;
    if (!binding->to_exchange && !usable(channel, binding->destination)) return;
    answer(channel, frame, amqp_router_bind(channel->broker->router, binding));
}

/* ---- consuming ---- */

static void qos(BrokerChannel *channel, AmqpFrame *frame)
{
    bool all = frame->flags & FRAME_GLOBAL;
    if (all) channel->prefetch_all = frame->number;
    else channel->prefetch = frame->number;
    answer(channel, frame, 0);
    if (all) broker_channel_refresh(channel);
}

static void consume(BrokerChannel *channel, AmqpFrame *frame)
{
    BrokerQueue *queue = usable(channel, frame->name);
    if (!queue) return;
    broker_consumer_new(channel, queue, frame);
    answer(channel, frame, 0);
    broker_queue_pump(queue);
}

static void get(BrokerChannel *channel, AmqpFrame *frame)
{
    BrokerQueue *queue = usable(channel, frame->name);
    if (!queue) return;
    broker_queue_used(queue);
    Entry *entry = broker_queue_head(queue);
    AmqpFrame *got = amqp_frame_answer(frame, entry ? FRAME_GET_OK : FRAME_GET_EMPTY);
    if (entry) broker_channel_hand_out(channel, entry, NULL, frame->flags & FRAME_AUTO_ACK, got);
    else broker_connection_send(channel->connection, got);
    broker_queue_trim(queue);
}

/* ---- acknowledging ---- */

/* Accepts or rejects the deliveries with the tags `first` to `last`. */
static void settle_all(BrokerChannel *channel, uint64_t first, uint64_t last, bool accepts)
{
    BrokerQueue *queue = NULL;
    g_autoptr(GPtrArray) others = NULL;             /* affected queues in addition to `queue` */
    for (uint64_t tag = first; tag <= last; tag++) {
        const Unacked *unacked = broker_channel_unacked(channel, tag);
        if (!unacked) continue;
        if (queue && queue != unacked->entry->queue) {
            if (!others) others = g_ptr_array_new();
            g_ptr_array_add(others, queue);
        }
        queue = unacked->entry->queue;
        if (accepts) broker_channel_accept(channel, tag);
        else broker_channel_refuse(channel, tag, false);
    }
    if (channel->prefetch_all) broker_channel_refresh(channel);
    for (guint i = 0; others && i < others->len; i++) broker_queue_pump(others->pdata[i]);
    if (queue) broker_queue_pump(queue);
}

static void requeue(BrokerChannel *channel, uint64_t first, uint64_t last)
{
    broker_channel_requeue(channel, first, last);
    if (channel->prefetch_all) broker_channel_refresh(channel);
}

static void settle(BrokerChannel *channel, AmqpFrame *frame)
{
    bool multiple = frame->flags & FRAME_MULTIPLE;
    uint64_t last = multiple && !frame->tag ? channel->last : frame->tag;
    if (!broker_channel_unacked(channel, last) && !(multiple && !frame->tag)) {
        broker_channel_error(channel, AMQP_PRECONDITION);
        return;
    }
    uint64_t first = multiple ? channel->first : last;
    if (frame->flags & FRAME_REQUEUE) requeue(channel, first, last);
    else settle_all(channel, first, last, !(frame->flags & FRAME_REFUSE));
}

static void recover(BrokerChannel *channel, AmqpFrame *frame)
{
    answer(channel, frame, 0);
    requeue(channel, channel->first, channel->last);
}

/* ---- confirms and transactions ---- */

static void confirm_select(BrokerChannel *channel, AmqpFrame *frame)
{
    channel->confirms = channel->confirms || !channel->transacted;
    answer(channel, frame, channel->transacted ? AMQP_PRECONDITION : 0);
}

static void tx_select(BrokerChannel *channel, AmqpFrame *frame)
{
    channel->transacted = channel->transacted || !channel->confirms;
    answer(channel, frame, channel->confirms ? AMQP_PRECONDITION : 0);
}

static void tx_commit(BrokerChannel *channel, AmqpFrame *frame)
{
    if (channel->transacted) broker_channel_commit(channel);
    answer(channel, frame, channel->transacted ? 0 : AMQP_PRECONDITION);
}

typedef void (*Handler)(BrokerChannel *channel, AmqpFrame *frame);

static const Handler handlers[FRAME_METHODS] = {
    [FRAME_EXCHANGE_DECLARE] = exchange_declare, [FRAME_QUEUE_DECLARE] = queue_declare, [FRAME_BIND] = bind,
    [FRAME_QOS] = qos, [FRAME_CONSUME] = consume, [FRAME_GET] = get, [FRAME_ACK] = settle, [FRAME_NACK] = settle,
    [FRAME_RECOVER] = recover, [FRAME_CONFIRM_SELECT] = confirm_select, [FRAME_TX_SELECT] = tx_select,
    [FRAME_TX_COMMIT] = tx_commit, [FRAME_LINK_ATTACH] = broker_session_attach,
    [FRAME_LINK_FLOW] = broker_session_flow, [FRAME_LINK_DISPOSITION] = settle,
};

void broker_channel_receive(BrokerChannel *channel, AmqpFrame *frame)
{
    bool waits = channel->transacted && (frame->method == FRAME_ACK || frame->method == FRAME_NACK);
    if (channel->closing) {
        amqp_frame_drop(frame, IPC_DROP_PROTOCOL);
    } else if (frame->method == FRAME_PUBLISH || frame->method == FRAME_LINK_TRANSFER) {
        broker_channel_publish(channel, frame);
    } else if (waits) {
        g_queue_push_tail(&channel->pending, frame);
    } else {
        handlers[frame->method](channel, frame);
        amqp_frame_free(frame);
    }
}
