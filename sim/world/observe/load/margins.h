/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts what happens in the margins of a run: before its first and from its last publication on.  The cost window
 * (cost_window.h) is known only after the run, and then leaves out some of these counts.
 *
 * Time is divided into steps.  They follow from the planned publications and restarts, so a longer run has the same
 * ones.  The counts are kept for each part that has metrics of its own. */
#pragma once
#include "world/observe/tallies.h"

/* STEP_STREAM has only the messages about publications of the warm-up that are sent at any time after it.  STEP_TAIL is
 * the first of many steps, which exist only with Watched.margins. */
enum { STEP_BEFORE, STEP_STREAM, STEP_TAIL };

typedef struct {
    SimTime begin;
    bool restart; /* a node restarts at `begin` */
} MarginStep;

/* The members without a comment mean the same as in Deliveries and Observation. */
typedef struct {
    uint64_t sent[2], bytes[2], payload, segment_bytes;
    int64_t copies; /* in units of 1 / COPY_PARTS (costs.h) */
    uint64_t deliveries, delivered, useful;
} CostCounts;

typedef struct {
    CostCounts background; /* control messages that are about no publication */
    CostCounts about;      /* all other messages, and the deliveries */

    /* Only for PART_ALL. */
    uint64_t caught_up, caught_up_bytes; /* the deliveries to members that were down since the publication */
    bool spreads;                        /* a publication reached a node that had stayed up */
    bool refills;                        /* it reached another node, perhaps for the second time */
} StepCounts;

typedef struct Margins {
    GArray *steps;      /* array of MarginStep, by time; the last step has no end.  Threads share it */
    SimTime stream_end; /* one mean interval after the last publication; a step begins then, unless the run is over */
    bool is_about[UINT8_MAX + 1]; /* for each kind of the protocol's messages: it has ABOUT_PUBLICATIONS */
    StepCounts ***counts;         /* for each part and step; NULL at both levels if nothing was counted */
    uint32_t part_count;
    uint32_t *warmup_payload; /* per node: its payload messages in STEP_STREAM; may be NULL.  Threads share it */
    guint current;            /* the step that was used last */
} Margins;

/* The parts are the whole run, the sets and classes of nodes as in Tallies.parts, and Subtotals.cells. */
enum { PART_ALL };

static inline uint32_t part_of_nodes(uint32_t tally)
{
    return 1 + tally;
}

uint32_t part_of_cell(const World *world, uint32_t cell);

static inline const MarginStep *margin_step(const Margins *margins, guint step)
{
    return &g_array_index(margins->steps, MarginStep, step);
}

const StepCounts *margin_counts(const Margins *margins, uint32_t part, guint step); /* never NULL */
void cost_counts_add(CostCounts *sum, const CostCounts *more);

/* Returns the load of a node; `payload` leaves out the publications of the warm-up. */
NodeLoad measured_load(const World *world, NodeId node);

/* Call these only after the warm-up. */
void margin_warmup_sent(World *world, NodeId from, const Message *message, int copies, uint64_t bytes);
void margin_segments(World *world, const Message *message, uint64_t bytes);

/* Call these only if world_is_in_margin(). */
void margin_sent(World *world, NodeId from, const Message *message, int copies, uint64_t bytes);
void margin_copies(World *world, int64_t parts); /* corrects the copies that margin_sent() counts */
void margin_reached(World *world, const PublicationState *publication, NodeId node); /* any node */
void margin_delivered(World *world, const PublicationState *publication, Delivery delivery);
