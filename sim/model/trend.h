/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether a duration grows with time, in constant memory.  It uses Welford's updates of the covariance. */
#pragma once
#include <stdbool.h>

typedef struct {
    double count;
    double mean_time, mean_duration;
    double time_squares, duration_squares, products; /* sums over the deviations from these means */
} Trend;

void trend_add(Trend *trend, double time, double duration);

/* True if the durations rise steadily, and by much. */
bool trend_is_rising(const Trend *trend);
