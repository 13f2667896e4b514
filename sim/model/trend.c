/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/trend.h"

#include <math.h>

enum { MIN_COUNT = 100 };

#define MIN_CORRELATION 0.9 /* a single step, as after an outage of the sender, reaches at most 0.87 */
#define MIN_VARIATION 0.25  /* the standard deviation, as a share of the mean; a rise from 0 has 0.58 */
#define MIN_LATE_RISE 4     /* the mean in the last part, as a multiple of the mean before it */
#define SHORTEST_PART 8     /* the last part is at least an eighth of the time */

/* The pairwise update of Chan, Golub and LeVeque. */
static void moments_add(Moments *sum, const Moments *more)
{
    if (more->count == 0)
        return;

    double time_deviation = more->mean_time - sum->mean_time;
    double duration_deviation = more->mean_duration - sum->mean_duration;
    double share = more->count / (sum->count + more->count);
    double weight = sum->count * share;

    sum->count += more->count;
    sum->mean_time += share * time_deviation;
    sum->mean_duration += share * duration_deviation;
    sum->time_squares += more->time_squares + weight * time_deviation * time_deviation;
    sum->duration_squares += more->duration_squares + weight * duration_deviation * duration_deviation;
    sum->products += more->products + weight * time_deviation * duration_deviation;
}

static Moments moments_of_bins(const Trend *trend, int first, int end)
{
    Moments sum = { 0 };
    for (int i = first; i < end; i++)
        moments_add(&sum, &trend->bins[i]);
    return sum;
}

void trend_add(Trend *trend, double time, double duration)
{
    if (trend->width == 0) {
        trend->start = time;
        trend->width = 1;
    }

    while (time - trend->start >= TREND_BINS * trend->width) {
        for (int i = 0; i < TREND_BINS; i++)
            trend->bins[i] = i < TREND_BINS / 2 ? moments_of_bins(trend, 2 * i, 2 * i + 2) : (Moments){ 0 };
        trend->width *= 2;
    }

    int bin = time > trend->start ? (int)((time - trend->start) / trend->width) : 0;
    moments_add(&trend->bins[bin], &(Moments){ .count = 1, .mean_time = time, .mean_duration = duration });
}

static bool moments_rise(const Moments *moments)
{
    if (moments->count < MIN_COUNT)
        return false;

    bool is_steady = moments->products > MIN_CORRELATION * sqrt(moments->time_squares * moments->duration_squares);
    return is_steady && sqrt(moments->duration_squares / moments->count) > MIN_VARIATION * moments->mean_duration;
}

bool trend_is_rising(const Trend *trend)
{
    int used = TREND_BINS;
    while (used > 0 && trend->bins[used - 1].count == 0)
        used--;

    /* A busy queue also has long excursions, so a late rise must leave the earlier level far behind. */
    for (int parts = 1; parts <= SHORTEST_PART; parts *= 2) {
        Moments before = moments_of_bins(trend, 0, used - used / parts);
        Moments last = moments_of_bins(trend, used - used / parts, used);
        if (moments_rise(&last) && last.mean_duration > MIN_LATE_RISE * before.mean_duration)
            return true;
    }
    return false;
}
