/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An uplink without events (transport/uplink.h) reports a loss as soon as the copy enters its queue.  For the real run,
 * the copy is in flight until it leaves the uplink.  So such losses wait here, in a list for each receiver. */
#pragma once
#include "world/why/tracer.h"

typedef struct {
    DropRecord drop;      /* its `time` is when the copy leaves the uplink */
    uint32_t publication; /* PUBLICATION_NONE: this entry stands for the message, which Suspect.drops counts */
} ForeseenLoss;

void foreseen_add(Tracer *tracer, uint32_t nodes, NodeId to, const ForeseenLoss *loss);

/* Enters the losses that are due by `time` into the trace: those of one receiver, or those of all. */
void foreseen_enter(World *world, NodeId to, SimTime time);
void foreseen_enter_all(World *world, SimTime time);

/* Call it before a drop or a first arrival is recorded for a node. */
static inline void foreseen_catch_up(World *world, NodeId to)
{
    const GPtrArray *lists = world->observers.tracer->foreseen;
    if (lists && lists->pdata[to])
        foreseen_enter(world, to, world->now);
}
