/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Waiting for several sockets at once (poll(2)). */
#include "ipc/socket/socket_private.h"

static short state_of(Process *self, const SocketPoll *poll)
{
    const Socket *socket = socket_find(self, poll->fd);
    if (!socket) return SOCKET_NVAL;
    int events = SOCKET_OUT | (socket->received.head || socket->shut_read ? SOCKET_IN : 0);
    if (socket->type == SOCKET_STREAM) events = socket_stream_events(socket);
    return (short)((events & (poll->events | SOCKET_HUP)) | (socket->error ? SOCKET_ERR : 0));
}

static int count_ready(Process *self, SocketPoll *polls, unsigned count)
{
    int ready = 0;
    for (unsigned i = 0; i < count; i++) {
        polls[i].revents = polls[i].fd < 0 ? 0 : state_of(self, &polls[i]);
        ready += polls[i].revents != 0;
    }
    return ready;
}

int socket_poll(Process *self, SocketPoll *polls, unsigned count, SimTime timeout)
{
    SimTime until = timeout < 0 ? -1 : process_now(self) + timeout;
    WaitList *lists[2 * count + 1];
    for (;;) {
        int ready = count_ready(self, polls, count);
        if (ready || timeout == 0) return ready;
        if (process_running(process_ipc(self)) != self) return -IPC_EDEADLK;
        unsigned n = 0;
        for (unsigned i = 0; i < count; i++) {
            Socket *socket = polls[i].fd < 0 ? NULL : socket_find(self, polls[i].fd);
            if (!socket) continue;
            lists[n++] = &socket->readers;
            lists[n++] = &socket->writers;
        }
        if (process_wait_any(self, lists, n, until) < 0) return count_ready(self, polls, count);
    }
}
