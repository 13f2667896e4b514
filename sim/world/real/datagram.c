/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Datagrams: each node has a UDP socket, and all nodes of an agent send through one common socket. */
#include <sys/socket.h>

#include "world/real/real_private.h"

enum { BUFFER = 4 << 20, READ_AT_ONCE = 32 };

void socket_set_buffer(int socket, int option, int forced)
{
    int bytes = BUFFER;
    if (!setsockopt(socket, SOL_SOCKET, forced, &bytes, sizeof bytes)) return;
    (void)setsockopt(socket, SOL_SOCKET, option, &bytes, sizeof bytes);
}

static bool prepare(World *world)
{
    Real *real = world->real;
    struct sockaddr_in own = { .sin_family = AF_INET, .sin_addr = real->hosts[real->agent] };
    real->send_socket = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (real->send_socket < 0 || bind(real->send_socket, (struct sockaddr *)&own, sizeof own)) return false;
    socket_set_buffer(real->send_socket, SO_SNDBUF, SO_SNDBUFFORCE);
    return true;
}

static uint64_t drain(World *world, NodeId node)
{
    char bytes[sizeof(WireFrame)];
    WireFrame frame;
    uint64_t messages = 0;
    for (ssize_t size; (size = recv(world->real->sockets[node], bytes, sizeof bytes, 0)) >= 0;)
        if (frame_read(world, node, bytes, (size_t)size, &frame)) messages += frame_unread(world, &frame);
    return messages;
}

static bool transmit(World *world, const Event *event)
{
    WireFrame frame;
    struct iovec parts[FRAME_PARTS];
    struct sockaddr_in to = agent_address(world->real, event->to);
    struct msghdr whole = { .msg_name = &to, .msg_namelen = sizeof to, .msg_iov = parts, .msg_iovlen = FRAME_PARTS };
    (void)frame_write(world, event, &frame, parts);
    return sendmsg(world->real->send_socket, &whole, 0) >= 0;
}

static void ready(World *world, uint64_t node)
{
    static char bytes[FRAME_MOST] __attribute__((aligned(16)));
    Real *real = world->real;
    WireFrame frame;
    for (int i = 0; i < READ_AT_ONCE && real->sockets[node] >= 0; i++) {
        ssize_t size = recv(real->sockets[node], bytes, sizeof bytes, 0);
        if (size < 0) return;
        if (frame_read(world, (NodeId)node, bytes, (size_t)size, &frame) && frame.length == (size_t)size)
            frame_receive(world, &frame, bytes);
        else real->tally.foreign++;
    }
}

const Transport transport_udp = {
    .prepare = prepare, .type = SOCK_DGRAM, .drain = drain, .transmit = transmit, .ready = ready,
};
