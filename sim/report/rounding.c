/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/rounding.h"

#include <math.h>

#include "report/measure.h"

#define NOISE 1e-6 /* floating-point error of a mean, in units of its last printed digit */

enum { SIGNIFICANT_DIGITS = 3 };

char *rounded_percentage(double share)
{
    static const double targets[] = { 50, 90, 95, 99, 100 };
    int places = share > 0.999 ? 2 : 1;
    double scale = pow(10, places);
    double exact = 100 * share * scale;

    double digits = round(exact);
    for (size_t i = 0; i < G_N_ELEMENTS(targets); i++)
        if (digits == targets[i] * scale)
            digits = floor(exact + NOISE);

    return digits_fixed(digits / scale, digits == 100 * scale ? 1 : places);
}

char *rounded_number(double value)
{
    const double carry = 0.9995; /* from here on, three digits round up to the next power of ten */
    int places = value == 0 ? 0 : SIGNIFICANT_DIGITS - 1 - (int)floor(log10(fabs(value) / carry));
    return places > 0 ? digits_fixed(value, places) : measure_count(round(value));
}
