/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The curve of a stream: for each limit on the latency, the lowest share that any window delivers within it.
 *
 * A window's share is the mean of those of its publications, as in delivery_ratio_worst.  So a delivery has a weight: the
 * members of its publication, divided by those that were expected.  Weights are integers, so that the order of the
 * publications does not matter.  The limits are the buckets of a Histogram. */
#pragma once
#include "metric/window.h"
#include "world/observe/deliveries.h"

/* What a step of the stream needs besides the histogram of its latencies.  SparseBucket.above is a sum of weights. */
typedef struct {
    uint64_t expected;           /* the weight of all its expected deliveries */
    uint64_t weight;             /* of a delivery of its first publication; the others mostly have the same */
    SparseHistogram corrections; /* for those that have not, modulo 2^64 */
    SparseHistogram departures;
} CurveStep;

void curve_step_add(CurveStep *step, const PublicationOutcome *outcome);
void curve_step_empty(CurveStep *step); /* keeps its memory */
void curve_step_clear(CurveStep *step);

/* The sum of the steps of one window.  It is large, so all curves of a run share one. */
typedef struct CurveWindow CurveWindow;

CurveWindow *curve_window_new(const World *world);
void curve_window_add(CurveWindow *window, const CurveStep *step, const SparseHistogram *latency);

/* The lowest share so far, for each bucket. */
typedef struct {
    uint32_t first, count; /* the buckets in `shares`; before them, the share is 0 */
    double *shares;
    double beyond; /* of all later buckets */
} Floor;

typedef struct {
    Floor all;

    /* At each limit, this one leaves out the members that have departed within it.  Until one has, it is not used. */
    Floor staying;
    bool has_departures;
} Curve;

#define CURVE_EMPTY ((Curve){ .all.beyond = 1 })

void curve_clear(Curve *curve);

/* False if no window can lower the curve because of this step. */
bool curve_may_fall(const Curve *curve, const CurveStep *step, const SparseHistogram *latency);

/* Lowers the curve to that of the window, and empties the window. */
void curve_lower(Curve *curve, CurveWindow *window);

/* Fills the two curves of `worst`, whose member `lossiest` must be set. */
void curve_read(const Curve *curve, WorstWindows *worst);
