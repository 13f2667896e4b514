/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The buckets of histogram.h, as inline functions for the event loop.  Buckets are numbered across all octaves. */
#pragma once
#include <glib.h>

#include "core/histogram.h"
#include "core/memory.h"

enum { HISTOGRAM_STEP_BITS = 7, HISTOGRAM_BUCKETS = HISTOGRAM_OCTAVES * HISTOGRAM_STEPS };
G_STATIC_ASSERT(1 << HISTOGRAM_STEP_BITS == HISTOGRAM_STEPS);

typedef struct {
    uint32_t bucket;
    uint64_t above; /* distance from the lower limit of the bucket */
} HistogramPosition;

static inline HistogramPosition histogram_position(uint64_t value)
{
    uint32_t width_bits = (63 ^ (uint32_t)__builtin_clzll(value | HISTOGRAM_STEPS)) - HISTOGRAM_STEP_BITS;
    uint64_t leading = value >> width_bits;
    return (HistogramPosition){ width_bits * HISTOGRAM_STEPS + (uint32_t)leading, value - (leading << width_bits) };
}

/* The smallest value that belongs to a bucket. */
static inline uint64_t histogram_lower_limit(uint32_t bucket)
{
    uint32_t octave = bucket / HISTOGRAM_STEPS;
    uint64_t step = bucket % HISTOGRAM_STEPS;
    return octave ? (HISTOGRAM_STEPS + step) << (octave - 1) : step;
}

/* The mean of the values in a bucket that is not empty. */
static inline double histogram_bucket_mean(uint32_t bucket, const HistogramBucket *content)
{
    return (double)histogram_lower_limit(bucket) + (double)content->above / (double)content->count;
}

/* Returns a bucket, and allocates its octave at the first use. */
static inline HistogramBucket *histogram_bucket(Histogram *histogram, uint32_t bucket)
{
    HistogramBucket **octave = &histogram->octaves[bucket / HISTOGRAM_STEPS];
    if (G_UNLIKELY(!*octave))
        *octave = g_new0(HistogramBucket, HISTOGRAM_STEPS);
    return &(*octave)[bucket % HISTOGRAM_STEPS];
}

/* Does what `times` calls of histogram_add() do. */
void histogram_add_times(Histogram *histogram, uint64_t value, uint64_t times);

/* The same as histogram_add(), but faster if the octave is in use and the value is no new extreme. */
static ALWAYS_INLINE void histogram_add_inline(Histogram *histogram, uint64_t value)
{
    HistogramPosition position = histogram_position(value);
    HistogramBucket *octave = histogram->octaves[position.bucket / HISTOGRAM_STEPS];
    if (G_UNLIKELY(!octave || value < histogram->least || value > histogram->most)) {
        histogram_add(histogram, value);
        return;
    }

    histogram->count++;
    histogram->sum += value;
    octave[position.bucket % HISTOGRAM_STEPS].count++;
    octave[position.bucket % HISTOGRAM_STEPS].above += position.above;
}

/* The same as histogram_add(), but faster for a small value that has occurred before, such as a hop count. */
static ALWAYS_INLINE void histogram_add_small(Histogram *histogram, uint64_t value)
{
    HistogramBucket *exact = histogram->octaves[0];
    if (G_UNLIKELY(!exact || value >= HISTOGRAM_STEPS || !exact[value].count)) {
        histogram_add(histogram, value);
        return;
    }

    histogram->count++;
    histogram->sum += value;
    exact[value].count++;
}
