/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/interval/pooled_times.h"

#include <math.h>

#include "core/binary_search.h"
#include "core/histogram_bucket.h"

#define ROUNDING 1e-12
#define NANOSECOND (1.0 / SIM_MS)

enum {
    KNOWN_MOST = 3,  /* percentiles that a run computes from one histogram */
    SPIKE_RATIO = 4, /* a bucket holds a single time if it has so many times the arrivals of both neighbors together */
    BUCKET_BITS = 13,
};
G_STATIC_ASSERT(HISTOGRAM_BUCKETS <= 1 << BUCKET_BITS);

typedef struct {
    uint64_t bucket : BUCKET_BITS;
    uint64_t total : 64 - BUCKET_BITS; /* of this bucket and the earlier ones */
} TimeStep;

/* The range of the runs' own values of one percentile. */
typedef struct {
    double level;
    double least, most;
} KnownPercentile;

struct RunTimes {
    guint known_count;
    KnownPercentile known[KNOWN_MOST];
    guint count;
    TimeStep steps[];
};

/* The times of a bucket are spread evenly from `least` to `most`, which can be equal. */
typedef struct {
    uint32_t bucket;
    double before, count;
    double least, most;
    bool is_known; /* some run has stored the single time of this bucket */
} TimeBin;

struct PooledTimes {
    const RunTimes **runs;
    guint run_count;
    GArray *bins; /* TimeBin, ascending */
    double count;
    guint known_count;
    KnownPercentile known[KNOWN_MOST]; /* those that all runs with arrivals have */
};

static uint32_t bucket_of(double time)
{
    return histogram_position((uint64_t)llround(CLAMP(time * SIM_MS, 0, 0x1p62))).bucket;
}

/* ---- one run ---- */

static int by_bucket(const void *a, const void *b)
{
    return (int)((const TimeStep *)a)->bucket - (int)((const TimeStep *)b)->bucket;
}

RunTimes *run_times_new(const HistogramRow *bins, guint count)
{
    RunTimes *run = g_malloc0(sizeof *run + count * sizeof(TimeStep));
    TimeStep *steps = run->steps;
    bool is_sorted = true;
    for (guint i = 0; i < count; i++) {
        steps[i] = (TimeStep){ histogram_position(bins[i].low).bucket, bins[i].count };
        is_sorted &= i == 0 || bins[i - 1].low < bins[i].low;
    }
    if (!is_sorted)
        qsort(steps, count, sizeof *steps, by_bucket);

    uint64_t total = 0;
    for (guint i = 0; i < count; i++) {
        TimeStep step = steps[i];
        total += step.total;
        if (step.total && (!run->count || steps[run->count - 1].bucket != step.bucket))
            run->count++;
        if (step.total)
            steps[run->count - 1] = (TimeStep){ step.bucket, total };
    }
    return run;
}

static const KnownPercentile *known_in_run(const RunTimes *run, double level)
{
    for (guint i = 0; i < run->known_count; i++)
        if (run->known[i].level == level)
            return &run->known[i];
    return NULL;
}

void run_times_know(RunTimes *run, double level, double time)
{
    if (run->known_count < KNOWN_MOST && !known_in_run(run, level))
        run->known[run->known_count++] = (KnownPercentile){ level, time, time };
}

/* A limit includes the earlier buckets, and this part of its own. */
typedef struct {
    uint32_t bucket;
    double part;
} BucketPart;

static double count_within(const RunTimes *run, BucketPart reach)
{
    uint32_t end = run ? binary_search(i, 0, run->count, run->steps[i].bucket < reach.bucket) : 0;
    double before = end ? (double)run->steps[end - 1].total : 0;
    bool has_bucket = run && end < run->count && run->steps[end].bucket == reach.bucket;
    return has_bucket ? before + reach.part * ((double)run->steps[end].total - before) : before;
}

double run_times_count(const RunTimes *run)
{
    return run && run->count ? (double)run->steps[run->count - 1].total : 0;
}

double run_times_up_to_bucket(const RunTimes *run, double limit)
{
    return count_within(run, (BucketPart){ bucket_of(limit), 1 });
}

/* ---- pooling ---- */

static TimeBin *bin_at(const PooledTimes *pool, guint index)
{
    return &g_array_index(pool->bins, TimeBin, index);
}

/* Returns NULL if no arrival is in the bucket. */
static TimeBin *find_bin(const PooledTimes *pool, uint32_t bucket)
{
    uint32_t index = binary_search(i, 0, pool->bins->len, bin_at(pool, i)->bucket < bucket);
    return index < pool->bins->len && bin_at(pool, index)->bucket == bucket ? bin_at(pool, index) : NULL;
}

static void add_bins(PooledTimes *pool)
{
    uint32_t first = HISTOGRAM_BUCKETS;
    uint32_t end = 0;
    for (guint r = 0; r < pool->run_count; r++) {
        const RunTimes *run = pool->runs[r];
        if (run && run->count) {
            first = MIN(first, run->steps[0].bucket);
            end = MAX(end, run->steps[run->count - 1].bucket + 1U);
        }
    }
    if (first >= end)
        return;

    g_autofree uint64_t *counts = g_new0(uint64_t, end - first);
    for (guint r = 0; r < pool->run_count; r++) {
        const RunTimes *run = pool->runs[r];
        for (guint i = 0; run && i < run->count; i++)
            counts[run->steps[i].bucket - first] += (uint64_t)run->steps[i].total - (i ? run->steps[i - 1].total : 0);
    }

    for (uint32_t bucket = first; bucket < end; bucket++) {
        TimeBin bin = { bucket, pool->count, (double)counts[bucket - first], NAN, NAN, false };
        if (bin.count > 0)
            g_array_append_val(pool->bins, bin);
        pool->count += bin.count;
    }
}

/* Sets pool->known, and gives each bin the range of the known times in it. */
static void add_known_times(PooledTimes *pool)
{
    bool is_first = true;
    for (guint r = 0; r < pool->run_count; r++) {
        const RunTimes *run = pool->runs[r];
        if (!run || !run->count)
            continue;

        for (const KnownPercentile *own = run->known; own < run->known + run->known_count; own++) {
            TimeBin *bin = find_bin(pool, bucket_of(own->least));
            if (bin) {
                bin->least = fmin(bin->least, own->least);
                bin->most = fmax(bin->most, own->most);
            }
            if (is_first)
                pool->known[pool->known_count++] = *own;
        }
        is_first = false;

        for (KnownPercentile *all = pool->known; all < pool->known + pool->known_count; all++) {
            const KnownPercentile *own = known_in_run(run, all->level);
            all->least = fmin(all->least, own ? own->least : 0);
            all->most = fmax(all->most, own ? own->most : INFINITY);
        }
    }
}

static bool holds_single_time(const PooledTimes *pool, guint index)
{
    const TimeBin *bin = bin_at(pool, index);
    for (const KnownPercentile *known = pool->known; known < pool->known + pool->known_count; known++)
        if (known->least == known->most && bucket_of(known->least) == bin->bucket)
            return true;

    double beside = 0;
    if (index > 0 && bin[-1].bucket + 1 == bin->bucket)
        beside += bin[-1].count;
    if (index + 1 < pool->bins->len && bin[1].bucket == bin->bucket + 1)
        beside += bin[1].count;
    return bin->count > SPIKE_RATIO * beside;
}

/* Returns the time of a range that has the fewest digits.  So a latency of 50 ms does not become 49.8. */
static double roundest_time(double least, double most)
{
    uint64_t first = (uint64_t)ceil(least * SIM_MS);
    uint64_t last = (uint64_t)floor(most * SIM_MS);
    if (least == most || first > last)
        return least;

    uint64_t step = 1000 * SIM_S;
    while (last - last % step < first)
        step /= 10;
    return (double)(last - last % step) / SIM_MS;
}

static void set_range(const PooledTimes *pool, guint index, double longest)
{
    TimeBin *bin = bin_at(pool, index);
    bool is_single = holds_single_time(pool, index);
    if (is_single && isnan(bin->least) && bucket_of(longest) == bin->bucket)
        bin->least = bin->most = longest;

    bin->is_known = is_single && !isnan(bin->least);
    if (!bin->is_known) {
        bin->least = (double)histogram_lower_limit(bin->bucket) / SIM_MS;
        bin->most = CLAMP(longest, bin->least, (double)(histogram_lower_limit(bin->bucket + 1) - 1) / SIM_MS);
    }
    if (is_single)
        bin->least = bin->most = roundest_time(bin->least, bin->most);
}

PooledTimes *pooled_times_new(const RunTimes *const *runs, guint count, double longest)
{
    PooledTimes *pool = g_new0(PooledTimes, 1);
    pool->runs = g_memdup2(runs, count * sizeof(const RunTimes *));
    pool->run_count = count;
    pool->bins = g_array_new(FALSE, FALSE, sizeof(TimeBin));

    add_bins(pool);
    add_known_times(pool);
    for (guint i = 0; i < pool->bins->len; i++)
        set_range(pool, i, longest);
    return pool;
}

void pooled_times_free(PooledTimes *pool)
{
    if (!pool)
        return;

    g_free(pool->runs);
    g_array_unref(pool->bins);
    g_free(pool);
}

/* ---- times and shares ---- */

double pooled_times_count(const PooledTimes *pool)
{
    return pool->count;
}

bool pooled_times_are_equal(const PooledTimes *pool)
{
    return pool->bins->len == 1;
}

double pooled_times_quantile(const PooledTimes *pool, double level)
{
    if (!pool->bins->len)
        return NAN;

    double rank = level * pool->count * (1 - ROUNDING);
    const TimeBin *bin =
        bin_at(pool, binary_search(i, 0, pool->bins->len - 1, bin_at(pool, i)->before + bin_at(pool, i)->count < rank));
    double time = bin->least + (bin->most - bin->least) * fmin((rank - bin->before) / bin->count, 1);

    /* A percentile of all runs lies between those of the single runs. */
    for (const KnownPercentile *known = pool->known; known < pool->known + pool->known_count; known++) {
        if (level >= known->level)
            time = fmax(time, known->least);
        if (level <= known->level)
            time = fmin(time, known->most);
    }
    return time;
}

static BucketPart reach_of(const PooledTimes *pool, double limit)
{
    uint32_t bucket = bucket_of(limit);
    const TimeBin *bin = find_bin(pool, bucket);
    if (!bin || limit < bin->least)
        return (BucketPart){ bucket, 0 };
    return (BucketPart){ bucket, limit >= bin->most ? 1 : (limit - bin->least) / (bin->most - bin->least) };
}

double pooled_times_within(const PooledTimes *pool, const RunTimes *run, double limit)
{
    return count_within(run, reach_of(pool, limit));
}

void pooled_times_doubt(const PooledTimes *pool, double limit, double *fewer, double *more)
{
    BucketPart reach = reach_of(pool, limit);
    const TimeBin *bin = find_bin(pool, reach.bucket);
    bool is_sure = !bin || bin->is_known || (bin->least < bin->most ? limit >= bin->most : limit == bin->most);

    *fewer = is_sure ? 0 : reach.part * bin->count;
    *more = is_sure ? 0 : bin->count - *fewer;
}

/* ---- intervals ---- */

/* The share of all arrivals that take at most `limit`.  If a few runs have most of the late ones, worse runs have
 * probably been missed, so the interval reaches as far down as that of any skewed share. */
static Estimate share_within(const PooledTimes *pool, double limit, double confidence)
{
    g_autofree double *within = g_new(double, pool->run_count);
    g_autofree double *all = g_new(double, pool->run_count);
    g_autofree double *shares = g_new(double, pool->run_count);
    BucketPart reach = reach_of(pool, limit);
    guint count = 0;
    for (guint r = 0; r < pool->run_count; r++) {
        within[count] = count_within(pool->runs[r], reach);
        all[count] = run_times_count(pool->runs[r]);
        shares[count] = within[count] / all[count];
        count += all[count] > 0;
    }

    Estimate pooled = estimate_of_share(statistics_ratio(within, all, count, confidence), confidence);
    Estimate mean = statistics_share(shares, count, confidence);
    pooled.low = fmin(pooled.low, pooled.value - (mean.value - mean.low));
    return pooled;
}

/* Finds, by bisection, the first time at which an end of the interval of the share reaches the level. */
static double interval_end(const PooledTimes *pool, double level, double confidence, bool is_upper)
{
    enum { STEPS = 20 };
    double before = is_upper ? level : 0;
    double reached = is_upper ? 1 : level;

    for (int step = 0; step < STEPS; step++) {
        double middle = (before + reached) / 2;
        Estimate share = share_within(pool, pooled_times_quantile(pool, middle), confidence);
        if ((is_upper ? share.low : share.high) >= level * (1 - ROUNDING))
            reached = middle;
        else
            before = middle;
    }
    return pooled_times_quantile(pool, reached);
}

/* True if the time is in the last bucket, and only one run has reached that.  Another run may well be slower. */
static bool is_record(const PooledTimes *pool, double time)
{
    uint32_t last = bin_at(pool, pool->bins->len - 1)->bucket;
    guint runs = 0;
    for (guint r = 0; r < pool->run_count; r++)
        runs += run_times_count(pool->runs[r]) > count_within(pool->runs[r], (BucketPart){ last, 0 });
    return runs == 1 && bucket_of(time) >= last;
}

void pooled_times_estimate(const PooledTimes *pool, double level, double confidence, Estimate *estimate)
{
    double reach_of_runs = estimate_half_width(estimate);
    estimate->value = pooled_times_quantile(pool, level);
    estimate->low = interval_end(pool, level, confidence, false);
    estimate->high = interval_end(pool, level, confidence, true);

    /* The shares know no time above the longest one, so they cannot place the end there. */
    if (pool->bins->len && is_record(pool, estimate->high))
        estimate->high = fmax(estimate->high, estimate->value + reach_of_runs);
}

double *pooled_times_contributions(const PooledTimes *pool, const Estimate *estimate, double confidence)
{
    /* The arrivals at exactly the percentile count half, because it can move to either side of them. */
    guint count = pool->run_count;
    double *values = g_new(double, count + 1);
    double share = 0;
    for (guint r = 0; r < count; r++) {
        values[r] = (pooled_times_within(pool, pool->runs[r], estimate->value) +
                     pooled_times_within(pool, pool->runs[r], estimate->value - NANOSECOND)) /
                    2;
        share += values[r] / pool->count;
    }

    for (guint r = 0; r < count; r++)
        values[r] = share * run_times_count(pool->runs[r]) - values[r];

    Estimate lateness = statistics_mean(values, count, confidence);
    double scale = lateness.variance > ROUNDING ? estimate_half_width(estimate) / estimate_half_width(&lateness) : 0;
    for (guint r = 0; r < count; r++)
        values[r] = estimate->value + scale * values[r];
    return values;
}
