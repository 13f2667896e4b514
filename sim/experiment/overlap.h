/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The difference between the means of two samples of which only some values are paired.
 *
 * The test is Welch's, with the covariance of the pairs in the variance.  Samples of equal size that are paired
 * throughout give the paired t-test. */
#pragma once
#include "experiment/statistics.h"

typedef struct {
    const double *values; /* the paired ones come first */
    size_t count;
} OverlapSample;

/* Subtracts the mean of `b` from that of `a`.  Their first `pairs` values are paired, which must be at least 2.  The
 * count of the difference is `pairs`. */
Paired overlap_subtract(OverlapSample a, OverlapSample b, size_t pairs, double confidence);
