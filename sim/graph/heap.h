/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A priority queue for shortest paths and spanning trees. */
#pragma once
#include "core/memory.h"
#include "graph/graph.h"

/* Items are ordered by `key`, then `low`, then `high`. */
typedef struct {
    SimTime key;
    NodeId low, high;
    NodeId node, from;          /* data of the caller; the heap does not use them */
} HeapItem;

/* `g_auto(Heap) heap = { 0 }` is an empty heap.  heap_clear() frees the items. */
typedef struct {
    HeapItem *items;
    size_t count, room;
} Heap;

enum { HEAP_WAYS = 4 };         /* children per node; the heap has half the depth of a binary heap */

static inline bool heap_is_before(const HeapItem *a, const HeapItem *b)
{
    if (a->key != b->key) return a->key < b->key;
    if (a->low != b->low) return a->low < b->low;
    return a->high < b->high;
}

static ALWAYS_INLINE void heap_push(Heap *heap, HeapItem item)
{
    list_grow(heap->items, heap->count, heap->room);
    size_t i = heap->count++;
    for (; i && heap_is_before(&item, &heap->items[(i - 1) / HEAP_WAYS]); i = (i - 1) / HEAP_WAYS)
        heap->items[i] = heap->items[(i - 1) / HEAP_WAYS];
    heap->items[i] = item;
}

bool heap_pop(Heap *heap, HeapItem *out);
void heap_clear(Heap *heap);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Heap, heap_clear)
