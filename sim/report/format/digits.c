/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plain numbers, rounded to suit their confidence interval. */
#include <math.h>
#include <string.h>

#include "report/format/measure.h"
#include "report/format/rounding.h"

enum { DIGITS_MOST = 6 }; /* maximum number of significant digits of a mean */
enum { PLACES_MOST = 30 };
#define TINY 1e-6 /* smaller numbers are printed with an exponent */

char *digits_format(const char *format, double value)
{
    char text[400]; /* a double has at most 309 digits before the decimal point */
    return g_strdup(g_ascii_formatd(text, sizeof text, format, value));
}

char *digits_fixed(double value, int places)
{
    g_autofree char *format = g_strdup_printf("%%.%df", places);
    return places < 0 ? digits_number(value) : digits_format(format, value);
}

char *digits_number(double value)
{
    if (isnan(value))
        return g_strdup("–");
    return digits_format(value == floor(value) && fabs(value) < 1e15 ? "%.0f" : "%.6g", value);
}

Estimate digits_scaled(Estimate estimate, double factor)
{
    double low = estimate.low * factor, high = estimate.high * factor;
    estimate.value *= factor;
    estimate.low = fmin(low, high);
    estimate.high = fmax(low, high);
    return estimate;
}

/* Like digits_fixed(), with a true minus sign. */
static char *with_minus(double value, int places)
{
    g_autofree char *size = digits_fixed(fabs(value), places);
    return g_strconcat(value < 0 ? "−" : "", size, NULL);
}

/* The decimal places that give the half-width two digits. */
static int places_of_half(double half)
{
    /* The factor 1 + 1e-9 corrects rounding errors: a half-width of 0.0999… counts as 0.1. */
    return CLAMP(1 - (int)floor(log10(half * (1 + 1e-9))), 0, PLACES_MOST);
}

/* Adds decimal places until an interval that excludes 0 is seen to do so, in both notations. */
static int places_beside_zero(const Estimate *estimate, int places)
{
    double gap = fmax(estimate->low, -estimate->high);
    while (gap > 0 && gap * pow(10, places) < 1 && places < PLACES_MOST)
        places++;
    return places;
}

/* A mean whose interval has far more decimal places than it needs: "6.01336 ± 7.8e-06". */
static Printed with_exponent(const Estimate *estimate, int places)
{
    double half = estimate_half_width(estimate);
    double value = estimate->value;
    char *number = fabs(value) < TINY ? digits_format("%.3g", value) : digits_number(value);
    Printed printed = printed_with(number, estimate, places, with_minus);
    if (!printed.around)
        return printed;

    g_autofree char *reach = digits_format("%.2g", half);
    g_free(printed.around);
    printed.around = g_strconcat("± ", reach, NULL);
    return printed;
}

static bool has_width(const Estimate *estimate)
{
    double half = estimate_half_width(estimate);
    return isfinite(half) && half > 0;
}

static Printed printed_at(const Estimate *estimate, int places)
{
    int before = estimate->value ? (int)floor(log10(fabs(estimate->value))) + 1 : 0;
    bool many = places > DIGITS_MOST - MIN(before, DIGITS_MOST) && places > 0;
    bool tiny = estimate_half_width(estimate) < TINY && fabs(estimate->value) < TINY;
    if (many || tiny)
        return with_exponent(estimate, places);
    return printed_with(digits_fixed(estimate->value, places), estimate, places, with_minus);
}

Printed digits_printed(const Estimate *estimate)
{
    g_autofree char *plain = digits_number(estimate->value);
    if (estimate->cut)
        return printed_alone(g_strconcat(">", plain, NULL));
    if (!has_width(estimate))
        return printed_alone(g_steal_pointer(&plain));

    int places = places_of_half(estimate_half_width(estimate));
    if (estimate->high != estimate->value)
        return printed_at(estimate, places);

    double digit = pow(10, -places); /* no miss was seen */
    g_autofree char *low = digits_fixed(floor(estimate->low / digit) * digit, places);
    return (Printed){ g_strdup(plain), NULL, g_strdup_printf("(%s to %s)", low, plain) };
}

Printed digits_share(const Estimate *percent)
{
    Printed printed = digits_printed(percent);
    const char *point = strchr(printed.number, '.');
    int places = point ? (int)strlen(point + 1) : 0;
    if (percent->cut || !percent_target_crossed(percent->value, places))
        return printed;

    while (percent_target_crossed(percent->value, places))
        places++;
    g_free(printed.number);
    printed.number = digits_fixed(percent->value, places);
    return printed;
}

Printed digits_signed(const Estimate *estimate, int places)
{
    Printed printed;
    if (has_width(estimate)) {
        bool tiny = estimate_half_width(estimate) < TINY && fabs(estimate->value) < TINY;
        int known = places_of_half(estimate_half_width(estimate));
        places = places < 0 || tiny ? known : MIN(places, known);
        printed = printed_at(estimate, places_beside_zero(estimate, places));
    } else {
        bool vanishes = fabs(estimate->value) * pow(10, places) < 1;
        printed = printed_alone(digits_fixed(estimate->value, vanishes || isnan(estimate->value) ? -1 : places));
    }

    g_autofree char *number = printed.number;
    const char *sign = "";
    if (g_ascii_strtod(number, NULL) != 0)
        sign = estimate->value > 0 ? "+" : "−";
    printed.number = g_strconcat(sign, number + (*number == '-'), NULL);
    return printed;
}
