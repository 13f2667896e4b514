/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The broker's side of a connection: how it opens, its heartbeats, and what happens when it is lost. */
#include "ipc/amqp/broker_private.h"

void broker_connection_send(BrokerConnection *connection, AmqpFrame *frame)
{
    connection->heartbeat.sent = broker_now(connection->broker);
    amqp_frame_send(frame, connection->stream);
    if (connection->stream && !connection->stalled && !connection_room(connection->stream)) connection->stalled = true;
}

/* ---- receiving frames ---- */

static void reply(BrokerConnection *connection, const AmqpFrame *to, AmqpMethod method)
{
    AmqpFrame *frame = amqp_frame_answer(to, method);
    frame->time = connection->broker->set.heartbeat;
    broker_connection_send(connection, frame);
}

static void open_channel(BrokerConnection *connection, const AmqpFrame *frame)
{
    if (connection->channels->len <= frame->channel) g_ptr_array_set_size(connection->channels, frame->channel + 1);
    if (connection->channels->pdata[frame->channel]) return;
    BrokerChannel *channel = broker_channel_new(connection, frame->channel);
    channel->session = frame->method == FRAME_LINK_OPEN;
    connection->channels->pdata[frame->channel] = channel;
    reply(connection, frame, FRAME_OK);
}

static void close_channel(BrokerConnection *connection, AmqpFrame *frame)
{
    if (frame->channel < connection->channels->len) {
        broker_channel_free(connection->channels->pdata[frame->channel]);
        connection->channels->pdata[frame->channel] = NULL;
    }
    if (frame->method == FRAME_CHANNEL_CLOSE) reply(connection, frame, FRAME_CHANNEL_CLOSE_OK);
}

static void to_channel(BrokerConnection *connection, AmqpFrame *frame)
{
    const GPtrArray *channels = connection->channels;
    BrokerChannel *channel = frame->channel < channels->len ? channels->pdata[frame->channel] : NULL;
    if (channel) broker_channel_receive(channel, frame);
    else amqp_frame_drop(frame, IPC_DROP_PROTOCOL);
}

static void receive(void *user, Connection *stream, void *content, uint32_t size)
{
    BrokerConnection *connection = user;
    AmqpFrame *frame = content;
    Broker *broker = connection->broker;
    connection->heartbeat.received = broker_now(broker);
    switch (frame->method) {
    case FRAME_HEADER: reply(connection, frame, FRAME_START); break;
    case FRAME_START_OK: reply(connection, frame, FRAME_TUNE); break;
    case FRAME_OPEN:
        connection->heartbeat.timeout = frame->time;
        amqp_heartbeat_start(&connection->heartbeat);
        reply(connection, frame, FRAME_OPEN_OK);
        break;
    case FRAME_CLOSE: reply(connection, frame, FRAME_CLOSE_OK); break;
    case FRAME_CLOSE_OK: case FRAME_HEARTBEAT: break;
    case FRAME_CHANNEL_OPEN: case FRAME_LINK_OPEN: open_channel(connection, frame); break;
    case FRAME_CHANNEL_CLOSE: case FRAME_CHANNEL_CLOSE_OK: close_channel(connection, frame); break;
    default:
        to_channel(connection, frame);
        broker_settle(broker);
        return;
    }
    bool over = frame->method == FRAME_CLOSE || frame->method == FRAME_CLOSE_OK;
    amqp_frame_free(frame);
    if (over) broker_connection_free(connection);
    broker_settle(broker);
}

/* ---- opening and closing ---- */

static void lost(void *user, Connection *stream)
{
    BrokerConnection *connection = user;
    Broker *broker = connection->broker;
    broker_connection_free(connection);
    broker_settle(broker);
}

static void time_out(void *subject)
{
    BrokerConnection *connection = subject;
    const Broker *broker = connection->broker;
    ipc_tell(broker->ipc, &(IpcEvent){ .event = "amqp.silent", .node = broker->host, .object = broker->name,
                                       .number = connection_peer(connection->stream).host });
    g_clear_pointer(&connection->stream, connection_abort);
    lost(connection, NULL);
}

static void send_heartbeat(void *subject)
{
    BrokerConnection *connection = subject;
    broker_connection_send(connection, amqp_frame_new(connection->broker->amqp, FRAME_HEARTBEAT, 0));
}

static void drained(void *user, Connection *stream)
{
    BrokerConnection *connection = user;
    connection->stalled = false;
    for (guint i = 0; i < connection->channels->len; i++)
        if (connection->channels->pdata[i]) broker_channel_refresh(connection->channels->pdata[i]);
    broker_settle(connection->broker);
}

bool broker_connection_incoming(void *user, Connection *stream)
{
    static const ConnectionUser calls = { .received = receive, .ended = lost, .drained = drained,
                                          .label = amqp_frame_label };
    Broker *broker = user;
    BrokerConnection *connection = g_new0(BrokerConnection, 1);
    *connection = (BrokerConnection){ .broker = broker, .stream = stream, .channels = g_ptr_array_new(),
                                      .heartbeat = { broker->ipc, broker->host, connection, .send = send_heartbeat,
                                                     .silent = time_out } };
    g_ptr_array_add(broker->connections, connection);
    connection_use(stream, &calls, connection);
    return true;
}

void broker_connection_free(BrokerConnection *connection)
{
    Broker *broker = connection->broker;
    amqp_heartbeat_stop(&connection->heartbeat);
    g_ptr_array_remove(broker->connections, connection);
    connection->stalled = true;                               /* prevents deliveries to its consumers */
    for (guint i = 0; i < connection->channels->len; i++) broker_channel_free(connection->channels->pdata[i]);
    for (guint i = broker->queues->len; i-- > 0;) {
        BrokerQueue *queue = broker->queues->pdata[i];
        if (queue->owner == connection) broker_queue_delete(queue);
    }
    if (connection->stream) connection_free(connection->stream);
    g_ptr_array_unref(connection->channels);
    g_free(connection);
}
