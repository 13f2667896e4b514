/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/rounding.h"

#include <math.h>
#include <string.h>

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

double percent_target_crossed(double percent, int places)
{
    static const double targets[] = { 50, 90, 95, 99, 99.9, 100 };
    double digit = pow(10, -places);
    for (size_t i = 0; i < G_N_ELEMENTS(targets); i++) {
        double shortfall = (targets[i] - percent) / digit;
        if (shortfall > NOISE && shortfall <= 0.5 + NOISE)
            return targets[i];
    }
    return 0;
}

static double round_percent(double share, int places)
{
    double scale = pow(10, places), exact = 100 * share * scale;
    return (percent_target_crossed(100 * share, places) ? floor(exact) : round(exact)) / scale;
}

static char *percent_text(double percent, int places)
{
    return digits_fixed(percent, percent == 100 ? 1 : places);
}

char *rounded_percentage(double share)
{
    return percent_text(round_percent(share, places_of(share)), places_of(share));
}

char *rounded_percent_floor(double share)
{
    double scale = pow(10, places_of(share));
    return percent_text(floor(100 * share * scale + NOISE) / scale, places_of(share));
}

char *rounded_percent_ceiling(double share)
{
    double scale = pow(10, places_of(share));
    return percent_text(ceil(100 * share * scale - NOISE) / scale + 0.0, places_of(share)); /* + 0.0: no "-0" */
}

char *rounded_percent_interval(double low, double high)
{
    g_autofree char *from = rounded_percent_floor(low), *to = rounded_percent_ceiling(high);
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

char *rounded_with_commas(const char *numbers)
{
    GString *text = g_string_new("");
    bool in_fraction = false;
    for (const char *at = numbers; *at; at++) {
        g_string_append_c(text, *at);

        size_t following = strspn(at + 1, G_CSET_DIGITS);
        if (!g_ascii_isdigit(*at))
            in_fraction = *at == '.';
        else if (!in_fraction && following && following % 3 == 0)
            g_string_append_c(text, ',');
    }
    return g_string_free(text, FALSE);
}
