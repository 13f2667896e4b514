/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The bodies (contents) of messages in flight.  All copies of a message share one body.
 *
 * The event for the arrival of a copy stores only the index of the body.  Equal messages that are sent within a
 * short time share a body, too.  So flooding needs only a few bodies, which stay in the first-level cache.
 */
#pragma once
#include <string.h>

#include "protocol/protocol.h"

typedef struct {
    Message message;
    uint32_t copies;            /* number of copies in flight; 0: the body is free */
    uint32_t next_free;         /* index + 1 of the next free body; 0: none */
} Body;

enum { BODY_RECENT = 8192 };

typedef struct {
    Body *list;
    uint32_t size;              /* number of elements of `list` */
    uint32_t free;              /* index + 1 of the first free body; 0: none */
    uint64_t data_bytes;        /* size of the data of all messages in `list` */
    GPtrArray *replaced;        /* old versions of `list` that other threads may still read; NULL with one thread */
    uint32_t recent[BODY_RECENT];   /* hash table of recent messages; an item is an index in `list` plus 1, or 0 */
} Bodies;

void bodies_grow(Bodies *bodies);
void bodies_clear(Bodies *bodies);

/* Compares two messages field by field. memcmp() would be slower, because `b` is usually in registers. */
static inline bool message_equal(const Message *a, const Message *b)
{
    uint32_t small = (uint32_t)((a->hops ^ b->hops) + (a->kind ^ b->kind) + (a->flags ^ b->flags));
    uint32_t large = (a->publication ^ b->publication) | (a->size ^ b->size) | (a->data_size ^ b->data_size);
    if ((a->word ^ b->word) | small | large) return false;
    return a->data && b->data ? memcmp(a->data, b->data, a->data_size) == 0 : a->data == b->data;
}

/* Returns the index of a body that contains `message`.  Reuses the body of an equal, recent message if there is one,
 * and otherwise creates a body.  Sets *fresh to true if the body is new. */
static inline uint32_t bodies_find(Bodies *bodies, const Message *message, bool *fresh)
{
    uint32_t hash = (message->publication * 16u + message->hops + message->kind * 5u) % BODY_RECENT;
    uint32_t at = bodies->recent[hash];
    if (at && bodies->list[at - 1].copies && message_equal(&bodies->list[at - 1].message, message)) {
        *fresh = false;
        return at - 1;
    }
    if (!bodies->free) bodies_grow(bodies);
    at = bodies->free;
    bodies->free = bodies->list[at - 1].next_free;
    Message *kept = &bodies->list[at - 1].message;
    *kept = *message;
    if (G_UNLIKELY(message->data != NULL)) {
        kept->data = g_memdup2(message->data, message->data_size);
        bodies->data_bytes += message->data_size;
    }
    bodies->recent[hash] = at;
    *fresh = true;
    return at - 1;
}

/* Frees a body that has no more copies in flight. */
static inline void bodies_drop(Bodies *bodies, uint32_t body)
{
    Message *message = &bodies->list[body].message;
    if (G_UNLIKELY(message->data != NULL)) {
        bodies->data_bytes -= message->data_size;
        g_free((void *)message->data);
        message->data = NULL;
    }
    bodies->list[body].next_free = bodies->free;
    bodies->free = body + 1;
}
