/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Inline access to the next events, for event loops that take millions of them per second. */
#pragma once
#include "core/batch.h"

/* The data of one timer.  Later timers reuse the slot, but each of them has a new
 * generation number, so the id of an old timer cannot cancel a new one. */
typedef struct {
    uint32_t epoch;             /* a free slot uses this field for 1 + the index of the next free slot */
    uint32_t tag;
    uint32_t generation;        /* increases when a timer is added, fires or is cancelled; odd: the timer is pending */
} Slot;

static inline bool timer_is_pending(const Slot *slot) { return slot->generation & 1; }

/* The part of Engine that inline functions use.  It is the first member of Engine, so both have the same address. */
typedef struct {
    Pending *batch;             /* the current bucket, sorted */
    uint32_t count,             /* number of events in `batch` */
             next;              /* index of the next event */
    uint32_t plain;             /* engine_step() takes its fast path while `next` is below this index */
    uint32_t round;             /* round of the last returned event; engine.h explains rounds */
    uint32_t to;                /* node that receives the last returned event */
    SimTime start;              /* start time of the current bucket */
    SimTime now;
    Slot *timers;
} EngineFront;

/* Like engine_next(), but inline.  `end` must not be lower than in the previous call. */
static inline bool engine_step(Engine *engine, SimTime end, Event *event)
{
    EngineFront *front = (EngineFront *)engine;
    if (G_UNLIKELY(front->next >= front->plain)) return engine_next(engine, end, event);
    *event = pending_event(&front->batch[front->next++], front->start);
    front->now = event->time;
    front->round = 0;
    front->to = event->to;
    return true;
}

/* Returns the event `ahead` positions after the next one, so that the memory for it can be prefetched.  Returns NULL if
 * the current bucket ends before this position. */
static inline const Pending *engine_ahead(const Engine *engine, uint32_t ahead)
{
    const EngineFront *front = (const EngineFront *)engine;
    return ahead < front->count - front->next ? &front->batch[front->next + ahead] : NULL;
}

/* True if the last returned event was the first of its bucket. */
static inline bool engine_bucket_begins(const Engine *engine) { return ((const EngineFront *)engine)->next == 1; }

/* Returns the array of timers.  `word` in an event of the class EVENT_TIMER is an index into this array. */
static inline const Slot *engine_timer_slots(const Engine *engine)
{
    return ((const EngineFront *)engine)->timers;
}
