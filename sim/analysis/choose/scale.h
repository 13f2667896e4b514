/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sizes of a question, from which the values of analysis/choose/families.h are computed. */
#pragma once
#include "analysis/choose/stream.h"

typedef struct {
    double bytes;    /* mean size of its publications; 0 if it has none */
    uint32_t needed; /* the packets that restore one */
} WorkloadSize;

typedef struct {
    uint32_t nodes, publications;
    double packets;          /* of all publications, as the file writes them */
    WorkloadSize *workloads; /* for each workload of the scenario; owned */
    double bytes;            /* the largest of their sizes */
    SimTime first;           /* time of the first publication */
    double allowed_s;        /* time in which a publication must arrive: the deadline, the drain or a goal */
    double span_s;           /* length of the stream; 0: most bytes belong to batches or single transfers */
    double growth;           /* the factor by which the stream is lengthened to measure its load; at least 1 */
    double rate;             /* B/s; without a stream, all bytes in the time allowed */
    double upload;           /* median, B/s; INFINITY: unlimited */
    bool limited;            /* some node has a limited upload */
    bool partly_unlimited;   /* some node has an unlimited one */
    double bottleneck;       /* median of the slowest link of each node and its site, B/s */
    bool bursts;             /* a workload has repeated bursts */
    bool lossy;              /* the network loses messages */
    double handover_s;       /* the unit H */
    double period_s;         /* the unit P */
} QuestionScale;

/* Measures the run of `question->base` with this seed.  Returns false and sets *error if it has no publication. */
bool scale_measure(QuestionScale *scale, const Question *question, uint64_t seed, GError **error);

/* True if the workload is a stream over limited uplinks, but may be too short for the metric upload_use_max. */
bool scale_needs_node_rows(const QuestionScale *scale);

/* The metrics that are a quantile of the latencies of all deliveries, or their mean (NaN). */
enum { SCALE_LATENCIES = 5 };
typedef struct {
    const char *metric;
    double quantile;
} LatencyMetric;
extern const LatencyMetric scale_latencies[SCALE_LATENCIES];

/* Returns the element of that list for which the goal sets an upper bound; NULL for other goals. */
const LatencyMetric *scale_latency_of(const Expect *goal);

/* True for such a goal, and for an upper limit on percentile(). */
bool scale_limits_time(const Expect *goal);
