/* SPDX-License-Identifier: GPL-3.0-or-later */
/* REQ, REP and ROUTER: messages carry the address of their sender. */
#include <string.h>

#include "ipc/zeromq/zeromq_private.h"

/* ---- ROUTER ---- */

/* Generates a routing id for a peer that has none.  As in libzmq, it is a zero byte followed by a 32-bit number. */
static GBytes *generated(ZeromqSocket *socket)
{
    uint32_t n = ++socket->identities;
    uint8_t bytes[5] = { 0, (uint8_t)(n >> 24), (uint8_t)(n >> 16), (uint8_t)(n >> 8), (uint8_t)n };
    return g_bytes_new(bytes, sizeof bytes);
}

/* Adds a route to the peer.  If another peer has the same routing id, the new peer replaces it only if the option
 * `handover` is set. */
static void router_attached(ZeromqSocket *socket, Pipe *pipe)
{
    if (!socket->routes) socket->routes = g_hash_table_new(g_bytes_hash, g_bytes_equal);
    if (!pipe->identity) pipe->identity = generated(socket);
    Pipe *other = g_hash_table_lookup(socket->routes, pipe->identity);
    if (other) {
        if (!socket->options.handover) return;
        pipe_close_out(other);
        other->ignored = true;                          /* the old peer stays connected, as in libzmq */
    }
    g_hash_table_insert(socket->routes, pipe->identity, pipe);
    pipe->routed = true;
    rotation_add(&socket->rotations[ROTATION_READ], pipe);
}

/* A peer gets no route if its routing id is in use.  The id may be free again when the peer sends a message. */
static bool router_arrived(ZeromqSocket *socket, Pipe *pipe, Parcel parcel)
{
    if (!pipe->routed && pipe->attached) router_attached(socket, pipe);
    return false;
}

/* Removes the route to the peer.  Keeps pipe->identity, because unread messages still need it. */
static void router_closed(ZeromqSocket *socket, Pipe *pipe)
{
    if (pipe->routed) g_hash_table_remove(socket->routes, pipe->identity);
    pipe->routed = false;
}

/* Sets *pipe to the pipe of the peer whose identity is in the first frame.  Returns 0 or an error. */
static int destination(ZeromqSocket *socket, const IpcMessage *message, Pipe **pipe)
{
    const Frame *first = message->frames;
    *pipe = NULL;
    if (message->frame_count && socket->routes) {
        g_autoptr(GBytes) key = g_bytes_new_static(first->data, first->data ? first->size : 0);
        *pipe = g_hash_table_lookup(socket->routes, key);
    }
    if (!*pipe) return -IPC_EHOSTUNREACH;
    return pipe_writable(*pipe) ? 0 : -IPC_EAGAIN;
}

static int router_ready(ZeromqSocket *socket, const IpcMessage *first)
{
    Pipe *pipe;
    return first && socket->options.mandatory ? destination(socket, first, &pipe) : 0;
}

static int router_send(ZeromqSocket *socket, IpcMessage *message)
{
    Pipe *pipe;
    int error = destination(socket, message, &pipe);
    if (error && socket->options.mandatory) return error;
    socket->account->published++;
    message = zeromq_own(message);
    if (message->frame_count) zeromq_shift(message, 1);
    Parcel parcel = zeromq_enter(socket, message);
    if (error) zeromq_drop(socket, &parcel, error == -IPC_EAGAIN ? IPC_DROP_HWM : IPC_DROP_UNROUTABLE);
    else if (!message->frame_count) zeromq_drop(socket, &parcel, IPC_DROP_PROTOCOL);    /* the message has no body */
    else pipe_write(pipe, parcel);
    return 0;
}

static int router_fetch(ZeromqSocket *socket, Parcel *parcel)
{
    Pipe *pipe = pipe_read_next(socket, parcel);
    if (!pipe) return -IPC_EAGAIN;
    gsize size;
    const void *data = g_bytes_get_data(pipe->identity, &size);
    parcel->message = zeromq_own(parcel->message);
    zeromq_prepend(parcel->message, data, (uint32_t)size);
    return 0;
}

/* ---- REP ---- */

int zeromq_envelope(const IpcMessage *message)
{
    for (int i = 0; i + 1 < message->frame_count; i++)
        if (message->frames[i].size == 0) return i;
    return -1;
}

static int rep_fetch(ZeromqSocket *socket, Parcel *parcel)
{
    if (socket->asked) return -IPC_EFSM;
    Pipe *pipe;
    while ((pipe = pipe_read_next(socket, parcel)) != NULL) {
        int addresses = zeromq_envelope(parcel->message);
        if (addresses < 0) {
            zeromq_drop(socket, parcel, IPC_DROP_PROTOCOL);
            continue;
        }
        IpcMessage *message = parcel->message = zeromq_own(parcel->message);
        socket->envelope = ipc_message_empty();
        for (int i = 0; i <= addresses; i++)
            ipc_message_frame(socket->envelope, message->frames[i].data, message->frames[i].size);
        zeromq_shift(message, (unsigned)addresses + 1);
        socket->asked_of = pipe->attached ? pipe : NULL;
        return 0;
    }
    return -IPC_EAGAIN;
}

static void rep_taken(ZeromqSocket *socket) { socket->asked = true; }

static int rep_ready(ZeromqSocket *socket, const IpcMessage *first) { return socket->asked ? 0 : -IPC_EFSM; }

static int rep_send(ZeromqSocket *socket, IpcMessage *message)
{
    if (!socket->asked) return -IPC_EFSM;
    Pipe *pipe = socket->asked_of;
    IpcMessage *envelope = g_steal_pointer(&socket->envelope);
    message = zeromq_own(message);
    for (int i = envelope->frame_count - 1; i >= 0; i--)
        zeromq_prepend(message, envelope->frames[i].data, envelope->frames[i].size);
    ipc_message_drop(envelope);
    socket->asked = false;
    socket->asked_of = NULL;
    socket->account->published++;
    Parcel parcel = zeromq_enter(socket, message);
    if (pipe) pipe_offer(pipe, parcel);
    else zeromq_drop(socket, &parcel, IPC_DROP_PEER_GONE);
    return 0;
}

/* ---- REQ ---- */

static int req_ready(ZeromqSocket *socket, const IpcMessage *first)
{
    if (socket->asked && !socket->options.relaxed) return -IPC_EFSM;
    return zeromq_queue_ready(socket, first);
}

/* Drops late replies, so that the next request does not receive them. */
static void discard(ZeromqSocket *socket)
{
    Parcel parcel;
    if (socket->stash.message) zeromq_drop(socket, &socket->stash, IPC_DROP_LATE_REPLY);
    while (pipe_read_next(socket, &parcel)) zeromq_drop(socket, &parcel, IPC_DROP_LATE_REPLY);
}

static int req_send(ZeromqSocket *socket, IpcMessage *message)
{
    if (socket->asked && !socket->options.relaxed) return -IPC_EFSM;
    if (!socket->reserved && !pipe_write_next(socket)) return -IPC_EAGAIN;
    discard(socket);
    Pipe *pipe = pipe_write_turn(socket);
    message = zeromq_own(message);
    zeromq_prepend(message, NULL, 0);
    if (socket->options.correlate) {
        socket->request++;
        zeromq_prepend(message, &socket->request, sizeof socket->request);
    }
    socket->asked = true;
    socket->asked_of = pipe;
    socket->account->published++;
    pipe_write(pipe, zeromq_enter(socket, message));
    return 0;
}

int zeromq_reply_delimiter(const IpcMessage *message)
{
    const Frame *first = message->frames;
    int delimiter = message->frame_count > 1 && first->size == sizeof(uint32_t) && first->data;
    return message->frame_count > delimiter + 1 && message->frames[delimiter].size == 0 ? delimiter : -1;
}

static int req_fetch(ZeromqSocket *socket, Parcel *parcel)
{
    if (!socket->asked) return -IPC_EFSM;
    Pipe *pipe;
    while ((pipe = pipe_read_next(socket, parcel)) != NULL) {
        int delimiter = zeromq_reply_delimiter(parcel->message);
        bool valid = delimiter == socket->options.correlate, late = pipe != socket->asked_of;
        if (valid && delimiter) late |= memcmp(parcel->message->frames->data, &socket->request, sizeof(uint32_t)) != 0;
        if (late || !valid) {
            zeromq_drop(socket, parcel, late ? IPC_DROP_LATE_REPLY : IPC_DROP_PROTOCOL);
            continue;
        }
        parcel->message = zeromq_own(parcel->message);
        zeromq_shift(parcel->message, (unsigned)delimiter + 1);
        return 0;
    }
    return -IPC_EAGAIN;
}

static void req_taken(ZeromqSocket *socket)
{
    socket->asked = false;
    socket->asked_of = NULL;
}

const Pattern zeromq_req = {
    .peers = 1 << ZEROMQ_REP | 1 << ZEROMQ_ROUTER, .ready = req_ready,
    .send = req_send, .fetch = req_fetch, .taken = req_taken,
};
/* A REP socket sends each reply to the peer that sent the request, so it never has to choose a peer. */
const Pattern zeromq_rep = {
    .peers = 1 << ZEROMQ_REQ | 1 << ZEROMQ_DEALER, .ready = rep_ready,
    .send = rep_send, .fetch = rep_fetch, .taken = rep_taken,
};
const Pattern zeromq_router = {
    .peers = 1 << ZEROMQ_REQ | 1 << ZEROMQ_DEALER | 1 << ZEROMQ_ROUTER, .attached = router_attached,
    .closed = router_closed, .arrived = router_arrived, .ready = router_ready, .send = router_send,
    .fetch = router_fetch, .readable = pipe_waits,
};
