/* SPDX-License-Identifier: GPL-3.0-or-later */
/* In-process endpoints: two pipes, each of which writes to the input queue of the other. */
#include "ipc/zeromq/zeromq_private.h"

/* Lets `peer` write directly to pipe->in.  The limit of this queue is the sum of the limits of sender and receiver. */
static void share_queue(Pipe *pipe, Pipe *peer)
{
    uint32_t sndhwm = peer->socket->options.sndhwm, rcvhwm = pipe->socket->options.rcvhwm;
    pipe->peer = peer;
    pipe->in.limit = sndhwm && rcvhwm ? sndhwm + rcvhwm : 0;
    pipe->in.conflate |= peer->socket->options.conflate;
    pipe_meet(pipe, peer->socket);
}

static void join(Pipe *outgoing, Endpoint *bound)
{
    ZeromqSocket *here = outgoing->socket, *there = bound->socket;
    Pipe *other = pipe_new(bound);
    if (pipe_is_refused(other, here)) {
        pipe_free(other);
        pipe_end(outgoing);
        return;
    }
    share_queue(outgoing, other);
    share_queue(other, outgoing);
    pipe_attach(outgoing);
    pipe_attach(other);
    zeromq_attached(here, true);
    zeromq_attached(there, true);
    ParcelQueue early = outgoing->out;                    /* messages sent before the peer bound the endpoint */
    Parcel parcel;
    outgoing->out = (ParcelQueue){ 0 };
    while (parcels_pop(&early, &parcel, NULL)) pipe_write(outgoing, parcel);
    if (outgoing->leaving) {    /* the socket was already closed; it only waited for this peer */
        pipe_finish(outgoing);
        return;
    }
    zeromq_resubscribe(here, outgoing);
    zeromq_resubscribe(there, other);
    pipe_credited(outgoing);
}

int inproc_bind(Endpoint *endpoint)
{
    Zeromq *all = endpoint->socket->all;
    if (g_hash_table_contains(all->bound, endpoint->key)) return -IPC_EADDRINUSE;
    g_hash_table_insert(all->bound, (gpointer)endpoint->key, endpoint);
    for (guint i = 0; i < all->waiting->len;) {
        Pipe *pipe = all->waiting->pdata[i];
        if (pipe->endpoint->key != endpoint->key) {
            i++;
            continue;
        }
        g_ptr_array_remove_index(all->waiting, i);
        join(pipe, endpoint);
    }
    return 0;
}

void inproc_connect(Pipe *pipe)
{
    const ZeromqSocket *socket = pipe->socket;
    Endpoint *bound = g_hash_table_lookup(socket->all->bound, pipe->endpoint->key);
    if (bound) {
        join(pipe, bound);
        return;
    }
    g_ptr_array_add(socket->all->waiting, pipe);
    if (socket->type != ZEROMQ_ROUTER && !socket->options.immediate) pipe_attach(pipe);
}

void inproc_cut(Pipe *pipe)
{
    (void)g_ptr_array_remove(pipe->socket->all->waiting, pipe);
    Pipe *peer = pipe->peer;
    if (!peer) return;
    pipe->peer = peer->peer = NULL;
    zeromq_attached(pipe->socket, false);
    zeromq_attached(peer->socket, false);
    pipe_end(peer);
}
