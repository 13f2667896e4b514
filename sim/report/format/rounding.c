/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/rounding.h"

#include <math.h>

#include "report/format/measure.h"

#define NOISE 1e-6 /* floating-point error of a mean, in units of its last printed digit */

/* Beyond these limits, an exponent is shorter. */
#define PLAIN_MIN 1e-5
#define PLAIN_MAX 1e12

enum { SIGNIFICANT_DIGITS = 3 };

static int places_of(double share)
{
    return share > 0.999 && share < 1 ? 2 : 1;
}

static double round_percent(double share, int places)
{
    static const double targets[] = { 50, 90, 95, 99, 100 };
    double scale = pow(10, places);
    double exact = 100 * share * scale;

    double digits = round(exact);
    for (size_t i = 0; i < G_N_ELEMENTS(targets); i++)
        if (digits == targets[i] * scale)
            digits = floor(exact + NOISE);
    return digits / scale;
}

static char *percent_text(double percent, int places)
{
    return digits_fixed(percent, percent == 100 ? 1 : places);
}

char *rounded_percentage(double share)
{
    return percent_text(round_percent(share, places_of(share)), places_of(share));
}

char *rounded_percent_interval(double low, double high)
{
    double low_scale = pow(10, places_of(low));
    double high_scale = pow(10, places_of(high));
    g_autofree char *from = percent_text(floor(100 * low * low_scale + NOISE) / low_scale, places_of(low));
    g_autofree char *to = percent_text(ceil(100 * high * high_scale - NOISE) / high_scale, places_of(high));
    return g_strconcat(from, "-", to, NULL);
}

char *rounded_number(double value)
{
    const double carry = 0.9995; /* from here on, three digits round up to the next power of ten */
    if (value != 0 && (fabs(value) < PLAIN_MIN || fabs(value) >= PLAIN_MAX))
        return digits_format("%.2e", value);

    int places = value == 0 ? 0 : SIGNIFICANT_DIGITS - 1 - (int)floor(log10(fabs(value) / carry));
    return places > 0 ? digits_fixed(value, places) : measure_count(rint(value));
}
