/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Applies the rule of why.h to what the witnesses of the two runs have seen. */
#pragma once
#include "report/question/why.h"
#include "world/why/witness.h"

/* Remembers, for one publication, where the path to each node broke. */
typedef struct {
    const World *world;         /* the real run, after its last event */
    uint32_t *known;            /* for each node: the publication + 1 for which `broken` is valid */
    NodeId *broken;             /* for each node: the receiver of the first hop that was not completed, or NODE_NONE */
    NodeId *stack;
} Judge;

Judge judge_new(const World *world);
void judge_clear(Judge *judge);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Judge, judge_clear)

/* Returns how a node relates to a publication that is watched. */
StoryKind judge_kind(const World *world, uint32_t publication, NodeId node);

/* Returns the cause of a miss.  Sets *about to the publication, or to the packet whose path decided. */
Blame judge_blame(Judge *judge, uint32_t publication, NodeId node, uint32_t *about);

/* Returns the nodes from the source to `node` along the first copies, as an array of NodeId; empty if there is no
 * path. */
GArray *sights_path(const Sight *sights, uint32_t nodes, NodeId source, NodeId node);

/* Fills the numbers of `why`.  Sets *publication and *node to a miss of the largest culprit or cause, if there is
 * one. */
void judge_count(Judge *judge, Why *why, uint32_t *publication, NodeId *node);
