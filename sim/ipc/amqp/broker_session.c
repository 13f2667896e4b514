/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the broker that only AMQP 1.0 needs.  A sender needs permission (credit) for each message. */
#include "ipc/amqp/broker_private.h"

void broker_session_grant(BrokerChannel *channel)
{
    enum { GRANT = 100 };
    if (channel->credit > GRANT / 2) return;
    broker_channel_send(channel, (AmqpFrame){ .method = FRAME_LINK_FLOW, .count = GRANT - channel->credit });
    channel->credit = GRANT;
}

void broker_session_attach(BrokerChannel *channel, const AmqpFrame *frame)
{
    Broker *broker = channel->broker;
    const char *name = g_intern_string(frame->settings);
    bool sends = frame->flags & FRAME_SENDS;
    BrokerQueue *queue = sends ? NULL : broker_queue_find(broker, name);
    bool found = queue || (sends && amqp_router_has(broker->router, name));
    broker_channel_send(channel, (AmqpFrame){ .method = FRAME_LINK_ATTACHED, .serial = frame->serial,
                                              .code = found ? 0 : AMQP_NOT_FOUND });
    if (queue) {
        broker_consumer_new(channel, queue, frame);
    } else if (found) {
        (void)amqp_account_at(broker->amqp, broker_address(broker), name);  /* adds the exchange to the statistics */
        channel->confirms = !(frame->flags & FRAME_AUTO_ACK);
        broker_session_grant(channel);
    }
}

void broker_session_flow(BrokerChannel *channel, const AmqpFrame *frame)
{
    Consumer *consumer = channel->consumers->pdata[0];
    channel->credit += frame->count;
    if (frame->flags & FRAME_DRAIN) channel->drains = consumer->queue->has_drains = true;
    broker_consumer_refresh(consumer);
    broker_queue_pump(consumer->queue);
}

void broker_session_drain(BrokerQueue *queue)
{
    queue->has_drains = false;
    for (guint i = 0; i < queue->consumers->len; i++) {
        BrokerChannel *channel = ((Consumer *)queue->consumers->pdata[i])->channel;
        if (!channel->drains) continue;
        if (channel->credit && queue->ready) {
            queue->has_drains = true;
            continue;
        }
        channel->credit = 0;
        channel->drains = false;
        broker_channel_send(channel, (AmqpFrame){ .method = FRAME_LINK_FLOW, .flags = FRAME_DRAIN });
    }
}
