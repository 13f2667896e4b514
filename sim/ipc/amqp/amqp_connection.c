/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Opens and closes the connections of clients to brokers, and detects lost connections by heartbeats. */
#include "core/each.h"
#include "ipc/amqp/amqp_private.h"

const AmqpSettings amqp_defaults = { .heartbeat = 60 * SIM_S, .timeout = -1 };

bool amqp_connection_may_wait(const AmqpConnection *connection)
{
    return process_running(connection->amqp->ipc) == connection->process;
}

static AmqpChannel *control_of(const AmqpConnection *connection) { return connection->channels->pdata[0]; }

/* Closes the connection after an error and wakes all waiting processes. */
static void lose(AmqpConnection *connection, int error, int code)
{
    connection->open = false;
    connection->error = error;
    connection->code = code;
    amqp_heartbeat_stop(&connection->heartbeat);
    g_clear_pointer(&connection->stream, connection_free);
    for (guint i = 0; i < connection->channels->len; i++)
        if (connection->channels->pdata[i]) amqp_channel_lost(connection->channels->pdata[i], 0);
}

/* ---- heartbeats ---- */

static void time_out(void *subject)
{
    AmqpConnection *connection = subject;
    g_clear_pointer(&connection->stream, connection_abort);
    lose(connection, IPC_ETIMEDOUT, 0);
}

static void send_heartbeat(void *connection)
{
    amqp_channel_send(control_of(connection), (AmqpFrame){ .method = FRAME_HEARTBEAT });
}

/* Returns the smaller of the two heartbeat times.  If one of them is 0 (no preference), returns the other one. */
static SimTime negotiated(SimTime here, SimTime there)
{
    if (!here || !there) return MAX(here, there);
    return MIN(here, there);
}

/* ---- events of the transport ---- */

static void received(void *user, Connection *stream, void *content, uint32_t size)
{
    AmqpConnection *connection = user;
    AmqpFrame *frame = content;
    const GPtrArray *channels = connection->channels;
    AmqpChannel *channel = frame->channel < channels->len ? channels->pdata[frame->channel] : NULL;
    if (frame->method == FRAME_CLOSE) {
        amqp_channel_send(control_of(connection), (AmqpFrame){ .method = FRAME_CLOSE_OK });
        lose(connection, IPC_EPROTO, frame->code);
    } else if (channel && frame->method != FRAME_HEARTBEAT) {
        amqp_channel_receive(channel, frame);
        return;
    }
    amqp_frame_free(frame);
}

static void connected(void *user, Connection *stream)
{
    AmqpChannel *control = control_of(user);
    control->open = true;
    wait_list_wake_all(&control->waiting);
}

static void failed(void *user, Connection *stream, int error) { lose(user, error, 0); }
static void ended(void *user, Connection *stream) { lose(user, IPC_ECONNRESET, 0); }

static void drained(void *user, Connection *stream)
{
    AmqpConnection *connection = user;
    FOR_POINTERS (AmqpChannel, channel, connection->channels)
        if (channel) wait_list_wake_all(&channel->waiting);
}

/* ---- opening and closing ---- */

static void forget(AmqpConnection *connection)
{
    LIST_REMOVE(connection, entry);
    amqp_heartbeat_stop(&connection->heartbeat);
    for (guint i = 0; i < connection->channels->len; i++) amqp_channel_end(connection->channels->pdata[i]);
    g_ptr_array_unref(connection->channels);
    g_free(connection);
}

/* Frees the connection when it is closed or its process has ended. */
static void end(Resource *resource, ProcessEnd why)
{
    AmqpConnection *connection = (AmqpConnection *)resource;
    g_clear_pointer(&connection->stream, connection_free);
    forget(connection);
}

void amqp_clients_stop(Amqp *amqp)
{
    while (!LIST_EMPTY(&amqp->connections)) forget(LIST_FIRST(&amqp->connections));
}

static int shake_hands(AmqpConnection *connection)
{
    static const AmqpMethod requests[] = { FRAME_HEADER, FRAME_START_OK, FRAME_OPEN };
    AmqpChannel *control = control_of(connection);
    while (!control->open && connection->stream)
        if (!amqp_channel_wait(control)) return -IPC_ETIMEDOUT;
    if (!control->open) return -connection->error;
    for (size_t i = 0; i < G_N_ELEMENTS(requests); i++) {
        AmqpFrame request = { .method = requests[i], .heartbeat = connection->heartbeat.timeout };
        int error = amqp_channel_ask(control, request);
        if (error) return error;
        if (control->answer->method == FRAME_TUNE)
            connection->heartbeat.timeout = negotiated(connection->set.heartbeat, control->answer->heartbeat);
    }
    return 0;
}

int amqp_connect(Process *self, Address broker, const AmqpSettings *settings, AmqpConnection **out)
{
    static const ConnectionUser calls = { .connected = connected, .failed = failed, .received = received,
                                          .ended = ended, .drained = drained, .label = amqp_frame_label };
    Ipc *ipc = process_ipc(self);
    NodeId host = process_host(self);
    if (process_running(ipc) != self) return -IPC_EDEADLK;
    AmqpConnection *connection = g_new(AmqpConnection, 1);
    *connection = (AmqpConnection){ .resource.end = end, .amqp = amqp_of(ipc), .process = self, .host = host,
                                    .broker = broker, .set = settings ? *settings : amqp_defaults,
                                    .channels = g_ptr_array_new() };
    connection->heartbeat = (AmqpHeartbeat){ .ipc = ipc, .host = host, .owner = connection, .send = send_heartbeat,
                                             .silent = time_out, .polls = !connection->set.idle_timeout };
    (void)amqp_channel_new(connection);
    LIST_INSERT_HEAD(&connection->amqp->connections, connection, entry);
    process_owns(self, &connection->resource);
    StreamOptions options = stream_tuned(NULL, connection->set.overlay);
    connection->stream = connection_open(ipc, host, broker, &options, &calls, connection);
    int error = shake_hands(connection);
    if (!error && !connection->stream) error = -connection->error;
    if (error) {
        amqp_close(connection);
        return error;
    }
    connection->open = true;
    amqp_heartbeat_start(&connection->heartbeat, connection->stream);
    *out = connection;
    return 0;
}

void amqp_close(AmqpConnection *connection)
{
    if (connection->open) (void)amqp_channel_ask(control_of(connection), (AmqpFrame){ .method = FRAME_CLOSE });
    process_disowns(&connection->resource);
    end(&connection->resource, PROCESS_EXITED);
}

void amqp_busy(AmqpConnection *connection, bool busy)
{
    AmqpHeartbeat *heartbeat = &connection->heartbeat;
    bool overdue = heartbeat->timeout > 1 && heartbeat->sent + heartbeat->timeout / 2 <= ipc_now(connection->amqp->ipc);
    if (heartbeat->mute && !busy && overdue && connection->open) send_heartbeat(connection);
    heartbeat->mute = busy;
}

