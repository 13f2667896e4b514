/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A pool of reusable structs, such as timers.  A struct gets a new id for each use, so an old id finds nothing. */
#pragma once
#include "ipc/host/ipc.h"

/* Must be the first member of each struct in a pool. */
typedef struct PoolItem {
    uint64_t id;                /* lower 32 bits: index in the pool; upper 32 bits: number of uses so far */
    bool used;
    struct PoolItem *next_unused;
} PoolItem;

typedef struct { GPtrArray *items; PoolItem *unused; } Pool;

/* Returns an empty pool.  `ipc` owns its memory. */
static inline Pool pool_new(Ipc *ipc) { return (Pool){ .items = ipc_list(ipc, g_free) }; }

/* Returns an unused struct of `size` bytes.  The caller must initialize all members except the PoolItem. */
static inline void *pool_take(Pool *pool, size_t size)
{
    if (!pool->unused) {
        pool->unused = g_malloc0(size);
        pool->unused->id = pool->items->len;
        g_ptr_array_add(pool->items, pool->unused);
    }
    PoolItem *item = pool->unused;
    pool->unused = item->next_unused;
    *item = (PoolItem){ .id = item->id + (1ULL << 32), .used = true };
    return item;
}

/* Marks the struct as unused.  Its members keep their values until the next pool_take(). */
static inline void pool_release(Pool *pool, PoolItem *item)
{
    *item = (PoolItem){ .id = item->id, .next_unused = pool->unused };
    pool->unused = item;
}

/* Returns the struct with this id, or NULL if it has been released. */
static inline void *pool_find(const Pool *pool, uint64_t id)
{
    PoolItem *item = (uint32_t)id < pool->items->len ? pool->items->pdata[(uint32_t)id] : NULL;
    return item && item->used && item->id == id ? item : NULL;
}
