/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds why members missed publications.  It looks only at messages, so it works for every protocol.
 *
 * The run is repeated, and also run without failures and loss.  Each miss gets one cause:
 * - too_late: the publication arrived after [scenario] deadline;
 * - run_ended: it arrives if the run goes on until no copy is under way;
 * - otherwise the path of the node's first copy in the run without failures decides.  Its first hop that the real run
 *   did not complete is charged: to the reason for which the copy was dropped, to node_down if a node of the hop was
 *   down, and else to never_sent.  Without such a path, the cause is never_sent.
 */
#pragma once
#include "world/why/watch.h"

/* What a miss is charged to. */
typedef struct {
    int cause;
    NodeId from, to;            /* the hop that was not completed; NODE_NONE if no hop is to blame */
    NodeId node;                /* the node that was down, or that withheld the copy; else NODE_NONE */
    SimTime time;               /* since when `node` was down (-1: it had not joined); for too_late: the latency */
} Blame;

/* A node or link, and the misses that are charged to it for one cause. */
typedef struct {
    int cause;
    NodeId node, other;         /* `other` is NODE_NONE for a node; for a link node < other */
    uint64_t missed;
    uint32_t nodes;             /* number of different nodes that have these misses */
} Culprit;

typedef enum { STORY_MISSED, STORY_REACHED, STORY_SOURCE, STORY_DOWN, STORY_NO_MEMBER } StoryKind;

/* What happened between one publication and one node. */
typedef struct {
    StoryKind kind;
    NodeId node;
    uint32_t publication;       /* number in its workload */
    char *workload;
    SimTime published;
    uint32_t packet;            /* for a coded publication: the packet that `path` is about; else UINT32_MAX */
    Blame blame;                /* for STORY_MISSED */
    /* Array of NodeId, from the source to the node: the real path if the node got the publication; otherwise the path
     * in the run without failures.  Empty if there is none. */
    GArray *path;
    GArray *copies;             /* array of Copy: all copies to the node; only if the question names the node */
    SimTime latency;            /* -1: the node did not get the publication before the end of the run */
    /* The parts of `latency`; only if the question names the node. */
    SimTime waiting, queueing, sending, travelling;
} Story;

typedef struct {
    uint32_t nodes;
    char **names;               /* the name of each node; NULL if nodes have only numbers */
    uint32_t publications;      /* number of the publications that were looked at */
    bool several_workloads;
    SimTime end, deadline;
    uint64_t expected, missed;  /* numbers of deliveries */
    uint64_t causes[CAUSES];
    GArray *culprits;           /* array of Culprit, the most misses first */
    Story *story;               /* NULL if nothing was missed and the question names no node */
    Blame *blames;              /* for each node; the cause is CAUSES if it missed nothing */
    NodeId *parents;            /* for each node: from whom it gets its first copy without failures, or NODE_NONE */
} Why;

/* Answers the question for one run.  Returns NULL and sets *error if the run is not possible, if it has no such node
 * or publication, or if what must be remembered exceeds `memory` bytes. */
Why *why_run(const Scenario *scenario, uint64_t seed, const WhyQuestion *question, uint64_t memory, GError **error);

void why_free(Why *why);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Why, why_free)
