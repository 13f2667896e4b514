/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A priority queue for shortest paths and spanning trees. */
#pragma once
#include "graph/graph.h"

/* Items are ordered by `key`, then `low`, then `high`. */
typedef struct {
    SimTime key;
    NodeId low, high;
    NodeId node, from;          /* data of the caller; the heap does not use them */
} HeapItem;

/* `Heap heap = { 0 }` is an empty heap.  heap_clear() frees the items. */
typedef struct {
    HeapItem *items;
    size_t count, room;
} Heap;

void heap_push(Heap *heap, HeapItem item);
bool heap_pop(Heap *heap, HeapItem *out);
void heap_clear(Heap *heap);
