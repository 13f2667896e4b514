/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Allocation of memory for arrays and large structs. */
#pragma once
#include <glib.h>
#include <string.h>

#include "core/cache.h"

/* Makes space for one more item in an array of `count` items.  An empty array may be NULL.
 * Free the array with g_free(). */
#define list_grow(list, count, capacity) \
    do { \
        if ((count) < (capacity)) break; \
        (capacity) = (capacity) ? 2 * (capacity) : 4; \
        (list) = g_realloc_n(list, capacity, sizeof *(list)); \
    } while (0)

/* Makes space for a new item at index `at`, in front of the item that is there now. */
#define list_insert(list, count, capacity, at) \
    do { \
        list_grow(list, count, capacity); \
        memmove(&(list)[(at) + 1], &(list)[at], ((count)++ - (at)) * sizeof *(list)); \
    } while (0)

/* Removes the item at index `at`; the order of the others stays the same. */
#define list_remove(list, count, at) \
    memmove(&(list)[at], &(list)[(at) + 1], (--(count) - (at)) * sizeof *(list))

/* Index of the first item whose `member` has this value; `count` if there is none. */
#define list_find(list, count, member, value) \
    ({ \
        uint32_t at_ = 0; \
        while (at_ < (count) && (list)[at_].member != (value)) at_++; \
        at_; \
    })

/* Binary search in a list that is sorted by `member`.  Returns the index of the first item with `member` >= `value`.
 * The loop has no `if`, because mispredicted branches are slow. */
#define list_place(list, count, member, value) \
    ({ \
        uint32_t low_ = 0, left_ = (count); \
        for (; left_ > 1; left_ -= left_ / 2) \
            low_ += left_ / 2 & -(uint32_t)((list)[low_ + left_ / 2 - 1].member < (value)); \
        low_ + (left_ && (list)[low_].member < (value)); \
    })

/* For short functions of the event loop that must be inlined, even if they have several callers. */
#define ALWAYS_INLINE inline __attribute__((always_inline))

/* Rounds a size up to a multiple of `unit`. */
static inline size_t size_round_up(size_t size, size_t unit) { return (size + unit - 1) / unit * unit; }

/* Allocates `count` items of `size` bytes, filled with zeroes.  Large arrays start at a page boundary and use huge
 * pages if the kernel supports them.  If `size` is a multiple of CACHE_LINE, every item starts at a cache line.  If
 * there is not enough memory, the process ends.  Free the items with big_free() and the same `count` and `size`. */
void *big_new(size_t count, size_t size);
void big_free(void *memory, size_t count, size_t size);

/* Makes malloc() use huge pages from now on, if the kernel supports them.  This speeds up runs in which many nodes
 * allocate small lists. */
void heap_use_huge_pages(void);

/* Allocates zeroed memory that shares no cache line with other memory.  Use it for a struct that one thread writes
 * often, so that it does not slow down other threads.  Free it with free(). */
void *own_lines_new(size_t size);
