/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The receiving end of connections: their turns on the downlink, and the acknowledgements.  The downlink goes on while
 * its node is down; what arrives then breaks the connection. */
#include <math.h>

#include "world/transport/access.h"
#include "world/transport/connection_private.h"

/* A piece that waits for the downlink, or a message that waits behind its last piece. */
typedef struct Arrived {
    struct Arrived *next;
    SimTime sent;
    uint32_t bytes;             /* 0 for a message */
    uint32_t body;
} Arrived;

struct Incoming {
    Turn turn;                  /* must be the first member */
    Arrived *head, *tail;       /* the first one is a piece */
    uint64_t piled;             /* bytes of the pieces that wait */
    uint64_t behind;            /* value of `piled` when the first piece got the downlink */
    SimTime latency;            /* back to the sender */
    NodeId from;
};

static void piece_answer(World *world, NodeId node, NodeId from, SimTime latency, const Arrived *piece, uint64_t piled)
{
    Signal answer = { SIGNAL_ACK, piece->sent, piece->bytes, (uint16_t)MIN(piled / SEGMENT, UINT16_MAX) };
    if (!bit_get(world->up, node)) answer = (Signal){ SIGNAL_RESET, piece->sent, 0, DROP_NODE_DOWN };
    signal_send(world, world_after(world, latency), from, node, &answer);
}

static void arrived_add(Incoming *in, const Arrived *arrived)
{
    Arrived *added = g_new(Arrived, 1);
    *added = *arrived;
    *(in->head ? &in->tail->next : &in->head) = added;
    in->tail = added;
    in->piled += arrived->bytes;
}

static Arrived arrived_take(Incoming *in)
{
    Arrived arrived = *in->head;
    g_free(in->head);
    in->head = arrived.next;
    return arrived;
}

static void downlink_serve(World *world, NodeId node)
{
    Host *host = &world->hosts[node];
    if (host->receiving || !host->down.first) return;
    Incoming *in = host->receiving = (Incoming *)line_next(&host->down);
    in->turn.tag += in->head->bytes;
    in->behind = in->piled -= in->head->bytes;
    SimTime takes = link_time(in->head->bytes, access_rate(world, STAGE_DOWNLOAD, node));
    world_at(world, world_after(world, takes), EVENT_MESSAGE, node, node, TURN_DOWNLINK);
}

void piece_arrive(World *world, NodeId node, NodeId from, const Signal *piece)
{
    Arrived arrived = { .sent = piece->sent, .bytes = piece->bytes };
    if (isinf(access_rate(world, STAGE_DOWNLOAD, node))) {
        if (!world->graph && !world->live) (void)peer_get(world, node, from);   /* to tell it of a restart */
        piece_answer(world, node, from, world_latency(world, node, from), &arrived, 0);
        return;
    }
    LinkPeer *peer = peer_get(world, node, from);
    if (!peer->in) {
        peer->in = g_new(Incoming, 1);
        *peer->in = (Incoming){ .from = from, .latency = world_latency(world, node, from) };
        line_join(&world->hosts[node].down, &peer->in->turn);
    }
    arrived_add(peer->in, &arrived);
    downlink_serve(world, node);
}

bool message_waits(World *world, const Event *event)
{
    const LinkPeer *peer = peer_find(world, event->to, event->from);
    if (!peer || !peer->in) return false;
    arrived_add(peer->in, &(Arrived){ .body = event->word });
    world->parked++;
    return true;
}

void downlink_turn(World *world, NodeId node)
{
    Host *host = &world->hosts[node];
    Incoming *in = host->receiving;
    Arrived piece = arrived_take(in);
    piece_answer(world, node, in->from, in->latency, &piece, in->behind);
    while (in->head && !in->head->bytes) {
        world->parked--;
        access_downloaded(world, node, in->from, arrived_take(in).body);
    }
    if (in->head) line_join(&host->down, &in->turn);
    else g_free(g_steal_pointer(&peer_find(world, node, in->from)->in));
    host->receiving = NULL;
    downlink_serve(world, node);
}

void incoming_free(Incoming *in)
{
    while (in && in->head) (void)arrived_take(in);
    g_free(in);
}
