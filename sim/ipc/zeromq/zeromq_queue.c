/* SPDX-License-Identifier: GPL-3.0-or-later */
/* PUSH, PULL, DEALER and PAIR: send round robin, receive with fair queueing. */
#include "ipc/zeromq/zeromq_private.h"

int zeromq_queue_ready(ZeromqSocket *socket, const IpcMessage *first)
{
    Pipe *pipe = pipe_write_next(socket);
    if (first) socket->reserved = pipe;
    return pipe ? 0 : -IPC_EAGAIN;
}

static int queue_send(ZeromqSocket *socket, IpcMessage *message)
{
    Pipe *pipe = pipe_write_turn(socket);
    if (!pipe) return -IPC_EAGAIN;
    socket->account->published++;
    pipe_write(pipe, zeromq_enter(socket, message));
    return 0;
}

int zeromq_queue_fetch(ZeromqSocket *socket, Parcel *parcel)
{
    return pipe_read_next(socket, parcel) ? 0 : -IPC_EAGAIN;
}

const Pattern zeromq_push = { .peers = 1 << ZEROMQ_PULL, .ready = zeromq_queue_ready, .send = queue_send };
const Pattern zeromq_pull = { .peers = 1 << ZEROMQ_PUSH, .fetch = zeromq_queue_fetch, .readable = pipe_waits };
const Pattern zeromq_dealer = {
    .peers = 1 << ZEROMQ_REP | 1 << ZEROMQ_DEALER | 1 << ZEROMQ_ROUTER,
    .ready = zeromq_queue_ready, .send = queue_send, .fetch = zeromq_queue_fetch, .readable = pipe_waits,
};
/* A PAIR socket has only one peer; see pipe_is_refused(). */
const Pattern zeromq_pair = {
    .peers = 1 << ZEROMQ_PAIR, .ready = zeromq_queue_ready, .send = queue_send,
    .fetch = zeromq_queue_fetch, .readable = pipe_waits,
};
