/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The state of connections, for the files connection*.c. */
#pragma once
#include "world/transport/connection.h"
#include "world/transport/signal.h"

enum {
    SEGMENT_OVERHEAD = 80,      /* bytes of headers and acknowledgements for each segment */
    WINDOW_FIRST = 10 * SEGMENT,
    WINDOW_MOST = 4 << 20,      /* the send buffer of Linux */
    PRIORITIES = PRIORITY_URGENT + 1,
};

/* The place of a connection among those that wait for an access link. */
typedef struct Turn {
    struct Turn *left, *right;
    uint64_t tag;               /* bytes that it has been served, on the scale of Line.served */
    uint64_t ticket;            /* of equal tags, the lower ticket is first */
} Turn;

/* One direction of an access link.  It serves the connection that has got the fewest bytes. */
typedef struct {
    Turn *first;                /* root of a skew heap */
    uint64_t served;            /* tag of the last turn */
    uint64_t tickets;
} Line;

void line_join(Line *line, Turn *turn);
Turn *line_next(Line *line);    /* removes the first turn; NULL: there is none */

/* The congestion window, in bytes.  Below `threshold` it doubles in each round trip.  0: the connection is new. */
typedef struct { float size, threshold; } LinkWindow;

/* A message in the queue of a connection. */
typedef struct LinkQueued {
    struct LinkQueued *next;
    SimTime since;
    uint32_t body;
} LinkQueued;

typedef struct { LinkQueued *head, *tail; uint32_t count; } LinkQueue;

/* The sending end of a connection, while it has bytes that are not acknowledged. */
typedef struct {
    Turn turn;                  /* must be the first member */
    Hop hop;
    LinkQueue queues[PRIORITIES];   /* messages that have not begun to leave */
    uint32_t body;              /* the message that is leaving, if `left` is not 0 */
    uint32_t piece;             /* size of its pieces */
    uint64_t left;              /* its bytes that have not left yet */
    uint64_t waiting;           /* `left`, and the bytes in `queues` */
    uint32_t in_flight;         /* bytes that are not acknowledged yet */
    LinkWindow window;
    SimTime opened;             /* signals about pieces from before this time belong to an earlier connection */
    SimTime lost;               /* when a piece was sent whose loss has not reduced the window yet; else SIM_NEVER */
    SimTime calm_until;         /* a queue at the receiver does not reduce the window again before this time */
    bool in_line;
    bool broken;                /* true if it only waits to be taken out of the line */
} Flow;

typedef struct Incoming Incoming;       /* the receiving end, while pieces wait for the downlink */

/* All that a node keeps of an idle connection. */
typedef struct {
    NodeId node;
    LinkWindow window;
    bool sends;                 /* true if `out` is valid, instead of `idle_since` and `window` */
    bool down;                  /* true if the protocol has been told that this neighbor is down */
    union {
        Flow *out;
        SimTime idle_since;
    };
    Incoming *in;
} LinkPeer;
G_STATIC_ASSERT(sizeof(LinkPeer) <= 32);

typedef struct Host {
    LinkPeer *peers;            /* sorted by LinkPeer.node */
    uint32_t count, room;
    Line up, down;
    SimTime up_free;            /* the uplink is busy until this time */
    Incoming *receiving;        /* the connection that has the downlink now; NULL: none */
    uint64_t waiting;           /* bytes in the queues of all connections */
    bool up_planned;            /* true if an event TURN_UPLINK is pending */
} Host;

/* The results are valid until the next call of peer_get() for this node. */
LinkPeer *peer_find(const World *world, NodeId node, NodeId other);         /* NULL: they have had no connection */
LinkPeer *peer_get(World *world, NodeId node, NodeId other);

static inline Flow *flow_find(const World *world, NodeId node, NodeId other)
{
    const LinkPeer *peer = peer_find(world, node, other);
    return peer && peer->sends ? peer->out : NULL;
}

/* The time that `bytes` of a connection need on a link with `rate` bit/s. */
static inline SimTime link_time(uint64_t bytes, double rate)
{
    return (SimTime)((double)(bytes + (uint64_t)segments_of(bytes) * SEGMENT_OVERHEAD) * 8e9 / rate + 0.5);
}

/* connection_window.c */
LinkWindow window_resume(const World *world, const Hop *hop, const LinkPeer *peer);     /* the window of a new Flow */
void window_acknowledge(const World *world, Flow *flow, const Signal *ack);

/* connection_send.c */
void uplink_turn(World *world, NodeId node);
void flow_acknowledge(World *world, NodeId node, NodeId other, const Signal *ack);
uint32_t flow_take_back(World *world, Flow *flow, uint32_t publication);
/* Drops what waits for `peer`, and forgets the window.  If `returned` is true, a live overlay is told. */
void flow_break(World *world, LinkPeer *peer, DropReason reason, bool returned);
void flows_free(Host *host);

/* connection_receive.c */
void piece_arrive(World *world, NodeId node, NodeId from, const Signal *piece);
bool message_waits(World *world, const Event *event);   /* true if the message now waits behind its pieces */
void downlink_turn(World *world, NodeId node);
void incoming_free(Incoming *in);
