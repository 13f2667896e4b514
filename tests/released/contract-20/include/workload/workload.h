/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Interface of a workload, which determines which nodes publish, and when. */
#pragma once
#include "core/random.h"
#include "core/variant.h"

typedef struct WorkloadScope WorkloadScope;         /* one workload section of the scenario, in one run */

/* One kind of workload.  Before plan() is called, the caller checks that all nodes and groups in the keys exist. */
typedef struct {
    Variant variant;

    /* (optional) Returns the time of the last publication in ns; -1 if this time is random.  The scenario checks that
     * this time is within its `duration`.  Without a `duration`, the run ends soon after this time. */
    SimTime (*last)(const void *config);

    /* Plans all publications of one run. */
    void (*plan)(const void *config, WorkloadScope *scope);

    /* (optional) Returns the mean bit/s of the publications while the workload lasts; 0 if they are no stream. */
    double (*rate)(const void *config);
} Workload;

Random  *workload_random(WorkloadScope *scope);     /* random number generator of this [workload] section */

/* Returns the nodes that `nodes` selects, in ascending order, and sets *count to their number.  Free the result. */
NodeId  *workload_nodes(WorkloadScope *scope, const Nodes *nodes, uint32_t *count);

/* Forward error correction: a publication is sent as `packets` packets, and any `needed` of them restore it.  There
 * are at most 65,535 packets.  If both members are 0, the publication is sent as one message. */
typedef struct { uint32_t packets, needed; } Code;

/* Plans that `source` publishes `size` bytes to `group` (NULL: all nodes) at time `at` (ns).  If `source` is NODE_NONE,
 * the publisher is a random node that is up.  Publications after the end of the run are only counted. */
void     workload_publication(WorkloadScope *scope, SimTime at, NodeId source, uint64_t size, const char *group,
                              Code code);

extern BANYAN_EXPORT const Workload *const banyan_workloads[];      /* defined by plug-ins */
