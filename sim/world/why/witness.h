/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A witness watches the payload messages of one run, and changes nothing. */
#pragma once
#include "world/publications.h"
#include "world/why/watch.h"

/* What one node has to do with one publication, or with one packet of a coded publication. */
typedef struct {
    SimTime time;               /* when its first copy arrived; -1: never */
    NodeId sender;              /* who sent that copy */
    /* The next members are about the hop over which the node gets its first copy in the run without failures. */
    uint16_t passed;            /* copies that were sent and not dropped */
    uint8_t drop;               /* the reason for which the first dropped copy was dropped, plus 1; 0: none was */
    bool sender_down;           /* that copy was dropped while its receiver was up */
} Sight;

/* The sights of one publication or packet. */
typedef struct {
    Sight *sights;              /* one for each node; NULL: the publication is not watched */
    uint32_t twin;              /* index of the publication in the run without failures, or PUBLICATION_NONE */
    const Sight *ideal;         /* the sights in the run without failures; may be NULL */
    SimTime *delivered;         /* for each node: time of the first delivery, or -1; NULL for a packet */
} Watched;

typedef struct Witness {
    const WhyQuestion *question;
    uint32_t nodes;
    GArray *watched;            /* array of Watched, in the order of World.publications; grows on demand */
    GHashTable *by_origin;      /* maps the origin of a publication to its index + 1 */
    uint32_t *created;          /* for each node: number of the publications that its protocol has created */
    const struct Witness *ideal;        /* the witness of the run without failures; NULL in that run */
    const World *real;          /* only in the run without failures: the real run, whose sources it takes */
    uint64_t memory;            /* bytes that may still be used */
    bool exhausted;             /* the memory did not suffice */
    /* Copies are listed if they go to `listed`, or from follows[v] to v.  `follows` may be NULL. */
    NodeId listed;
    const NodeId *follows;
    SimTime last_delivery;
    GHashTable *drop_times;     /* maps a Sight whose copy met a node that was down to the time of the drop */
    GArray *copies;             /* array of Listed */
    GHashTable *under_way;      /* maps a hop and a publication to a GQueue of indexes in `copies` */
} Witness;

typedef struct { Copy copy; uint32_t publication; } Listed;

Witness *witness_new(const WhyQuestion *question, uint64_t memory);
void witness_free(Witness *witness);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Witness, witness_free)

/* Returns what was seen of a publication; it begins to watch the publication if it is new. */
const Watched *witness_watched(const World *world, uint32_t publication);

/* Runs a world that is set up.  While members still wait for a publication that is under way, goes on after the end. */
void witness_run(World *world);

/* The world calls these functions if World.witness is not NULL. */
void witness_sources(World *world);             /* call it before random sources are drawn */
void witness_sent(World *world, NodeId from, NodeId to, const Message *message);
void witness_travels(World *world, NodeId from, NodeId to, const Message *message, SimTime duration);
/* `reason` is a DropReason, or CAUSE_NEVER_SENT for a copy that its sender takes back. */
void witness_dropped(World *world, NodeId from, NodeId to, const Message *message, int reason);
void witness_arrived(World *world, NodeId from, NodeId to, const Message *message);
void witness_delivered(World *world, const PublicationState *publication, NodeId node);
