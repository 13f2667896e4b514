/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `why` asks of one run, and how a copy can end. */
#pragma once
#include "scenario/scenario.h"

/* The values of DropReason come first. */
enum { CAUSE_NEVER_SENT = DROP_REASONS, CAUSE_TOO_LATE, CAUSE_RUN_ENDED, CAUSES };

/* Returns the name of a cause: "node_down", "never_sent", … */
const char *cause_name(int cause);

typedef enum { COPY_ARRIVED = CAUSES, COPY_UNDER_WAY, COPY_LACKED } CopyEnd;

/* A copy that was sent, or that is sent in the run without failures. */
typedef struct {
    NodeId from, to;
    /* A DropReason or a CopyEnd.  If it was not sent: DROP_NODE_DOWN, COPY_LACKED (the sender never had the
     * publication) or CAUSE_NEVER_SENT. */
    int end;
    NodeId down;                /* for DROP_NODE_DOWN: the node that was down */
    SimTime sent, ended;        /* -1: not sent; not ended */
    SimTime travelled;          /* time in the network */
    SimTime sending;            /* time that its bytes need on the two access links */
} Copy;

typedef struct {
    NodeId node;                /* whose story to tell; NODE_NONE: that of a node with a typical miss */
    uint32_t publication;       /* look only at the publications with this number; PUBLICATION_NONE: at all */
    const char *workload;       /* look only at the publications of this workload; NULL: at all */
    bool each;                  /* fill Why.blames and Why.parents, for the first publication that is looked at */
    void (*ran)(void *data);    /* (optional) called after each run */
    void *data;
} WhyQuestion;
