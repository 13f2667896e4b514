/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The worst windows of a stream, which world/observe/measure/window.c finds.  This header is not installed. */
#pragma once
#include "metric/metric.h"

/* The publications of one window.  `delivered` includes the late copies, except in WorstWindows.in_time. */
typedef struct {
    uint64_t expected, delivered;
    double reached; /* the mean of the shares that the publications reach, weighted by their members */
    Histogram latency;
} WindowDeliveries;

typedef struct WorstWindows {
    WindowDeliveries lossiest; /* it has the lowest `reached` */
    WindowDeliveries slowest;  /* it has the highest 99th percentile of the latency */
    WindowDeliveries in_time;  /* it has the lowest `reached` without the late copies, and no latencies */
    bool are_one;              /* `lossiest` and `slowest` are the same window */
    bool is_for_goals;         /* the scenario may have an event, so goals need more than the headline */
    bool lacks_receivers;      /* a failure has left no receiver for good */
} WorstWindows;
