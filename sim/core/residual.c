/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/residual.h"

#include <gsl/gsl_cdf.h>
#include <math.h>

#define MOST 0x1p62         /* maximum length of a period: 146 years in ns */

bool residual_exists(const Distribution *law)
{
    double mean = distribution_mean(law);
    return mean > 0 && isfinite(mean);
}

/* Returns the integral of t * f(t) from t = 0 to x, where f is the density of the normal distribution. */
static double normal_part(const Distribution *law, double x)
{
    double from = -law->a / law->b, to = (x - law->a) / law->b;
    double below = gsl_cdf_ugaussian_P(to) - gsl_cdf_ugaussian_P(from);
    return law->a * below - law->b * (exp(-to * to / 2) - exp(-from * from / 2)) / sqrt(2 * G_PI);
}

/* Returns a quantile of the length-biased normal distribution (see by_length()).  There is no formula for it, so it is
 * found by bisection. */
static double normal_by_length(const Distribution *law, double u)
{
    if (law->b == 0) return law->a;
    double low = 0, high = fmax(law->a, 0) + 40 * law->b, whole = normal_part(law, high);
    for (int i = 0; i < 200 && high - low > 1e-15 * high; i++) {
        double middle = (low + high) / 2;
        if (normal_part(law, middle) < u * whole) low = middle;
        else high = middle;
    }
    return high;
}

static double empirical_by_length(const Distribution *law, double u)
{
    double whole = 0, part = 0;
    for (uint32_t i = 0; i < law->count; i++) whole += law->values[i];
    for (uint32_t i = 0; i < law->count; i++)
        if ((part += law->values[i]) > u * whole) return law->values[i];
    return law->values[law->count - 1];
}

/* Returns the quantile for the probability `u` of the length-biased form of `law`.  In this form, the probability of
 * each value is weighted by the value itself.  It describes the period that contains a randomly chosen time, because
 * such a time falls more often into long periods. */
static double by_length(const Distribution *law, double u)
{
    Distribution other = *law;
    switch (law->kind) {
    case LAW_UNIFORM: return sqrt(law->a * law->a + u * (law->b * law->b - law->a * law->a));
    case LAW_NORMAL: return normal_by_length(law, u);
    case LAW_EMPIRICAL: return empirical_by_length(law, u);
    case LAW_LOGNORMAL:
        other.a = law->a * exp(law->b * law->b);
        return distribution_quantile(&other, u);
    case LAW_PARETO:
        other.b = law->b - 1;
        return distribution_quantile(&other, u);
    case LAW_GAMMA: case LAW_EXPONENTIAL: case LAW_WEIBULL: {
        /* All three results come from a gamma distribution.  If `law` has the shape k, the new shape is k + 1 for
         * gamma, 1 + 1/k for Weibull, and 2 for exponential. */
        double shape = law->kind == LAW_GAMMA ? law->b + 1 : law->kind == LAW_WEIBULL ? 1 + 1 / law->b : 2;
        other = (Distribution){ .kind = LAW_GAMMA, .a = shape, .b = shape };
        double x = distribution_quantile(&other, u);
        if (law->kind == LAW_WEIBULL) return law->a * pow(x, 1 / law->b);
        return law->kind == LAW_GAMMA ? law->a / law->b * x : law->a * x;
    }
    case LAW_CONSTANT: return law->a;
    case LAW_ABSENT: break;
    }
    g_assert_not_reached();
}

RunningPeriod residual_period(const Distribution *law, Random *random)
{
    double length = fmin(by_length(law, random_open(random)), MOST);
    double rest = length * random_open(random);
    return (RunningPeriod){ .age = llround(length - rest), .rest = llround(rest) };
}

SimTime residual_time(const Distribution *law, Random *random)
{
    return residual_period(law, random).rest;
}
