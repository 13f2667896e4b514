/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Confidence intervals and tests for independent replications.
 *
 * Each run counts as one value, because the deliveries within a run depend on each other.  Shares
 * and `confidence` are numbers from 0 to 1, such as 0.95.  Results are NaN if there are too few values.
 *
 * Sources: A. M. Law, "Simulation Modeling and Analysis", 5th ed., 2015 (paired
 * comparison, ratios); E. B. Wilson, JASA 22, 1927; P. S. Kott and D. A. Carr,
 * J. Off. Stat. 13, 1997 (Wilson's interval with an estimated variance);
 * S. Holm, Scand. J. Statist. 6, 1979; quantiles from GSL.
 */
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* An estimate with its confidence interval; low and high are NaN if count < 2. */
typedef struct {
    size_t count;
    double value;               /* NaN if count is 0 */
    double low, high;
    double variance;            /* sample variance of the values; NaN if count < 2 */
    double least, most;
    bool few_runs;              /* the runs are too few to sample rare failures */
    bool cut;                   /* the end of the run has cut the value, so texts say "more than" */
    bool exact;                 /* every seed gives this value, so low and high equal it, also after one run */
} Estimate;

/* Half the width of the interval, or NaN. */
double estimate_half_width(const Estimate *estimate);

/* Gives an estimate of a share a confidence interval that stays between 0 and 1.  Near 0 and 1, it is more accurate
 * than the usual symmetric interval.  The method is Wilson's interval with the sample variance and Student's t. */
Estimate estimate_of_share(Estimate estimate, double confidence);

/* Returns the mean of shares with the interval of estimate_of_share().  If the values are skewed, the interval reaches
 * further on the side of the rare ones. */
Estimate statistics_share(const double *values, size_t count, double confidence);

/* Returns the lower end of the confidence interval of a share if all of `trials` independent trials succeeded (Clopper
 * and Pearson): about 1 - 3.7 / trials. */
double statistics_without_miss(double trials, double confidence);

/* Limits the confidence interval of a difference between two shares to the range from -1 to 1. */
Estimate estimate_of_share_difference(Estimate estimate);

/* Returns the mean with its confidence interval, from Student's t distribution. */
Estimate statistics_mean(const double *values, size_t count, double confidence);

/* Compares values in pairs, with Student's test and the sign-flip test: `difference` is the mean of a[i] - b[i].  Its
 * interval excludes 0 exactly if p < 1 - confidence. */
typedef struct {
    Estimate difference;
    double variance_ratio;      /* Var(a - b) / (Var(a) + Var(b)); below 1 if pairing reduces the variance */
    double p;                   /* two-sided p-value for the hypothesis "no difference"; NaN if count < 2 */
} Paired;

Paired statistics_paired(const double *a, const double *b, size_t count, double confidence);

/* True if there are values, and they differ by no more than rounding errors. */
bool estimate_is_constant(const Estimate *estimate);

/* Returns the sum of the numerators divided by the sum of the denominators, with an approximate confidence
 * interval (linearisation).  The result is NaN if the denominators add up to 0. */
Estimate statistics_ratio(const double *numerators, const double *denominators, size_t count, double confidence);

/* True if the 95 % confidence interval of the mean is narrower than ± `limit`.  If `share` is true, `limit` is
 * absolute; else it is relative to the mean. */
bool statistics_precise(const double *values, size_t count, bool share, double limit);

/* Finds a confidence interval for the quantile `share` of `count` sorted values.  Sets *low and *high to the positions
 * of its ends, counted from 1.  Sets *coverage to the exact confidence level, which is at least `confidence`.  Returns
 * false if there are too few values. */
bool statistics_quantile_ranks(size_t count, double share, double confidence, size_t *low, size_t *high,
                               double *coverage);

/* Returns the quantile `share` of Student's t distribution with `freedom` degrees of freedom (> 0). */
double statistics_student(double share, double freedom);

/* Adjusts p-values in place for `count` comparisons (Holm's step-down method).  NaN values are
 * ignored. */
void statistics_holm(double *p, size_t count);
