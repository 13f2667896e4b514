/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plain numbers, rounded to suit their confidence interval. */
#include <math.h>

#include "report/measure.h"

enum { DIGITS_MOST = 6 };           /* maximum number of significant digits of a mean */

char *digits_format(const char *format, double value)
{
    char text[400];                     /* a double has at most 309 digits before the decimal point */
    return g_strdup(g_ascii_formatd(text, sizeof text, format, value));
}

char *digits_fixed(double value, int places)
{
    g_autofree char *format = g_strdup_printf("%%.%df", places);
    return places < 0 ? digits_number(value) : digits_format(format, value);
}

char *digits_number(double value)
{
    if (isnan(value)) return g_strdup("–");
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

char *digits_estimate(const Estimate *estimate)
{
    double half = estimate_half_width(estimate);
    if (!isfinite(half) || half == 0) return digits_number(estimate->value);
    /* The factor 1 + 1e-9 corrects rounding errors: a half-width of 0.0999… counts as 0.1. */
    int decimals = 1 - (int)floor(log10(half * (1 + 1e-9)));
    int before = estimate->value ? (int)floor(log10(fabs(estimate->value))) + 1 : 0;
    bool many = decimals > DIGITS_MOST - MIN(before, DIGITS_MOST) && decimals > 0;
    if (!estimate->lopsided && half < 1e-6 && fabs(estimate->value) < 1e-6) {
        g_autofree char *tiny = digits_format("%.3g", estimate->value), *around = digits_format("%.2g", half);
        return g_strdup_printf("%s ± %s", tiny, around);
    }
    int places = many ? -1 : MAX(0, decimals);
    g_autofree char *value = digits_fixed(estimate->value, places);
    g_autofree char *low = digits_fixed(estimate->low, places), *high = digits_fixed(estimate->high, places);
    if (estimate->lopsided && estimate->high == estimate->value)        /* no miss was seen */
        return g_strdup_printf("%.0f (%s to %.0f)", estimate->value, low, estimate->high);
    if (estimate->lopsided) return g_strdup_printf("%s (%s to %s)", value, low, high);
    g_autofree char *reach = many ? digits_format("%.2g", half) : digits_fixed(half, places);
    return g_strdup_printf("%s ± %s", value, reach);
}

char *digits_difference(const Estimate *estimate)
{
    g_autofree char *text = digits_estimate(estimate);
    if (estimate->value > 0) return g_strconcat("+", text, NULL);
    if (*text == '-') return g_strconcat("−", text + 1, NULL);
    return g_steal_pointer(&text);
}
