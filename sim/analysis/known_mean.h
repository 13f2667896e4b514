/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The mean of those values that are not NaN. */
#pragma once
#include <math.h>

typedef struct {
    double sum;
    unsigned count;
} KnownMean;

static inline void known_mean_add(KnownMean *mean, double value)
{
    mean->sum += isnan(value) ? 0 : value;
    mean->count += !isnan(value);
}

/* Returns NaN if no value is known. */
static inline double known_mean(KnownMean mean)
{
    return mean.count ? mean.sum / mean.count : NAN;
}
