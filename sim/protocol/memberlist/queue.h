/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A queue of broadcasts that share packets of limited size.  A packet takes those that were sent least often; of these
 * the largest that fit, and of these the newest.  A broadcast leaves the queue when it has been sent often enough. */
#pragma once
#include "protocol/batch.h"

typedef enum { STATUS_UNKNOWN, STATUS_ALIVE, STATUS_SUSPECT, STATUS_DEAD } MemberStatus;

/* What nodes tell each other about a member. */
typedef struct {
    NodeId node;
    NodeId from;          /* the node that raised a suspicion */
    uint32_t incarnation; /* only the member itself increases this number, to refute a suspicion */
    uint32_t status;      /* a MemberStatus */
} MemberNews;

typedef struct {
    uint32_t sent;   /* number of packets that have carried it */
    uint32_t size;   /* bytes */
    uint64_t serial; /* higher for newer broadcasts */
    union {
        MemberNews news;
        BatchItem item;
    };
} Broadcast;

/* The broadcasts that have been sent equally often, sorted by size and serial: a packet takes them from the end. */
typedef struct {
    Broadcast **list;
    uint32_t count, capacity;
} BroadcastLevel;

/* A queue has either news or publications.  If all bytes are zero, it is empty. */
typedef struct {
    BroadcastLevel *levels; /* the index is Broadcast.sent */
    uint32_t level_count, level_capacity;
    GHashTable *about; /* maps a member to the Broadcast with news about it */
    uint64_t serial;
    uint32_t count;
} BroadcastQueue;

/* A packet that is being filled.  It has a byte for the number of its parts. */
enum { PARTS_MOST = 255 };
typedef struct {
    int64_t room; /* bytes that are still free */
    uint32_t news_count, item_count;
    MemberNews news[PARTS_MOST];
    BatchItem items[PARTS_MOST];
} Compound;

/* Adds news, and removes older news about the same member. */
void broadcasts_add_news(BroadcastQueue *queue, MemberNews news, uint32_t size);

/* Adds a publication, and holds it until it leaves the queue. */
void broadcasts_add_publication(Node *self, BroadcastQueue *queue, const Message *publication);

/* Copies broadcasts into `packet` while they fit; each needs `overhead` bytes more than its size.  Removes those that
 * have now been sent `limit` times.  Holds the publications of the packet; release them when it has been sent. */
void broadcasts_take(Node *self, BroadcastQueue *queue, Compound *packet, uint32_t overhead, uint32_t limit);

void broadcasts_clear(Node *self, BroadcastQueue *queue);
