/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/statistics.h"

#include <glib.h>
#include <gsl/gsl_cdf.h>
#include <math.h>

#include "core/compare.h"

static const Estimate unknown = { .value = NAN, .low = NAN, .high = NAN, .variance = NAN, .least = NAN, .most = NAN };

double estimate_half_width(const Estimate *estimate)
{
    return (estimate->high - estimate->low) / 2;
}

Estimate estimate_of_share(Estimate estimate, double confidence)
{
    double value = estimate.value, spread = value * (1 - value);        /* variance of a value that is either 0 or 1 */
    if (!(estimate.variance > 0) || !(spread > 0) || estimate.least < 0 || estimate.most > 1) return estimate;
    double t = statistics_student((1 + confidence) / 2, (double)estimate.count - 1);
    double w = t * t * estimate.variance / (double)estimate.count / spread;
    double centre = (value + w / 2) / (1 + w), reach = sqrt(w * spread + w * w / 4) / (1 + w);
    estimate.low = centre - reach;
    estimate.high = centre + reach;
    estimate.lopsided = value < reach || value + reach > 1;
    return estimate;
}

Estimate estimate_of_share_difference(Estimate estimate)
{
    if (!(estimate.low < -1 || estimate.high > 1)) return estimate;
    estimate.lopsided = true;
    estimate.low = fmax(estimate.low, -1);
    estimate.high = fmin(estimate.high, 1);
    return estimate;
}

double statistics_student(double share, double freedom)
{
    return gsl_cdf_tdist_Pinv(share, freedom);
}

static void set_interval(Estimate *estimate, double confidence)
{
    double standard_error = sqrt(estimate->variance / (double)estimate->count);
    double reach = statistics_student((1 + confidence) / 2, (double)estimate->count - 1) * standard_error;
    estimate->low = estimate->value - reach;
    estimate->high = estimate->value + reach;
}

Estimate statistics_mean(const double *values, size_t count, double confidence)
{
    Estimate estimate = unknown;
    estimate.count = count;
    if (!count) return estimate;
    double sum = 0, squares = 0;
    estimate.least = estimate.most = values[0];
    for (size_t i = 0; i < count; i++) {
        sum += values[i] - values[0];           /* avoids rounding errors if all values are equal */
        estimate.least = MIN(estimate.least, values[i]);
        estimate.most = MAX(estimate.most, values[i]);
    }
    estimate.value = values[0] + sum / (double)count;
    if (count < 2) return estimate;
    for (size_t i = 0; i < count; i++) squares += (values[i] - estimate.value) * (values[i] - estimate.value);
    estimate.variance = squares / (double)(count - 1);
    set_interval(&estimate, confidence);
    return estimate;
}

static double two_sided_p(const Estimate *difference)
{
    if (difference->count < 2) return NAN;
    if (difference->variance == 0) return difference->value == 0 ? 1 : 0;
    double t = fabs(difference->value) / sqrt(difference->variance / (double)difference->count);
    return 2 * gsl_cdf_tdist_Q(t, (double)difference->count - 1);
}

Paired statistics_paired(const double *a, const double *b, size_t count, double confidence)
{
    g_autofree double *differences = g_new(double, count + 1);
    for (size_t i = 0; i < count; i++) differences[i] = a[i] - b[i];
    Paired paired = { .difference = statistics_mean(differences, count, confidence), .variance_ratio = NAN };
    paired.p = two_sided_p(&paired.difference);
    double apart = statistics_mean(a, count, confidence).variance + statistics_mean(b, count, confidence).variance;
    if (apart > 0) paired.variance_ratio = paired.difference.variance / apart;
    return paired;
}

Estimate statistics_ratio(const double *numerators, const double *denominators, size_t count, double confidence)
{
    Estimate estimate = unknown;
    estimate.count = count;
    double above = 0, below = 0;
    for (size_t i = 0; i < count; i++) above += numerators[i], below += denominators[i];
    if (!(below > 0)) return estimate;
    estimate.value = above / below;
    for (size_t i = 0; i < count; i++) {
        if (!(denominators[i] > 0)) continue;
        double share = numerators[i] / denominators[i];
        estimate.least = fmin(estimate.least, share);
        estimate.most = fmax(estimate.most, share);
    }
    if (count < 2) return estimate;
    double squares = 0, mean_below = below / (double)count;
    for (size_t i = 0; i < count; i++) {
        double rest = numerators[i] - estimate.value * denominators[i];
        squares += rest * rest;
    }
    estimate.variance = squares / (double)(count - 1) / (mean_below * mean_below);
    set_interval(&estimate, confidence);
    return estimate;
}

bool statistics_precise(const double *values, size_t count, bool share, double limit)
{
    Estimate mean = statistics_mean(values, count, 0.95);
    if (share) mean = estimate_of_share(mean, 0.95);
    double width = estimate_half_width(&mean);
    if (!share) return width == 0 || width < limit * fabs(mean.value);
    /* If all values are 0 or all are 1, the interval has no width, although the next run could differ.  Use the "rule
     * of three" instead: a run differs with a probability below about 3 / count. */
    if (mean.least == mean.most && (mean.value == 0 || mean.value == 1)) width = -expm1(log1p(-0.95) / (double)count);
    return width < limit;
}

bool statistics_quantile_ranks(size_t count, double share, double confidence, size_t *low, size_t *high,
                               double *coverage)
{
    double tail = (1 - confidence) / 2;
    unsigned n = (unsigned)count, l = 0, h = 0;
    /* The number of values below the true quantile has a binomial distribution.  Find the range that leaves out the
     * probability `tail` at each end. */
    while (l < n && gsl_cdf_binomial_P(l, share, n) <= tail) l++;
    if (!l) return false;
    while (h < n && gsl_cdf_binomial_Q(h, share, n) > tail) h++;
    if (++h > n) return false;
    *low = l, *high = h;
    *coverage = gsl_cdf_binomial_P(h - 1, share, n) - gsl_cdf_binomial_P(l - 1, share, n);
    return true;
}

static int by_value(const void *a, const void *b) { return compare_doubles(*(double *const *)a, *(double *const *)b); }

void statistics_holm(double *p, size_t count)
{
    g_autoptr(GPtrArray) sorted = g_ptr_array_new();
    for (size_t i = 0; i < count; i++)
        if (!isnan(p[i])) g_ptr_array_add(sorted, &p[i]);
    g_ptr_array_sort(sorted, by_value);
    double most = 0;
    for (guint i = 0; i < sorted->len; i++) {
        double *value = sorted->pdata[i];
        *value = most = MAX(most, MIN(1, *value * (sorted->len - i)));
    }
}
