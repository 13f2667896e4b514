/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A hash table with separate chaining, in which several items can have the same key.  An item is a struct that begins
 * with its key, a uint32_t.  Each bucket is an array in the order of insertion, and a small table is a single bucket.
 *
 * Callers search the bucket themselves.  Adding or removing an item invalidates pointers to buckets and items. */
#pragma once
#include "core/memory.h"

typedef struct {
    void *items;
    uint32_t count, capacity;
} MultimapBucket;

/* All zero: an empty table. */
typedef struct {
    union {
        MultimapBucket only;     /* if `last` is 0 */
        MultimapBucket *buckets; /* otherwise */
    };
    uint32_t last;  /* index of the last bucket */
    uint32_t count; /* number of items */
} Multimap;

static inline MultimapBucket *multimap_at(Multimap *map, uint32_t index)
{
    return map->last ? &map->buckets[index] : &map->only;
}

/* Returns the bucket that has all items with this key, and possibly others. */
static inline MultimapBucket *multimap_bucket(Multimap *map, uint32_t key)
{
    uint32_t hash = key * UINT32_C(0x9e3779b9);
    return multimap_at(map, (uint32_t)((uint64_t)hash * (map->last + 1) >> 32));
}

/* Returns space for an item of `size` bytes.  The caller must fill it, including the key. */
void *multimap_add(Multimap *map, uint32_t key, size_t size);

static inline void multimap_remove(Multimap *map, MultimapBucket *bucket, uint32_t index, size_t size)
{
    char *item = (char *)bucket->items + index * size;
    map->count--;
    bucket->count--;
    if (index < bucket->count)
        memmove(item, item + size, (bucket->count - index) * size);
}

void multimap_clear(Multimap *map);
