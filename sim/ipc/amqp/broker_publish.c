/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Routes publications to queues, and returns messages that no queue receives. */
#include "ipc/amqp/broker_private.h"

/* Counts a message that no queue receives.  The publisher is notified if it has set the flag `mandatory`.  With AMQP
 * 1.0, it is notified if it expects confirms. */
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
    else if (returned) broker_channel_send(channel, (AmqpFrame){ .method = FRAME_RETURN, .code = AMQP_NO_ROUTE,
                                                                 .content = amqp_content_hold(frame->content) });
}

void broker_publish(BrokerChannel *channel, AmqpFrame *frame)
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
    if (!channel->session) return;
    channel->credit--;
    broker_session_grant(channel);
}
