/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the files of memberlist share:
 *
 *     memberlist.c    keys, presets, packets and the rounds of gossip
 *     members.c       what a node knows about the others: alive, suspected, dead
 *     probe.c         pings, indirect pings, and the node's opinion of its own health
 *     stream.c        TCP: the ping of last resort, joins, and the exchange of the whole state (push/pull)
 *     queue.c         broadcasts that wait for a packet */
#pragma once
#include "protocol/memberlist/queue.h"

typedef struct {
    int preset;
    SimTime probe_interval, probe_timeout, gossip_interval, gossip_to_the_dead_time, push_pull_interval, tcp_timeout;
    SimTime rejoin_interval;
    uint32_t indirect_checks, retransmit_mult, suspicion_mult, suspicion_max_timeout_mult, awareness_max_multiplier;
    uint32_t gossip_nodes;
    uint64_t udp_buffer_size;
    bool disable_tcp_pings;
} MemberlistConfig;

/* Kinds of message.  `word` is the number of a probe or stream; PACKET_ASK has the node to ping in its upper half. */
enum {
    PACKET_GOSSIP,
    PACKET_PING,
    PACKET_ASK,
    PACKET_ACK,
    PACKET_NACK,
    STREAM_PING,
    STREAM_ACK,
    STREAM_STATE,
    STREAM_STATE_BACK
};

/* Tags of timers.  TICK_SUSPICION + v ends the suspicion of node v. */
enum {
    TICK_GOSSIP,
    TICK_PROBE,
    TICK_PROBE_TIMEOUT,
    TICK_PROBE_END,
    TICK_RELAY,
    TICK_PUSH_PULL,
    TICK_REJOIN,
    TICK_STREAM,
    TICK_SUSPICION = TICK_STREAM + 3
};

enum { COUNT_FAILED_PROBES, COUNT_REFUTATIONS, COUNT_STREAM_MESSAGES };

/* Sizes of the library's messages in bytes, with names of 4 bytes and no metadata. */
enum {
    PING_BYTES = 67,
    ASK_BYTES = 93,
    ACK_BYTES = 20,
    NACK_BYTES = 11,
    ACCUSATION_BYTES = 35,
    ALIVE_BYTES = 60,
    STATE_BYTES = 30,
    STATE_MEMBER_BYTES = 66,
    COMPOUND_BYTES = 2,
    PART_BYTES = 2,
    USER_BYTES = 1,
    CRC_BYTES = 5
};

enum { PAGE_MEMBERS = 32 };

typedef struct Member Member;

typedef struct {
    Member **pages;  /* entries that differ from those at the start, PAGE_MEMBERS each; may be NULL */
    bool founder;    /* the node has begun with a list of all nodes that were up at time 0 */
    uint32_t listed; /* members in the list, with this node and the dead ones */
    uint32_t dead;
    uint32_t incarnation;
} MemberTable;

/* An indirect ping for `asker`.  `asked` is the number of the asker's probe, and `number` that of this node's ping. */
typedef struct {
    NodeId asker;
    uint32_t asked, number;
    bool answered;
} Relay;

typedef struct {
    uint64_t order;    /* chooses the order of this pass over the members */
    uint64_t position; /* place in this order */
    SimTime due;       /* time of the next tick */
    SimTime deadline;  /* end of the current probe */
    uint64_t timer;
    NodeId target;        /* NODE_NONE between two probes */
    uint32_t incarnation; /* that of the target when the probe began */
    uint32_t number;
    uint32_t nacks_missing;
    bool reached;       /* the ping over TCP was answered */
    uint32_t awareness; /* 0: healthy; each point adds one probe-interval to the time for an answer */
    Relay *relays;      /* pings for other nodes, the oldest first */
    uint32_t relay_count, relay_capacity;
} Prober;

typedef enum { STREAM_FOR_PING, STREAM_FOR_PUSH_PULL, STREAM_FOR_JOIN, STREAM_USES } StreamUse;

/* A TCP stream that this node has opened, and for which it awaits the response. */
typedef struct {
    NodeId to;
    uint32_t number;        /* 0: the stream is closed */
    SimTime deadline, wait; /* `wait`: time from the next attempt to the one after it */
    uint64_t timer;
} Dial;

typedef struct {
    MemberTable members;
    Prober prober;
    Dial dials[STREAM_USES];
    BroadcastQueue news, publications;
    SimTime gossip_phase;
    bool gossips;     /* a TICK_GOSSIP is pending */
    bool noted;       /* the node has reported a publication that is too large */
    uint32_t numbers; /* last number that a probe or stream has got */
} MemberlistState;

/* memberlist.c */
void memberlist_announce(Node *self, MemberNews news); /* queues news for all members */
/* Sends a packet with a message of `size` bytes (0: none) and as many broadcasts as fit, news about members first.
 * Returns false if there was nothing to send. */
bool memberlist_send(Node *self, NodeId to, uint8_t kind, uint64_t word, uint32_t size);

/* members.c */
void members_start(Node *self);
void members_stop(Node *self);
MemberNews members_get(Node *self, NodeId node);
void members_learn(Node *self, MemberNews news);
void members_suspicion_ends(Node *self, NodeId node);
void members_reap(Node *self);      /* forgets those that have been dead for long */
uint32_t members_alive(Node *self); /* number of members that are not dead */
/* Draws up to `wanted` different living members, but not this node or `except`.  With `to_gossip`, also those that are
 * suspected or have just died.  Returns their number. */
uint32_t members_draw(Node *self, uint32_t wanted, NodeId except, bool to_gossip, NodeId *out);
GArray *members_export(Node *self); /* the list as an array of MemberNews, for members_merge() */
void members_merge(Node *self, const MemberNews *list, uint32_t count);

/* probe.c */
void probe_start(Node *self);
void probe_timer(Node *self, uint32_t tag);
void probe_receive(Node *self, NodeId from, const Message *message);
void probe_awareness_add(Node *self, int64_t points);

/* stream.c */
void stream_start(Node *self);
void stream_open(Node *self, StreamUse use, NodeId to, SimTime deadline);
void stream_timer(Node *self, uint32_t tag);
void stream_receive(Node *self, NodeId from, const Message *message);

enum { CONTACTS_MOST = 100 }; /* limit of gossip-nodes and indirect-checks */
