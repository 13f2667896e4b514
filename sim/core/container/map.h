/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A hash table from numbers to pointers, for the event loop.  Unlike with GHashTable, the address of an entry is known
 * before the search, so it can be prefetched, and an empty table needs no memory.
 *
 * Source: D. Knuth, "The art of computer programming", vol. 3, section 6.4 (linear probing, algorithm R). */
#pragma once
#include "core/cache.h"

typedef struct {
    uint64_t key;
    void *value; /* NULL: the slot is free */
} MapSlot;

/* All zero: an empty map. */
typedef struct {
    MapSlot *slots;
    uint32_t size;  /* number of slots: 0 or a power of two */
    uint32_t count; /* number of slots in use */
} Map;

/* The index of the slot at which the search for a key begins.  The map must have slots. */
static inline uint32_t map_home(const Map *map, uint64_t key)
{
    return (uint32_t)((key * UINT64_C(0x9e3779b97f4a7c15) >> 32) * map->size >> 32);
}

/* Returns the slot that has the key, or else the free slot for it.  The map must have slots. */
static inline MapSlot *map_slot(const Map *map, uint64_t key)
{
    uint32_t at = map_home(map, key);
    while (map->slots[at].value && map->slots[at].key != key)
        at = (at + 1) & (map->size - 1);
    return &map->slots[at];
}

/* NULL: the key is not in the map. */
static inline void *map_find(const Map *map, uint64_t key)
{
    return map->count ? map_slot(map, key)->value : NULL;
}

/* Prefetches the slot at which the search for a key begins. */
static inline void map_fetch(const Map *map, uint64_t key)
{
    if (map->slots)
        line_fetch(&map->slots[map_home(map, key)]);
}

void map_set(Map *map, uint64_t key, void *value); /* `value` must not be NULL */
void map_remove(Map *map, uint64_t key);           /* the key must be in the map */
void map_clear(Map *map);                          /* frees the slots, not the values */
