/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Histogram of whole numbers, for percentiles.
 *
 * An octave is the range from a power of two to the next one, such as 1024 to 2047.  It
 * has 128 buckets of equal width, so a bucket is narrower than 1 % of its values.  Each
 * number below 256 has its own bucket.  If a bucket holds only one value, the histogram
 * returns this value exactly.  Octaves without values take no memory; others take 2 KiB.
 *
 * Source: the layout of HdrHistogram (G. Tene), with sums added.
 */
#pragma once
#include <stdbool.h>
#include <stdint.h>

enum { HISTOGRAM_STEPS = 128, HISTOGRAM_OCTAVES = 58 };

/* `count` is the number of values in the bucket.  `above` is the sum of their distances from its lower limit. */
typedef struct { uint64_t count, above; } HistogramBucket;

/* All fields are zero in an empty histogram.  histogram_clear() frees the octaves. */
typedef struct {
    HistogramBucket *octaves[HISTOGRAM_OCTAVES];
    uint64_t count;
    uint64_t least, most;           /* smallest and largest value; only valid if count > 0 */
    unsigned __int128 sum;          /* exact sum of all values */
} Histogram;

void histogram_add(Histogram *histogram, uint64_t value);
void histogram_merge(Histogram *into, const Histogram *from);
void histogram_clear(Histogram *histogram);

/* The mean of all values, or 0 if the histogram is empty.  It is exact except for the rounding to a double. */
double histogram_mean(const Histogram *histogram);

/* Returns the value at position ceil(share * count) in ascending order, with an error below 1 %. `share` is above 0 and
 * at most 1.  Returns 0 if the histogram is empty. */
double histogram_quantile(const Histogram *histogram, double share);

/* Returns the value at position `rank` in ascending order, with an error below 1 %. The first position is 1. */
double histogram_rank(const Histogram *histogram, uint64_t rank);

/* Iterates over the buckets that are not empty, from small to large values.  Set *position
 * to 0 before the first call.  Returns false after the last bucket.  The values of the
 * bucket are in [*low, *high), and *count is their number. */
bool histogram_next(const Histogram *histogram, uint32_t *position, uint64_t *low, uint64_t *high, uint64_t *count);
