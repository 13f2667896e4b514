/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Charges each miss of the real run to a cause and, if the trials show one, to a disturbance.
 *
 * A clue is evidence from the real run: a dropped copy, a node that was down, or a copy still in flight.  `about` is
 * the index of the publication, or of its packet, whose path is examined. */
#pragma once
#include "world/why/ablation.h"

typedef struct Clue Clue;
typedef struct LastRoute LastRoute;

typedef struct {
    Ablation *ablation;
    const World *world; /* the real run, after its last event */
    /* For each trial whose paths are followed, and each node: the best clue on its path, and the publication + 1 for
     * which that is valid. */
    Clue *clues[ABLATION_REFERENCES];
    uint32_t *known[ABLATION_REFERENCES];
    NodeId *stack;
    uint64_t *own;          /* like WhyTrial.missed: the misses that are charged to the protocol */
    LastRoute *last_routes; /* for each node: the last result of the search for an earlier route */
} Attribution;

Attribution attribution_new(Ablation *ablation); /* the ablation owns its parts */

/* Returns how a node relates to a publication that is watched. */
StoryKind attribution_kind(const World *world, uint32_t publication, NodeId node);

/* True if a disturbance may have caused a miss. */
bool attribution_needs_trials(const Attribution *attribution);

/* Fills Attribution.own.  Call it after the trials, and before attribution_blame(). */
void attribution_find_own(Attribution *attribution);

/* Returns the cause of a miss.  Sets *about to the publication, or to the packet whose path decided. */
Blame attribution_blame(Attribution *attribution, uint32_t publication, NodeId node, uint32_t *about);

/* Where routes change, no trial has the real ones.  Returns the receptions of the last earlier publication or packet
 * that reached the node; else NULL.  Sets *has_clue if the miss was found on this route. */
const Reception *attribution_last_route(Attribution *attribution, uint32_t about, NodeId node, bool *has_clue);

/* Returns the nodes from the source to `node` along the first copies, as an array of NodeId; empty if there is no
 * path. */
GArray *receptions_path(const Reception *receptions, uint32_t nodes, NodeId source, NodeId node);

/* tally.c: fills the numbers of `why`.  Sets *publication and *node to a miss of the largest culprit or cause, if
 * there is one. */
void attribution_count(Attribution *attribution, Why *why, uint32_t *publication, NodeId *node);
