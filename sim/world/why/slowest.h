/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Adds up the times on the paths of the slowest deliveries of a timed run. */
#pragma once
#include "world/why/ablation.h"
#include "world/why/timing.h"

enum { SELECTION_WORKLOADS = 64 }; /* the bits of Selection.ignored */

/* Which deliveries are compared. */
typedef struct {
    uint64_t count;   /* the slowest so many; UINT64_MAX: all */
    uint64_t ignored; /* one bit for each of the first 64 workloads: its deliveries are left out */
} Selection;

/* For each link or processor and node: the time that the slowest deliveries spent in it, and how many passed it. */
typedef struct {
    double time, visits;
} ResidenceTime;

static inline size_t held_index(const World *world, Stage limit, NodeId node)
{
    return (size_t)limit * world->nodes + node;
}

/* Sums over the slowest deliveries. */
typedef struct {
    ResidenceTime *held;   /* see held_index() */
    uint64_t *by_workload; /* for each workload: their number */
    double *by_rule;       /* for each [link]: the time of the hops over it */
    double *by_site_link;  /* for each of PathLinks.of_sites: the DELAY_SITE of the hops over it */
} SlowestDetails;

SlowestDetails slowest_details_new(const World *world); /* the world owns its arrays */

/* `world` is the real run or a trial, after its last event.  Only the publications count that the question
 * is about.  The result has `all` = 0 if the run was not timed, and no parts if its hops were not.  `details` may be
 * NULL. */
Slowest slowest_of(const Ablation *ablation, const World *world, Selection selection, const SlowestDetails *details);

/* Sets blame->node and blame->part if a delivery of the real run has spent a third of its time in one place. */
void slowest_place(const World *world, uint32_t publication, NodeId node, Blame *blame);

/* Returns the hops of a delivery of the real run as an array of StoryHop; NULL if they are unknown. */
GArray *slowest_hops(const World *world, uint32_t publication, NodeId node);
