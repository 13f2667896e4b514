/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/curve.h"

#include <math.h>

enum {
    WEIGHT_BITS = 30,       /* leaves room for 17 billion deliveries in one window */
    LEAST_TOTAL = 10000000, /* of a stored curve, before its counts are reduced */
};

/* ---- steps ---- */

/* Moves the times `earlier` buckets down. */
static void weights_add(SparseHistogram *into, const SparseHistogram *from, uint64_t weight, uint32_t earlier)
{
    uint32_t at = 0;
    for (uint32_t i = 0; i < from->used; i++) {
        SparseBucket *bucket = sparse_bucket_find(into, from->buckets[i].number - earlier, at);
        bucket->above += weight * from->buckets[i].count;
        at = (uint32_t)(bucket - into->buckets) + 1;
    }
}

void curve_step_add(CurveStep *step, const PublicationOutcome *outcome)
{
    uint64_t weight = (outcome->members << WEIGHT_BITS) / outcome->expected;
    if (!step->expected)
        step->weight = weight;
    step->expected += weight * outcome->expected;

    if (weight != step->weight)
        weights_add(&step->corrections, &outcome->latency[0], weight - step->weight, 0);

    /* A limit can include only a part of its own bucket, but must include a departure at exactly that time. */
    if (outcome->departures)
        weights_add(&step->departures, outcome->departures, weight, 1);
}

void curve_step_empty(CurveStep *step)
{
    step->expected = 0;
    sparse_histogram_empty(&step->corrections);
    sparse_histogram_empty(&step->departures);
}

void curve_step_clear(CurveStep *step)
{
    sparse_histogram_clear(&step->corrections);
    sparse_histogram_clear(&step->departures);
}

/* ---- windows ---- */

typedef struct {
    uint64_t arrived, departed;
} Weights;

struct CurveWindow {
    uint64_t expected;
    bool has_departures;
    uint32_t first, end;                   /* the buckets in use lie between these */
    uint64_t used[HISTOGRAM_BUCKETS / 64]; /* one bit per bucket */
    Weights buckets[HISTOGRAM_BUCKETS];
};

CurveWindow *curve_window_new(const World *world)
{
    CurveWindow *window = world_new(world, CurveWindow, 1);
    window->first = HISTOGRAM_BUCKETS;
    return window;
}

static inline Weights *window_bucket(CurveWindow *window, const SparseBucket *bucket)
{
    bit_set(window->used, bucket->number);
    return &window->buckets[bucket->number];
}

static void window_cover(CurveWindow *window, const SparseHistogram *times)
{
    if (times->used) {
        window->first = MIN(window->first, times->buckets[0].number);
        window->end = MAX(window->end, times->end);
    }
}

void curve_window_add(CurveWindow *window, const CurveStep *step, const SparseHistogram *latency)
{
    g_assert(step->expected <= UINT64_MAX - window->expected);
    window->expected += step->expected;
    window->has_departures |= step->departures.used > 0;
    window_cover(window, latency);
    window_cover(window, &step->departures);

    const uint64_t weight = step->weight;
    for (uint32_t i = 0, count = latency->used; i < count; i++)
        window_bucket(window, &latency->buckets[i])->arrived += weight * latency->buckets[i].count;
    for (uint32_t i = 0; i < step->corrections.used; i++)
        window_bucket(window, &step->corrections.buckets[i])->arrived += step->corrections.buckets[i].above;
    for (uint32_t i = 0; i < step->departures.used; i++)
        window_bucket(window, &step->departures.buckets[i])->departed += step->departures.buckets[i].above;
}

/* ---- floors ---- */

/* The share of the bucket before `end`. */
static inline double floor_before(const Floor *lowest, uint32_t end)
{
    if (end <= lowest->first)
        return 0;
    return end - lowest->first <= lowest->count ? lowest->shares[end - lowest->first - 1] : lowest->beyond;
}

static void floor_extend(Floor *lowest, uint32_t count)
{
    lowest->shares = g_renew(double, lowest->shares, count);
    while (lowest->count < count)
        lowest->shares[lowest->count++] = lowest->beyond;
}

/* Lowers the buckets before `end` to `share`.  The shares never fall from one bucket to the next. */
static inline void floor_lower(Floor *lowest, uint32_t end, double share)
{
    if (lowest->beyond <= share || floor_before(lowest, end) <= share)
        return;

    if (end == HISTOGRAM_BUCKETS)
        lowest->beyond = share;
    else if (!lowest->count && share == 0)
        lowest->first = end;
    else if (end - lowest->first > lowest->count)
        floor_extend(lowest, end - lowest->first);

    for (uint32_t i = MIN(end - lowest->first, lowest->count); i > 0 && lowest->shares[i - 1] > share; i--)
        lowest->shares[i - 1] = share;
}

/* ---- the curve ---- */

void curve_clear(Curve *curve)
{
    g_free(curve->all.shares);
    g_free(curve->staying.shares);
}

/* A window is no worse than the worst of its steps. */
bool curve_may_fall(const Curve *curve, const CurveStep *step, const SparseHistogram *latency)
{
    if (step->corrections.used || step->departures.used)
        return true;

    const Floor *higher = curve->has_departures ? &curve->staying : &curve->all;
    uint64_t arrived = 0;
    double share = 0;
    for (uint32_t i = 0; i < latency->used && share < higher->beyond; i++) {
        if (share < floor_before(higher, latency->buckets[i].number))
            return true;
        arrived += step->weight * latency->buckets[i].count;
        share = (double)arrived / (double)step->expected;
    }
    return share < higher->beyond;
}

/* `sum` has the buckets before `end`.  A window from which all have departed has no share. */
static inline void lower_before(Curve *curve, uint32_t end, Weights sum, uint64_t expected)
{
    floor_lower(&curve->all, end, (double)sum.arrived / (double)expected);
    if (curve->has_departures && sum.departed < expected)
        floor_lower(&curve->staying, end, (double)sum.arrived / (double)(expected - sum.departed));
}

void curve_lower(Curve *curve, CurveWindow *window)
{
    if (window->has_departures && !curve->has_departures) {
        curve->has_departures = true;
        curve->staying = curve->all;
        curve->staying.shares = g_memdup2(curve->all.shares, curve->all.count * sizeof(double));
    }

    Weights sum = { 0 };
    for (uint32_t word = window->first / 64; 64 * word < window->end; word++) {
        for (uint64_t left = window->used[word]; left; left &= left - 1) {
            uint32_t bucket = 64 * word + (uint32_t)__builtin_ctzll(left);
            lower_before(curve, bucket, sum, window->expected);
            sum.arrived += window->buckets[bucket].arrived;
            sum.departed += window->buckets[bucket].departed;
            window->buckets[bucket] = (Weights){ 0 };
        }
        window->used[word] = 0;
    }

    /* Too many arrivals do not end the run; invariants.c reports them. */
    g_assert(window->expected > 0 && sum.departed <= window->expected);
    lower_before(curve, HISTOGRAM_BUCKETS, sum, window->expected);
    window->expected = window->end = 0;
    window->first = HISTOGRAM_BUCKETS;
    window->has_departures = false;
}

/* ---- the curve as a histogram ---- */

static uint64_t greatest_common_divisor(uint64_t a, uint64_t b)
{
    return b ? greatest_common_divisor(b, a % b) : a;
}

/* The share of the bucket first + i, in units of 1 / total.  It is rounded down, but not for the error of the weights;
 * else a share of exactly 90 % would miss such a goal. */
static uint64_t units_at(const Floor *lowest, uint32_t i, uint64_t total)
{
    double units = floor_before(lowest, lowest->first + i + 1) * (double)total;
    return (uint64_t)(units + fmin(ldexp(units, -WEIGHT_BITS), 0.25));
}

/* The total is a multiple of a window's expected deliveries, so the shares are exact if all windows expect as many. */
static void floor_read(const Floor *lowest, uint64_t expected, Histogram *out)
{
    uint64_t total = expected;
    while (total < LEAST_TOTAL)
        total *= 10;

    uint64_t divisor = total;
    for (uint32_t i = 0; i <= lowest->count && divisor > 1; i++)
        divisor = greatest_common_divisor(units_at(lowest, i, total), divisor);

    uint64_t before = 0;
    for (uint32_t i = 0; i <= lowest->count; i++) {
        uint64_t units = units_at(lowest, i, total);
        if (units > before)
            histogram_add_times(out, histogram_lower_limit(lowest->first + i), (units - before) / divisor);
        before = units;
    }
    if (before < total)
        histogram_add_times(out, CURVE_NEVER, (total - before) / divisor);
}

void curve_read(const Curve *curve, WorstWindows *worst)
{
    floor_read(&curve->all, worst->lossiest.expected, &worst->curve);
    if (curve->has_departures)
        floor_read(&curve->staying, worst->lossiest.expected, &worst->curve_of_staying);
}
