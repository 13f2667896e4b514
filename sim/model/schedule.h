/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The times at which one process would send its messages or make its calls, if it never crashed or was blocked. */
#pragma once
#include "core/bursts.h"
#include "core/distribution.h"

typedef struct {
    const Distribution *gap; /* the time from one to the next */
    const Bursts *bursts;    /* NULL: none */
    SimTime first;           /* the time of the first; bursts are counted from it */
    SimTime next;            /* the time of the next */
    uint32_t made, count;    /* so many of so many have been attempted */
} Schedule;

/* Counts the next one as attempted.  `gap` was drawn from Schedule.gap. */
void schedule_advance(Schedule *schedule, SimTime gap);

/* Returns how late a process that starts `now` is for the next one; 0 if it has to wait for it. */
static inline SimTime schedule_delay(const Schedule *schedule, SimTime now)
{
    return now > schedule->next ? now - schedule->next : 0;
}

/* Returns how many of those that were not attempted are planned before `end`.  `pause` is added to each gap. */
uint32_t schedule_remaining(Schedule schedule, SimTime pause, Random random, SimTime end);
