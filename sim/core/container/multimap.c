/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/container/multimap.h"

enum { CAPACITY_FIRST = 4, ITEMS_PER_BUCKET = 8, GROWTH = 4, ITEMS_UNHASHED = 24 };

static void *append(Multimap *map, uint32_t key, size_t size)
{
    MultimapBucket *bucket = multimap_bucket(map, key);
    if (bucket->count == bucket->capacity) {
        bucket->capacity = MAX(2 * bucket->capacity, CAPACITY_FIRST);
        bucket->items = g_realloc_n(bucket->items, bucket->capacity, size);
    }

    map->count++;
    return (char *)bucket->items + bucket->count++ * size;
}

static G_GNUC_NO_INLINE void rehash(Multimap *map, size_t size)
{
    uint32_t buckets = GROWTH * (map->last + 1);
    Multimap larger = { .buckets = g_new0(MultimapBucket, buckets), .last = buckets - 1 };

    for (uint32_t b = 0; b <= map->last; b++) {
        const MultimapBucket *bucket = multimap_at(map, b);
        for (uint32_t i = 0; i < bucket->count; i++) {
            const void *item = (const char *)bucket->items + i * size;
            memcpy(append(&larger, *(const uint32_t *)item, size), item, size);
        }
    }

    multimap_clear(map);
    *map = larger;
}

void *multimap_add(Multimap *map, uint32_t key, size_t size)
{
    if (map->count >= ITEMS_UNHASHED && map->count / ITEMS_PER_BUCKET > map->last)
        rehash(map, size);
    return append(map, key, size);
}

void multimap_clear(Multimap *map)
{
    for (uint32_t b = 0; b <= map->last; b++)
        g_free(multimap_at(map, b)->items);
    if (map->last)
        g_free(map->buckets);
    *map = (Multimap){ 0 };
}
