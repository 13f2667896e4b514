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
    const char *failure;        /* name of its section */
    FailureRecord *record;      /* of that section */
    bool scales_once;           /* what.factor applies once, also between two affected nodes */
} ActiveDisturbance;

/* A node that sends spam.  `interval` is the mean time between two messages in ns; `size` is in bytes. */
typedef struct { double interval; uint32_t size; SimTime until; } Spam;

typedef struct Disturbances {
    GArray *list;               /* array of ActiveDisturbance */
    GArray *spams;              /* array of Spam */
    /* Array of uint32_t: indexes of the disturbances that are active now.  They are sorted by the name of their section,
     * so the order of the sections does not decide which gets which random number. */
    GArray *active;
    struct Delayer **delayers;  /* for each node: the copies that it delays (forwarding.c); NULL if no node does */
    bool at_sender;             /* true if a planned disturbance withholds copies, or delays them at their sender */
    bool change_latency;        /* true if a planned disturbance changes the latency of messages */
    bool shorten_latency;       /* true if a planned disturbance makes messages faster than usual */
    bool lose;                  /* true if a planned disturbance loses messages */
    bool lose_bursts;           /* true if a planned disturbance loses messages in bursts */
} Disturbances;

/* Stands for a packet that carries no message, such as an acknowledgement. */
extern const Message bare_packet;

/* A delay of forwarding is a wait at the sender.  Every other delay is a part of the latency. */
static inline bool delays_at_sender(const Disturbance *what)
{
    return what->delay && what->forwarded_only && what->ends == ENDS_FROM;
}

static inline bool loss_is_total(const Loss *loss)
{
    return loss->good >= 1 && (!loss_bursts(loss) || loss->bad >= 1);
}

/* True if no affected message comes through. */
static inline bool disturbance_blocks(const Disturbance *what)
{
    return what->withheld >= 1 || (what->loss && loss_is_total(what->loss));
}

void disturbances_prepare(World *world);

/* Adds a disturbance that is not active yet.  Returns its index in the list of disturbances. */
uint32_t disturbance_add(const FailureScope *scope, const Disturbance *what);

void disturbance_change(World *world, const Change *change);
/* Sends one spam message and plans the next one.  `index` is the position of `change` in the list of changes. */
void spam_send(World *world, const Change *change, uint32_t index);

/* Returns the next active disturbance that affects a message; NULL after the last.  *next is 0 at first. */
const ActiveDisturbance *disturbance_next(const World *world, const Hop *hop, const Message *message, guint *next);
uint32_t disturbance_number(const World *world, const ActiveDisturbance *disturbance);  /* for Attempt.disturbance */

/* Returns the latency of a hop, multiplied by all factors, plus all delays. */
SimTime disturbed_latency(World *world, const Hop *hop, const Message *message);

/* Applies the loss and latency of the active disturbances to an attempt.  Returns false if no segment comes through. */
bool disturbances_pass(World *world, const Hop *hop, const Message *message, Attempt *attempt);

/* ---- forwarding.c: nodes that withhold or delay copies ---- */

/* Returns true if the sender withholds or delays a copy.  It then enters no queue now. */
bool forwarding_keeps(World *world, const Hop *hop, uint32_t body);
void forwarding_timer(World *world, NodeId node);       /* handles a timer of TIMER_FORWARD */
void forwarding_node_down(World *world, NodeId node);   /* drops the copies that the node delays */
/* Calls `visit` with the body of each copy that the node delays. */
void forwarding_visit(const World *world, NodeId node, void (*visit)(void *data, uint32_t body), void *data);

/* send.c: passes a copy that its sender lets go to the first stage that it needs. */
void transport_enter(World *world, const Hop *hop, uint32_t body);
