/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Routes publications to queues, returns messages that no queue receives, and executes transactions. */
#include "ipc/amqp/broker_private.h"

static void return_to_publisher(BrokerChannel *channel, AmqpFrame *frame)
{
    AmqpFrame *answer = amqp_frame_new(frame->amqp, FRAME_RETURN, channel->number);
    answer->code = AMQP_NO_ROUTE;
    answer->content = amqp_content_hold(frame->content);
    broker_connection_send(channel->connection, answer);
}

/* Counts a message that no queue receives.  Notifies the publisher if it has set `mandatory` or, with AMQP 1.0, if it
 * waits for a confirmation. */
static void unroutable(BrokerChannel *channel, AmqpFrame *frame, Confirm *confirm)
{
    bool returned = channel->session ? confirm != NULL : frame->flags & FRAME_MANDATORY;
    ipc_tell(frame->amqp->ipc, &(IpcEvent){ .event = returned ? "amqp.return" : "amqp.drop",
                                            .node = channel->broker->host, .object = frame->account->object,
                                            .message = frame->content->message->id,
                                            .reason = ipc_drop_names[IPC_DROP_UNROUTABLE] });
    frame->account->entered++;
    if (returned) frame->account->returned++;
    else frame->account->dropped[IPC_DROP_UNROUTABLE]++;
    if (channel->session && confirm) confirm->refused = true;
    else if (returned) return_to_publisher(channel, frame);
}

/* Puts a publication into all matching queues.  Takes ownership of the frame. */
static void publish(BrokerChannel *channel, AmqpFrame *frame)
{
    Broker *broker = channel->broker;
    AmqpContent *content = frame->content;
    Confirm *confirm = channel->confirms ? broker_confirm_new(channel) : NULL;
    AmqpTarget to = { .exchange = content->exchange, .key = content->key };
    g_autoptr(GPtrArray) queues = amqp_router_route(broker->router, &to, content->message);
    for (guint i = 0; i < queues->len; i++)
        if (!broker_queue_put(queues->pdata[i], content, confirm) && confirm) confirm->refused = true;
    ipc_tell(broker->ipc, &(IpcEvent){ .event = "amqp.route", .node = broker->host, .object = frame->account->object,
                                       .message = content->message->id, .number = queues->len });
    if (!queues->len) unroutable(channel, frame, confirm);
    if (confirm) broker_confirm_part(confirm);
    amqp_frame_settled(frame);
    amqp_frame_free(frame);
}

void broker_channel_publish(BrokerChannel *channel, AmqpFrame *frame)
{
    if (channel->session) {
        publish(channel, frame);
        channel->credit--;
        broker_session_grant(channel);
    } else if (!amqp_router_has(channel->broker->router, frame->content->exchange)) {
        amqp_frame_drop(frame, IPC_DROP_PROTOCOL);
        broker_channel_error(channel, AMQP_NOT_FOUND);
    } else if (channel->transacted) {
        g_queue_push_tail(&channel->pending, frame);
    } else {
        publish(channel, frame);
    }
}

/* Executes the publications and acknowledgements of the transaction in order of arrival. */
void broker_channel_commit(BrokerChannel *channel)
{
    GQueue pending = channel->pending;
    g_queue_init(&channel->pending);
    channel->transacted = false;
    for (AmqpFrame *frame; (frame = g_queue_pop_head(&pending));) {
        if (channel->closing) amqp_frame_drop(frame, IPC_DROP_PROTOCOL);
        else if (frame->method == FRAME_PUBLISH) publish(channel, frame);
        else broker_channel_receive(channel, frame);
    }
    channel->transacted = true;
}
