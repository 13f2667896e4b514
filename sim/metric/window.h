/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The worst windows of a stream, which world/observe/measure/window.c finds.  This header is not installed. */
#pragma once
#include "metric/metric.h"

/* The publications of one window.  The counts mean the same as in Deliveries. */
typedef struct {
    uint64_t expected, delivered;
    double reached; /* the mean of the shares that the publications reach, weighted by their members */
    Histogram latency;
} WindowDeliveries;

typedef struct WorstWindows {
    WindowDeliveries lossiest; /* it has the lowest `reached` */
    WindowDeliveries slowest;  /* it has the highest 99th percentile of the latency */
    bool are_one;              /* both are the same window */
    bool is_for_goals;         /* the scenario may have an event, so goals need more than the headline */
    bool lacks_receivers;      /* a failure has left no receiver for good */
} WorstWindows;
