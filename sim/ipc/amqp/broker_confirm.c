/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The broker writes messages to its disk and confirms publications. */
#include "ipc/amqp/broker_private.h"

/* ---- confirms ---- */

Confirm *broker_confirm_new(BrokerChannel *channel)
{
    Confirm *confirm = g_slice_new(Confirm);
    *confirm = (Confirm){ .channel = channel, .number = ++channel->published, .waits = 1 };
    TAILQ_INSERT_TAIL(&channel->open, confirm, open);
    return confirm;
}

void broker_confirm_part(Confirm *confirm)
{
    BrokerChannel *channel = confirm->channel;
    if (--confirm->waits) return;
    if (!channel) {
        g_slice_free(Confirm, confirm);
        return;
    }
    STAILQ_INSERT_TAIL(&channel->broker->done, confirm, done);
    if (channel->session) broker_confirm_flush(channel->broker);
}

void broker_confirm_channel_closed(BrokerChannel *channel)
{
    broker_confirm_flush(channel->broker);      /* removes the confirms of this channel from broker->done */
    Confirm *confirm;
    /* The remaining confirms wait for disk writes.  broker_confirm_part() frees each of them after its last write. */
    TAILQ_FOREACH(confirm, &channel->open, open) confirm->channel = NULL;
    TAILQ_INIT(&channel->open);
}

/* Sends the confirms that are ready.  One frame with FRAME_MULTIPLE can confirm several consecutive publications, but
 * only if no older publication is still unconfirmed. */
void broker_confirm_flush(Broker *broker)
{
    Confirm *confirm;
    while ((confirm = STAILQ_FIRST(&broker->done))) {
        BrokerChannel *channel = confirm->channel;
        bool oldest = confirm == TAILQ_FIRST(&channel->open), refused = confirm->refused;
        AmqpFrame frame = { .method = channel->session ? FRAME_LINK_DISPOSITION : refused ? FRAME_NACK : FRAME_ACK };
        do {
            frame.tag = confirm->number;
            frame.count++;
            STAILQ_REMOVE_HEAD(&broker->done, done);
            TAILQ_REMOVE(&channel->open, confirm, open);
            g_slice_free(Confirm, confirm);
            confirm = STAILQ_FIRST(&broker->done);
        } while (oldest && confirm && confirm == TAILQ_FIRST(&channel->open) && confirm->refused == refused);
        frame.flags = (frame.count > 1 ? FRAME_MULTIPLE : 0) | (refused ? FRAME_REFUSE : 0);
        ipc_tell(broker->ipc, &(IpcEvent){ .event = "amqp.confirm", .node = broker->host, .object = broker->name,
                                           .number = frame.tag, .reason = refused ? "nack" : "ack" });
        broker_channel_send(channel, frame);
    }
}

/* ---- stable storage ---- */

static void written(Queued *entry)
{
    entry->stored = true;
    entry->write = NULL;
    g_clear_pointer(&entry->confirm, broker_confirm_part);
}

static void writes_due(void *subject)
{
    Broker *broker = subject;
    SimTime now = broker_now(broker);
    broker->write_timer = 0;
    Write *write;
    while ((write = STAILQ_FIRST(&broker->writes)) && write->due <= now) {
        STAILQ_REMOVE_HEAD(&broker->writes, next);
        if (write->entry) written(write->entry);
        g_slice_free(Write, write);
    }
    if (write) broker->write_timer = ipc_after(broker->ipc, broker->host, write->due - now, writes_due, broker);
    broker_settle(broker);
}

void broker_store_write(Broker *broker, Queued *entry)
{
    if (!broker->set.store_latency) {
        written(entry);
        return;
    }
    Write *write = g_slice_new(Write);
    *write = (Write){ .entry = entry, .due = broker_now(broker) + broker->set.store_latency };
    entry->write = write;
    STAILQ_INSERT_TAIL(&broker->writes, write, next);
    if (!broker->write_timer)
        broker->write_timer = ipc_after(broker->ipc, broker->host, broker->set.store_latency, writes_due, broker);
}

void broker_store_end(Broker *broker, bool done)
{
    for (Write *write; (write = STAILQ_FIRST(&broker->writes));) {
        STAILQ_REMOVE_HEAD(&broker->writes, next);
        if (write->entry && done) written(write->entry);
        else if (write->entry) write->entry->write = NULL;
        g_slice_free(Write, write);
    }
    ipc_cancel(broker->ipc, &broker->write_timer);
}
