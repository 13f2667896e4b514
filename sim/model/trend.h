/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether a duration grows with time, in constant memory. */
#pragma once
#include <stdbool.h>

enum { TREND_BINS = 64 };

/* The moments of some pairs of a time and a duration. */
typedef struct {
    double count;
    double mean_time, mean_duration;
    double time_squares, duration_squares, products; /* sums over the deviations from these means */
} Moments;

/* The bins divide the time since the first pair.  Their width doubles whenever a time lies beyond the last one. */
typedef struct {
    double start, width; /* the width is 0 before the first pair */
    Moments bins[TREND_BINS];
} Trend;

void trend_add(Trend *trend, double time, double duration);

/* True if the durations rise steadily and by much, all the time or in the last half, quarter or eighth of it. */
bool trend_is_rising(const Trend *trend);
