/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An orphan in a deep tree asks many ancestors in turn, which can outlast all timers.  `drain = auto` allows for that.
 * This header is not installed. */
#pragma once
#include "protocol/protocol.h"

/* Tells whether an orphan could ever get publications from a candidate.  `candidate` and `root` may be NODE_NONE. */
typedef struct {
    bool (*accepts)(const void *data, NodeId orphan, NodeId candidate, NodeId root);
    const void *data;
} CandidateFilter;

/* For a node that is up, and runs `broker`, or `tree` with repair.  Returns about how long it needs to ask all candidates
 * for a parent once, ns; 0 if it is no orphan, or if the filter accepts none of them. */
double tree_search_time(Node *self, const CandidateFilter *filter);
