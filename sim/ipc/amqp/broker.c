/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/each.h"
#include "ipc/amqp/broker_private.h"

const BrokerSettings broker_defaults = { .port = AMQP_PORT, .heartbeat = 60 * SIM_S };

SimTime broker_now(const Broker *broker) { return ipc_now(broker->ipc); }

Address broker_address(const Broker *broker) { return (Address){ broker->host, broker->set.port }; }

void broker_tell(const BrokerQueue *queue, const char *event, const AmqpContent *content, const char *reason)
{
    const Broker *broker = queue->broker;
    if (G_LIKELY(!ipc_watched(broker->ipc)) || broker->amqp->finished) return;
    ipc_tell(broker->ipc, &(IpcEvent){ .event = event, .node = broker->host, .object = queue->account->object,
                                       .message = content->message->id, .reason = reason });
}

void broker_count_drop(const BrokerQueue *queue, const AmqpContent *content, IpcDrop reason)
{
    if (reason == IPC_DROP_EXPIRED) queue->account->expired++;
    else queue->account->dropped[reason]++;
    broker_tell(queue, "amqp.drop", content, ipc_drop_names[reason]);
}

void broker_settle(Broker *broker)
{
    broker_dead_flush(broker);
    broker_confirm_flush(broker);
}

/* ---- starting and stopping ---- */

static void listen(Broker *broker)
{
    enum { BACKLOG = 1024 };
    ListenerSettings settings = { .backlog = BACKLOG, .options = stream_tuned(NULL, broker->set.overlay),
                                  .incoming = broker_connection_incoming, .user = broker };
    broker->listener = listener_open(broker->ipc, broker_address(broker), &settings);
    g_assert(broker->listener);                         /* fails if two brokers use the same port */
    broker->up = true;
}

Broker *broker_new(Ipc *ipc, NodeId host, const char *name, const BrokerSettings *settings)
{
    Amqp *amqp = amqp_of(ipc);
    Broker *broker = ipc_new0(ipc, Broker, 1);
    *broker = (Broker){ .amqp = amqp, .ipc = ipc, .host = host, .name = g_intern_string(name), .set = *settings,
                        .router = amqp_router_new(ipc), .queues = ipc_list(ipc, NULL), .connections = ipc_list(ipc, NULL),
                        .all_queues = g_ptr_array_new_with_free_func(broker_queue_free) };
    STAILQ_INIT(&broker->writes);
    STAILQ_INIT(&broker->done);
    g_ptr_array_add(amqp->brokers, broker);
    if (ipc_is_up(ipc, host)) listen(broker);
    return broker;
}

/* Ends all connections, and discards the unfinished disk writes. */
static void halt(Broker *broker)
{
    broker->up = false;
    while (broker->connections->len) broker_connection_free(broker->connections->pdata[0]);
    broker_dead_flush(broker);
    broker_store_end(broker, false);
}

/* Stops the broker and keeps only the contents of stable storage. */
static void down(Broker *broker, bool crashed)
{
    listener_close(broker->listener);
    halt(broker);
    for (guint i = broker->queues->len; i-- > 0;) {
        BrokerQueue *queue = broker->queues->pdata[i];
        ipc_cancel(broker->ipc, &queue->ttl_timer);
        ipc_cancel(broker->ipc, &queue->unused_timer);
        broker_queue_recover(queue, crashed);
        if (!queue->set.durable) broker_queue_delete(queue);
    }
    amqp_router_restart(broker->router);
    ipc_tell(broker->ipc, &(IpcEvent){ .event = crashed ? "amqp.killed" : "amqp.stopped", .node = broker->host,
                                       .object = broker->name });
}

void broker_stop(Broker *broker)
{
    broker->stopped = true;
    if (!broker->up) return;
    broker_store_end(broker, true);
    broker_settle(broker);
    const AmqpFrame notice = { .method = FRAME_CLOSE, .code = AMQP_CONNECTION_FORCED };
    for (guint i = 0; i < broker->connections->len; i++) broker_connection_send(broker->connections->pdata[i], &notice);
    down(broker, false);
}

void broker_kill(Broker *broker)
{
    broker->stopped = true;
    if (broker->up) down(broker, true);
}

void broker_start(Broker *broker)
{
    broker->stopped = false;
    if (broker->up || !ipc_is_up(broker->ipc, broker->host)) return;
    listen(broker);
    for (guint i = 0; i < broker->queues->len; i++) {
        broker_queue_used(broker->queues->pdata[i]);
        broker_queue_apply_limit(broker->queues->pdata[i]);
        broker_queue_trim(broker->queues->pdata[i]);
    }
    ipc_tell(broker->ipc, &(IpcEvent){ .event = "amqp.started", .node = broker->host, .object = broker->name });
    broker_settle(broker);
}

/* Makes the broker forget its transport connections.  After a host crash and at the end of the run, the transport frees
 * them, so the broker must not use them any more. */
static void discard_streams(const Broker *broker)
{
    FOR_POINTERS (BrokerConnection, connection, broker->connections)
        connection->stream = NULL;
}

void broker_host_down(Broker *broker, NodeId host)
{
    if (broker->host != host) return;
    discard_streams(broker);
    if (broker->up) down(broker, true);
}

void broker_host_up(Broker *broker, NodeId host)
{
    if (broker->host == host && !broker->stopped) broker_start(broker);
}

void broker_free(void *data)
{
    Broker *broker = data;
    discard_streams(broker);
    halt(broker);
    g_ptr_array_unref(broker->all_queues);
}

/* ---- administration ---- */

int broker_declare_exchange(Broker *broker, const char *name, const AmqpExchange *settings)
{
    return amqp_router_declare(broker->router, g_intern_string(name), settings);
}

int broker_declare_queue(Broker *broker, const char *name, const AmqpQueueSettings *settings)
{
    return broker_queue_declare(broker, g_intern_string(name), settings, NULL);
}

int broker_bind(Broker *broker, const AmqpBinding *binding) { return amqp_router_bind(broker->router, binding); }

bool broker_queue_state(const Broker *broker, const char *name, AmqpQueueState *state)
{
    const BrokerQueue *queue = broker_queue_find(broker, g_intern_string(name));
    if (queue) *state = (AmqpQueueState){ queue->ready, queue->unacked, queue->consumers->len };
    return queue != NULL;
}

BrokerQueueCounts broker_queue_counts(const Broker *broker, const char *name)
{
    BrokerQueueCounts counts = { 0 };
    FOR_POINTERS (const BrokerQueue, queue, broker->all_queues) {
        if (!g_str_equal(queue->end.name, name)) continue;
        counts.deepest = MAX(counts.deepest, queue->deepest);
        counts.over_limit += queue->over_limit;
    }
    return counts;
}

void broker_count(Broker *broker)
{
    FOR_POINTERS (const BrokerQueue, queue, broker->all_queues) {
        queue->account->queued += queue->ready;
        queue->account->in_flight += queue->unacked;
    }
}
