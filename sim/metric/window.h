/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The worst windows of a stream, which world/observe/measure/window.c finds.  This header is not installed. */
#pragma once
#include "metric/metric.h"

/* The curve (world/observe/measure/curve.h) as a stored histogram.  The share within a limit is that of the counts up to it; the rest has the value
 * CURVE_NEVER.  Without an event, only the whole run has one, and only if its stream is longer than a window. */
#define HISTOGRAM_CURVE "window_curve"
#define HISTOGRAM_CURVE_OF_STAYING "window_curve_staying" /* for percentiles, if some member has departed */
#define CURVE_NEVER (UINT64_C(1) << 62)

/* For each expected member that goes down or unsubscribes without a copy: the time since the publication. */
#define HISTOGRAM_DEPARTURE "departure"

/* The publications of one window. */
typedef struct {
    uint64_t expected, delivered;
    double reached; /* the mean of the shares that the publications reach, weighted by their members */
} WindowReach;

typedef struct WorstWindows {
    WindowReach lossiest; /* it has the lowest `reached`, with the late copies */
    WindowReach in_time;  /* the same without them */

    Histogram slowest;   /* the latencies of the window with the highest 99th percentile */
    double highest_mean; /* of the latencies of any window, in ns; NaN if nothing has arrived */

    /* See above.  Each is empty if it is not needed. */
    Histogram curve, curve_of_staying, departures;

    bool is_for_goals;    /* the scenario may have an event, so goals need more than the headline */
    bool lacks_receivers; /* a failure has left no receiver for good */
} WorstWindows;
