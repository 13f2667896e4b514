/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/overlap.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>
#include <math.h>

static double squared_error(const Estimate *mean)
{
    return mean->variance / (double)mean->count;
}

/* Satterthwaite's formula.  It assumes independent samples, so it is limited to the freedom of the larger one. */
static double degrees_of_freedom(const Estimate *a, const Estimate *b)
{
    double freedom_a = (double)a->count - 1;
    double freedom_b = (double)b->count - 1;
    double share = squared_error(a) / (squared_error(a) + squared_error(b));
    double freedom = 1 / (share * share / freedom_a + (1 - share) * (1 - share) / freedom_b);
    return fmin(freedom, fmax(freedom_a, freedom_b));
}

Paired overlap_subtract(OverlapSample a, OverlapSample b, size_t pairs, double confidence)
{
    Estimate mean_a = statistics_mean(a.values, a.count, confidence);
    Estimate mean_b = statistics_mean(b.values, b.count, confidence);
    double value = mean_a.value - mean_b.value;
    Estimate difference = { .count = pairs,
                            .value = value,
                            .low = value,
                            .high = value,
                            .least = mean_a.least - mean_b.most,
                            .most = mean_a.most - mean_b.least };

    double independent = squared_error(&mean_a) + squared_error(&mean_b);
    if (independent == 0)
        return (Paired){ difference, .variance_ratio = NAN, .p = value == 0 };

    /* The covariance comes from fewer runs than the variances, so it can exceed them by chance. */
    double covariance = gsl_stats_covariance(a.values, 1, b.values, 1, pairs);
    double variance = independent - 2 * covariance * (double)pairs / ((double)a.count * (double)b.count);
    if (!(variance > 0))
        variance = independent;

    double freedom = degrees_of_freedom(&mean_a, &mean_b);
    double reach = statistics_student((1 + confidence) / 2, freedom) * sqrt(variance);
    difference.low = value - reach;
    difference.high = value + reach;
    difference.variance = variance * (double)pairs;
    return (Paired){ difference, .variance_ratio = variance / independent,
                     .p = 2 * gsl_cdf_tdist_Q(fabs(value) / sqrt(variance), freedom) };
}
