/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes of the protocol `broker`.  The code is in protocol/tree/tree_brokers.c, because it uses the tree's parts. */
#pragma once
#include "protocol/parts/tree_links.h"

typedef struct {
    TreeConfig tree;
    Nodes brokers;  /* only for KEY_SELECTS_CORE; nodes read TreeShared.is_leaf */
    SimTime retain; /* -1: off */
} BrokerConfig;

typedef struct {
    TreeShared tree; /* its leaves are the clients; it has no parents and roots */
    uint32_t nodes, count;
    NodeId *order;   /* all nodes, sorted by rank, as the children of a node are */
    NodeId *brokers; /* `count` of them, in the same order */
    uint32_t *home;  /* for each client: the index of its first broker */
    uint32_t *turn;  /* for each client: its number among the clients of that broker */
} BrokerShared;

typedef struct {
    TreeState tree;
    SimTime started;    /* the last start without state */
    NodeId *candidates; /* of a client: all brokers, the nearest first; NULL until it needs them */
} BrokerState;

extern const MetricName tree_counters[];

/* The callbacks of the Protocol. */
double tree_copies(const void *config, const RunSize *run);
bool brokers_prepare(const void *config, const ProtocolScope *scope, void *data, GError **error);
void brokers_release(void *data);
void brokers_start(Node *self);
void brokers_stop(Node *self);
void brokers_publish(Node *self, const Message *publication);
void brokers_receive(Node *self, NodeId from, const Message *message);
void brokers_timer(Node *self, uint32_t tag);
void tree_connection_broken(Node *self, NodeId other);
