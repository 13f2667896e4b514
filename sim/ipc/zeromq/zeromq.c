/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "ipc/zeromq/zeromq_private.h"

const char *const zeromq_type_names[] = {
    "PAIR", "PUB", "SUB", "REQ", "REP", "DEALER", "ROUTER", "PULL", "PUSH", "XPUB", "XSUB"
};

const ZeromqOptions zeromq_defaults = {
    .sndhwm = 1000, .rcvhwm = 1000, .linger = -1, .sndtimeo = -1, .rcvtimeo = -1,
    .reconnect_ivl = 100 * SIM_MS, .heartbeat_timeout = -1,
};

static const Pattern *const patterns[] = {
    &zeromq_pair, &zeromq_pub, &zeromq_sub, &zeromq_req, &zeromq_rep, &zeromq_dealer, &zeromq_router, &zeromq_pull,
    &zeromq_push, &zeromq_xpub, &zeromq_xsub
};

static const Library zeromq_library;

/* ---- opening and closing ---- */

static void endpoint_close(Endpoint *endpoint)
{
    TAILQ_REMOVE(&endpoint->socket->endpoints, endpoint, entry);
    if (endpoint->bound && endpoint->key) g_hash_table_remove(endpoint->socket->all->bound, endpoint->key);
    if (endpoint->listener && !endpoint->socket->all->stopped) listener_close(endpoint->listener);
    g_free(endpoint);
}

static void endpoints_close(ZeromqSocket *socket)
{
    Pipe *pipe;
    TAILQ_FOREACH(pipe, &socket->pipes, entry)
        if (!pipe->outgoing) pipe->endpoint = NULL;
    for (Endpoint *endpoint = TAILQ_FIRST(&socket->endpoints), *next; endpoint; endpoint = next) {
        next = TAILQ_NEXT(endpoint, entry);
        if (!endpoint->pipe) endpoint_close(endpoint);        /* an endpoint with a pipe is still in use */
    }
}

void zeromq_release(ZeromqSocket *socket)
{
    Zeromq *all = socket->all;
    if (!socket->closing || !TAILQ_EMPTY(&socket->pipes)) return;
    endpoints_close(socket);
    TAILQ_REMOVE(&all->sockets, socket, entry);
    for (unsigned i = 0; i < ROTATIONS; i++) g_clear_pointer(&socket->rotations[i].pipes, g_ptr_array_unref);
    g_clear_pointer(&socket->routes, g_hash_table_unref);
    g_clear_pointer(&socket->subscribers, g_hash_table_unref);
    g_clear_pointer(&socket->found, g_ptr_array_unref);
}

/* Last step of closing a socket: drops its messages that are in no pipe, and wakes the blocked processes. */
static void clear(ZeromqSocket *socket)
{
    Parcel parcel;
    if (socket->stash.message) zeromq_drop(socket, &socket->stash, IPC_DROP_PEER_GONE);
    while (parcels_pop(&socket->notices, &parcel, NULL)) zeromq_drop(socket, &parcel, IPC_DROP_PEER_GONE);
    g_clear_pointer(&socket->partial, ipc_message_drop);
    g_clear_pointer(&socket->envelope, ipc_message_drop);
    g_clear_pointer(&socket->topics, g_tree_unref);
    zeromq_wake_readers(socket);
    zeromq_wake_writers(socket);
    socket->closing = true;
    zeromq_release(socket);
}

void zeromq_close(ZeromqSocket *socket)
{
    process_disowns(&socket->resource);
    endpoints_close(socket);
    for (Pipe *pipe = TAILQ_FIRST(&socket->pipes), *next; pipe; pipe = next) {
        next = TAILQ_NEXT(pipe, entry);
        pipe_leave(pipe);
    }
    clear(socket);
}

/* Closes the socket without linger time: messages not yet passed to the transport are lost. */
static void vanish(ZeromqSocket *socket)
{
    process_disowns(&socket->resource);
    for (Pipe *pipe; (pipe = TAILQ_FIRST(&socket->pipes));) {
        session_close(pipe);
        pipe_free(pipe);
    }
    endpoints_close(socket);
    clear(socket);
}

static void owner_ended(Resource *resource, ProcessEnd why)
{
    ZeromqSocket *socket = (ZeromqSocket *)resource;
    if (why == PROCESS_EXITED) zeromq_close(socket);
    else vanish(socket);
}

ZeromqSocket *zeromq_open(Process *owner, ZeromqType type, const char *name, const ZeromqOptions *options)
{
    Ipc *ipc = process_ipc(owner);
    Zeromq *all = ipc_library(ipc, &zeromq_library);
    ZeromqSocket *socket = ipc_new0(ipc, ZeromqSocket, 1);      /* a process can be blocked on a closed socket */
    *socket = (ZeromqSocket){ .resource = { .end = owner_ended }, .all = all, .name = g_intern_string(name),
                              .owner = g_intern_string(process_name(owner)), .host = process_host(owner),
                              .type = type, .pattern = patterns[type],
                              .options = options ? *options : zeromq_defaults, .counts = zeromq_counts_of(all, name) };
    g_autofree char *stream = g_strjoin("/", "zmq", socket->owner, name, NULL);
    socket->random = ipc_stream(ipc, stream, process_incarnation(owner));
    if (socket->pattern->send) socket->account = ipc_account(ipc, "zmq", name);
    TAILQ_INIT(&socket->endpoints);
    TAILQ_INIT(&socket->pipes);
    for (unsigned i = 0; i < ROTATIONS; i++) socket->rotations[i].which = i;
    TAILQ_INSERT_TAIL(&all->sockets, socket, entry);
    socket->options.routing_id = g_intern_string(socket->options.routing_id);
    if (socket->options.heartbeat_timeout < 0) socket->options.heartbeat_timeout = socket->options.heartbeat_ivl;
    socket->options.heartbeat_ttl -= socket->options.heartbeat_ttl % ZEROMQ_TTL_STEP;
    process_owns(owner, &socket->resource);
    return socket;
}

/* ---- the library ---- */

static void start(Ipc *ipc, void *state)
{
    Zeromq *all = state;
    all->ipc = ipc;
    TAILQ_INIT(&all->sockets);
    all->bound = ipc_adopt_table(ipc, g_hash_table_new(NULL, NULL));
    all->waiting = ipc_list(ipc, NULL);
    all->counts = ipc_adopt_table(ipc, g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free));
    all->ports = ipc_adopt_table(ipc, g_hash_table_new(g_str_hash, g_str_equal));
}

static void host_down(void *state, NodeId host)
{
    Zeromq *all = state;
    for (ZeromqSocket *socket = TAILQ_FIRST(&all->sockets), *next; socket; socket = next) {
        next = TAILQ_NEXT(socket, entry);
        if (socket->host == host) vanish(socket);
    }
}

static void finish(void *state)
{
    Zeromq *all = state;
    const ZeromqSocket *socket;
    const Pipe *pipe;
    TAILQ_FOREACH(socket, &all->sockets, entry) {
        TAILQ_FOREACH(pipe, &socket->pipes, entry) {
            parcels_count(&pipe->in);
            parcels_count(&pipe->out);
        }
        parcels_count(&socket->notices);
        if (socket->stash.account) socket->stash.account->queued++;
    }
    zmtp_count(all);
}

static void stop(void *state)
{
    Zeromq *all = state;
    all->stopped = true;
    while (!TAILQ_EMPTY(&all->sockets)) vanish(TAILQ_FIRST(&all->sockets));
}

static const Library zeromq_library = {
    .name = "zmq", .size = sizeof(Zeromq), .start = start,
    .host_down = host_down, .finish = finish, .stop = stop,
};

/* ---- endpoints ---- */

bool zeromq_types_match(ZeromqType one, ZeromqType other) { return patterns[one]->peers >> other & 1; }

/* Parses an address such as "n3:5000" (node 3, port 5000).  In "*:5000", the * means the host of the socket. */
static bool read_address(const ZeromqSocket *socket, const char *text, Address *address)
{
    guint64 host = socket->host, port;
    if (*text == '*') {
        text++;
    } else {
        char *end;
        if (*text == 'n') text++;
        if (!g_ascii_isdigit(*text)) return false;
        host = g_ascii_strtoull(text, &end, 10);
        text = end;
    }
    if (*text != ':' || host >= ipc_hosts(socket->all->ipc)) return false;
    if (!g_ascii_string_to_unsigned(text + 1, 10, 1, UINT32_MAX, &port, NULL)) return false;
    *address = (Address){ (NodeId)host, (uint32_t)port };
    return true;
}

static int endpoint_new(ZeromqSocket *socket, const char *name, bool bound, Endpoint **made)
{
    Endpoint endpoint = { .socket = socket, .name = g_intern_string(name), .bound = bound };
    if (g_str_has_prefix(name, "inproc://")) {
        if (!name[9]) return -IPC_EINVAL;
        g_autofree char *key = g_strdup_printf("%u %s", socket->host, name);
        endpoint.key = g_intern_string(key);
    } else if (g_str_has_prefix(name, "tcp://")) {
        if (!read_address(socket, name + 6, &endpoint.address)) return -IPC_EINVAL;
        if (bound && endpoint.address.host != socket->host) return -IPC_ENODEV;
    } else {
        return strstr(name, "://") ? -IPC_EPROTONOSUPPORT : -IPC_EINVAL;
    }
    *made = g_memdup2(&endpoint, sizeof endpoint);
    TAILQ_INSERT_TAIL(&socket->endpoints, *made, entry);
    return 0;
}

int zeromq_bind(ZeromqSocket *socket, const char *name)
{
    Endpoint *endpoint;
    int error = endpoint_new(socket, name, true, &endpoint);
    if (error) return error;
    error = endpoint->key ? inproc_bind(endpoint) : session_bind(endpoint);
    if (error) {
        endpoint->bound = false;                        /* the address belongs to another endpoint: do not unbind it */
        endpoint_close(endpoint);
    }
    return error;
}

static Endpoint *endpoint_find(const ZeromqSocket *socket, const char *name, bool bound)
{
    Endpoint *endpoint;
    TAILQ_FOREACH(endpoint, &socket->endpoints, entry)
        if (endpoint->bound == bound && !endpoint->disconnected && strcmp(endpoint->name, name) == 0) break;
    return endpoint;
}

int zeromq_connect(ZeromqSocket *socket, const char *name)
{
    /* Like libzmq, these socket types ignore a second connection to the same address. */
    bool single = socket->type == ZEROMQ_SUB || socket->type == ZEROMQ_PUB || socket->type == ZEROMQ_DEALER ||
                  socket->type == ZEROMQ_REQ;
    if (single && g_str_has_prefix(name, "tcp://") && endpoint_find(socket, name, false)) return 0;
    Endpoint *endpoint;
    int error = endpoint_new(socket, name, false, &endpoint);
    if (error) return error;
    Pipe *pipe = pipe_new(endpoint);
    if (endpoint->key) inproc_connect(pipe);
    else session_connect(pipe);
    return 0;
}

int zeromq_unbind(ZeromqSocket *socket, const char *name)
{
    Endpoint *endpoint = endpoint_find(socket, name, true);
    if (!endpoint) return -IPC_ENOENT;
    for (Pipe *pipe = TAILQ_FIRST(&socket->pipes), *next; pipe; pipe = next) {
        next = TAILQ_NEXT(pipe, entry);
        if (pipe->endpoint != endpoint) continue;
        if (endpoint->key) pipe->endpoint = NULL;    /* in-process connections stay open */
        else pipe_leave(pipe);
    }
    endpoint_close(endpoint);
    return 0;
}

int zeromq_disconnect(ZeromqSocket *socket, const char *name)
{
    Endpoint *endpoint = endpoint_find(socket, name, false);
    if (!endpoint) return -IPC_ENOENT;
    if (endpoint->pipe) pipe_leave(endpoint->pipe);
    if (endpoint->pipe) endpoint->disconnected = true;
    else endpoint_close(endpoint);
    return 0;
}

const ZeromqCounts *zeromq_counts(Ipc *ipc, const char *name)
{
    Zeromq *all = ipc_library(ipc, &zeromq_library);
    const ZeromqSocket *socket;
    Pipe *pipe;
    TAILQ_FOREACH(socket, &all->sockets, entry)
        TAILQ_FOREACH(pipe, &socket->pipes, entry) zeromq_count_filtered(pipe);
    return zeromq_counts_of(all, name);
}

uint32_t zeromq_port(Ipc *ipc, const char *name)
{
    enum { FIRST_PORT = 1 << 21 };      /* above all ports that a scenario can name */
    Zeromq *all = ipc_library(ipc, &zeromq_library);
    gpointer port = g_hash_table_lookup(all->ports, name);
    if (!port) {
        port = GUINT_TO_POINTER(FIRST_PORT + g_hash_table_size(all->ports));
        g_hash_table_insert(all->ports, (gpointer)g_intern_string(name), port);
    }
    return GPOINTER_TO_UINT(port);
}
