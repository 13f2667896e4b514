/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts deliveries and messages by node: for each set of nodes, for each class of the network, and for each single
 * node if the scenario records that.  Call these functions only if World.tallies is not NULL. */
#pragma once
#include "world/publications.h"

/* What one node has received of the publications after the warm-up. */
typedef struct {
    uint32_t expected, delivered;
    uint32_t timed;             /* number of latencies in `latency` */
    unsigned __int128 latency;  /* sum, ns */
} NodeTally;

typedef struct Tallies {
    /* Each thread has its own. */
    Deliveries *parts;          /* the sets, followed by the classes */
    GPtrArray *arrivals;        /* for each publication that is not evaluated: one SetArrivals per set, or NULL */
    Histogram *completion;      /* for each set: the times until publications reached all its expected members, ns */
    /* Threads share these arrays with one element per node. */
    uint32_t *firsts, *duplicates;      /* payload messages that arrived */
    NodeTally *nodes;           /* NULL without [record] nodes */
} Tallies;

/* The first delivery of a publication at a member. */
typedef struct {
    NodeId node;
    SimTime latency;
    uint32_t hops;
    bool expected;              /* the node was up when the publication was made */
    bool stayed;                /* the node has been up since the publication was made */
    bool overtaken;             /* the node has already received a later publication of the same source */
} Delivery;

void tally_sent(World *world, NodeId from, const Message *message, int copies, uint64_t bytes);
void tally_batch_sent(World *world, NodeId from, int copies);   /* also for a batch with a counted publication */

static inline void tally_arrived(World *world, NodeId to, const PublicationState *publication, bool duplicate)
{
    (duplicate ? world->tallies->duplicates : world->tallies->firsts)[to] += publication->counted;
}

void tally_delivered(World *world, const PublicationState *publication, Delivery delivery);
void tally_late(World *world, const PublicationState *publication, NodeId node);    /* see count_late() */
void tallies_evaluate(World *world, const PublicationState *publication);           /* see deliveries_evaluate() */

/* report.c: adds the metrics of each class and set, and the rows of the nodes.  Call it after deliveries_end(). */
void tallies_report(World *world, Report *report);
