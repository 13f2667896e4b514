/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The broker's side of an AMQP 0-9-1 channel: handles the frames that a client sends, such as queue.declare. */
#include "ipc/amqp/broker_private.h"

BrokerChannel *broker_channel_new(BrokerConnection *connection, const AmqpFrame *request)
{
    BrokerChannel *channel = g_new0(BrokerChannel, 1);
    *channel = (BrokerChannel){ .broker = connection->broker, .connection = connection, .number = request->channel,
                                .session = request->method == FRAME_LINK_OPEN, .first = 1,
                                .consumers = g_ptr_array_new(), .unacked = g_hash_table_new(NULL, NULL) };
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

void broker_channel_send(BrokerChannel *channel, AmqpFrame frame)
{
    frame.channel = channel->number;
    broker_connection_send(channel->connection, &frame);
}

void broker_channel_error(BrokerChannel *channel, int code)
{
    if (channel->closing) return;
    tear_down(channel);
    broker_channel_send(channel, (AmqpFrame){ .method = FRAME_CHANNEL_CLOSE, .code = code });
}

/* ---- requests; these functions return 0, or the reply code of an error ---- */

static int answer_ok(BrokerChannel *channel, const AmqpFrame *request)
{
    broker_channel_send(channel, (AmqpFrame){ .method = FRAME_OK, .serial = request->serial });
    return 0;
}

/* Checks that the queue exists, and that the channel may use it. */
static int check_access(const BrokerChannel *channel, const BrokerQueue *queue)
{
    if (!queue) return AMQP_NOT_FOUND;
    return queue->owner && queue->owner != channel->connection ? AMQP_LOCKED : 0;
}

static int exchange_declare(BrokerChannel *channel, const AmqpFrame *frame)
{
    int code = amqp_router_declare(channel->broker->router, frame->name, frame->settings);
    return code ? code : answer_ok(channel, frame);
}

static int queue_declare(BrokerChannel *channel, const AmqpFrame *frame)
{
    int code = broker_queue_declare(channel->broker, frame->name, frame->settings, channel->connection);
    if (code) return code;
    const BrokerQueue *queue = broker_queue_find(channel->broker, frame->name);
    broker_channel_send(channel, (AmqpFrame){ .method = FRAME_OK, .serial = frame->serial, .name = frame->name,
                                              .queue = { .ready = queue->ready, .consumers = queue->consumers->len } });
    return 0;
}

static int bind(BrokerChannel *channel, const AmqpFrame *frame)
{
    const AmqpBinding *binding = frame->settings;
    Broker *broker = channel->broker;
    int code = binding->to_exchange ? 0 : check_access(channel, broker_queue_find(broker, binding->destination));
    if (!code) code = amqp_router_bind(broker->router, binding);
    return code ? code : answer_ok(channel, frame);
}

static int qos(BrokerChannel *channel, const AmqpFrame *frame)
{
    bool all = frame->flags & FRAME_GLOBAL;
    if (all) channel->prefetch_all = frame->count;
    else channel->prefetch = frame->count;
    answer_ok(channel, frame);
    if (all) broker_channel_refresh(channel);
    return 0;
}

static int consume(BrokerChannel *channel, const AmqpFrame *frame)
{
    BrokerQueue *queue = broker_queue_find(channel->broker, frame->name);
    int code = check_access(channel, queue);
    if (code) return code;
    answer_ok(channel, frame);
    broker_consumer_new(channel, queue, frame);
    return 0;
}

static int get(BrokerChannel *channel, const AmqpFrame *frame)
{
    BrokerQueue *queue = broker_queue_find(channel->broker, frame->name);
    int code = check_access(channel, queue);
    if (code) return code;
    broker_queue_used(queue);
    Queued *entry = broker_queue_head(queue);
    AmqpFrame answer = { .method = entry ? FRAME_GET_OK : FRAME_GET_EMPTY, .serial = frame->serial };
    if (entry) broker_channel_hand_out(channel, entry, NULL, frame->flags & FRAME_AUTO_ACK, answer);
    else broker_channel_send(channel, answer);
    broker_queue_trim(queue);
    return 0;
}

static void execute(BrokerChannel *channel, AmqpFrame *frame);

/* Executes the publications and acknowledgements of the transaction in order of arrival. */
static int commit(BrokerChannel *channel, const AmqpFrame *request)
{
    if (!channel->transacted) return AMQP_PRECONDITION;
    GQueue pending = channel->pending;
    g_queue_init(&channel->pending);
    while (pending.length) execute(channel, g_queue_pop_head(&pending));
    return answer_ok(channel, request);
}

static int handle(BrokerChannel *channel, AmqpFrame *frame)
{
    switch (frame->method) {
    case FRAME_EXCHANGE_DECLARE: return exchange_declare(channel, frame);
    case FRAME_QUEUE_DECLARE: return queue_declare(channel, frame);
    case FRAME_BIND: return bind(channel, frame);
    case FRAME_QOS: return qos(channel, frame);
    case FRAME_CONSUME: return consume(channel, frame);
    case FRAME_GET: return get(channel, frame);
    case FRAME_ACK: case FRAME_NACK: case FRAME_LINK_DISPOSITION: return broker_channel_settle(channel, frame);
    case FRAME_RECOVER:
        answer_ok(channel, frame);
        return broker_channel_settle(channel, &(AmqpFrame){ .flags = FRAME_MULTIPLE | FRAME_REQUEUE });
    case FRAME_CONFIRM_SELECT:
        channel->confirms = !channel->transacted;
        return channel->confirms ? answer_ok(channel, frame) : AMQP_PRECONDITION;
    case FRAME_TX_SELECT:
        channel->transacted = !channel->confirms;
        return channel->transacted ? answer_ok(channel, frame) : AMQP_PRECONDITION;
    case FRAME_TX_COMMIT: return commit(channel, frame);
    case FRAME_PUBLISH: case FRAME_LINK_TRANSFER: broker_publish(channel, frame); return 0;
    case FRAME_LINK_ATTACH: broker_session_attach(channel, frame); return 0;
    case FRAME_LINK_FLOW: broker_session_flow(channel, frame); return 0;
    default: g_assert_not_reached();
    }
}

/* Handles a frame and frees it.  A closed channel ignores all frames. */
static void execute(BrokerChannel *channel, AmqpFrame *frame)
{
    int code = channel->closing ? 0 : handle(channel, frame);
    amqp_frame_drop(frame, IPC_DROP_PROTOCOL);
    if (code) broker_channel_error(channel, code);
}

void broker_channel_receive(BrokerChannel *channel, AmqpFrame *frame)
{
    bool transactional = frame->method == FRAME_PUBLISH || frame->method == FRAME_ACK || frame->method == FRAME_NACK;
    if (frame->method == FRAME_PUBLISH && !amqp_router_has(channel->broker->router, frame->content->exchange)) {
        amqp_frame_drop(frame, IPC_DROP_PROTOCOL);
        broker_channel_error(channel, AMQP_NOT_FOUND);
    } else if (channel->transacted && transactional && !channel->closing) {
        g_queue_push_tail(&channel->pending, frame);
    } else {
        execute(channel, frame);
    }
}
