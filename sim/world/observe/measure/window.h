/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the worst windows (metric/window.c) of the whole stream, and of each node set, quorum, workload and group. */
#pragma once
#include "metric/window.h"
#include "world/observe/deliveries.h"

/* The tracks of the whole stream. */
enum { TRACK_ALL };

static inline uint32_t track_of_set(uint32_t set)
{
    return 1 + set;
}

uint32_t track_of_quorum(const World *world, uint32_t quorum);

/* These three count a publication: begin, add its outcome to each track, and end.  That of TRACK_ALL also counts for its
 * workload and group. */
void windows_begin(World *world, const PublicationState *publication);
void windows_add(World *world, uint32_t track, const PublicationOutcome *outcome);
void windows_end(World *world);

/* Call it after all publications are evaluated, and before the next functions.  Sets Observation.event_window. */
void windows_finish(World *world);

/* The result of each lasts until the next call of one of them. */
const WorstWindows *windows_of_track(World *world, uint32_t track);
const WorstWindows *windows_of_workload(World *world, uint32_t workload);
const WorstWindows *windows_of_group(World *world, uint32_t group);
