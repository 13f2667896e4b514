/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The interface of a node for protocols, overlays and failure detectors: its id, the
 * time, and the form of messages between nodes. */
#pragma once
#ifdef __SSE2__
#include <emmintrin.h>
#endif

#include "core/cache.h"
#include "core/units.h"

typedef struct Node Node;               /* one node of a run */

#define PUBLICATION_NONE UINT32_MAX

/* A message between two nodes.  A message about a publication carries its payload if
 * MESSAGE_PAYLOAD is set; otherwise it is a control message. */
typedef struct {
    uint64_t word;              /* a number whose meaning depends on `kind` */
    const void *data;           /* further data, or NULL; sending copies it; valid until receive() returns */
    uint32_t data_size;         /* bytes at `data` */
    uint32_t publication;       /* number of the publication that the message is about, or PUBLICATION_NONE */
    uint32_t size;              /* bytes on the wire, without the network's header */
    uint16_t hops;              /* number of overlay hops; the simulator increases it when the message is sent */
    uint8_t kind;               /* kind of the message; each protocol and overlay defines its own kinds */
    uint8_t flags;              /* MESSAGE_PAYLOAD or 0; the other bits are reserved for the simulator */
} Message;

enum { MESSAGE_PAYLOAD = 1 };

/* Returns a control message whose data is `list`, which has `bytes` bytes in memory.  `size` is the simulated size of
 * the message in bytes. */
static inline Message message_list(uint8_t kind, uint64_t word, uint32_t size, const void *list, size_t bytes)
{
    return (Message){ .word = word, .publication = PUBLICATION_NONE, .size = size, .kind = kind, .data = list,
                      .data_size = (uint32_t)bytes };
}

/* An event that a node will handle soon.  Protocols and overlays can have a function fetch(), which receives this
 * struct and loads memory into the cache with line_fetch().  This makes large runs faster.
 * - fetch() must change nothing.  The state of the node can still change before the event is handled.
 * - Only the first 64 bytes of the state are already in the cache.
 * - fetch() is also called for nodes that are down.  So stop() must clear each pointer that fetch() follows. */
typedef struct {
    const void *state;          /* state of the protocol or overlay on this node */
    const Message *message;     /* the message that arrives; NULL if a timer expires */
    uint32_t tag;               /* tag of the timer */
    NodeId node, from;          /* this node, and the sender of the message */
    bool again;                 /* true in the second call of fetch() for this event; see FETCH_AGAIN */
} Upcoming;

/* fetch() returns a combination of these bits.  They tell the simulator what else the event will probably need. */
enum {
    FETCH_SENDS = 1,            /* the node will send messages */
    FETCH_NEIGHBORS = 2,        /* the node will use its list of neighbors */
    FETCH_RANDOM = 4,           /* the node will draw random numbers */
    FETCH_AGAIN = 8,            /* requests a second call of fetch(), when the prefetched memory has arrived */
    FETCH_RANDOM_SENDS = FETCH_SENDS | FETCH_NEIGHBORS | FETCH_RANDOM,  /* the node will send to random neighbors */
};

/* The index of a node in a list; `count` if it is not in the list. */
static inline uint32_t node_find(const NodeId *list, uint32_t count, NodeId node)
{
#ifdef __SSE2__
    /* Compare the whole list, four entries at a time.  Stopping at the first match would cause mispredicted jumps. */
    if (count >= 4 && count <= 64) {
        uint64_t found = 0;
        for (uint32_t i = 0; i < count; i += 4) {
            uint32_t at = i < count - 4 ? i : count - 4;
            __m128i equal = _mm_cmpeq_epi32(_mm_loadu_si128((const void *)&list[at]), _mm_set1_epi32((int)node));
            found |= (uint64_t)_mm_movemask_ps(_mm_castsi128_ps(equal)) << at;
        }
        return found ? (uint32_t)__builtin_ctzll(found) : count;
    }
#endif
    uint32_t i = 0;
    while (i < count && list[i] != node) i++;
    return i;
}

NodeId  node_id(const Node *self);

/* The time in ns.  A plug-in's clock reads 0 when settling ends, and is negative before.  Built-in kinds are compiled with
 * a clock that reads 0 when settling begins, so that a negative time can mean "never" in their state. */
SimTime node_now(const Node *self);
#ifdef BANYAN_BUILT_IN
SimTime node_engine_time(const Node *self);
#define node_now node_engine_time
#endif

uint32_t node_count(const Node *self);      /* number of nodes in the run */
