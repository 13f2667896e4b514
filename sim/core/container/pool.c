/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/container/pool.h"

/* Each slab is twice as large as the one before, up to the size of a huge page. */
enum { SLAB_FIRST = 1 << 13, DOUBLINGS = 8 };

static size_t slab_lines(guint slab)
{
    return ((size_t)SLAB_FIRST << MIN(slab, DOUBLINGS)) / CACHE_LINE;
}

void item_pool_extend(ItemPool *pool, size_t size)
{
    if (!pool->slabs)
        pool->slabs = g_ptr_array_new();

    g_assert(size > 0 && size <= SLAB_FIRST);
    size_t lines = slab_lines(pool->slabs->len);
    pool->next = big_new(lines, CACHE_LINE);
    pool->end = pool->next + lines * CACHE_LINE / size * size;
    g_ptr_array_add(pool->slabs, pool->next);
}

void item_pool_clear(ItemPool *pool)
{
    for (guint i = 0; pool->slabs && i < pool->slabs->len; i++) {
        ASAN_UNPOISON_MEMORY_REGION(pool->slabs->pdata[i], slab_lines(i) * CACHE_LINE);
        big_free(pool->slabs->pdata[i], slab_lines(i), CACHE_LINE);
    }
    g_clear_pointer(&pool->slabs, g_ptr_array_unref);
    *pool = (ItemPool){ 0 };
}
