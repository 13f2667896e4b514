/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The datagrams that wait at a paused host for their client or server.  Any number of them can wait. */
#include "ipc/rpc/rpc_private.h"

typedef struct {
    GList link; /* in Rpc.unread */
    Rpc *rpc;
    Packet packet;
    IpcTimer turn;
} Unread;

/* Frees the entry.  The caller then owns the content of the packet. */
static Packet unread_take(Unread *unread)
{
    Packet packet = unread->packet;
    ipc_cancel(unread->rpc->ipc, &unread->turn);
    g_queue_unlink(&unread->rpc->unread, &unread->link);
    g_free(unread);
    return packet;
}

static void turn_has_come(void *subject)
{
    Rpc *rpc = ((Unread *)subject)->rpc;
    Packet packet = unread_take(subject);
    rpc_receive(rpc, &packet);
}

void unread_add(Rpc *rpc, const Packet *packet)
{
    Unread *unread = g_new(Unread, 1);
    *unread = (Unread){ .link.data = unread, .rpc = rpc, .packet = *packet };
    unread->turn = ipc_defer(rpc->ipc, packet->to, turn_has_come, unread);
    g_queue_push_tail_link(&rpc->unread, &unread->link);
}

void unread_discard(Rpc *rpc, NodeId host, const uint32_t *port)
{
    GList *next;
    for (GList *link = rpc->unread.head; link; link = next) {
        Unread *unread = link->data;
        next = link->next;
        if (unread->packet.to == host && (!port || unread->packet.port_to == *port))
            pdu_lose(unread_take(unread).content);
    }
}

void unread_free(Rpc *rpc)
{
    while (rpc->unread.head)
        pdu_free(unread_take(rpc->unread.head->data).content);
}
