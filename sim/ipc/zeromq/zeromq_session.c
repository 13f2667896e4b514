/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Endpoints of the form tcp://…: each pipe uses a connection that starts with the ZMTP 3.0 handshake.
 *
 * Each side first sends a greeting of 64 bytes.  When it has received the greeting of the peer, it sends READY.  When
 * it has received READY from the peer, it sends messages. */
#include "ipc/zeromq/zeromq_private.h"

#define HANDSHAKE_LIMIT (30 * SIM_S)    /* maximum silence in the handshake; libzmq's ZMQ_HANDSHAKE_IVL */

static void lost(void *subject);

/* Sends the waiting ping or pong, unless the previous message is not wholly in the send buffer yet. */
static void send_heartbeat(Pipe *pipe)
{
    if (pipe->heartbeat == ZMTP_MESSAGE || connection_room(pipe->connection) == 0) return;

    const ZeromqSocket *socket = pipe->socket;
    SimTime timeout = socket->options.heartbeat_timeout;
    zmtp_command(pipe, pipe->heartbeat);
    if (pipe->heartbeat == ZMTP_PING && timeout > 0 && !pipe->silence)
        pipe->silence = ipc_after(socket->all->ipc, socket->host, timeout, lost, pipe);
    pipe->heartbeat = ZMTP_MESSAGE;
}

/* Sends queued messages while the connection accepts them. */
static void session_pump(Pipe *pipe)
{
    Parcel parcel;
    bool credit = false, room = false;
    if (!pipe->handshake_done) return;
    send_heartbeat(pipe);
    while (pipe->out.parcels.length && connection_room(pipe->connection) > 0) {
        (void)parcels_pop(&pipe->out, &parcel, &credit);
        zmtp_send(pipe, parcel);
        room |= credit;
    }
    if (room) pipe_credited(pipe);
    /* The transport continues to send its buffer after the pipe is freed. */
    if (pipe->leaving && !pipe->out.parcels.length) pipe_finish(pipe);
}

static void flush(void *subject)
{
    Pipe *pipe = subject;
    pipe->flush = 0;
    session_pump(pipe);
}

void session_flush(Pipe *pipe)
{
    ZeromqSocket *socket = pipe->socket;
    if (!pipe->flush) pipe->flush = ipc_after(socket->all->ipc, socket->host, 0, flush, pipe);
}

/* ---- connecting, losing the connection, heartbeats ---- */

static void dial_again(void *subject);

void session_close(Pipe *pipe)
{
    Ipc *ipc = pipe->socket->all->ipc;
    ipc_cancel(ipc, &pipe->flush);
    ipc_cancel(ipc, &pipe->retry);
    ipc_cancel(ipc, &pipe->limit);
    ipc_cancel(ipc, &pipe->ping);
    ipc_cancel(ipc, &pipe->silence);
    ipc_cancel(ipc, &pipe->ttl);
    Connection *connection = g_steal_pointer(&pipe->connection);
    if (connection && !pipe->socket->all->stopped) connection_free(connection);
    if (pipe->handshake_done) zeromq_attached(pipe->socket, false);
    pipe->established = pipe->handshake_done = pipe->paused = false;
    pipe->heartbeat = ZMTP_MESSAGE;
}

/* libzmq adds a random number of milliseconds below reconnect_ivl to each delay, however long that has grown. */
static SimTime reconnection_delay(const Pipe *pipe)
{
    ZeromqSocket *socket = pipe->socket;
    uint64_t choices = (uint64_t)MAX(socket->options.reconnect_ivl / SIM_MS, 1);
    return pipe->interval + (SimTime)random_below(&socket->random, choices) * SIM_MS;
}

/* Called when the connection is lost, when the handshake takes too long, or when the peer is silent for too long. */
static void lost(void *subject)
{
    Pipe *pipe = subject;
    ZeromqSocket *socket = pipe->socket;
    const ZeromqOptions *options = &socket->options;
    bool established = pipe->established, reconnects = options->reconnect_ivl > 0;
    session_close(pipe);
    if (!pipe->outgoing) {
        pipe_end(pipe);
        return;
    }

    /* libzmq terminates the pipe, with its unread messages.  After a failed attempt to connect, it keeps the pipe. */
    if (options->immediate || (established && !reconnects)) pipe_empty(pipe, &pipe->in, IPC_DROP_PEER_GONE);
    if (!reconnects) {
        if (established) pipe_end(pipe);
        return;
    }
    if (options->immediate && !pipe->leaving) {
        pipe_close_out(pipe);
        pipe_empty(pipe, &pipe->out, IPC_DROP_PEER_GONE);
    }
    pipe->retry = ipc_after(socket->all->ipc, socket->host, reconnection_delay(pipe), dial_again, pipe);
    if (options->reconnect_ivl_max > options->reconnect_ivl)
        pipe->interval = MIN(pipe->interval * 2, options->reconnect_ivl_max);
}

static void beat(void *subject)
{
    Pipe *pipe = subject;
    Ipc *ipc = pipe->socket->all->ipc;
    NodeId host = pipe->socket->host;
    const ZeromqOptions *options = &pipe->socket->options;
    pipe->ping = ipc_after(ipc, host, options->heartbeat_ivl, beat, pipe);
    pipe->heartbeat = ZMTP_PING;
    send_heartbeat(pipe);
}

/* ---- the handshake ---- */

static void check_handshake(void *subject)
{
    Pipe *pipe = subject;
    SimTime left = connection_time_left(pipe->connection, HANDSHAKE_LIMIT);
    if (left)
        pipe->limit = ipc_after(pipe->socket->all->ipc, pipe->socket->host, left, check_handshake, pipe);
    else
        lost(pipe);
}

static void shake(Pipe *pipe)
{
    ZeromqSocket *socket = pipe->socket;
    pipe->established = true;
    ipc_cancel(socket->all->ipc, &pipe->limit);
    pipe->limit = ipc_after(socket->all->ipc, socket->host, HANDSHAKE_LIMIT, check_handshake, pipe);
    zmtp_command(pipe, ZMTP_GREETING);
}

static void shaken(Pipe *pipe, const ZmtpRecord *ready)
{
    ZeromqSocket *socket = pipe->socket;
    ipc_cancel(socket->all->ipc, &pipe->limit);
    if (pipe_is_refused(pipe, ready->from)) {
        pipe_end(pipe);
        return;
    }
    pipe_meet(pipe, ready->from);
    pipe->peer_returning = ready->returning;
    pipe->handshake_done = true;
    zeromq_attached(socket, true);
    pipe_attach(pipe);
    zeromq_resubscribe(socket, pipe);
    if (socket->options.heartbeat_ivl > 0)
        pipe->ping = ipc_after(socket->all->ipc, socket->host, socket->options.heartbeat_ivl, beat, pipe);
    session_pump(pipe);
}

/* ---- events of the connection ---- */

static void heard(Pipe *pipe, const ZmtpRecord *record)
{
    ZeromqSocket *socket = pipe->socket;
    Ipc *ipc = socket->all->ipc;
    ipc_cancel(ipc, &pipe->silence);
    ipc_cancel(ipc, &pipe->ttl);
    if (record->parcel.kind != ZMTP_PING) return;
    pipe->heartbeat = ZMTP_PONG;
    send_heartbeat(pipe);
    SimTime ttl = record->from->options.heartbeat_ttl;
    if (ttl > 0) pipe->ttl = ipc_after(ipc, socket->host, ttl, lost, pipe);
}

static void parcel_arrived(Pipe *pipe, Parcel parcel, Connection *connection)
{
    if (pipe->socket->type == ZEROMQ_REQ && zeromq_reply_delimiter(parcel.message) < 0) {
        zeromq_drop(pipe->socket, &parcel, IPC_DROP_PROTOCOL);
        pipe_end(pipe);                                 /* does not reconnect to a peer that breaks the protocol */
        return;
    }
    pipe_arrived(pipe, parcel);
    if (pipe->paused || parcels_writable(&pipe->in)) return;
    pipe->paused = true;                                /* the receive buffer will fill up and stop the sender */
    connection_pause(connection, true);
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    Pipe *pipe = user;
    ZmtpRecord record = *(ZmtpRecord *)content;
    g_slice_free(ZmtpRecord, content);
    heard(pipe, &record);
    if (record.parcel.kind == ZMTP_GREETING) {
        zmtp_command(pipe, ZMTP_READY);
    } else if (record.parcel.kind == ZMTP_READY) {
        shaken(pipe, &record);
    } else if (record.parcel.message) {
        parcel_arrived(pipe, record.parcel, connection);
    }
}

static void connected(void *user, Connection *connection)
{
    Pipe *pipe = user;
    pipe->interval = pipe->socket->options.reconnect_ivl;
    shake(pipe);
}

static void ended(void *user, Connection *connection) { lost(user); }
static void drained(void *user, Connection *connection) { session_pump(user); }

static const ConnectionUser calls = {
    .connected = connected, .received = received, .ended = ended, .drained = drained, .label = zmtp_label,
};

static StreamOptions stream_options(const ZeromqSocket *socket)
{
    StreamOptions options = stream_tuned(&socket->options.tuning, socket->options.overlay);
    options.sndbuf = socket->options.sndbuf;
    options.rcvbuf = socket->options.rcvbuf;
    return options;
}

static void dial(Pipe *pipe)
{
    ZeromqSocket *socket = pipe->socket;
    StreamOptions options = stream_options(socket);
    pipe->connection = connection_open(socket->all->ipc, socket->host, pipe->endpoint->address, &options, &calls,
                                       pipe);
}

static void dial_again(void *subject)
{
    Pipe *pipe = subject;
    pipe->socket->counts->retried++;
    dial(pipe);
}

void session_connect(Pipe *pipe)
{
    const ZeromqSocket *socket = pipe->socket;
    if (socket->type != ZEROMQ_ROUTER && !socket->options.immediate) pipe_attach(pipe);
    dial(pipe);
}

static bool incoming(void *user, Connection *connection)
{
    Pipe *pipe = pipe_new(user);
    pipe->connection = connection;
    connection_use(connection, &calls, pipe);
    shake(pipe);
    return true;
}

int session_bind(Endpoint *endpoint)
{
    enum { BACKLOG = 100 };
    ZeromqSocket *socket = endpoint->socket;
    ListenerSettings settings = { .backlog = BACKLOG, .options = stream_options(socket), .incoming = incoming,
                                  .user = endpoint };
    endpoint->listener = listener_open(socket->all->ipc, endpoint->address, &settings);
    return endpoint->listener ? 0 : -IPC_EADDRINUSE;
}
