/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A first-in, first-out queue of items of one size, in a ring buffer.  Unlike in a GQueue, the items lie side by side.
 * Each item keeps its position, the number of items before it, while the buffer grows.  Positions may wrap around. */
#pragma once
#include <glib.h>
#include <stdint.h>
#include <string.h>

/* All zero: an empty ring.  Free `items`. */
typedef struct {
    char *items;
    uint32_t first, end; /* the position of the oldest item, and that after the newest */
    uint32_t capacity;   /* 0 or a power of two */
} Ring;

static inline uint32_t ring_count(const Ring *ring)
{
    return ring->end - ring->first;
}

/* `size` must be the same in all calls for a ring.  The address is valid until the next ring_push(). */
static inline void *ring_at(const Ring *ring, uint32_t position, size_t size)
{
    return ring->items + (position & (ring->capacity - 1)) * size;
}

/* Appends an item with any content, and returns it. */
static inline void *ring_push(Ring *ring, size_t size)
{
    if (ring_count(ring) == ring->capacity) {
        Ring old = *ring;
        ring->capacity = MAX(2 * old.capacity, 1);
        ring->items = g_malloc0_n(ring->capacity, size);
        for (uint32_t position = old.first; position != old.end; position++)
            memcpy(ring_at(ring, position, size), ring_at(&old, position, size), size);
        g_free(old.items);
    }
    return ring_at(ring, ring->end++, size);
}
