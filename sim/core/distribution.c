/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/distribution.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_randist.h>
#include <math.h>

#include "core/empirical_law.h"
#include "core/text.h"
#include "core/suggest.h"
#include "core/synonym.h"

#define MOST 0x1p62         /* upper limit of a random value: 146 years in ns, or 4.6 exabytes */

const ValueForm distribution_forms[] = {
    { "constant", "constant(VALUE)", "always the same value; the short form is VALUE" },
    { "uniform", "uniform(LOW, HIGH)", "every value between LOW and HIGH is equally likely" },
    { "normal", "normal(MEAN, DEVIATION)", "normal distribution; negative values are resampled" },
    { "lognormal", "lognormal(MEDIAN, SIGMA)",
      "log-normal distribution; SIGMA is the standard deviation of the logarithm" },
    { "exponential", "exponential(MEAN)", "exponential distribution: the time between independent random events" },
    { "pareto", "pareto(SCALE, SHAPE)",
      "Pareto distribution; SCALE is the minimum, and a small SHAPE gives a heavy tail" },
    { "weibull", "weibull(SCALE, SHAPE)", "Weibull distribution" },
    { "gamma", "gamma(MEAN, SHAPE)", "gamma distribution" },
    { "empirical", "empirical(FILE)",
      "random values from a column of a table; `value = COLUMN` and `unit = ms` after FILE select the column and "
      "unit.  For a latency, 0 is a failed measurement, unless you add `zero = keep`" },
    { NULL, NULL, NULL },
};

/* Reads the second argument.  It has a unit for uniform and normal; otherwise it is a positive number. */
static bool second_read(const char *text, Unit unit, Distribution *law, GError **error)
{
    if (law->kind == LAW_UNIFORM || law->kind == LAW_NORMAL) return parse_quantity(text, unit, &law->b, error);
    if (!parse_number(text, &law->b, error)) return false;
    return law->b > 0 || error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use a number above 0", text);
}

static bool law_check(const Distribution *law, const char *text, GError **error)
{
    const char *wrong = NULL;
    if (law->kind == LAW_UNIFORM && law->b < law->a)
        wrong = "the first value is larger than the second; exchange them";
    if (law->kind >= LAW_LOGNORMAL && law->kind <= LAW_GAMMA && law->a <= 0)
        wrong = "the first value is 0; use a larger one";
    if (law->kind == LAW_GAMMA && (law->b < 1e-3 || law->b > 1e4)) wrong = "shape out of range; use 0.001 to 10000";
    return !wrong || error_set(error, SIM_ERROR_RANGE, "'%s': %s", text, wrong);
}

bool distribution_parse(const char *text, Unit unit, const char *directory, Distribution *out, GError **error)
{
    g_autofree char *inner = NULL, *name = parse_call(text, &inner);
    Distribution law = { .kind = LAW_CONSTANT };
    if (!name) {
        if (!parse_quantity(text, unit, &law.a, error)) return false;
        *out = law;
        return true;
    }
    const ValueForm *form = find_named(distribution_forms, sizeof *form, "distribution", name, error);
    if (!form && synonyms_contain("choice mix mixture bimodal discrete weighted either", name))
        error_append(error, "for a mixture, use empirical(FILE), and repeat each value in the file by its share");
    if (!form) return false;
    law.kind = LAW_CONSTANT + (form - distribution_forms);
    if (law.kind == LAW_EMPIRICAL) return empirical_law_read(text, unit, directory, out, error);
    g_auto(GStrv) args = parse_list(inner);
    if (g_strv_length(args) != (law.kind == LAW_CONSTANT || law.kind == LAW_EXPONENTIAL ? 1u : 2u))
        return error_set(error, SIM_ERROR_SYNTAX, "wrong arguments in '%s'; write %s", text, form->form);
    if (!parse_quantity(args[0], unit, &law.a, error)) return false;
    if (args[1] && !second_read(args[1], unit, &law, error)) return false;
    if (!law_check(&law, text, error)) return false;
    *out = law;
    return true;
}

void distribution_clear(Distribution *law)
{
    g_clear_pointer(&law->values, g_free);
    law->kind = LAW_ABSENT;
}

/* Returns the quantile for the probability `u` of a normal distribution without its negative values. */
static double normal_quantile(double mean, double deviation, double u)
{
    if (deviation == 0) return mean;
    double below = gsl_cdf_ugaussian_P(-mean / deviation), left = (1 - below) * (1 - u);
    /* For u >= 0.5, use the upper tail of the distribution, because a double is more precise near 0 than near 1. */
    double z = u < 0.5 ? gsl_cdf_ugaussian_Pinv(below + u * (1 - below)) : gsl_cdf_ugaussian_Qinv(left);
    return fmax(0, mean + deviation * z);
}

/* Returns a quantile of the gamma distribution with scale 1, computed by Newton's method.  The function of the GSL
 * library cannot be used, because it aborts for shapes below 0.3 and for some large shapes.  The first lower bound
 * comes from the inequality P(X <= x) <= x^shape / Gamma(shape + 1). */
static double gamma_quantile(double shape, double u)
{
    int sign;                   /* lgamma() writes a global variable, and threads call this function */
    double low = exp((log(u) + lgamma_r(shape + 1, &sign)) / shape), high = INFINITY, x = fmax(low, shape - 1);
    if (low < 1e-15) return low;                /* for such small quantiles, the lower bound is exact enough */
    for (int i = 0; i < 200; i++) {
        double over = u < 0.5 ? gsl_cdf_gamma_P(x, shape, 1) - u : (1 - u) - gsl_cdf_gamma_Q(x, shape, 1);
        if (over > 0) high = x;
        else low = x;
        double next = x - over / gsl_ran_gamma_pdf(x, shape, 1);
        if (!(next > low && next < high)) next = isinf(high) ? 2 * x : (low + high) / 2;
        if (fabs(next - x) <= 1e-14 * x) return next;
        x = next;
    }
    return x;
}

static double uniform_quantile(const Distribution *law, double u) { return law->a + (law->b - law->a) * u; }

G_GNUC_NO_INLINE double distribution_quantile(const Distribution *law, double u)
{
    switch (law->kind) {
    case LAW_CONSTANT:    return law->a;
    case LAW_UNIFORM:     return uniform_quantile(law, u);
    case LAW_NORMAL:      return normal_quantile(law->a, law->b, u);
    case LAW_LOGNORMAL:   return law->a * exp(law->b * gsl_cdf_ugaussian_Pinv(u));
    case LAW_EXPONENTIAL: return -law->a * log1p(-u);
    case LAW_PARETO:      return law->a * exp(-log1p(-u) / law->b);
    case LAW_WEIBULL:     return law->a * pow(-log1p(-u), 1 / law->b);
    case LAW_GAMMA:       return law->a / law->b * gamma_quantile(law->b, u);
    case LAW_EMPIRICAL:   return law->values[(uint32_t)(u * law->count)];
    case LAW_ABSENT:      break;
    }
    g_assert_not_reached();
}

double distribution_value(const Distribution *law, uint64_t bits)
{
    double u = random_open_from(bits);
    /* The uniform distribution is the most common one, so it is computed inline. */
    double value = law->kind == LAW_UNIFORM ? uniform_quantile(law, u) : distribution_quantile(law, u);
    return value < MOST ? value : MOST;
}

double distribution_draw(const Distribution *law, Random *random)
{
    return law->kind == LAW_CONSTANT ? MIN(law->a, MOST) : distribution_value(law, random_bits(random));
}

SimTime distribution_time(const Distribution *law, Random *random)
{
    return time_rounded(distribution_draw(law, random));
}

double distribution_mean(const Distribution *law)
{
    double sum = 0;
    switch (law->kind) {
    case LAW_CONSTANT: case LAW_EXPONENTIAL: case LAW_GAMMA: return law->a;
    case LAW_UNIFORM:   return (law->a + law->b) / 2;
    case LAW_LOGNORMAL: return law->a * exp(law->b * law->b / 2);
    case LAW_PARETO:    return law->b > 1 ? law->a * law->b / (law->b - 1) : INFINITY;
    case LAW_WEIBULL:   return law->a * tgamma(1 + 1 / law->b);
    case LAW_NORMAL: {
        if (law->b == 0) return law->a;
        double z = law->a / law->b;         /* without negative values, the mean is larger than law->a */
        return law->a + law->b * exp(-z * z / 2) / sqrt(2 * G_PI) / gsl_cdf_ugaussian_P(z);
    }
    case LAW_EMPIRICAL:
        for (uint32_t i = 0; i < law->count; i++) sum += law->values[i];
        return sum / law->count;
    case LAW_ABSENT: break;
    }
    g_assert_not_reached();
}

double distribution_least(const Distribution *law)
{
    switch (law->kind) {
    case LAW_CONSTANT: case LAW_UNIFORM: case LAW_PARETO: return law->a;
    case LAW_EMPIRICAL: return law->values[0];
    case LAW_NORMAL: return law->b == 0 ? law->a : 0;
    default: return 0;
    }
}
