/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/heap.h"

bool heap_pop(Heap *heap, HeapItem *out)
{
    if (!heap->count) return false;
    *out = heap->items[0];
    HeapItem moved = heap->items[--heap->count];
    size_t i = 0;
    for (;;) {
        size_t least = HEAP_WAYS * i + 1, end = MIN(least + HEAP_WAYS, heap->count);
        if (least >= heap->count) break;
        for (size_t c = least + 1; c < end; c++)
            if (heap_is_before(&heap->items[c], &heap->items[least])) least = c;
        if (!heap_is_before(&heap->items[least], &moved)) break;
        heap->items[i] = heap->items[least];
        i = least;
    }
    heap->items[i] = moved;
    return true;
}

void heap_clear(Heap *heap)
{
    g_free(heap->items);
    *heap = (Heap){ 0 };
}
