/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/histogram.h"

#include <glib.h>
#include <math.h>
#include <string.h>

#include "core/histogram_bucket.h"

G_GNUC_NO_INLINE void histogram_add(Histogram *histogram, uint64_t value)
{
    histogram_add_times(histogram, value, 1);
}

inline void histogram_add_times(Histogram *histogram, uint64_t value, uint64_t times)
{
    if (!times) return;
    histogram->least = histogram->count ? MIN(histogram->least, value) : value;
    histogram->most = histogram->count ? MAX(histogram->most, value) : value;
    histogram->count += times;
    histogram->sum += (unsigned __int128)value * times;
    HistogramPosition position = histogram_position(value);
    HistogramBucket *bucket = histogram_bucket(histogram, position.bucket);
    bucket->count += times;
    bucket->above += position.above * times;
}

void histogram_merge(Histogram *into, const Histogram *from)
{
    if (!from->count) return;
    for (uint32_t o = 0; o < HISTOGRAM_OCTAVES; o++) {
        if (!from->octaves[o]) continue;
        HistogramBucket *buckets = histogram_bucket(into, o * HISTOGRAM_STEPS);
        for (int i = 0; i < HISTOGRAM_STEPS; i++) {
            buckets[i].count += from->octaves[o][i].count;
            buckets[i].above += from->octaves[o][i].above;
        }
    }
    into->least = into->count ? MIN(into->least, from->least) : from->least;
    into->most = into->count ? MAX(into->most, from->most) : from->most;
    into->count += from->count;
    into->sum += from->sum;
}

void histogram_clear(Histogram *histogram)
{
    for (uint32_t o = 0; o < HISTOGRAM_OCTAVES; o++)
        if (histogram->octaves[o]) g_free(histogram->octaves[o]);
    memset(histogram, 0, sizeof *histogram);
}

double histogram_mean(const Histogram *histogram)
{
    return histogram->count ? (double)histogram->sum / (double)histogram->count : 0;
}

double histogram_quantile(const Histogram *histogram, double share)
{
    if (!histogram->count) return 0;
    /* The factor (1 - 1e-12) corrects rounding errors.  For example, 0.07 * 100 is slightly above 7, but ceil() must
     * return 7. */
    double rank = ceil(share * (double)histogram->count * (1 - 1e-12));
    return histogram_rank(histogram, rank < 1 ? 1 : (uint64_t)rank);
}

/* Like histogram_rank(), but in descending order.  `rank` is from 1 to the number of values. */
static double rank_from_top(const Histogram *histogram, uint64_t rank)
{
    for (uint32_t o = HISTOGRAM_OCTAVES; o-- > 0;) {
        const HistogramBucket *buckets = histogram->octaves[o];
        for (uint32_t i = HISTOGRAM_STEPS; buckets && i-- > 0;) {
            if (rank <= buckets[i].count)
                return histogram_bucket_mean(o * HISTOGRAM_STEPS + i, &buckets[i]);
            rank -= buckets[i].count;
        }
    }
    return (double)histogram->least;
}

double histogram_rank(const Histogram *histogram, uint64_t rank)
{
    /* Few octaves contain the upper half of most distributions. */
    if (rank && rank >= histogram->count / 2 && rank <= histogram->count)
        return rank_from_top(histogram, histogram->count + 1 - rank);
    for (uint32_t o = 0; o < HISTOGRAM_OCTAVES; o++) {
        const HistogramBucket *buckets = histogram->octaves[o];
        for (uint32_t i = 0; buckets && i < HISTOGRAM_STEPS; i++) {
            if (rank <= buckets[i].count)
                return histogram_bucket_mean(o * HISTOGRAM_STEPS + i, &buckets[i]);
            rank -= buckets[i].count;
        }
    }
    return (double)histogram->most;
}

bool histogram_next(const Histogram *histogram, uint32_t *position, uint64_t *low, uint64_t *high, uint64_t *count)
{
    for (; *position < HISTOGRAM_OCTAVES * HISTOGRAM_STEPS; ++*position) {
        uint32_t octave = *position / HISTOGRAM_STEPS, step = *position % HISTOGRAM_STEPS;
        const HistogramBucket *buckets = histogram->octaves[octave];
        if (!buckets) *position |= HISTOGRAM_STEPS - 1;         /* go on with the next octave */
        if (!buckets || !buckets[step].count) continue;
        *low = histogram_lower_limit(*position);
        *high = *low + ((uint64_t)1 << (octave ? octave - 1 : 0));
        *count = buckets[step].count;
        ++*position;
        return true;
    }
    return false;
}
