/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Distributions for durations, sizes and bandwidths in a scenario.
 *
 *     5 ms                    constant(5 ms)          uniform(10 ms, 100 ms)
 *     normal(50 ms, 10 ms)    lognormal(MEDIAN, SIGMA)  exponential(MEAN)
 *     pareto(SCALE, SHAPE)    weibull(SCALE, SHAPE)   gamma(MEAN, SHAPE)
 *     empirical(FILE)         one value with its unit per line
 *
 * Each sample is the quantile for one uniform random number.  So two runs with the same seed
 * use the same random numbers, and stay comparable even if their distributions differ.
 *
 * Source: the quantile functions of the GNU Scientific Library.
 */
#pragma once
#include "core/random.h"
#include "core/units.h"

typedef enum {
    LAW_ABSENT,             /* the key is not set */
    LAW_CONSTANT, LAW_UNIFORM, LAW_NORMAL, LAW_LOGNORMAL, LAW_EXPONENTIAL,
    LAW_PARETO, LAW_WEIBULL, LAW_GAMMA, LAW_EMPIRICAL
} LawKind;

/* distribution_clear() frees `values`; the other fields own no memory. */
typedef struct {
    LawKind kind;
    double a, b;            /* first and second argument; durations in ns, sizes in bytes, bandwidths in bit/s */
    double *values;         /* only for LAW_EMPIRICAL: the values from the file, ascending */
    uint32_t count;         /* number of `values` */
} Distribution;

/* Parses a distribution of quantities in `unit`.  A relative file name refers to
 * `directory`.  Returns true and sets *out, or returns false and sets *error
 * (SIM_ERROR_SYNTAX, RANGE, UNKNOWN or FILE). */
bool distribution_parse(const char *text, Unit unit, const char *directory, Distribution *out, GError **error);
void distribution_clear(Distribution *law);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Distribution, distribution_clear)

/* Describes for users how to write a distribution or a set of nodes. */
typedef struct {
    const char *name;           /* for example "uniform" */
    const char *form;           /* for example "uniform(LOW, HIGH)" */
    const char *help;
} ValueForm;

/* All distributions, in the order of the enum LawKind.  The last entry has the name NULL. */
extern const ValueForm distribution_forms[];

/* Draws a random value from 0 to 2^62, in ns, bytes or bit/s.  Takes one random number from the stream, or none if the
 * distribution is constant. */
double distribution_draw(const Distribution *law, Random *random);

/* Converts 64 random bits to a value of the distribution.  Larger `bits` give a larger or equal value. */
double distribution_value(const Distribution *law, uint64_t bits);

/* Draws one sample as a duration in whole ns, at most 2^62 (146 years). */
SimTime distribution_time(const Distribution *law, Random *random);

/* The mean.  It is infinite for a pareto distribution with shape <= 1. */
double distribution_mean(const Distribution *law);
/* The smallest possible value. */
double distribution_least(const Distribution *law);
/* The quantile for `share` in (0, 1). */
double distribution_quantile(const Distribution *law, double share);
