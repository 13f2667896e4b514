/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/trend.h"

#include <math.h>

enum { MIN_COUNT = 100 };

#define MIN_CORRELATION 0.9 /* a single step, as after an outage of the sender, reaches at most 0.87 */
#define MIN_VARIATION 0.25  /* the standard deviation, as a share of the mean; a rise from 0 has 0.58 */

void trend_add(Trend *trend, double time, double duration)
{
    double time_deviation = time - trend->mean_time;
    double duration_deviation = duration - trend->mean_duration;
    trend->count++;
    trend->mean_time += time_deviation / trend->count;
    trend->mean_duration += duration_deviation / trend->count;

    double weight = (trend->count - 1) / trend->count;
    trend->time_squares += weight * time_deviation * time_deviation;
    trend->duration_squares += weight * duration_deviation * duration_deviation;
    trend->products += weight * time_deviation * duration_deviation;
}

bool trend_is_rising(const Trend *trend)
{
    if (trend->count < MIN_COUNT)
        return false;

    bool is_steady = trend->products > MIN_CORRELATION * sqrt(trend->time_squares * trend->duration_squares);
    return is_steady && sqrt(trend->duration_squares / trend->count) > MIN_VARIATION * trend->mean_duration;
}
