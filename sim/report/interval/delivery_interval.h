/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Computes the confidence interval of a delivery ratio; interval.h explains the method.  `deliveries` is the number that
 * all runs together expect. */
#pragma once
#include "report/interval/interval.h"

/* True for the metrics that get this interval. */
bool is_delivery_ratio(const char *metric);

/* Widens the usual interval of a mean or pooled ratio. */
Estimate delivery_interval(Estimate usual, double deliveries, const Exposure *exposure, double confidence);

/* Lowers the interval of another share of successes, for one more run in which nothing succeeds. */
Estimate interval_with_lost_run(Estimate usual, double confidence);

typedef struct {
    Estimate estimate; /* with the interval above */
    const Exposure *exposure;
} ExposedRatio;

/* True for a delivery ratio whose interval is too wide to print "same in all runs" in its place. */
bool delivery_needs_interval(const char *metric, ExposedRatio ratio);

/* If one of two delivery ratios is constant, their difference is as uncertain as the other one.  Widens the interval of
 * `other` - `base` at its end that is further from 0, which leaves the test as it is. */
Estimate delivery_difference(const char *metric, Estimate difference, ExposedRatio other, ExposedRatio base);

/* Predicts from the receivers of a mesh how often its source is cut off; never, if a run has shown this. */
RareFailure delivery_source_cut_off(const Estimate *ratio, double deliveries, const Exposure *exposure);

/* Returns, for example, "18 runs support 99.18 %; 99.99 % needs at least 1,273 runs"; it names no need of 0.  Free it. */
char *delivery_support_text(const Estimate *ratio, double goal, double runs_needed);
