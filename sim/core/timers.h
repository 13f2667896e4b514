/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Pending timers.  Used only by the engine. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

/* The data of one timer.  Later timers reuse the slot, but each of them has a new
 * generation number, so the id of an old timer cannot cancel a new one. */
typedef struct {
    uint32_t epoch;         /* a free slot uses this field for 1 + the index of the next free slot */
    uint32_t tag;
    uint32_t generation;    /* increases when a timer is added, fires or is cancelled; odd: the timer is pending */
} Slot;

static inline bool timer_is_pending(const Slot *slot) { return slot->generation & 1; }

typedef struct {
    Slot *slots;
    uint32_t count, room;
    uint32_t free;          /* 1 + index of the first free slot; 0: no slot is free */
} Timers;

Timers *timers_new(void);
void timers_free(Timers *timers);

/* Adds a timer.  Returns its id, and sets *slot to its position in the array of timers. */
uint64_t timers_add(Timers *timers, uint32_t epoch, uint32_t tag, uint32_t *slot);

/* Cancels a timer; true if it was pending.  Its slot stays in use until timers_take(). */
bool timers_cancel(Timers *timers, uint64_t id);

/* Frees a slot and sets *epoch and *tag to the values of its timer.  Returns false if the timer was cancelled. */
bool timers_take(Timers *timers, uint32_t slot, uint32_t *epoch, uint32_t *tag);

uint64_t timers_bytes(const Timers *timers);
