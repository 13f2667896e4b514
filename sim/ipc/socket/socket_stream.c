/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Stream sockets.  Their connections (stream.h) are always paused, so that data stays in the receive buffer
 * until the application reads it. */
#include "ipc/socket/socket_private.h"

#include <string.h>

enum { PIECE = 65536 };     /* maximum size of a record in bytes */

/* ---- notifications from the connection ---- */

void socket_wake(Socket *socket)
{
    wait_list_wake_all(&socket->readers);
    wait_list_wake_all(&socket->writers);
}

static void connected(void *user, Connection *connection)
{
    Socket *socket = user;
    socket->state = SOCKET_CONNECTED;
    socket_tell(socket, "sock.established");
    socket_wake(socket);
}

/* Handles the failure of a connection.  If a reset arrives after the peer has closed its side, receiving reports no
 * error, but sending fails with EPIPE. */
static void failed(void *user, Connection *connection, int error)
{
    Socket *socket = user;
    bool connecting = socket->state == SOCKET_CONNECTING;
    socket_tell(socket, error == IPC_ETIMEDOUT ? "sock.timeout" : connecting ? "sock.refused" : "sock.rst");
    socket->error = error == IPC_ECONNRESET && connection_ended(connection) ? IPC_EPIPE : error;
    socket->state = connecting ? SOCKET_NEW : SOCKET_DEAD;
    if (connecting) g_clear_pointer(&socket->connection, connection_free);
    socket_wake(socket);
}

static void readable(void *user, Connection *connection)
{
    Socket *socket = user;
    if (connection_ended(connection) && !socket->fin_reported) {
        socket->fin_reported = true;
        socket_tell(socket, "sock.fin");
        wait_list_wake_all(&socket->writers);
    }
    wait_list_wake_all(&socket->readers);
}

static void drained(void *user, Connection *connection)
{
    Socket *socket = user;
    if (socket->blocked) socket_tell(socket, "sock.writable");
    socket->blocked = false;
    wait_list_wake_all(&socket->writers);
}

static const ConnectionUser calls = { .connected = connected, .failed = failed, .drained = drained, .flushed = drained,
                                      .readable = readable };

static StreamOptions stream_options(const Socket *socket)
{
    const int64_t *o = socket->options;
    return (StreamOptions){
        .sndbuf = (uint64_t)o[SOCKET_SNDBUF], .rcvbuf = (uint64_t)o[SOCKET_RCVBUF],
        .syn_retries = (uint32_t)o[SOCKET_SYN_RETRIES], .rto = o[SOCKET_RTO], .user_timeout = o[SOCKET_USER_TIMEOUT],
        .keepalive_idle = o[SOCKET_KEEPALIVE] ? o[SOCKET_KEEPIDLE] : 0, .keepalive_interval = o[SOCKET_KEEPINTVL],
        .keepalive_probes = (uint32_t)o[SOCKET_KEEPCNT], .port = socket->bound ? socket->here.port : 0,
        .overlay = o[SOCKET_OVERLAY] != 0, .congestion = (CongestionControl)o[SOCKET_CONGESTION], .is_raw = true,
        .on_idle = (StreamIdle)o[SOCKET_ON_IDLE],
    };
}

/* ---- connecting ---- */

static void reset_to_new(Socket *socket)
{
    g_clear_pointer(&socket->listener, listener_close);
    g_clear_pointer(&socket->connection, connection_free);
    socket->unreported = socket->fin_reported = socket->shut_read = socket->shut_write = false;
    socket->state = SOCKET_NEW;
    socket_wake(socket);
}

static void waiting(void *user)
{
    Socket *socket = user;
    wait_list_wake_all(&socket->readers);
}

int socket_listen(Process *self, int fd, int backlog)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (socket->type != SOCKET_STREAM) return -IPC_ENOTSUP;
    if (socket->state == SOCKET_LISTENING) {
        listener_resize(socket->listener, (uint32_t)MAX(backlog, 0) + 1);
        return 0;
    }
    if (socket->state != SOCKET_NEW) return -IPC_EINVAL;
    socket_bind_port(socket, 0);
    ListenerSettings settings = { .backlog = (uint32_t)MAX(backlog, 0) + 1, .options = stream_options(socket),
                                  .overflow_resets = socket->options[SOCKET_OVERFLOW_RESETS] != 0,
                                  .waiting = waiting, .user = socket };
    socket->listener = listener_open(socket->all->ipc, socket->here, &settings);
    if (!socket->listener) return -IPC_EADDRINUSE;
    socket->state = SOCKET_LISTENING;
    socket_called(socket, "listen");
    return 0;
}

int socket_accept(Process *self, int fd, Address *peer)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (socket->type != SOCKET_STREAM) return -IPC_ENOTSUP;
    if (socket->state != SOCKET_LISTENING) return -IPC_EINVAL;
    SimTime until = socket_until(socket, SOCKET_RCVTIMEO);
    if (!listener_backlog(socket->listener))
        socket_tell(socket, "sock.accepting");
    while (!listener_backlog(socket->listener)) {
        /* While this process waits, the listener accepts one connection more than the backlog. */
        listener_allow(socket->listener, 1);
        int error = socket_wait(socket, &socket->readers, 0, until);
        listener_allow(socket->listener, 0);
        if (error < 0) return error;
    }
    Socket *made = socket_new(self, SOCKET_STREAM);
    if (!made) return -IPC_EMFILE;
    made->connection = listener_take(socket->listener);
    made->state = SOCKET_CONNECTED;
    made->here = connection_here(made->connection);
    made->peer = connection_peer(made->connection);
    memcpy(made->options, socket->options, sizeof made->options);
    made->options[SOCKET_NONBLOCK] = 0;
    connection_pause(made->connection, true);
    connection_use(made->connection, &calls, made);
    if (peer) *peer = made->peer;
    socket_tell(made, "sock.accept");
    socket_called(made, "accept");
    return made->fd;
}

/* Returns the final result of a connect() that has returned EINPROGRESS.  After a failure, the socket can connect
 * again. */
static int report_connect(Socket *socket)
{
    int error = socket_error_once(socket);
    socket->unreported = false;
    if (socket->state == SOCKET_CONNECTED) return error;
    reset_to_new(socket);
    return error < 0 ? error : -IPC_ECONNABORTED;
}

int socket_stream_connect(Socket *socket, Address to)
{
    if (socket->state == SOCKET_CONNECTING) return -IPC_EALREADY;
    if (socket->is_dead) return -IPC_EINVAL;
    if (socket->unreported) return report_connect(socket);
    if (socket->state != SOCKET_NEW) return -IPC_EISCONN;
    socket->error = IPC_OK;
    socket->peer = to;
    socket->state = SOCKET_CONNECTING;
    StreamOptions options = stream_options(socket);
    socket_tell(socket, "sock.syn");
    socket->connection = connection_open(socket->all->ipc, socket->here.host, to, &options, &calls, socket);
    socket->here = connection_here(socket->connection);
    connection_pause(socket->connection, true);
    SimTime until = socket_until(socket, SOCKET_SNDTIMEO);
    while (socket->state == SOCKET_CONNECTING) {
        int error = socket_wait(socket, &socket->writers, 0, until);
        socket->unreported = error == -IPC_EAGAIN;
        if (error < 0) return socket->unreported ? -IPC_EINPROGRESS : error;
    }
    return socket_error_once(socket);
}

/* ---- data ---- */

void socket_piece_free(void *content)
{
    SocketPiece *piece = content;
    SocketLibrary *all = piece->all;
    bool crash = !ipc_is_up(all->ipc, piece->from) || !ipc_is_up(all->ipc, piece->to);
    all->bytes->dropped[crash ? IPC_DROP_CRASH : IPC_DROP_PEER_GONE] += piece->size - piece->read;
    g_free(piece);
}

static size_t send_piece(Socket *socket, const char *data, size_t left)
{
    uint64_t space = connection_room(socket->connection), window = MAX(connection_window(socket->connection), 1);
    size_t size = MIN(left, MIN(MIN(space, window), PIECE));
    if (size == 0) return 0;
    SocketPiece *piece = g_malloc(sizeof(SocketPiece) + (data ? size : 0));
    *piece = (SocketPiece){ .all = socket->all, .from = socket->here.host, .to = socket->peer.host,
                            .size = (uint32_t)size, .filled = data };
    if (socket->receipt && size == left) piece->receipt = *socket->receipt;
    if (data) memcpy(piece->data, data, size);
    if (!socket->all->bytes) socket->all->bytes = ipc_account(socket->all->ipc, "socket", "stream");
    socket->all->bytes->published += size;
    socket->all->bytes->entered += size;
    if (socket->sent) *socket->sent += size;
    connection_send(socket->connection, piece, socket_piece_free, (uint32_t)size);
    return size;
}

/* Returns a negative error code if the socket has an error or is not open for sending, otherwise 0. */
static int send_error(Socket *socket)
{
    int error = socket_error_once(socket);
    if (error < 0) return error;
    bool unconnected = socket->state == SOCKET_NEW || socket->state == SOCKET_LISTENING;
    if (unconnected) return socket->unreported ? -IPC_EPIPE : -IPC_ENOTCONN;
    return socket->shut_write || socket->state == SOCKET_DEAD ? -IPC_EPIPE : 0;
}

int64_t socket_stream_send(Socket *socket, const char *data, size_t size, int flags)
{
    size_t done = 0;
    SimTime until = socket_until(socket, SOCKET_SNDTIMEO);
    for (;;) {
        if (done && socket->error) return (int64_t)done;        /* the next call reports the error */
        int error = send_error(socket);
        if (error < 0) return done ? (int64_t)done : error;
        while (socket->state == SOCKET_CONNECTED && done < size) {
            size_t more = send_piece(socket, data ? data + done : NULL, size - done);
            if (!more) break;
            done += more;
        }
        if (done == size && socket->state == SOCKET_CONNECTED) return (int64_t)done;
        if (!socket->blocked) socket_tell(socket, "sock.blocked");
        socket->blocked = true;
        error = socket_wait(socket, &socket->writers, flags, until);
        if (error < 0) return done ? (int64_t)done : error;
    }
}

static size_t read_some(Socket *socket, char *data, size_t size)
{
    size_t done = 0;
    SocketPiece *piece;
    while (done < size && (piece = connection_peek(socket->connection))) {
        uint32_t take = (uint32_t)MIN(piece->size - piece->read, size - done);
        if (data && piece->filled) memcpy(data + done, piece->data + piece->read, take);
        else if (data) memset(data + done, 0, take);
        piece->read += take;
        done += take;
        if (piece->read == piece->size) socket_tell_read(socket, &piece->receipt);
        connection_read(socket->connection, take);
    }
    if (done) socket->all->bytes->delivered += done;
    return done;
}

int64_t socket_stream_receive(Socket *socket, char *data, size_t size, int flags)
{
    SimTime until = socket_until(socket, SOCKET_RCVTIMEO);
    for (;;) {
        if (socket->connection && socket->state != SOCKET_CONNECTING) {
            size_t done = read_some(socket, data, size);
            if (done || size == 0 || connection_ended(socket->connection)) return (int64_t)done;
        }
        int error = socket_error_once(socket);
        if (error < 0) return error;
        bool unconnected = socket->state == SOCKET_NEW || socket->state == SOCKET_LISTENING;
        if (unconnected) return socket->unreported ? 0 : -IPC_ENOTCONN;
        if (socket->state == SOCKET_DEAD || socket->shut_read) return 0;
        error = socket_wait(socket, &socket->readers, flags, until);
        if (error < 0) return error;
    }
}

/* ---- readiness ---- */

int socket_stream_events(const Socket *socket)
{
    /* Without a connection, a send fails at once.  It does not block, so the socket counts as writable. */
    if (socket->state == SOCKET_NEW) return (socket->unreported ? SOCKET_IN : 0) | SOCKET_OUT | SOCKET_HUP;
    if (socket->state == SOCKET_DEAD) return SOCKET_IN | SOCKET_OUT | SOCKET_HUP;
    if (socket->state == SOCKET_LISTENING) return listener_backlog(socket->listener) ? SOCKET_IN : 0;
    if (socket->state == SOCKET_CONNECTING) return 0;
    bool ended = connection_ended(socket->connection);
    bool in = socket->shut_read || ended || connection_unread(socket->connection) > 0;
    bool out = socket->shut_write || connection_room(socket->connection) > 0;
    return (in ? SOCKET_IN : 0) | (out ? SOCKET_OUT : 0) | (ended && socket->shut_write ? SOCKET_HUP : 0);
}

/* ---- closing ---- */

/* Returns true if the peer has not closed its side yet.  The side that closes first enters TIME-WAIT. */
static bool closes_first(const Socket *socket)
{
    return socket->state == SOCKET_CONNECTED && !connection_ended(socket->connection);
}

int socket_shutdown(Process *self, int fd, SocketSide side)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (socket->state == SOCKET_LISTENING && !(side & SOCKET_READ_SIDE)) return 0;
    if (socket->state == SOCKET_LISTENING || socket->state == SOCKET_CONNECTING) {
        if (socket->state == SOCKET_CONNECTING) socket->error = IPC_ECONNRESET;
        reset_to_new(socket);                           /* stop listening or connecting, as Linux does */
        return 0;
    }
    if (socket->state != SOCKET_CONNECTED) {
        socket->is_dead = socket->unreported;
        return -IPC_ENOTCONN;
    }
    if (socket->type == SOCKET_STREAM && socket->shut_write && connection_ended(socket->connection))
        return -IPC_ENOTCONN;
    socket->unreported = false;
    if (side & SOCKET_READ_SIDE) socket->shut_read = true;
    if (side & SOCKET_WRITE_SIDE && !socket->shut_write) {
        socket->shut_write = true;
        if (socket->type == SOCKET_STREAM) {
            socket->closed_first = closes_first(socket);
            connection_shutdown(socket->connection);
        }
    }
    socket_wake(socket);
    return 0;
}

static void enter_time_wait(Socket *socket)
{
    SocketLibrary *all = socket->all;
    SimTime until = ipc_now(all->ipc) + socket->options[SOCKET_TIME_WAIT];
    bool first = socket->shut_write ? socket->closed_first : closes_first(socket);
    if (!first || !socket->options[SOCKET_TIME_WAIT] || connection_unread(socket->connection)) return;
    TimeWait wait = { socket->here, until, socket->options[SOCKET_REUSEADDR] != 0 };
    g_array_append_val(all->time_waits, wait);
}

void socket_stream_close(Socket *socket)
{
    bool resets = socket->options[SOCKET_LINGER] == 0;
    if (socket->listener) listener_close(socket->listener);
    if (!socket->connection) return;
    if (ipc_is_up(socket->all->ipc, socket->here.host) && !resets) enter_time_wait(socket);
    if (resets) connection_abort(socket->connection);
    else connection_free(socket->connection);
}
