/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The physical limit: what no protocol can beat without failures.  For a publication of S bytes from the source s:
 *
 * 1. A delivery takes at least S / upload(s) plus the shortest path from s, over the latencies of all pairs.  For S
 *    bytes must leave s, also with a code, and the last of them must travel.  The same holds for the downlink of the
 *    receiver, and without the path for the links of the two sites.
 * 2. The m-th delivery takes at least m S / (the sum of all uploads), as each needs S uploaded bytes.
 * 3. All publications together must fit through these links (capacity.h): by the last deadline, and those of a stream
 *    within its own length. */
#pragma once
#include "analysis/choose/capacity.h"
#include "analysis/choose/scale.h"

/* Means over several runs. */
typedef struct {
    double reach;                       /* share of the deliveries that can be in time */
    double latency_ms[SCALE_LATENCIES]; /* in the order of scale_latencies */
    double upload_use; /* of the busiest uplink; NaN unless the workload is a stream over limited uplinks */
    CutBounds stream;  /* bound 3 for streams; the losses are shares of all deliveries */
    char *beyond;      /* a sentence that says which goal lies beyond the limit; NULL: none does; owned */
    bool proved;       /* no failure, own variant or member that unsubscribes could change this */
} Limit;

/* Finds the limit in the first `runs` replications of the question.  Returns false if a run cannot be set up. */
bool limit_find(Limit *limit, const Question *question, const QuestionScale *scale, uint32_t runs, GError **error);

/* Returns the limit of a metric; NaN if none is known. */
double limit_of(const Limit *limit, const char *metric);

/* Sets times[w] to the least latency from `source` to each node w over any path, in ns. */
void limit_paths(const Preview *preview, NodeId source, SimTime *times);

/* Returns bound 1 for a receiver with this shortest path, in ns. */
SimTime limit_arrival(const Preview *preview, const PreviewedPublication *publication, NodeId receiver, SimTime path);

/* Returns bound 2, in ns. */
SimTime limit_copies(const PreviewedPublication *publication, uint32_t m, double all_uploads);

/* Returns the sum of all uploads, B/s. */
double limit_all_uploads(const Preview *preview);
