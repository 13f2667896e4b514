/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failures that affect messages for some time: slow nodes, loss, delay, nodes that do not forward, and spam. */
#pragma once
#include "failure/failure.h"
#include "world/changes.h"
#include "world/transport/channel.h"

typedef struct {
    Disturbance what;           /* the effect on messages; what.nodes is always NULL */
    uint64_t *nodes;            /* one bit per node: set if the node is affected; NULL: all nodes are affected */
    GHashTable *losses;         /* state of the burst-loss model per pair of nodes; NULL without bursts */
    bool active;
} ActiveDisturbance;

/* A node that sends spam.  `interval` is the mean time between two messages in ns; `size` is in bytes. */
typedef struct { double interval; uint32_t size; SimTime until; } Spam;

typedef struct Disturbances {
    GArray *list;               /* array of ActiveDisturbance */
    GArray *spams;              /* array of Spam */
    uint32_t active;            /* number of disturbances that are active now */
    bool change_latency;        /* true if a planned disturbance changes the latency of messages */
    bool shorten_latency;       /* true if a planned disturbance makes messages faster than usual */
    bool lose;                  /* true if a planned disturbance loses messages */
    bool lose_bursts;           /* true if a planned disturbance loses messages in bursts */
} Disturbances;

void disturbances_prepare(World *world);
void disturbances_free(World *world);

/* Adds a disturbance that is not active yet.  Returns its index in the list of disturbances. */
uint32_t disturbance_add(World *world, const Disturbance *what);

void disturbance_change(World *world, const Change *change);
/* Sends one spam message and plans the next one.  `index` is the position of `change` in the list of changes. */
void spam_send(World *world, const Change *change, uint32_t index);

/* True if an active disturbance loses or withholds every such message. */
bool disturbances_block(const World *world, const Hop *hop, const Message *message);

/* Applies the active disturbances to an attempt.  Returns false if no segment comes through. */
bool disturbances_pass(World *world, const Hop *hop, const Message *message, Attempt *attempt);
