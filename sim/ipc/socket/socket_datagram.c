/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Datagrams (RFC 768, udp(7)).  Each datagram is one packet, which is never retransmitted. */
#include "ipc/socket/socket_private.h"

#include <string.h>

typedef enum { KIND_DATAGRAM, KIND_UNREACHABLE } Kind;

typedef struct {
    SocketReceipt receipt;
    Address from;
    uint32_t size;
    bool filled;
    char data[];
} Datagram;

static void count_drop(SocketLibrary *all, const Packet *packet, IpcDrop why)
{
    all->datagrams->dropped[why] += packet->size;
    ipc_tell(all->ipc, &(IpcEvent){ .event = "sock.drop", .node = packet->to, .message = packet->port_to,
                                    .number = packet->size, .reason = ipc_drop_names[why] });
}

int64_t socket_datagram_send(Socket *socket, const void *data, size_t size, Address to)
{
    SocketLibrary *all = socket->all;
    int error = socket_error_once(socket);
    if (error < 0) return error;
    if (socket->shut_write) return -IPC_EPIPE;
    if (size > SOCKET_DATAGRAM_MAX) return -IPC_EMSGSIZE;
    if (to.host >= ipc_hosts(all->ipc)) return -IPC_ENETUNREACH;
    socket_bind_port(socket, 0);
    Datagram *datagram = g_malloc(sizeof(Datagram) + (data ? size : 0));
    *datagram = (Datagram){ .from = socket->here, .size = (uint32_t)size, .filled = data != NULL };
    if (socket->receipt) datagram->receipt = *socket->receipt;
    if (data) memcpy(datagram->data, data, size);
    if (!all->datagrams) all->datagrams = ipc_account(all->ipc, "socket", "datagram");
    all->datagrams->published += size;
    all->datagrams->entered += size;
    Packet packet = { .library = &socket_library, .from = socket->here.host, .to = to.host, .size = (uint32_t)size,
                      .port_from = socket->here.port, .port_to = to.port, .content = datagram, .kind = KIND_DATAGRAM,
                      .overlay = socket->options[SOCKET_OVERLAY] != 0 };
    ipc_send(all->ipc, &packet);
    return (int64_t)size;
}

/* Returns the socket that receives the packet.  A connected socket receives datagrams only from its peer. */
static Socket *addressee(SocketLibrary *all, const Packet *packet)
{
    for (Socket *socket = all->bound[SOCKET_DATAGRAM][packet->to]; socket; socket = socket->next_bound) {
        if (socket->here.port != packet->port_to) continue;
        if (socket->state != SOCKET_CONNECTED) return socket;
        if (socket->peer.host == packet->from && socket->peer.port == packet->port_from) return socket;
    }
    return NULL;
}

void socket_datagram_arrive(void *state, Packet *packet)
{
    SocketLibrary *all = state;
    Socket *socket = addressee(all, packet);
    if (packet->kind == KIND_UNREACHABLE) {
        if (!socket || socket->state != SOCKET_CONNECTED) return;
        socket->error = IPC_ECONNREFUSED;
        wait_list_wake_all(&socket->readers);
        return;
    }
    uint32_t size = MAX(packet->size, 1);
    if (socket && socket->unread_bytes + size <= (uint64_t)socket->options[SOCKET_RCVBUF]) {
        g_queue_push_tail(&socket->received, packet->content);
        socket->unread_bytes += size;
        (void)wait_list_wake(&socket->readers);
        return;
    }
    count_drop(all, packet, socket ? IPC_DROP_RCVBUF_FULL : IPC_DROP_PEER_GONE);
    g_free(packet->content);
    if (socket) return;
    Packet back = { .library = &socket_library, .from = packet->to, .to = packet->from, .port_from = packet->port_to,
                    .port_to = packet->port_from, .kind = KIND_UNREACHABLE, .overlay = packet->overlay };
    ipc_send(all->ipc, &back);
}

void socket_datagram_lost(void *state, Packet *packet)
{
    SocketLibrary *all = state;
    if (packet->kind == KIND_UNREACHABLE) return;
    count_drop(all, packet, ipc_is_up(all->ipc, packet->to) ? IPC_DROP_LINK_LOSS : IPC_DROP_CRASH);
    g_free(packet->content);
}

static Datagram *take(Socket *socket)
{
    Datagram *datagram = g_queue_pop_head(&socket->received);
    socket->unread_bytes -= MAX(datagram->size, 1);
    return datagram;
}

int64_t socket_datagram_receive(Socket *socket, void *data, size_t size, int flags, Address *from)
{
    SimTime until = socket_until(socket, SOCKET_RCVTIMEO);
    while (!socket->received.head) {
        int error = socket_error_once(socket);
        if (error < 0) return error;
        if (socket->shut_read) return 0;
        error = socket_wait(socket, &socket->readers, flags, until);
        if (error < 0) return error;
    }
    Datagram *datagram = take(socket);
    size_t got = MIN(size, datagram->size);
    if (data && datagram->filled) memcpy(data, datagram->data, got);
    else if (data) memset(data, 0, got);
    if (from) *from = datagram->from;
    socket->all->datagrams->delivered += datagram->size;    /* includes bytes that did not fit into the buffer */
    socket_tell_read(socket, &datagram->receipt);
    g_free(datagram);
    return (int64_t)got;
}

uint64_t socket_datagram_bytes(const Socket *socket)
{
    uint64_t bytes = 0;
    for (const GList *link = socket->received.head; link; link = link->next)
        bytes += ((const Datagram *)link->data)->size;
    return bytes;
}

void socket_datagram_empty(Socket *socket, bool crash)
{
    if (!socket->received.head) return;
    socket->all->datagrams->dropped[crash ? IPC_DROP_CRASH : IPC_DROP_PEER_GONE] += socket_datagram_bytes(socket);
    while (socket->received.head) g_free(take(socket));
}
