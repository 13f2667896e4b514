/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The value of a metric in one run. */
#pragma once
#include <math.h>
#include <stdint.h>

typedef struct {
    uint32_t replication;                 /* must be the first member, because compare_u32() reads it */
    double value, numerator, denominator; /* numerator, denominator: NaN if the metric is not a ratio */
} Sample;

/* The sums over some runs.  NaN counts as 0. */
typedef struct {
    unsigned count;
    double value, numerator, denominator;
    double mean, max; /* of the values; NaN without runs */
} SampleSums;

static inline SampleSums sample_sums(const Sample *runs, unsigned count)
{
    SampleSums sums = { .count = count, .max = NAN };
    for (unsigned i = 0; i < count; i++) {
        sums.value += isnan(runs[i].value) ? 0 : runs[i].value;
        sums.numerator += fmax(runs[i].numerator, 0);
        sums.denominator += fmax(runs[i].denominator, 0);
        sums.max = fmax(sums.max, runs[i].value);
    }
    sums.mean = count ? sums.value / count : NAN;
    return sums;
}
