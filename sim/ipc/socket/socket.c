/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sockets: their descriptors, ports and options, and how they are closed. */
#include "core/each.h"
#include "ipc/socket/socket_private.h"

#include <string.h>

enum { FIRST_DESCRIPTOR = 3, FIRST_PORT = 49152 };

static const int64_t defaults[SOCKET_OPTIONS] = {
    [SOCKET_SNDBUF] = 212992, [SOCKET_RCVBUF] = 212992, [SOCKET_LINGER] = -1,
    [SOCKET_KEEPIDLE] = 7200 * SIM_S, [SOCKET_KEEPINTVL] = 75 * SIM_S, [SOCKET_KEEPCNT] = 9,
    [SOCKET_SYN_RETRIES] = 6, [SOCKET_RTO] = SIM_S,
};

/* ---- descriptors ---- */

static void unbind(Socket *socket)
{
    Socket **at = &socket->all->bound[socket->type][socket->here.host];
    while (*at != socket) at = &(*at)->next_bound;
    *at = socket->next_bound;
}

static void close_socket(Descriptors *table, Socket *socket, bool crash)
{
    if (socket->type == SOCKET_STREAM) socket_stream_close(socket);
    else socket_datagram_empty(socket, crash);
    if (socket->bound) unbind(socket);
    socket_wake(socket);
    table->sockets->pdata[socket->fd - FIRST_DESCRIPTOR] = NULL;
    g_free(socket);
}

static void table_end(Resource *resource, ProcessEnd why)
{
    Descriptors *table = (Descriptors *)resource;
    FOR_POINTERS (Socket, socket, table->sockets)
        if (socket) close_socket(table, socket, why != PROCESS_EXITED);
    if (table->all->latest == table) table->all->latest = NULL;
    g_hash_table_remove(table->all->tables, table->process);
}

static void table_free(gpointer data)
{
    Descriptors *table = data;
    for (guint i = 0; i < table->sockets->len; i++) {           /* some sockets are still open at the end of the run */
        if (table->sockets->pdata[i]) socket_datagram_empty(table->sockets->pdata[i], true);
        g_free(table->sockets->pdata[i]);
    }
    g_ptr_array_unref(table->sockets);
    g_free(table);
}

static Descriptors *table_of(Process *self)
{
    SocketLibrary *all = ipc_library(process_ipc(self), &socket_library);
    if (all->latest && all->latest->process == self) return all->latest;
    Descriptors *table = g_hash_table_lookup(all->tables, self);
    if (!table) {
        table = g_new0(Descriptors, 1);
        *table = (Descriptors){ .resource = { .end = table_end }, .all = all, .process = self,
                                 .sockets = g_ptr_array_new() };
        g_hash_table_insert(all->tables, self, table);
        process_owns(self, &table->resource);
    }
    all->latest = table;
    return table;
}

Socket *socket_find(Process *self, int fd)
{
    Descriptors *table = table_of(self);
    if (fd < FIRST_DESCRIPTOR || (guint)(fd - FIRST_DESCRIPTOR) >= table->sockets->len) return NULL;
    return table->sockets->pdata[fd - FIRST_DESCRIPTOR];
}

/* Returns the smallest free descriptor, or -IPC_EMFILE. */
static int next_descriptor(Descriptors *table)
{
    guint index = 0;
    while (index < table->sockets->len && table->sockets->pdata[index]) index++;
    if (index + FIRST_DESCRIPTOR >= SOCKET_DESCRIPTORS) return -IPC_EMFILE;
    if (index == table->sockets->len) g_ptr_array_add(table->sockets, NULL);
    return (int)index + FIRST_DESCRIPTOR;
}

Socket *socket_new(Process *self, SocketType type)
{
    Descriptors *table = table_of(self);
    int fd = next_descriptor(table);
    if (fd < 0) return NULL;
    Socket *socket = g_new0(Socket, 1);
    *socket = (Socket){ .all = table->all, .process = self, .type = type, .fd = fd, .here = { process_host(self), 0 } };
    memcpy(socket->options, defaults, sizeof defaults);
    table->sockets->pdata[fd - FIRST_DESCRIPTOR] = socket;
    return socket;
}

int socket_pass(Process *self, int fd, Process *to)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (process_host(to) != process_host(self) || !process_is_up(to)) return -IPC_EINVAL;
    Descriptors *into = table_of(to);
    int there = next_descriptor(into);
    if (there < 0) return there;
    table_of(self)->sockets->pdata[fd - FIRST_DESCRIPTOR] = NULL;
    into->sockets->pdata[there - FIRST_DESCRIPTOR] = socket;
    socket->process = to;
    socket->fd = there;
    return there;
}

int socket_open(Process *self, SocketType type)
{
    Socket *socket = socket_new(self, type);
    if (!socket) return -IPC_EMFILE;
    socket_called(socket, "socket");
    return socket->fd;
}

int socket_close(Process *self, int fd)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    socket_called(socket, "close");
    Connection *connection = socket->connection;
    SimTime linger = socket->options[SOCKET_LINGER];
    if (linger > 0 && connection && socket->state == SOCKET_CONNECTED && !connection_unread(connection)) {
        connection_shutdown(connection);
        SimTime until = process_now(self) + linger;
        while (socket->state == SOCKET_CONNECTED && connection_unsent(connection) > 0)
            if (socket_wait(socket, &socket->writers, 0, until) < 0) break;
    }
    close_socket(table_of(self), socket, false);
    return 0;
}

/* ---- ports ---- */

static bool in_time_wait(SocketLibrary *all, const Socket *socket, uint32_t port)
{
    for (guint i = 0; i < all->time_waits->len;) {
        const TimeWait *wait = &g_array_index(all->time_waits, TimeWait, i);
        if (wait->until <= ipc_now(all->ipc)) {
            g_array_remove_index_fast(all->time_waits, i);
            continue;
        }
        bool both = wait->reuse && socket->options[SOCKET_REUSEADDR];
        if (wait->at.host == socket->here.host && wait->at.port == port && !both) return true;
        i++;
    }
    return false;
}

/* Returns true if the socket cannot use the port.  Sockets with REUSEADDR can share a port until one of them
 * listens. */
static bool taken(const Socket *socket, uint32_t port)
{
    if (socket->type == SOCKET_STREAM && in_time_wait(socket->all, socket, port)) return true;
    for (const Socket *other = socket->all->bound[socket->type][socket->here.host]; other; other = other->next_bound) {
        if (other->here.port != port) continue;
        bool both = socket->options[SOCKET_REUSEADDR] && other->options[SOCKET_REUSEADDR];
        if (!both || other->state == SOCKET_LISTENING) return true;
    }
    return false;
}

void socket_bind_port(Socket *socket, uint32_t port)
{
    if (socket->bound) return;
    uint32_t *next = &socket->all->ports[socket->here.host];
    while (!port)
        if (!taken(socket, ++*next + FIRST_PORT)) port = *next + FIRST_PORT;
    Socket **list = &socket->all->bound[socket->type][socket->here.host];
    socket->here.port = port;
    socket->bound = true;
    socket->next_bound = *list;
    *list = socket;
}

int socket_bind(Process *self, int fd, Address at)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (socket->bound || socket->state != SOCKET_NEW || at.host != socket->here.host) return -IPC_EINVAL;
    if (at.port && taken(socket, at.port)) return -IPC_EADDRINUSE;
    socket_bind_port(socket, at.port);
    socket_called(socket, "bind");
    return 0;
}

/* ---- options ---- */

int socket_set(Process *self, int fd, SocketOption option, int64_t value)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (option >= SOCKET_ERROR || value < (option == SOCKET_LINGER ? -1 : 0)) return -IPC_EINVAL;
    if ((option == SOCKET_SNDBUF || option == SOCKET_RCVBUF) && value == 0) return -IPC_EINVAL;
    socket->options[option] = value;
    return 0;
}

void socket_count_sent(Process *self, int fd, uint64_t *total) { socket_find(self, fd)->sent = total; }

void socket_watch_reads(Process *self, int fd, const SocketReceipt *receipt) { socket_find(self, fd)->receipt = receipt; }

int64_t socket_option(Process *self, int fd, SocketOption option)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (option >= SOCKET_OPTIONS) return -IPC_EINVAL;
    if (option == SOCKET_ERROR) return -socket_error_once(socket);
    return socket->options[option];
}

int socket_error_once(Socket *socket)
{
    int error = socket->error;
    socket->error = IPC_OK;
    return -error;
}

/* ---- waiting ---- */

SimTime socket_until(const Socket *socket, SocketOption time_out)
{
    return socket->options[time_out] ? ipc_now(socket->all->ipc) + socket->options[time_out] : -1;
}

int socket_wait(Socket *socket, WaitList *list, int flags, SimTime until)
{
    if ((flags & SOCKET_DONTWAIT) || socket->options[SOCKET_NONBLOCK]) return -IPC_EAGAIN;
    if (process_running(socket->all->ipc) != socket->process) return -IPC_EDEADLK;
    return process_wait(socket->process, list, until) ? 0 : -IPC_EAGAIN;
}

static void tell(const Socket *socket, const char *event, uint64_t number, const char *reason)
{
    SocketLibrary *all = socket->all;
    if (!ipc_watched(all->ipc)) return;
    Address at = socket->state == SOCKET_LISTENING || !socket->peer.port ? socket->here : socket->peer;
    char name[32];
    g_snprintf(name, sizeof name, "n%u:%u", at.host, at.port);
    ipc_tell(all->ipc, &(IpcEvent){ .event = event, .node = socket->here.host,
                                    .process = process_name(socket->process), .object = g_intern_string(name),
                                    .message = (uint64_t)socket->fd, .number = number, .reason = reason });
}

void socket_tell(const Socket *socket, const char *event) { tell(socket, event, 0, NULL); }

void socket_called(Socket *socket, const char *call)
{
    /* Charts show at most 8 calls per socket, and its end.  One more call is recorded, to show that there are more. */
    enum { MOST = 9 };
    if (socket->calls < MOST || g_str_equal(call, "close")) tell(socket, "sock.call", ++socket->calls, call);
}

/* ---- sending and receiving ---- */

int64_t socket_send(Process *self, int fd, const void *data, size_t size, int flags)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    socket_called(socket, "send");
    if (socket->type == SOCKET_STREAM) return socket_stream_send(socket, data, size, flags);
    if (socket->state != SOCKET_CONNECTED) return -IPC_EDESTADDRREQ;
    return socket_datagram_send(socket, data, size, socket->peer);
}

int64_t socket_send_to(Process *self, int fd, const void *data, size_t size, int flags, Address to)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (socket->type == SOCKET_STREAM) return socket->state == SOCKET_CONNECTED ? -IPC_EISCONN : -IPC_ENOTCONN;
    return socket_datagram_send(socket, data, size, to);
}

int64_t socket_receive_from(Process *self, int fd, void *data, size_t size, int flags, Address *from)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (socket->type == SOCKET_DATAGRAM) return socket_datagram_receive(socket, data, size, flags, from);
    if (from) *from = socket->peer;
    int64_t done = socket_stream_receive(socket, data, size, flags);
    if (done > 0) socket_called(socket, "receive");
    return done;
}

int64_t socket_receive(Process *self, int fd, void *data, size_t size, int flags)
{
    return socket_receive_from(self, fd, data, size, flags, NULL);
}

int socket_connect(Process *self, int fd, Address to)
{
    Socket *socket = socket_find(self, fd);
    if (!socket) return -IPC_EBADF;
    if (to.host >= ipc_hosts(socket->all->ipc)) return -IPC_ENETUNREACH;
    socket_called(socket, "connect");
    if (socket->type == SOCKET_STREAM) return socket_stream_connect(socket, to);
    socket->peer = to;
    socket->state = SOCKET_CONNECTED;
    socket_bind_port(socket, 0);
    return 0;
}

/* ---- the library ---- */

static void start(Ipc *ipc, void *state)
{
    SocketLibrary *all = state;
    all->ipc = ipc;
    all->tables = g_hash_table_new_full(NULL, NULL, NULL, table_free);
    for (int i = 0; i < 2; i++) all->bound[i] = ipc_new0(ipc, Socket *, ipc_hosts(ipc));
    all->ports = ipc_new0(ipc, uint32_t, ipc_hosts(ipc));
    all->time_waits = ipc_adopt(ipc, g_array_new(FALSE, FALSE, sizeof(TimeWait)), (GDestroyNotify)g_array_unref);
}

/* Ends the TIME-WAIT state of all ports of the host.  Open sockets are closed when their process ends. */
static void host_down(void *state, NodeId host)
{
    SocketLibrary *all = state;
    for (guint i = all->time_waits->len; i-- > 0;)
        if (g_array_index(all->time_waits, TimeWait, i).at.host == host) g_array_remove_index_fast(all->time_waits, i);
}

static void count_piece(void *content, void *data)
{
    const SocketPiece *piece = content;
    ((SocketLibrary *)data)->bytes->queued += piece->size - piece->read;
}

static void finish(void *state)
{
    SocketLibrary *all = state;
    stream_each(all->ipc, socket_piece_free, count_piece, all);
    for (NodeId host = 0; host < ipc_hosts(all->ipc); host++)
        for (const Socket *socket = all->bound[SOCKET_DATAGRAM][host]; socket; socket = socket->next_bound)
            if (socket->received.head) all->datagrams->queued += socket_datagram_bytes(socket);
}

static void stop(void *state)
{
    SocketLibrary *all = state;
    g_hash_table_unref(all->tables);
}

static void unfinished(void *state, Packet *packet)
{
    ((SocketLibrary *)state)->datagrams->in_flight += packet->size;
    g_free(packet->content);
}

static const char *const kinds[] = { "datagram", "unreachable", NULL };

const Library socket_library = {
    .name = "socket", .size = sizeof(SocketLibrary), .kinds = kinds, .start = start, .arrive = socket_datagram_arrive,
    .lost = socket_datagram_lost, .host_down = host_down, .finish = finish, .unfinished = unfinished, .stop = stop,
};
