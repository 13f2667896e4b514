/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A list of reusable structs, such as timers.  A struct gets a new id for each use, so an old id finds nothing. */
#pragma once
#include "ipc/host/ipc.h"

/* Must be the first member of each reusable struct. */
typedef struct Slot {
    uint64_t id;                /* lower 32 bits: index in Slots.items; upper 32 bits: number of uses so far */
    bool used;
    struct Slot *next_unused;
} Slot;

typedef struct { GPtrArray *items; Slot *unused; } Slots;

/* Returns an empty list.  `ipc` owns its memory. */
static inline Slots slots_new(Ipc *ipc) { return (Slots){ .items = ipc_list(ipc, g_free) }; }

/* Returns an unused struct of `size` bytes.  The caller must initialize all members except the Slot. */
static inline void *slots_take(Slots *slots, size_t size)
{
    if (!slots->unused) {
        slots->unused = g_malloc0(size);
        slots->unused->id = slots->items->len;
        g_ptr_array_add(slots->items, slots->unused);
    }
    Slot *item = slots->unused;
    slots->unused = item->next_unused;
    *item = (Slot){ .id = item->id + (1ULL << 32), .used = true };
    return item;
}

/* Marks the struct as unused.  Its members keep their values until the next slots_take(). */
static inline void slots_release(Slots *slots, Slot *item)
{
    *item = (Slot){ .id = item->id, .next_unused = slots->unused };
    slots->unused = item;
}

/* Returns the struct with this id, or NULL if it has been released. */
static inline void *slots_find(const Slots *slots, uint64_t id)
{
    Slot *item = (uint32_t)id < slots->items->len ? slots->items->pdata[(uint32_t)id] : NULL;
    return item && item->used && item->id == id ? item : NULL;
}
