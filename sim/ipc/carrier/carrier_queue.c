/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Carries messages through queue managers, one per host.  The sender puts each message on a transmission queue
 * for its destination.  A message channel moves it to the queue of the destination, where a process receives it.
 * The channel between two hosts is defined when the first message is sent. */
#include "ipc/carrier/carrier_private.h"
#include "ipc/queue/mq.h"

#define HEARTBEAT (5 * SIM_S)       /* heartbeat interval; a channel fails after two intervals without an answer */

static void manage(CarrierEnd *end)
{
    g_autofree char *name = g_strdup_printf("carrier-%u", end->host);
    MqManagerSettings settings = mq_manager_defaults;
    settings.client_port = CARRIER_PORT;
    settings.tuning = end->carrier->settings.tuning;
    end->own = mq_manager_new(end->carrier->ipc, end->host, name, &settings);
    (void)mq_define_local(end->own, "in", &(MqQueueSettings){ .max_depth = 0 });
}

/* Delivers all messages in the queue, including those that arrived while the host was down. */
static void take(Process *self, void *argument)
{
    const CarrierEnd *end = argument;
    QueueHandle *handle;
    QueueTaken taken;
    if (queue_open(self, mq_store(end->own), "in", NULL, &handle) < 0) return;
    while (queue_get(handle, &taken, -1, QUEUE_UNIT) >= 0) {
        if (queue_commit(self) == 0) carrier_deliver(end->carrier, taken.message->id);
        ipc_message_drop(taken.message);
    }
}

/* Defines the transmission queue, the channel and the remote queue for messages from one host to another. */
static void define(const CarrierEnd *from, const CarrierEnd *to, const char *remote, const char *channel)
{
    g_autofree char *xmitq = g_strdup_printf("out-%u", to->host), *target = g_strdup_printf("carrier-%u", to->host);
    MqChannelSettings settings = mq_channel_defaults;
    settings.xmitq = xmitq;
    settings.to = mq_address(to->own);
    settings.heartbeat = HEARTBEAT;
    settings.disconnect = 0;
    settings.short_timer = from->carrier->settings.retry;
    settings.short_retries = UINT32_MAX;
    (void)mq_define_local(from->own, xmitq, &(MqQueueSettings){ .max_depth = 0, .transmission = true });
    mq_define_remote(from->own, remote, "in", target, xmitq);
    (void)mq_define_receiver(to->own, channel, &settings);
    (void)mq_define_sender(from->own, channel, &settings);
}

static void *open_remote(CarrierEnd *from, NodeId to)
{
    QueueHandle *handle;
    g_autofree char *remote = g_strdup_printf("to-%u", to), *channel = g_strdup_printf("carrier-%u-%u", from->host, to);
    if (!mq_channel_find(from->own, channel)) define(from, &from->carrier->ends[to], remote, channel);
    return queue_open(from->process, mq_store(from->own), remote, NULL, &handle) >= 0 ? handle : NULL;
}

static void put(void *handle, Transfer *transfer)
{
    IpcMessage *message = carrier_message(transfer);
    message->persistent = transfer->carrier->settings.persistent;
    int error = queue_put(handle, message, 0);
    g_assert(!error);           /* the queue is local and has no limit */
}

const CarrierModel carrier_queue = { .prepare = manage, .body = take, .open = open_remote, .send = put };
