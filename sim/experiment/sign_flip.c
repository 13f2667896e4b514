/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/sign_flip.h"

#include <glib.h>
#include <gsl/gsl_rng.h>
#include <math.h>
#include <stdlib.h>

#include "core/compare.h"

enum { EXACT_PAIRS = 12, MOST_SUBSETS = (1 << EXACT_PAIRS) - 1 };
enum { BYTE_VALUES = 256 };

/* Subsets of the pairs.  Each has `bytes` bytes, with one bit per pair. */
typedef struct {
    size_t count, bytes;
    guint8 *bits;
} Subsets;

/* All subsets but the empty one, or a fixed random sample of them. */
static Subsets subsets_new(size_t pairs)
{
    Subsets subsets = { pairs <= EXACT_PAIRS ? ((size_t)1 << pairs) - 1 : MOST_SUBSETS, (pairs + 7) / 8, NULL };
    subsets.bits = g_new0(guint8, subsets.count * subsets.bytes);

    gsl_rng *random = gsl_rng_alloc(gsl_rng_mt19937);
    gsl_rng_set(random, 1);
    for (size_t s = 0; s < subsets.count; s++)
        for (size_t i = 0; i < pairs; i++) {
            size_t member = pairs <= EXACT_PAIRS ? (s + 1) >> i & 1 : gsl_rng_get(random) >> 31;
            subsets.bits[s * subsets.bytes + i / 8] |= (guint8)(member << i % 8);
        }

    gsl_rng_free(random);
    return subsets;
}

/* An export compares each metric of each setting, so the subsets are kept. */
static const Subsets *subsets_of(size_t pairs)
{
    static Subsets known[MOST_PAIRS + 1];
    static GMutex lock;
    g_assert(pairs <= MOST_PAIRS);

    g_mutex_lock(&lock);
    if (!known[pairs].bits)
        known[pairs] = subsets_new(pairs);
    g_mutex_unlock(&lock);
    return &known[pairs];
}

/* Returns the sum of each subset of the differences times `sign`; free the array.  It adds eight pairs in one step. */
static double *sums_of(const Subsets *subsets, const double *differences, size_t pairs, double sign)
{
    double *sums = g_new0(double, subsets->count), size = 0;
    for (size_t byte = 0; byte < subsets->bytes; byte++) {
        double of_bits[BYTE_VALUES] = { 0 };
        for (unsigned bits = 1; bits < BYTE_VALUES; bits++) {
            size_t lowest = 8 * byte + (size_t)__builtin_ctz(bits);
            of_bits[bits] = of_bits[bits & (bits - 1)] + (lowest < pairs ? sign * differences[lowest] : 0);
        }
        for (size_t s = 0; s < subsets->count; s++)
            sums[s] += of_bits[subsets->bits[s * subsets->bytes + byte]];
    }

    const double rounding_error = 1e-9; /* relative; a smaller sum is a tie */
    for (size_t i = 0; i < pairs; i++)
        size += fabs(differences[i]);
    for (size_t s = 0; s < subsets->count; s++)
        if (fabs(sums[s]) <= rounding_error * size)
            sums[s] = 0;
    return sums;
}

/* Returns the lower confidence bound of the mean.  Overwrites `sums` with the sorted means of the subsets. */
static double lower_bound(const Subsets *subsets, double *sums, double risk)
{
    for (size_t s = 0; s < subsets->count; s++) {
        int members = 0;
        for (size_t byte = 0; byte < subsets->bytes; byte++)
            members += __builtin_popcount(subsets->bits[s * subsets->bytes + byte]);
        sums[s] /= MAX(members, 1);
    }

    qsort(sums, subsets->count, sizeof *sums, compare_doubles);
    size_t rank = (size_t)ceil((double)(subsets->count + 1) * risk / 2) - 1;
    return sums[MAX(rank, 1) - 1];
}

void sign_flip_sharpen(Paired *paired, const double *differences, double confidence)
{
    Estimate *mean = &paired->difference;
    if (mean->count < FEWEST_PAIRS || mean->count > MOST_PAIRS || mean->value == 0)
        return;
    if (!(paired->p > 2.0 / (MOST_SUBSETS + 1)))
        return;

    const Subsets *subsets = subsets_of(mean->count);
    g_autofree double *sums = sums_of(subsets, differences, mean->count, mean->value > 0 ? 1 : -1);
    size_t against = 0;
    for (size_t s = 0; s < subsets->count; s++)
        against += sums[s] <= 0;

    double p = 2 * (double)(against + 1) / (double)(subsets->count + 1), risk = 1 - confidence;
    if (p < risk && risk <= paired->p) {
        double bound = fmin(lower_bound(subsets, sums, risk), fabs(mean->value));
        if (mean->value > 0)
            mean->low = bound;
        else
            mean->high = -bound;
    }

    paired->p = fmin(paired->p, p);
}
