/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `why` asks of one run, and how a copy can end. */
#pragma once
#include "scenario/scenario.h"

/* The values of DropReason come first.  CAUSE_OTHER is a failure that drops nothing itself, such as spam. */
enum {
    CAUSE_NEVER_SENT = DROP_REASONS, CAUSE_TOO_LATE, CAUSE_RUN_ENDED, CAUSE_NOT_DELIVERED, CAUSE_LIMIT, CAUSE_PAUSE,
    CAUSE_OTHER, CAUSES
};

/* Returns the name of a cause: "node_down", "never_sent", … */
const char *cause_name(int cause);

typedef enum { COPY_ARRIVED = CAUSES, COPY_UNDER_WAY, COPY_LACKED } CopyEnd;

/* A copy that was sent, or that is sent in a run with fewer disturbances. */
typedef struct {
    NodeId from, to;
    /* A cause or a CopyEnd.  If it was not sent: DROP_NODE_DOWN, COPY_LACKED (the sender never had the publication) or
     * CAUSE_NEVER_SENT. */
    int end;
    NodeId node;                /* the node that was down, or that dropped the copy; else NODE_NONE */
    SimTime sent, ended;        /* -1: not sent; not ended */
    SimTime travelled;          /* time in the network */
    SimTime sending;            /* time that its bytes need on the two access links */
} Copy;

typedef struct {
    NodeId node;                /* whose story to tell; NODE_NONE: that of a node with a typical miss */
    uint32_t publication;       /* look only at the publications with this number; PUBLICATION_NONE: at all */
    const char *workload;       /* look only at the publications of this workload; NULL: at all */
    bool each;                  /* fill Why.blames and Why.parents, for the first publication that is looked at */
    bool patient;               /* the answer may take many runs, however long they are; false on pages */
    void (*ran)(void *data);    /* (optional) called after each run */
    void *data;
} WhyQuestion;
