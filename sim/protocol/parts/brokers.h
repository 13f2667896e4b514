/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes of the protocol `broker`.  The code is in protocol/tree/tree_brokers.c, because it uses the tree's parts. */
#pragma once
#include "protocol/parts/tree_links.h"

typedef struct {
    TreeConfig tree;
    Nodes brokers;  /* only for KEY_SELECTS_CORE; nodes read TreeShared.is_leaf */
    SimTime retain; /* -1: off */
} BrokerConfig;

enum { BROKER_CLIENTS = TREE_KINDS }; /* a further kind of message: a broker names its clients to a peer */

/* What a client has received.  It survives the client's crash, like the position of a durable consumer. */
typedef struct {
    TreeStream *streams; /* owned; NULL while the client is up */
    uint32_t count, capacity, version;
} ClientPosition;

typedef struct {
    TreeShared tree; /* its leaves are the clients; it has no parents and roots */
    uint32_t nodes, count;
    NodeId *order;    /* all nodes, sorted by rank, as the children of a node are */
    NodeId *brokers;  /* `count` of them, in the same order */
    uint32_t *home;   /* for each client: the index of its first broker; for a broker: its own */
    uint32_t *turn;   /* for each client: its number among the clients of that broker */
    GArray **clients; /* for each broker: these clients (NodeId) */

    ClientPosition *positions; /* for each node, which alone uses it; NULL without `retain` */
} BrokerShared;

typedef struct {
    TreeState tree;
    SimTime started;    /* the last start without state */
    SimTime answered;   /* when a publication that the next request would name last arrived */
    SimTime refill_end; /* until then, a broker expects more of the history from a peer */
    NodeId *candidates; /* of a client: all brokers, the nearest first; NULL until it needs them */
    bool awaits_expiry; /* a timer runs for the oldest stored publication */

    /* Of a broker; see tree/tree_interest.c. */
    bool list_is_due; /* the next heartbeat comes with the list of its clients */
    uint32_t listed;  /* the number of its children at the last list */
    GArray **told;    /* for each peer: the clients that it has reported, or NULL; NULL if none has */
} BrokerState;

/* Functions in tree/tree_interest.c, for brokers.  `peer` is an index in BrokerShared.brokers. */
bool interest_holds(Node *self, uint32_t peer, uint32_t group); /* true if the peer needs the group's publications */
void interest_link_begins(Node *self, NodeId neighbor);
void interest_receive(Node *self, NodeId from, const Message *message);
void interest_tick(Node *self);
void interest_free(Node *self);

/* The callbacks of the Protocol. */
bool brokers_prepare(const void *config, const ProtocolScope *scope, void *data, GError **error);
void brokers_release(void *data);
void brokers_start(Node *self);
void brokers_stop(Node *self);
void brokers_publish(Node *self, const Message *publication);
void brokers_receive(Node *self, NodeId from, const Message *message);
void brokers_timer(Node *self, uint32_t tag);
