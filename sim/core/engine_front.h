/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Inline access to the next events, for event loops that take millions of them per second. */
#pragma once
#include <glib.h>

#include "core/batch.h"
#include "core/engine.h"
#include "core/timers.h"

/* The part of Engine that engine_step() uses.  It is the first member of Engine, so both have the same address. */
typedef struct {
    Pending *batch;             /* the current bucket, sorted */
    uint32_t count,             /* number of events in `batch` */
             next;              /* index of the next event */
    uint32_t plain;             /* engine_step() takes its fast path while `next` is below this index */
    uint32_t round;             /* round of the last returned event; engine.h explains rounds */
    uint32_t to;                /* node that receives the last returned event */
    SimTime start;              /* start time of the current bucket */
    SimTime now;
    Timers *timers;
} EngineFront;

/* Like engine_next(), but inline.  `end` must not be lower than in the previous call. */
static inline bool engine_step(Engine *engine, SimTime end, Event *event)
{
    EngineFront *front = (EngineFront *)engine;
    if (G_UNLIKELY(front->next >= front->plain)) return engine_next(engine, end, event);
    const Pending *p = &front->batch[front->next++];
    front->now = event->time = front->start + (p->key >> KEY_CLASS_BITS);
    front->round = 0;
    event->class = pending_class(p);
    event->to = front->to = p->to;
    event->from = p->from;
    event->word = p->word;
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
    return ((const EngineFront *)engine)->timers->slots;
}
